package dev.labrys.experiment.judge;

import dev.labrys.checker.Status;
import dev.labrys.checker.finding.Finding;
import dev.labrys.checker.finding.Violation;
import dev.labrys.cluster.Deployment;
import dev.labrys.experiment.events.LivenessVerdict;
import dev.labrys.experiment.events.Notes;
import dev.labrys.experiment.events.RecordedFault;
import dev.labrys.experiment.events.RunEvents;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.history.FaultInterval;
import dev.labrys.history.History;
import dev.labrys.history.Operation;
import dev.labrys.nemesis.FaultKind;
import dev.labrys.report.RunReport;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks everything about a run except the consistency of its operations: whether the cluster
/// recovered, whether it was actually tested, and whether the host and the harness worked.
public final class Findings {
  /// The minimum number of successful operations for a meaningful run.
  private static final int MIN_SUCCESSES = 10;

  /// The minimum time for which a fault counts as active. An instantaneous fault has its effect
  /// after it is injected.
  private static final long MIN_EFFECT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /// The maximum time to inject or heal a fault before the run is considered to deviate from its
  /// plan.
  private static final long SLOW_INJECTION_NANOS = TimeUnit.SECONDS.toNanos(20);

  /// The shortest host stall that may have deposed a leader.
  private static final long SIGNIFICANT_STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final Set<FaultKind> LEADER_CHANGING_FAULTS =
      EnumSet.of(
          FaultKind.ISOLATE,
          FaultKind.CUT,
          FaultKind.KILL,
          FaultKind.CRASH,
          FaultKind.PAUSE,
          FaultKind.STOP,
          FaultKind.POWER_LOSS);

  private final Experiment experiment;
  private final History history;
  private final RunEvents events;
  private final AvailabilityAnalysis service;

  public Findings(Experiment experiment, History history, RunEvents events) {
    this.experiment = experiment;
    this.history = history;
    this.events = events;
    this.service = AvailabilityAnalysis.of(history);
  }

  List<Finding> all() {
    List<Finding> all = new ArrayList<>();
    // The simulator has already checked every state, of which the statuses are a subset.
    List<Violation> ofStatuses =
        experiment.cluster().deployment() == Deployment.SIMULATION
            ? List.of()
            : new StatusCheck(events).violations();
    Stream.concat(events.broken().stream(), ofStatuses.stream())
        .forEach(violation ->
            all.add(
                new Finding.Violated(
                    violation.kind() == Violation.Kind.CRASH ? "crash" : "invariant", violation)));
    all.addAll(new Crashes(events).findings());
    all.addAll(violated("restart", new FailedRestarts(events).violations()));
    long boundNanos = experiment.nemesis().recovery().toNanos();
    all.addAll(
        violated("admin", new AdminFailureChecker(events, service, boundNanos).violations()));
    all.add(new Recovery(service, events, boundNanos).judge());
    checkReplicas().or(this::checkIdleReplicas).ifPresent(all::add);
    all.add(checkCoverage());
    new FaultCoverage(experiment, history, events).judge().ifPresent(all::add);
    all.add(checkHost());
    // A failed adapter is the cause of any other inconclusive finding, so it is reported first.
    all.add(events.adapterFailure().isPresent() ? 0 : all.size(), checkHarness());
    return all;
  }

  private static List<Finding.Violated> violated(String checker, List<Violation> found) {
    return found.stream().map(violation -> new Finding.Violated(checker, violation)).toList();
  }

  /// Checks whether all nodes caught up with the leader after all faults were healed. Clients alone
  /// do not show this, because a majority can serve them.
  private Optional<Finding> checkReplicas() {
    long quiet = events.phases().getOrDefault(Notes.Phase.QUIET, Long.MAX_VALUE);
    long end = events.phases().getOrDefault(Notes.Phase.CLOSING, 0L);
    long recovery = experiment.nemesis().recovery().toNanos();
    boolean isHealed =
        events.faults().stream()
            .noneMatch(fault -> !fault.isMissed() && fault.healedNanos() > quiet);
    return events.stuck().stream()
        .filter(LivenessVerdict.Violated::isReplicationFailure)
        .filter(_ ->
            isHealed && HostStalls.of(events.stalls()).hasStallFreeInterval(recovery, quiet, end))
        .findFirst()
        .map(why -> stuckReplica(end, why.describe()));
  }

  /// Checks whether all nodes caught up while clients were cut off. New requests can mask a cluster
  /// that makes no progress on its own.
  private Optional<Finding> checkIdleReplicas() {
    long recovery = experiment.nemesis().recovery().toNanos();
    HostStalls lost = HostStalls.of(events.stalls());
    return events.stuckIdle().stream()
        .filter(idle -> idle.why().isReplicationFailure())
        .filter(idle -> lost.hasStallFreeInterval(recovery, idle.fromNanos(), idle.toNanos()))
        .findFirst()
        .map(idle ->
            stuckReplica(
                idle.toNanos(),
                "%s, after %s in which only clients were cut off"
                    .formatted(idle.why().describe(), seconds(idle.toNanos() - idle.fromNanos()))));
  }

