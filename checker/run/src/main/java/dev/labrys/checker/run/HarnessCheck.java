package dev.labrys.checker.run;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Timed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Checks that the host and the harness worked. If not, the run is inconclusive.
record HarnessCheck(RunEvents events) {
  static final String CHECKER = "harness";

  /// The maximum time to inject or heal a fault before the run is considered to deviate from its
  /// plan.
  private static final long SLOW_INJECTION_NANOS = TimeUnit.SECONDS.toNanos(20);

  /// The shortest host stall that may have deposed a leader.
  private static final long SIGNIFICANT_STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  static List<CheckResult> check(RunEvents events) {
    HarnessCheck check = new HarnessCheck(events);
    return List.of(check.checkHarness(), check.checkHost());
  }

  private CheckResult checkHarness() {
    List<Entry.HostLost> lost = events.entries(Entry.HostLost.class);
    if (!lost.isEmpty()) {
      return failure("host unreachable", lost.getFirst().reason());
    }
    Optional<String> adapterFailure = events.adapterFailure();
    if (adapterFailure.isPresent()) {
      return failure("adapter failed", adapterFailure.get());
    }
    List<Entry.Malfunction> malfunctions = events.entries(Entry.Malfunction.class);
    if (!malfunctions.isEmpty()) {
      return CheckResult.StatusOnly.anomaly(
          CHECKER, "malfunction", malfunctions.getFirst().reason());
    }
    List<String> deviations =
        events.entries(Entry.Deviation.class).stream().map(Entry.Deviation::reason).toList();
    if (!events.isComplete()) {
      return failure(
          "run cut short",
          deviations.isEmpty()
              ? "the run was cut short: only the recorded part is judged"
              : deviations.getLast());
    }
    if (!events.entries(Entry.LimitExceeded.class).isEmpty()) {
      return failure("run cut short", "the run ended at a limit of the simulator");
    }
    List<String> unobserved = unobservedNodes();
    if (!unobserved.isEmpty()) {
      return failure(
          "nodes not observed",
          "the record has no poll of %s from the end of the load"
              .formatted(String.join(", ", unobserved)));
    }
    return checkFaults(deviations);
  }

  /// Returns the nodes that were polled neither in the last bound of the load, nor in the audit. A
  /// replica that is stuck would then go unnoticed.
  private List<String> unobservedNodes() {
    List<String> nodes = new ArrayList<>(events.setup().nodes());
    Timed.since(
            events.all(Entry.Polled.class),
            Timed::nanos,
            events.loadEndNanos() - events.setup().recoveryNanos())
        .forEach(poll -> nodes.remove(poll.entry().node()));
    return events.entries(Entry.AuditEnded.class).isEmpty() ? List.of() : nodes;
  }

  private CheckResult checkFaults(List<String> deviations) {
    List<RecordedFault> failed = events.faults().stream().filter(RecordedFault::isFailed).toList();
    if (!failed.isEmpty()) {
      return failure(
          "fault injection failed",
          "%s could not be injected or healed; the first: %s: %s"
              .formatted(
                  CheckResult.count(failed.size(), "fault"),
                  failed.getFirst().fault(),
                  failed.getFirst().reason()));
    }
    List<RecordedFault> slow =
        events.faults().stream()
            .filter(fault -> !fault.has(FaultEffect.RUNS_COMMAND) && isSlow(fault))
            .toList();
    if (!slow.isEmpty()) {
      return failure(
          "slow fault injection",
          "%s took longer than %s to inject or heal; the first: %s"
              .formatted(
                  CheckResult.count(slow.size(), "fault"),
                  Timed.seconds(SLOW_INJECTION_NANOS),
                  slow.getFirst().fault()));
    }
    if (!deviations.isEmpty()) {
      return failure("run differs from its plan", deviations.getFirst());
    }
    long missed = events.faults().stream().filter(RecordedFault::isMissed).count();
    return new CheckResult.StatusOnly(
        CHECKER,
        Status.VALID,
        missed == 0
            ? "every fault was injected as planned"
            : "every fault was injected as planned, except %d that had no target or no confirmation"
                .formatted(missed));
  }

