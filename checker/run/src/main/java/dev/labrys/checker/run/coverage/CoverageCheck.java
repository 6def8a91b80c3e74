package dev.labrys.checker.run.coverage;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.history.History;
import dev.labrys.history.ListView;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.OperationEffects;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.Setup;
import dev.labrys.history.record.Timed;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks whether a run exercised the system enough to reveal a bug. If not, it is vacuous.
public final class CoverageCheck {
  private static final String CHECKER = "coverage";

  /// The minimum number of successful operations of each model.
  private static final int MIN_SUCCESSES = 10;

  /// The minimum time for which a fault counts as active. An instantaneous fault has its effect
  /// after it is injected.
  private static final long MIN_EFFECT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final RunRecord record;
  private final RunEvents events;

  private CoverageCheck(RunRecord record) {
    this.record = record;
    this.events = record.events();
  }

  public static List<CheckResult> check(RunRecord record) {
    CoverageCheck check = new CoverageCheck(record);
    Optional<CheckResult> operations =
        Stream.concat(
                check.checkPreload().stream(),
                record.setup().checks().stream()
                    .flatMap(spec -> check.checkOperations(spec.model()).stream()))
            .findFirst()
            .or(check::checkFeatures);

    return record.setup().faultSource() != Setup.FaultSource.NONE
        ? List.of(
            operations.orElseGet(check::checkFailover),
            new FaultLeakDetector(record)
                .find()
                .orElseGet(() -> new FaultCoverage(record.events()).check()))
        : List.of(
            operations
                .or(new FaultLeakDetector(record)::checkLinkTest)
                .orElseGet(() -> check.valid("; no faults were requested")));
  }

  private Optional<CheckResult> checkPreload() {
    return events.entries(Entry.Preloaded.class).stream()
        .filter(preload -> preload.written() < preload.planned())
        .findFirst()
        .map(preload ->
            vacuous(
                "incomplete preload",
                "the cluster accepted only %,d of the %,d values of the preload; the last error: %s"
                    .formatted(preload.written(), preload.planned(), preload.lastError())));
  }

  /// Returns why the operations of a model are too trivial to be meaningful, or empty if they are
  /// not.
  private Optional<CheckResult> checkOperations(String model) {
    List<Operation> all = record.history().of(model).operations();
    History history = new History(afterPreload(all));
    if (history.size() < all.size()
        && history.operations().stream()
            .allMatch(each -> each.callTime() >= events.loadEndNanos())) {
      // Only the preload and its sample use this model.
      return Optional.empty();
    }
    String prefix = record.setup().checks().size() > 1 ? model + ": " : "";
    List<Operation> counted = beforeReplicaAudit(history.operations());
    long successes = counted.stream().filter(Operation::isOk).count();
    if (successes < MIN_SUCCESSES) {
      return Optional.of(
          vacuous(
              "too few operations succeeded",
              "%sonly %d of %d operations succeeded, counting the final reads; a valid run needs %d"
                  .formatted(prefix, successes, counted.size(), MIN_SUCCESSES)));
    }
    if (history.operations().stream().noneMatch(record.history()::changedState)) {
      Map<Integer, String> errors = record.history().errors();
      String error =
          history.operations().reversed().stream()
              .filter(operation ->
                  record.history().isWrite(operation) && errors.containsKey(operation.index()))
              .findFirst()
              .map(write -> "; the last error: " + errors.get(write.index()))
              .orElse("");
      return Optional.of(vacuous("no write succeeded", prefix + "no write succeeded" + error));
    }
    return hasObservedWrite(history)
        ? checkKinds(model)
        : Optional.of(
            vacuous(
                "no write was read back",
                prefix + "writes succeeded, but no later operation observed any of them"));
  }

  /// Returns whether any operation observed a non-empty state after a successful write to its key.
  /// Locks can't be read, so for them a second successful operation counts.
  private boolean hasObservedWrite(History history) {
    Map<Value, Integer> firstWrite = new HashMap<>();
    for (Operation operation : history.operations()) {
      boolean isAfterWrite =
          firstWrite.getOrDefault(operation.key(), Operation.NEVER) < operation.callPosition();
      if (isAfterWrite && operation.isOk() && revealsState(operation)) {
        return true;
      }
      if (record.history().changedState(operation)) {
        firstWrite.merge(operation.key(), operation.returnPosition(), Math::min);
      }
    }
    return false;
  }

  private static boolean revealsState(Operation operation) {
    return OperationEffects.isLocking(operation.function())
        || OperationEffects.hasData(operation.function(), operation.output());
  }

  private List<Operation> afterPreload(List<Operation> operations) {
    return Timed.since(operations, Operation::callTime, events.preloadEndNanos());
  }

  /// Omits the reads that the audit repeats for each replica, which add nothing to the load.
  private List<Operation> beforeReplicaAudit(List<Operation> operations) {
    long endNanos = events.start(Entry.Phase.REPLICA_AUDIT).orElse(Long.MAX_VALUE);
    return ListView.filter(operations, operation -> operation.callTime() < endNanos);
  }