  private static Finding stuckReplica(long nanos, String evidence) {
    return new Finding.Violated(
        "replicas",
        new Violation("replicas", Violation.Kind.STUCK_REPLICA, List.of(), nanos, evidence));
  }

  /// Returns the time at which the final reads began, or [RunReport#NEVER].
  long closingNanos() {
    return events.phases().getOrDefault(Notes.Phase.CLOSING, RunReport.NEVER);
  }

  /// Checks whether the run exercised the system enough to reveal a bug.
  private Finding checkCoverage() {
    Set<Long> refused =
        events.faults().stream()
            .filter(fault -> fault.isMissed() && fault.fault().isEvent())
            .map(RecordedFault::startNanos)
            .collect(Collectors.toSet());
    List<FaultInterval> faults =
        FaultInterval.of(history).stream()
            .filter(fault -> !refused.contains(fault.from()))
            .toList();
    long successes = history.operations().stream().filter(Operation::isOk).count();
    if (successes < MIN_SUCCESSES) {
      return vacuous(
          "too few operations succeeded",
          "only %d of %d operations succeeded, too few for a verdict"
              .formatted(successes, history.size()));
    }
    if (service.isReadOnly()) {
      return vacuous(
          "no write succeeded",
          "%,d operations succeeded, but none of them was a write".formatted(successes));
    }
    if (!experiment.nemesis().isAny()) {
      return stated(
          "coverage",
          Status.VALID,
          "%,d operations succeeded; no faults were requested".formatted(successes));
    }
    long overlapping = countOverlapping(faults);
    if (overlapping == 0) {
      return vacuous("no fault under load", "no operation overlapped a fault");
    }
    long terms =
        events.leaderTerms().stream().mapToLong(RunReport.LeaderTerm::term).distinct().count();
    // If the system does not report its leader, there are no known terms.
    if (terms == 1
        && mayDeposeLeader()
        && !isSingleNodeRestarted()
        && !events.flags().contains(Notes.Flag.MANUAL_FAULTS)) {
      return vacuous(
          "no leader change",
          "no fault caused a change of leader, so failover was not tested; make the run"
              + " longer, or target the leader");
    }
    return stated(
        "coverage",
        Status.VALID,
        "%,d operations succeeded, %,d overlapped %s, and %s"
            .formatted(
                successes,
                overlapping,
                faults.size() == 1 ? "the fault" : "one of %d faults".formatted(faults.size()),
                terms == 0 ? "the leaders are not known" : count(terms, "term") + " had a leader"));
  }

  private static Finding vacuous(String cause, String reason) {
    return stated("coverage", Status.VACUOUS, cause, reason);
  }

  /// Returns the number of operations that overlapped a fault. This avoids comparing all pairs,
  /// because a long run has very many of both.
  ///
  /// @param faults the faults, ordered by start time
  private long countOverlapping(List<FaultInterval> faults) {
    TreeMap<Long, Long> latestEndByStart = new TreeMap<>();
    long last = Long.MIN_VALUE;
    for (FaultInterval fault : faults) {
      // An instantaneous fault, such as a transfer, takes effect afterward.
      last = Math.max(last, Math.max(fault.to(), fault.from() + MIN_EFFECT_NANOS));
      latestEndByStart.put(fault.from(), last);
    }
    return history.operations().stream()
        .filter(operation -> {
          Map.Entry<Long, Long> latestStarted = latestEndByStart.floorEntry(operation.returnTime());
          return latestStarted != null && operation.callTime() <= latestStarted.getValue();
        })
        .count();
  }

  /// Returns whether any fault can be expected to depose a leader. Stalled timers do not count,
  /// because client requests also reset the followers' election timers.
  private boolean mayDeposeLeader() {
    return events.faults().stream()
        .anyMatch(fault -> fault.wasStarted() && LEADER_CHANGING_FAULTS.contains(fault.kind()));
  }

  /// A single node has no failover to test. It may lead again after a restart without a new term.
  private boolean isSingleNodeRestarted() {
    return experiment.cluster().nodes() == 1
        && events.faults().stream()
            .anyMatch(fault ->
                fault.wasStarted()
                    && (fault.kind() == FaultKind.KILL || fault.kind() == FaultKind.POWER_LOSS));
  }

  /// Reports host stalls. A stall does not invalidate the history, so it does not affect the
  /// verdict by itself.
  private Finding checkHost() {
    Optional<Notes.Note.Stalled> longest = events.longestStall();
    if (!events.isComplete() && events.watched().untilNanos() == 0) {
      return stated("host", Status.INCONCLUSIVE, "the run ended before the host was monitored");
    }
    boolean keptUp = longest.filter(stall -> stall.nanos() >= SIGNIFICANT_STALL_NANOS).isEmpty();
    String description =
        keptUp
            ? "the host kept up: longest stall " + millis(events.longestStallNanos())
            : describe(longest.get());
    return stated("host", Status.VALID, description + describeMonitoredPeriod());
  }

  /// Describes how much of an aborted run was monitored.
  private String describeMonitoredPeriod() {
    return events.isComplete()
        ? ""
        : "; it was monitored for the first %s of %s"
            .formatted(seconds(events.watched().untilNanos()), seconds(events.endNanos()));
  }

