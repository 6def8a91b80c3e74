package dev.labrys.cluster.keyvalue;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.keyvalue.store.Command;
import dev.labrys.cluster.keyvalue.store.Query;
import dev.labrys.cluster.keyvalue.store.StoreOperation;
import dev.labrys.cluster.keyvalue.store.StoreOperationResult;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.Optional;
import java.util.function.Function;

/// The store command or query for an action, and the conversion of its response.
///
/// @param decoder converts the response to a value of the model; empty if the operation failed
public record StoreCall(
    StoreOperation step, Function<StoreOperationResult, Optional<Value>> decoder) {

  /// Returns the call for `action`. Objects of different models are separate, even with equal keys.
  ///
  /// @throws UnsupportedOperationException if the store does not support the action
  /// @throws IllegalArgumentException if the arguments don't fit the model
  public static StoreCall of(Action action) {
    StoreValueTranslator translator = new StoreValueTranslator(action);
    return switch (action.model()) {
      case "register", "cas-register", "kv" -> register(action, translator);
      case "counter" -> counter(action, translator);
      case "append", "kv-append", "log" -> list(action, translator);
      case "queue" -> queue(action, translator);
      case "set" -> set(action, translator);
      case "fenced-mutex" -> lock(action, translator);
      case "list-append" -> transaction(action);
      default ->
          throw new UnsupportedOperationException(
              "the store does not support the model " + action.model());
    };
  }

  /// Converts the store's response to a client reply.
  public Reply reply(StoreOperationResult answer) {
    return decoder
        .apply(answer)
        .map(value -> Reply.of(Outcome.ok(value)))
        .orElse(Reply.failed("in-vain"));
  }

  private static StoreCall simple(StoreOperation step) {
    return new StoreCall(step, StoreValueTranslator::toValue);
  }

  private static StoreCall register(Action action, StoreValueTranslator translator) {
    String name = translator.name();
    return switch (action.function()) {
      case "read", "get" -> simple(new Query.Get(name));
      case "write", "put" -> simple(new Command.Put(name, translator.datum()));
      case "append" -> simple(new Command.Append(name, translator.text()));
      case "delete" -> simple(new Command.Delete(name));
      case "cas" ->
          simple(new Command.CompareAndSet(name, translator.datum(0), translator.datum(1)));
      default -> throw translator.unknown();
    };
  }

  private static StoreCall counter(Action action, StoreValueTranslator translator) {
    String name = translator.name();
    return switch (action.function()) {
      case "increment" -> simple(new Command.Add(name, 1));
      case "add" -> simple(new Command.Add(name, translator.integer()));
      case "read" -> simple(new Query.ReadCounter(name));
      default -> throw translator.unknown();
    };
  }

  private static StoreCall list(Action action, StoreValueTranslator translator) {
    String name = translator.name();
    return switch (action.function()) {
      case "append" -> simple(new Command.AppendItem(name, translator.datum()));
      case "read" ->
          action.model().equals("log")
              ? simple(new Query.ItemAt(name, translator.integer()))
              : simple(new Query.ReadList(name));
      default -> throw translator.unknown();
    };
  }

  private static StoreCall queue(Action action, StoreValueTranslator translator) {
    String name = translator.name();
    return switch (action.function()) {
      case "enqueue" -> simple(new Command.Enqueue(name, translator.datum()));
      case "dequeue" -> simple(new Command.Dequeue(name));
      default -> throw translator.unknown();
    };
  }

  private static StoreCall set(Action action, StoreValueTranslator translator) {
    String name = translator.name();
    return switch (action.function()) {
      case "add" -> simple(new Command.Insert(name, translator.datum()));
      case "read" -> simple(new Query.Elements(name));
      default -> throw translator.unknown();
    };
  }

  private static StoreCall lock(Action action, StoreValueTranslator translator) {
    String name = translator.name();
    String owner = translator.text().text();
    return switch (action.function()) {
      case "acquire" -> new StoreCall(new Command.Acquire(name, owner), StoreCall::ifSuccessful);
      case "release" -> new StoreCall(new Command.Release(name, owner), StoreCall::ifSuccessful);
      default -> throw translator.unknown();
    };
  }

  private static Optional<Value> ifSuccessful(StoreOperationResult answer) {
    return StoreValueTranslator.toValue(answer)
        .filter(value -> !value.isNil() && !value.equals(Value.of(false)));
  }

  private static StoreCall transaction(Action action) {
    Transaction transaction = Transaction.of(action);
    return new StoreCall(transaction.step(), transaction::read);
  }
}
