package dev.labrys.checker.run.consistency;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.consistency.LostWrite.Access;
import dev.labrys.history.ListView;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.AuditStep;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.OperationEffects;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.Setup;
import dev.labrys.history.record.Timed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the acknowledged writes that the audit's reads do not reflect. This needs no search.
public final class LostWriteFinder {

  private static final Comparator<LostWrite> CHRONOLOGICAL =
      Comparator.comparingInt(lost -> lost.write().returnPosition());
  private static final Set<String> REGISTERS = Set.of("register", "cas-register", "kv");

  /// The position of a local read, which is not part of the history.
  private static final int LOCAL_CALL = Operation.NEVER - 2;

  private final RunRecord record;
  private final String model;
  private final Set<Operation> proven;
  private final List<Operation> operations;
  private final Map<Value, List<Operation>> writesByKey;

  /// The key of the operations on each object. It differs from the object only for transactions.
  private final Map<Value, Set<Value>> keysByObject = new HashMap<>();

  LostWriteFinder(RunRecord record, String model) {
    this(record, model, Set.of());
  }

  /// @param proven the operations with which the model's own check has proven a loss
  private LostWriteFinder(RunRecord record, String model, Set<Operation> proven) {
    this.proven = proven;
    this.record = record;
    this.model = model;
    this.operations = record.history().of(model).operations();
    List<Operation> writes =
        ListView.filter(
            operations, each -> each.mayHaveHappened() && record.history().isWrite(each));
    this.writesByKey = ListView.groupBy(writes, Operation::key);
    writes.stream()
        .flatMap(this::steps)
        .forEach(step ->
            keysByObject
                .computeIfAbsent(step.object(), _ -> new HashSet<>(1))
                .add(step.operation().key()));
  }

  /// Returns the writes to an object that may have happened, in the order of their calls.
  private List<Access> writesTo(Value object) {
    return keysByObject.getOrDefault(object, Set.of()).stream()
        .flatMap(key -> writesByKey.getOrDefault(key, List.of()).stream())
        .sorted(Comparator.comparingInt(Operation::index))
        .flatMap(this::steps)
        .filter(step -> step.isWrite() && step.object().equals(object))
        .toList();
  }

  /// Returns the lost writes of a run by the replica that lacks them. Those that the whole cluster
  /// has lost are under the empty name.
  ///
  /// @param results the results of the run's checks, which may prove further losses
  public static SortedMap<String, Set<Operation>> of(RunRecord record, List<CheckResult> results) {
    SortedMap<String, Set<Operation>> byReplica = new TreeMap<>();
    if (CheckResult.violations(results).stream().noneMatch(each -> each.kind().isSafety())) {
      return byReplica;
    }
    Set<Operation> proven =
        results.stream()
            .filter(result ->
                result
                    .violation()
                    .filter(each -> each.kind() == Violation.Kind.LOST_WRITE)
                    .isPresent())
            .flatMap(result -> result.operations().stream())
            .collect(Collectors.toSet());
    for (Setup.ModelCheck spec : record.setup().checks()) {
      LostWriteFinder finder = new LostWriteFinder(record, spec.model(), proven);
      Stream.concat(
              finder.inHistory().stream(),
              record.setup().nodes().stream().flatMap(finder::inLocalReads))
          .sorted(CHRONOLOGICAL)
          .forEach(lost ->
              byReplica
                  .computeIfAbsent(lost.replica(), _ -> new LinkedHashSet<>())
                  .add(lost.write()));
    }
    return byReplica;
  }

  private static Stream<Timed<Entry.Audited>> leaderSteps(RunRecord record) {
    return record.events().all(Entry.Audited.class).stream()
        .filter(step -> step.entry().step() == AuditStep.LEADER);
  }

  private static boolean isPartOf(Timed<Entry.Audited> step, Operation operation) {
    return operation.callTime() >= step.entry().fromNanos()
        && operation.returnTime() <= step.nanos();
  }

  /// Returns whether the final reads of the cluster lack an acknowledged write.
  public static boolean lacksWrites(RunRecord record) {
    return record.setup().checks().stream()
        .anyMatch(
            spec -> new LostWriteFinder(record, spec.model()).inCluster().findAny().isPresent());
  }