  private static String describe(Notes.Note.Stalled stall) {
    return "the host stalled for %s, %s after the start (%s)"
        .formatted(millis(stall.nanos()), seconds(stall.fromNanos()), stall.cause());
  }

  private static String count(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  private static String millis(long nanos) {
    return String.format(Locale.ROOT, "%.0f ms", nanos / 1e6);
  }

  /// Checks for harness failures.
  private Finding checkHarness() {
    Optional<String> adapterFailure = events.adapterFailure();
    if (adapterFailure.isPresent()) {
      return harnessFailure("adapter failed", adapterFailure.get());
    }
    if (!events.isComplete()) {
      return harnessFailure(
          "run cut short",
          events.deviations().isEmpty()
              ? "the run was cut short: only the recorded part is judged"
              : events.deviations().getLast());
    }
    List<RecordedFault> failed = events.failedFaults();
    if (!failed.isEmpty()) {
      return harnessFailure(
          "fault injection failed",
          "%s could not be injected or healed; the first: %s: %s"
              .formatted(
                  count(failed.size(), "fault"),
                  failed.getFirst().fault(),
                  failed.getFirst().reason()));
    }
    List<RecordedFault> slow = events.faults().stream().filter(this::isSlow).toList();
    if (!slow.isEmpty()) {
      return harnessFailure(
          "slow fault injection",
          "%s took longer than %s to inject or heal; the first: %s"
              .formatted(
                  count(slow.size(), "fault"),
                  seconds(SLOW_INJECTION_NANOS),
                  slow.getFirst().fault()));
    }
    if (!events.deviations().isEmpty()) {
      return harnessFailure("run differs from its plan", events.deviations().getFirst());
    }
    long missed = events.faults().stream().filter(RecordedFault::isMissed).count();
    return stated(
        "harness",
        Status.VALID,
        missed == 0
            ? "every fault was injected as planned, and healed"
            : "every fault was injected as planned, and healed, except %d that had no target or were refused"
                .formatted(missed));
  }

  private static Finding harnessFailure(String cause, String reason) {
    return stated("harness", Status.INCONCLUSIVE, cause, reason);
  }

  private boolean isSlow(RecordedFault fault) {
    boolean wasInjected = fault.activeNanos() != RunReport.NEVER;
    // Kubernetes decides when a container is restarted.
    boolean mayHealLate = experiment.cluster().isOnKubernetes() && fault.fault().haltsProcess();
    boolean wasHealed = fault.healedNanos() != RunReport.NEVER && !mayHealLate;
    return (wasInjected && fault.activeNanos() - fault.startNanos() > SLOW_INJECTION_NANOS)
        || (wasHealed && fault.healedNanos() - fault.healingNanos() > SLOW_INJECTION_NANOS);
  }

  RunReport.Availability availability() {
    long from = events.phases().getOrDefault(Notes.Phase.LOAD, 0L);
    long to = events.phases().getOrDefault(Notes.Phase.CLOSING, events.endNanos());
    long bound = experiment.nemesis().recovery().toNanos();
    List<RunReport.Recovery> recoveries = new ArrayList<>();
    for (int number = 0; number < events.faults().size(); number++) {
      RecordedFault fault = events.faults().get(number);
      if (fault.outcome() == RunReport.FaultOutcome.HEALED && isQuietAfter(fault.healedNanos())) {
        long nanos = service.recovery(fault.healedNanos());
        // A run that ends early, as at a violation, leaves no time to recover.
        if (nanos != RunReport.NEVER || to - fault.healedNanos() > bound) {
          recoveries.add(new RunReport.Recovery(number, nanos));
        }
      }
    }
    return new RunReport.Availability(service.outages(from, to), recoveries, bound);
  }

  /// Returns whether no fault is active within the recovery bound after `time`, so that no other
  /// fault can explain a slow recovery.
  private boolean isQuietAfter(long time) {
    long until = time + experiment.nemesis().recovery().toNanos();
    return events.faults().stream()
        .filter(fault -> !fault.isMissed())
        .noneMatch(fault -> fault.startNanos() <= until && fault.healedNanos() > time);
  }

  /// Returns remarks for readers of the report.
  List<String> remarks() {
    List<String> remarks = new ArrayList<>(events.remarks());
    events.flags().forEach(flag -> remarks.add(flag.remark()));
    switch (experiment.cluster().nodes()) {
      case 1 ->
          remarks.add(
              "a single node proves little: nothing is replicated, and any fault stops the"
                  + " whole cluster");
      case 2 ->
          remarks.add(
              "two nodes have no minority: losing either node loses the quorum, so failover"
                  + " is not tested");
      default -> {}
    }
    return remarks;
  }

  static Finding.StatusOnly stated(String checker, Status status, String reason) {
    return stated(checker, status, checker, reason);
  }

  /// @param cause the label by which hunts group runs that have no verdict
  static Finding.StatusOnly stated(String checker, Status status, String cause, String reason) {
    return new Finding.StatusOnly(checker, status, cause, reason);
  }

  static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.2f s", nanos / 1e9);
  }
}
