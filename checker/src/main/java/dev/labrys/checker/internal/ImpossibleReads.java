package dev.labrys.checker.internal;

import dev.labrys.checker.model.Call;
import dev.labrys.checker.model.SetModel;
import dev.labrys.checker.model.Shape;
import dev.labrys.checker.model.Shape.Registers.Transaction;
import dev.labrys.history.Value;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Finds an operation that saw a value that its register cannot have held: one that was not written
/// yet, or that had definitely been replaced.
///
/// Most violations are of this kind, and one pass finds them. A search would have to try all orders
/// of the preceding operations. Finding no such operation does not prove the history valid.
public final class ImpossibleReads {
  private static final int NONE = RegisterValueNumbering.NONE;

  private final Partition partition;
  private final RegisterValueNumbering facts;

  /// The operations that establish each fact, in call order, and for each prefix of that list the
  /// operation that returns last.
  private final int[][] writers;

  private final int[][] lastReturning;

  /// For each register: the most recently called operation that has returned, the fact that held
  /// after it, and the most recently called such operation with a different fact.
  private final int[] latest;

  private final int[] latestFact;
  private final int[] latestOther;

  /// The registers whose latest fact is not nil.
  private final BitSet nonNilRegisters = new BitSet();

  // Safe: instances are never compared, and their arrays are never modified.
  @SuppressWarnings("ArrayRecordComponent")
  private record PendingRead(int operation, int[] observed) {}

  private ImpossibleReads(Partition partition, RegisterValueNumbering facts) {
    this.partition = partition;
    this.facts = facts;
    latestFact = facts.initial.clone();
    latest = new int[latestFact.length];
    Arrays.fill(latest, NONE);
    latestOther = latest.clone();
    writers = facts.providers(IntStream.range(0, partition.size()).toArray());
    lastReturning = Arrays.stream(writers).map(int[]::clone).toArray(int[][]::new);
    for (int[] last : lastReturning) {
      for (int i = 1; i < last.length; i++) {
        last[i] =
            partition.returnAt(last[i - 1]) > partition.returnAt(last[i]) ? last[i - 1] : last[i];
      }
    }
  }

  /// Returns the contradiction, or null if none is found.
  public static @Nullable SearchAnswer find(
      Shape.Registers shape, Partition partition, SearchLimits limits) {
    Call[] calls =
        IntStream.range(0, partition.size()).mapToObj(partition::call).toArray(Call[]::new);
    RegisterValueNumbering facts = RegisterValueNumbering.of(shape, calls);
    if (facts != null) {
      return new ImpossibleReads(partition, facts).sweep(limits);
    }
    for (int i = 0; i < calls.length; i++) {
      if (partition.isRequired(i)
          && shape.interpret().apply(calls[i]) instanceof Shape.Registers.Impossible) {
        return SearchAnswer.Contradiction.provedBy(
            "the result of %s contradicts itself".formatted(calls[i]), i);
      }
    }
    return null;
  }

  private @Nullable SearchAnswer sweep(SearchLimits limits) {
    Queue<PendingRead> pending =
        new PriorityQueue<>(Comparator.comparingInt(op -> partition.returnAt(op.operation)));
    for (int read = 0; read < partition.size() && !limits.isReachedAt(read); read++) {
      if (!partition.isRequired(read)) {
        continue;
      }
      while (!pending.isEmpty()
          && partition.returnAt(pending.element().operation) < partition.callAt(read)) {
        onReturn(pending.remove());
      }
      int[] observed =
          facts.accesses[read].isFullRead()
              ? observedByFullRead(facts.accesses[read])
              : facts.observed[read];
      for (int fact : observed) {
        SearchAnswer violation = fact == NONE ? unknownValueViolation(read) : check(read, fact);
        if (violation != null) {
          return violation;
        }
      }
      pending.add(new PendingRead(read, observed));
    }
    return null;
  }

  /// Returns the facts that a read of all registers saw, without those that were nil anyway.
  private int[] observedByFullRead(Transaction read) {
    BitSet missed = (BitSet) nonNilRegisters.clone();
    IntStream.Builder observed = IntStream.builder();
    for (Map.Entry<Value, Value> entry : read.observed().entrySet()) {
      if (!entry.getValue().isNil()) {
        int fact = facts.find(entry.getKey(), entry.getValue());
        observed.add(fact);
        if (fact != NONE) {
          missed.clear(facts.registerOf[fact]);
        }
      }
    }
    missed.stream().forEach(register -> observed.add(facts.initial[register]));
    return observed.build().toArray();
  }

  private void onReturn(PendingRead done) {
    Map<Value, Value> written = facts.accesses[done.operation].written();
    for (int fact : done.observed) {
      if (written.isEmpty() || !written.containsKey(facts.key(fact))) {
        recordFact(done.operation, fact);
      }
    }
    for (int fact : facts.established[done.operation]) {
      recordFact(done.operation, fact);
    }
  }

  private void recordFact(int operation, int fact) {
    int register = facts.registerOf[fact];
    if (fact == latestFact[register]) {
      latest[register] = Math.max(latest[register], operation);
    } else if (operation > latest[register]) {
      latestOther[register] = latest[register];
      latest[register] = operation;
      latestFact[register] = fact;
      nonNilRegisters.set(register, fact != facts.initial[register]);
    } else {
      latestOther[register] = Math.max(latestOther[register], operation);
    }
  }

  private @Nullable SearchAnswer check(int read, int fact) {
    int register = facts.registerOf[fact];
    int other = fact == latestFact[register] ? latestOther[register] : latest[register];
    int writer = lastWriter(fact, partition.returnAt(read));
    if (writer == NONE && fact != facts.initial[register]) {
      return unwrittenValueViolation(read, facts.key(fact), facts.value(fact));
    }
    if (other == NONE
        || (writer != NONE && partition.returnAt(writer) >= partition.callAt(other))) {
      return null;
    }
    return SearchAnswer.Contradiction.provedBy(
        "%s saw %s, but an earlier %s %s a different state, and no operation could have changed it in between"
            .formatted(
                function(read),
                describe(facts.key(fact), facts.value(fact)),
                function(other),
                facts.accesses[other].written().containsKey(facts.key(fact)) ? "left" : "saw"),
        writer == NONE ? new int[] {other, read} : new int[] {writer, other, read});
  }

  /// Returns the last to return of the operations that establish `fact` and are called by `time`.
  private int lastWriter(int fact, int time) {
    int low = 0;
    int high = writers[fact].length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (partition.callAt(writers[fact][middle]) <= time) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low == 0 ? NONE : lastReturning[fact][low - 1];
  }

  private SearchAnswer unknownValueViolation(int read) {
    return facts.accesses[read].observed().entrySet().stream()
        .filter(observed ->
            !observed.getValue().isNil()
                && facts.find(observed.getKey(), observed.getValue()) == NONE)
        .map(observed -> unwrittenValueViolation(read, observed.getKey(), observed.getValue()))
        .findFirst()
        .orElseThrow();
  }

  private SearchAnswer unwrittenValueViolation(int read, Value key, Value value) {
    return SearchAnswer.Contradiction.provedBy(
        "%s saw %s, which no operation called by then could have caused"
            .formatted(function(read), describe(key, value)),
        read);
  }

  private String function(int operation) {
    return partition.operation(operation).function();
  }

  private static String describe(Value key, Value value) {
    if (value.isNil()) {
      return "that %s is absent".formatted(key);
    }
    return "that %s is %s".formatted(key, value.equals(SetModel.PRESENT) ? "present" : value);
  }
}