  /// Returns the writes that the local reads of `node` lack, although the cluster has them.
  public static List<LostWrite> locally(RunRecord record, String node) {
    return record.setup().checks().stream()
        .flatMap(spec -> new LostWriteFinder(record, spec.model()).inLocalReads(node))
        .toList();
  }

  /// Returns the writes that every final read lacks, and then the others that each leader lacks.
  List<LostWrite> inHistory() {
    return Stream.concat(
            inCluster(),
            leaderSteps(record)
                .flatMap(step ->
                    inReplica(
                        step.entry().node(),
                        operations.stream().filter(each -> isPartOf(step, each)))))
        .toList();
  }

  /// Returns a loss with the earliest read that shows it.
  ///
  /// @param mayBeStale whether a read may lag, so that it shows a loss only if it has a later write
  LostWrite atFirstRead(LostWrite loss, boolean mayBeStale) {
    Operation last = loss.read().operation();
    List<Access> later =
        writesTo(loss.lost().object()).stream().filter(loss.lost()::precedes).toList();
    return operations.stream()
        .filter(each ->
            each.isOk() && loss.replica().isEmpty() && each.function().equals(last.function()))
        .filter(each ->
            each.function().equals(OperationEffects.TRANSACTION)
                || each.input().equals(last.input()))
        .flatMap(this::steps)
        .filter(read ->
            !read.isWrite()
                && read.object().equals(loss.lost().object())
                && loss.lost().precedes(read))
        .sorted(Comparator.comparingInt(read -> read.operation().returnPosition()))
        .filter(read -> !mayBeStale || missingElements(later, List.of(read)).count() < later.size())
        .filter(read -> missing(List.of(read)).anyMatch(loss.lost()::equals))
        .findFirst()
        .map(read -> new LostWrite(loss.lost(), read, ""))
        .orElse(loss);
  }

  /// Returns the writes that the last round of final reads lacks.
  private Stream<LostWrite> inCluster() {
    long fromNanos =
        record.events().all(Entry.PhaseStarted.class).stream()
            .filter(start -> start.entry().phase() == Entry.Phase.FINAL_READS)
            .mapToLong(Timed::nanos)
            .max()
            .orElse(Operation.NEVER_TIME);
    return find("", operations.stream().filter(each -> each.callTime() >= fromNanos));
  }

  private Stream<LostWrite> inLocalReads(String node) {
    return inReplica(
        node,
        record.events().all(Entry.ReadLocally.class).stream()
            .filter(read -> read.entry().node().equals(node) && read.entry().model().equals(model))
            .map(LostWriteFinder::asOperation));
  }

  /// Returns a local read as an operation that follows all others.
  private static Operation asOperation(Timed<Entry.ReadLocally> timed) {
    Entry.ReadLocally read = timed.entry();
    return new Operation(
        0,
        0,
        read.function(),
        read.key(),
        read.input(),
        Outcome.ok(read.output()),
        timed.nanos(),
        timed.nanos(),
        LOCAL_CALL,
        LOCAL_CALL + 1);
  }

  private Stream<LostWrite> inReplica(String node, Stream<Operation> reads) {
    Set<Operation> everywhere = inCluster().map(LostWrite::write).collect(Collectors.toSet());
    return find(node, reads).filter(lost -> !everywhere.contains(lost.write()));
  }

  /// Returns the writes that none of `reads` reflects, in chronological order. For registers it is
  /// reversed, because the latest write is the one that the reads should have returned.
  private Stream<LostWrite> find(String replica, Stream<Operation> reads) {
    return readsByObject(reads).values().stream()
        .flatMap(ofObject ->
            missing(ofObject).map(write -> new LostWrite(write, ofObject.getLast(), replica)))
        .sorted(REGISTERS.contains(model) ? CHRONOLOGICAL.reversed() : CHRONOLOGICAL);
  }

  private Map<Value, List<Access>> readsByObject(Stream<Operation> reads) {
    return reads
        .filter(Operation::isOk)
        .flatMap(this::steps)
        .filter(step -> !step.isWrite())
        .collect(Collectors.groupingBy(Access::object, LinkedHashMap::new, Collectors.toList()));
  }

