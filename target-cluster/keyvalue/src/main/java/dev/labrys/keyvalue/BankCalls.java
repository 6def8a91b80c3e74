package dev.labrys.keyvalue;

import dev.labrys.cluster.Action;
import dev.labrys.history.Value;
import dev.labrys.raft.store.Command;
import dev.labrys.raft.store.Query;
import dev.labrys.raft.store.StepResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Translates the actions of the `bank` model. The key of an action lists all accounts.
final class BankCalls {
  private static final String MODEL = "bank";

  private BankCalls() {}

  static StoreCall of(Action action) {
    return switch (action.function()) {
      case "transfer" ->
          new StoreCall(
              new Command.Transfer(
                  account(field(action, "from")),
                  account(field(action, "to")),
                  integer(action, field(action, "amount"))),
              Translator::toValue);
      // Not part of the model; sets the initial balances.
      case "deposit" ->
          new StoreCall(
              new Command.Add(
                  account(field(action, "to")), integer(action, field(action, "amount"))),
              Translator::toValue);
      case "read" -> balances(accounts(action));
      default -> throw new Translator(action).unknown();
    };
  }

  private static Value field(Action action, String name) {
    Value found =
        action.input() instanceof Value.MapOf(Map<Value, Value> fields)
            ? fields.get(Value.keyword(name))
            : null;
    if (found == null) {
      throw new IllegalArgumentException(
          "bank operation %s requires :%s, got %s"
              .formatted(action.function(), name, action.input()));
    }
    return found;
  }

  private static long integer(Action action, Value value) {
    if (value instanceof Value.Int(long number)) {
      return number;
    }
    throw new IllegalArgumentException(
        "bank operation %s requires an integer, got %s".formatted(action.function(), value));
  }

  private static List<Value> accounts(Action action) {
    if (action.key() instanceof Value.Sequence(List<Value> accounts)) {
      return accounts;
    }
    throw new IllegalArgumentException(
        "the key of a bank operation must list all accounts, got " + action.key());
  }

  private static String account(Value account) {
    return Translator.name(MODEL, account);
  }

  private static StoreCall balances(List<Value> accounts) {
    Query.All totals =
        new Query.All(
            accounts.stream()
                .<Query>map(account -> new Query.ReadCounter(account(account)))
                .toList());
    return new StoreCall(totals, answer -> byAccount(accounts, answer));
  }

  private static Optional<Value> byAccount(List<Value> accounts, StepResult answer) {
    if (!(answer instanceof StepResult.Batch(List<StepResult> totals))) {
      return Optional.empty();
    }
    Map<Value, Value> balances = new LinkedHashMap<>();
    for (int i = 0; i < accounts.size(); i++) {
      balances.put(accounts.get(i), Translator.toValue(totals.get(i)).orElse(Value.nil()));
    }
    return Optional.of(new Value.MapOf(balances));
  }
}
