package dev.labrys.workload.bank;

import dev.labrys.checker.isolation.Level;
import dev.labrys.checker.result.Rule;
import dev.labrys.checker.run.review.Check;
import dev.labrys.checker.run.review.Clue;
import dev.labrys.checker.run.review.Review;
import dev.labrys.cluster.Action;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import dev.labrys.workload.Emulation;
import dev.labrys.workload.Generator;
import dev.labrys.workload.KeyPlan;
import dev.labrys.workload.KeyedScript;
import dev.labrys.workload.Workload;
import dev.labrys.workload.WorkloadOptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Transfers amounts between accounts, and reads all balances. Each key is a bank of its own, whose
/// accounts begin at 0 and may be overdrawn, so it needs no setup and its total is always 0.
///
/// A read during the run may be stale, as under snapshot isolation. The final reads must reflect
/// every transfer that has succeeded, and none that has failed. If the system's level permits stale
/// reads, it is enough that one of them does, and the others may lack successful transfers.
public final class Bank implements Workload, KeyedScript {
  private static final List<String> ACCOUNTS = List.of("a", "b", "c", "d", "e");
  private static final int MAX_AMOUNT = 5;
  private static final Rule TOTAL =
      Rule.of("wrong total", "A transfer is atomic, so the sum of all balances never changes.")
          .withHeadline("the balances do not add up");
  private static final Rule BALANCE =
      Rule.of(
              "wrong balance",
              "Each successful transfer takes effect once, and a failed one never does.")
          .withHeadline("a balance does not match the transfers");

  @Override
  public String name() {
    return "bank";
  }

  @Override
  public String summary() {
    return "transfers between accounts, whose total must not change";
  }

  @Override
  public Generator generator(WorkloadOptions options) {
    return Generator.keyed(options.applyTo(KeyPlan.of(1, 4, 1_000)), this);
  }

  @Override
  public Check check() {
    return checkAt(Level.STRICT_SERIALIZABLE).orElseThrow();
  }

  @Override
  public Optional<Check> checkAt(Level level) {
    Check check = review -> review.byKey().forEach(bank -> check(bank, level, review));
    return level.implies(Level.SNAPSHOT_ISOLATION) ? Optional.of(check) : Optional.empty();
  }

  @Override
  public Action next(KeyContext context, RandomGenerator random) {
    Value key = Value.of(context.key());
    if (random.nextBoolean()) {
      return read("read", key, Value.nil());
    }
    int from = random.nextInt(ACCOUNTS.size());
    int to = (from + random.nextInt(1, ACCOUNTS.size())) % ACCOUNTS.size();
    return write(
        "transfer",
        key,
        Value.object(
            "from", Value.of(ACCOUNTS.get(from)),
            "to", Value.of(ACCOUNTS.get(to)),
            "amount", Value.of(random.nextInt(1, MAX_AMOUNT + 1))));
  }

  @Override
  public List<Action> finalReads(long key) {
    return List.of(read("read", Value.of(key), Value.nil()));
  }

  @Override
  public Optional<Emulation> emulation() {
    return Optional.of(Bank::perform);
  }

  private static Value perform(Action action, Emulation.Store store) {
    Value stored = store.get(action.key());
    Value balances = stored.isNil() ? Value.MapOf.empty() : stored;
    if (!action.isWrite()) {
      return balances;
    }
    Map<Value, Value> updated = new LinkedHashMap<>();
    for (String account : ACCOUNTS) {
      updated.put(
          Value.of(account),
          Value.of(balance(balances, account) + change(action.input(), account)));
    }
    return Value.of(store.compareAndSet(action.key(), stored, new Value.MapOf(updated)));
  }

  private static void check(List<Operation> bank, Level level, Review review) {
    List<Operation> transfers = bank.stream().filter(Bank::mayHaveMoved).toList();
    List<Operation> finalReads = new ArrayList<>();
    for (Operation read : bank) {
      if (read.isOk() && read.function().equals("read")) {
        long total = ACCOUNTS.stream().mapToLong(each -> balance(read.output(), each)).sum();
        if (total != 0) {
          review.report(
              TOTAL,
              new Clue(
                  read,
                  "returned %s, whose total is %d instead of 0"
                      .formatted(read.output().brief(), total)));
        } else if (review.isFinal(read)) {
          finalReads.add(read);
        }
      }
    }
    boolean mayBeStale =
        level.permitsStaleReads()
            && finalReads.stream()
                .anyMatch(read -> wrongBalances(read, transfers, false).isEmpty());
    for (Operation read : finalReads) {
      wrongBalances(read, transfers, mayBeStale).forEach(clue -> review.report(BALANCE, clue));
    }
  }

  private static List<Clue> wrongBalances(
      Operation read, List<Operation> transfers, boolean mayBeStale) {
    return ACCOUNTS.stream()
        .flatMap(account -> wrongBalance(account, read, transfers, mayBeStale).stream())
        .toList();
  }

  private static boolean mayHaveMoved(Operation operation) {
    return operation.function().equals("transfer")
        && operation.mayHaveHappened()
        && !(operation.isOk() && operation.output().equals(Value.of(false)));
  }

  private static Optional<Clue> wrongBalance(
      String account, Operation read, List<Operation> transfers, boolean mayBeStale) {
    long min = 0;
    long max = 0;
    for (Operation transfer : transfers) {
      long change = change(transfer.input(), account);
      boolean isDue = transfer.isOk() && !mayBeStale;
      min += isDue ? change : Math.min(0, change);
      max += isDue ? change : Math.max(0, change);
    }
    long balance = balance(read.output(), account);
    if (min <= balance && balance <= max) {
      return Optional.empty();
    }
    return Optional.of(
        new Clue(
            read,
            "found %d in account %s after all transfers, which add up to %s"
                .formatted(
                    balance, account, min == max ? min : "between %d and %d".formatted(min, max))));
  }

  /// Returns the balance of an account, which a reply may omit if it is 0.
  private static long balance(Value balances, String account) {
    return balances.field(account).isNil() ? 0 : balances.field(account).asLong();
  }

  private static long change(Value transfer, String account) {
    long amount = transfer.field("amount").asLong();
    return (transfer.field("to").asText().equals(account) ? amount : 0)
        - (transfer.field("from").asText().equals(account) ? amount : 0);
  }
}