  private Stream<Access> steps(Operation operation) {
    if (operation.function().equals(OperationEffects.TRANSACTION)) {
      return OperationEffects.steps(operation.isOk() ? operation.output() : operation.input())
          .map(step -> new Access(operation, step.object(), !step.isRead(), step.value()));
    }
    boolean isWrite = operation.callPosition() != LOCAL_CALL && record.history().isWrite(operation);
    return Stream.of(
        new Access(
            operation, operation.key(), isWrite, isWrite ? operation.input() : operation.output()));
  }

  /// Returns the writes that are missing from the reads of one object.
  private Stream<Access> missing(List<Access> reads) {
    List<Access> writes = writesTo(reads.getFirst().object());
    List<Access> acknowledged =
        writes.stream()
            .filter(write -> record.history().changedState(write.operation()))
            .filter(write -> write.precedes(reads.getFirst()))
            .toList();
    if (REGISTERS.contains(model)) {
      return writesAfterFinalValue(acknowledged, writes, reads);
    }
    return switch (model) {
      case "set", "append", "kv-append", "list-append" -> missingElements(acknowledged, reads);
      case "log" -> isWholeLog(reads) ? missingElements(acknowledged, reads) : Stream.empty();
      case "counter" -> lostIncrements(acknowledged, reads);
      default ->
          missingElements(
              acknowledged.stream().filter(write -> proven.contains(write.operation())).toList(),
              reads);
    };
  }

  /// Finds the writes that were invoked after all writes that could have produced the final value
  /// had completed.
  private static Stream<Access> writesAfterFinalValue(
      List<Access> acknowledged, List<Access> writes, List<Access> reads) {
    List<Access> sources = new ArrayList<>();
    for (Value value : reads.stream().map(Access::value).distinct().toList()) {
      List<Access> candidates = writes.stream().filter(write -> mayProduce(write, value)).toList();
      if (candidates.isEmpty() && !value.isNil()) {
        // A value that was never written is corruption, not loss.
        return Stream.empty();
      }
      sources.addAll(candidates);
    }
    return acknowledged.stream()
        .filter(write -> sources.stream().allMatch(source -> source.precedes(write)));
  }

  /// Returns whether a register may hold `value` right after `write`.
  private static boolean mayProduce(Access write, Value value) {
    return switch (write.operation().function()) {
      case "cas" -> write.value() instanceof Value.Sequence pair && pair.item(1).equals(value);
      case "append" ->
          value instanceof Value.Text(String text)
              && write.value() instanceof Value.Text(String suffix)
              && text.endsWith(suffix);
      default -> write.value().equals(value);
    };
  }

  /// Returns whether the reads cover every offset of a log up to its end.
  private static boolean isWholeLog(List<Access> reads) {
    Set<Long> offsets =
        reads.stream().map(read -> number(read.operation().input(), 0)).collect(Collectors.toSet());
    return Collections.max(offsets) < offsets.size()
        && reads.stream().anyMatch(read -> read.value().isNil());
  }

  private static Stream<Access> missingElements(List<Access> acknowledged, List<Access> reads) {
    Set<Value> present = new HashSet<>();
    reads.forEach(read ->
        OperationEffects.items(read.value()).map(LostWriteFinder::payload).forEach(present::add));
    return acknowledged.stream().filter(write -> !present.contains(write.value()));
  }

  /// Returns the value of an element that may come with its offset.
  private static Value payload(Value element) {
    return element instanceof Value.MapOf(Map<Value, Value> fields)
        ? fields.getOrDefault(Value.of("value"), element)
        : element;
  }

  /// Finds the first acknowledged increment at which the running sum exceeds the largest final
  /// read. A sum does not tell which others are lost.
  private static Stream<Access> lostIncrements(List<Access> acknowledged, List<Access> reads) {
    long remaining = reads.stream().mapToLong(read -> number(read.value(), 0)).max().orElse(0);
    for (Access addition : acknowledged) {
      remaining -= number(addition.value(), 1);
      if (remaining < 0) {
        return Stream.of(addition);
      }
    }
    return Stream.empty();
  }

  private static long number(Value value, long fallback) {
    return value instanceof Value.Int(long number) ? number : fallback;
  }
}