  private Optional<CheckResult> checkKinds(String model) {
    CoverageEvidence evidence = CoverageEvidence.ofOperations(model, record.history());
    return evidence.untested().stream()
        .findFirst()
        .map(kind ->
            vacuous(
                kind.toString(),
                "%s, and %,d failed or had no reply%s"
                    .formatted(
                        kind,
                        evidence.failures().get(kind.name()),
                        kind.name().endsWith(".cas")
                            ? "; one whose comparison does not match counts as neither"
                            : "")));
  }

  private Optional<CheckResult> checkFeatures() {
    List<String> silent =
        CoverageEvidence.ofFeatures(events).missing().stream()
            .map(CoverageEvidence.Subject::name)
            .toList();
    return silent.isEmpty()
        ? Optional.empty()
        : Optional.of(
            vacuous(
                "declared features without events",
                "the events of these declared features are missing, so their invariants were not"
                    + " tested: "
                    + String.join(", ", silent)));
  }

  private CheckResult checkFailover() {
    List<RecordedFault> faults =
        events.faults().stream().filter(RecordedFault::wasInjected).toList();
    long overlapping = countOverlapping(faults);
    if (overlapping == 0) {
      return vacuous("no fault under load", "no operation overlapped a fault");
    }
    FailoverCoverage failovers = new FailoverCoverage(events);
    if (failovers.hasRivalClaims()) {
      return CheckResult.StatusOnly.anomaly(
          CHECKER,
          "several leaders",
          "several nodes claimed to lead for most of the time without faults, so neither the"
              + " targets of faults nor the failovers are known: check 'leader' in the system file,"
              + " or 'status'");
    }
    if (failovers.haveLeadersStayed() && expectsElection(faults)) {
      return vacuous(
          "no leader change",
          "no fault caused a change of leader, so failover was not tested; make the run longer, or"
              + " target the leader for longer than the recovery bound");
    }
    return valid(
        ", %,d overlapped %s, and %s"
            .formatted(
                overlapping,
                faults.size() == 1 ? "the fault" : "one of %d faults".formatted(faults.size()),
                failovers.describe()));
  }

  /// Returns whether the faults should have caused an election. A sole voter has no failover to
  /// test. It may lead again after a restart without a new term.
  private boolean expectsElection(List<RecordedFault> faults) {
    boolean hasRestart = faults.stream().anyMatch(fault -> fault.has(FaultEffect.STOPS_PROCESS));
    return record.setup().faultSource() == Setup.FaultSource.NEMESIS
        && faults.stream()
            .filter(fault -> fault.has(FaultEffect.MAY_DEPOSE_LEADER))
            .anyMatch(fault -> !hasRestart || countVoters(faults, fault.startNanos()) > 1);
  }

  /// Returns the number of nodes that no confirmed change of the membership had taken out at a
  /// time.
  private long countVoters(List<RecordedFault> faults, long nanos) {
    List<RecordedFault> changes =
        faults.stream()
            .filter(fault -> fault.has(FaultEffect.CHANGES_MEMBERSHIP))
            .filter(fault -> fault.activeNanos() <= nanos && nanos < fault.healedNanos())
            .toList();
    return record.setup().nodes().stream()
        .filter(node -> changes.stream().noneMatch(change -> change.targets(node)))
        .count();
  }

  /// Returns the number of operations that overlapped a fault. This avoids comparing all pairs,
  /// because a long run has very many of both.
  ///
  /// @param faults the faults, ordered by start time
  private long countOverlapping(List<RecordedFault> faults) {
    TreeMap<Long, Long> latestEndByStart = new TreeMap<>();
    long last = Long.MIN_VALUE;
    for (RecordedFault fault : faults) {
      // An instantaneous fault, such as a transfer, takes effect afterward.
      last = Math.max(last, Math.max(fault.healedNanos(), fault.startNanos() + MIN_EFFECT_NANOS));
      latestEndByStart.put(fault.startNanos(), last);
    }
    return beforeReplicaAudit(afterPreload(record.operations())).stream()
        .filter(operation -> {
          Map.Entry<Long, Long> latestStarted = latestEndByStart.floorEntry(operation.returnTime());
          return latestStarted != null && operation.callTime() <= latestStarted.getValue();
        })
        .count();
  }

  private CheckResult valid(String faults) {
    long endNanos = events.start(Entry.Phase.FINAL_READS).orElse(Long.MAX_VALUE);
    long successes =
        record.operations().stream()
            .filter(each -> each.isOk() && each.callTime() < endNanos)
            .count();
    String gaps =
        CoverageEvidence.of(record, List.of(), Set.of()).missing().stream()
            .map(subject -> "; " + subject)
            .collect(Collectors.joining());
    return new CheckResult.StatusOnly(
        CHECKER, Status.VALID, "%,d operations succeeded%s%s".formatted(successes, faults, gaps));
  }

  private static CheckResult vacuous(String cause, String reason) {
    return new CheckResult.StatusOnly(CHECKER, Status.VACUOUS, cause, reason);
  }
}