  private static CheckResult failure(String cause, String reason) {
    return new CheckResult.StatusOnly(CHECKER, Status.INCONCLUSIVE, cause, reason);
  }

  private boolean isSlow(RecordedFault fault) {
    boolean wasInjected = fault.activeNanos() != RecordedFault.NEVER;
    boolean mayHealLate =
        events.setup().hasExternalRestarts()
            && fault.has(FaultEffect.STOPS_PROCESS, FaultEffect.PAUSES_PROCESS);
    boolean wasHealed = fault.healedNanos() != RecordedFault.NEVER && !mayHealLate;
    return (wasInjected && isSlow(fault, fault.startNanos(), fault.activeNanos()))
        || (wasHealed && isSlow(fault, fault.healingNanos(), fault.healedNanos()));
  }

  /// Returns whether a phase of a fault took too long. A membership change needs a quorum, so its
  /// time counts from the end of the other faults.
  private boolean isSlow(RecordedFault fault, long fromNanos, long toNanos) {
    if (!fault.has(FaultEffect.CHANGES_MEMBERSHIP)) {
      return isSlow(fromNanos, toNanos);
    }
    long unhinderedNanos =
        events.faults().stream()
            .filter(other ->
                !other.has(FaultEffect.CHANGES_MEMBERSHIP) && other.overlaps(fromNanos, toNanos))
            .mapToLong(other -> Math.min(other.healedNanos(), toNanos))
            .reduce(fromNanos, Math::max);
    return isSlow(unhinderedNanos, toNanos);
  }

  /// The limit includes the start timeout only if a node may have been starting in the interval.
  private boolean isSlow(long fromNanos, long toNanos) {
    long nanos = toNanos - fromNanos;
    if (nanos <= SLOW_INJECTION_NANOS) {
      return false;
    }
    return events.faults().stream()
            .noneMatch(fault -> mayStartNode(fault) && fault.overlaps(fromNanos, toNanos))
        || nanos
            > SLOW_INJECTION_NANOS
                + events.entries(Entry.StartTimeout.class).stream()
                    .mapToLong(Entry.StartTimeout::nanos)
                    .sum();
  }

  private static boolean mayStartNode(RecordedFault fault) {
    return fault.has(
        FaultEffect.STOPS_PROCESS,
        FaultEffect.MAY_RESTART_PROCESS,
        FaultEffect.MAY_CRASH,
        FaultEffect.FAILS_WRITES,
        FaultEffect.CHANGES_MEMBERSHIP,
        FaultEffect.CHANGES_VERSION);
  }

  /// Reports host stalls. A stall does not invalidate the history, so it does not affect the
  /// verdict by itself.
  private CheckResult checkHost() {
    long monitoredNanos = events.hostMonitored().untilNanos();
    if (!events.isComplete() && monitoredNanos == 0) {
      return new CheckResult.StatusOnly(
          "host", Status.INCONCLUSIVE, "the run ended before the host was monitored");
    }
    String stalls =
        events.entries(Entry.HostStalled.class).stream()
            .filter(stall -> stall.nanos() >= SIGNIFICANT_STALL_NANOS)
            .max(Comparator.comparingLong(Entry.HostStalled::nanos))
            .map(stall ->
                "the host stalled for %s, %s after the start (%s)"
                    .formatted(
                        millis(stall.nanos()), Timed.seconds(stall.fromNanos()), stall.cause()))
            .orElse("the host kept up: longest stall " + millis(events.longestStallNanos()));
    String period =
        "; it was monitored for the first %s of %s"
            .formatted(Timed.seconds(monitoredNanos), Timed.seconds(events.endNanos()));
    return new CheckResult.StatusOnly(
        "host", Status.VALID, events.isComplete() ? stalls : stalls + period);
  }

  private static String millis(long nanos) {
    return String.format(Locale.ROOT, "%.0f ms", nanos / 1e6);
  }
}
