package dev.labrys.checker.run.excuse;

import static dev.labrys.history.record.FaultEffect.CORRUPTS_DATA;
import static dev.labrys.history.record.FaultEffect.FAILS_WRITES;
import static dev.labrys.history.record.FaultEffect.LOSES_DURABLE_DATA;
import static dev.labrys.history.record.FaultEffect.LOSES_UNSYNCED_DATA;
import static dev.labrys.history.record.RecordedFault.NEVER;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Timed;
import dev.labrys.history.record.Tolerance;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Decides which failures a correct node may have because of a fault.
///
/// Some faults break Raft's assumption of stable storage, and reporting their consequences would be
/// a false alarm. Ignoring every failure in such a run would hide real bugs. A fault therefore
/// excuses only what its [FaultEffect]s can cause, on the nodes and at the times that they reach:
///
/// - Failing writes excuse an exit of that node until shortly after they succeed again, unless its
///   process is known to have started later. The simulator does not report such an exit as a crash.
/// - Damage that a node can detect excuses that node until it is repaired. If the system claims to
///   tolerate such damage, the node may fail, but must not have different data.
/// - An undetectable loss of durable data excuses every node from then on, because the others act
///   on what that node tells them.
/// - A command that may crash its node excuses the crash that it declares, and no other.
/// - A loss of unsynced writes excuses nothing, unless the system declares that it does not
///   tolerate it.
///
/// All other faults must be tolerated, as must any of these that changed nothing.
///
/// For example, the disk of a real node n2 is full from 5 s to 8 s. An exit of n2 at 9 s is
/// excused, because it is within the grace period of ten seconds. An exit of n2 at 30 s is not
/// excused, and neither is an exit of n1, or a violated invariant on any node.
///
/// Each query returns the responsible fault, so that [#result] can name it in the report.
public record FailureExcuses(RunEvents events) {
  /// The name under which an excused violation is reported.
  public static final String CHECKER = "excused";

  /// The time after healing during which a fault can still cause an exit.
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /// Returns the fault that may have caused `node` to violate an invariant at `nanos`.
  public Optional<RecordedFault> forViolation(String node, long nanos) {
    return started(nanos).filter(fault -> corrupts(fault, node, nanos)).findFirst();
  }

  /// Returns the fault that may have caused the replicas of `nodes` to differ at `nanos`.
  public Optional<RecordedFault> forDivergence(List<String> nodes, long nanos) {
    return started(nanos)
        .filter(fault -> !isTolerated(fault))
        .filter(fault -> nodes.stream().anyMatch(node -> corrupts(fault, node, nanos)))
        .findFirst();
  }

  /// Returns the fault that may have caused `node` to crash at some time in an interval.
  public Optional<RecordedFault> forCrash(String node, long fromNanos, long toNanos) {
    return started(toNanos)
        .filter(fault ->
            corrupts(fault, node, fromNanos)
                || (fault.targets(node) && mayStop(fault, node, fromNanos)))
        .findFirst();
  }

  /// Returns the latest command that was meant to cause this exit of `node`. A declared message
  /// proves that, even if the node exited before confirming the command.
  ///
  /// @param isCrash whether it crashed, as opposed to being shut down or killed
  public Optional<RecordedFault> forExpectedExit(
      String node, long nanos, String output, boolean isCrash) {
    return events.faults().reversed().stream()
        .filter(fault ->
            fault.has(FaultEffect.MAY_CRASH)
                && fault.targets(node)
                && fault.overlaps(nanos - GRACE_NANOS, nanos))
        .filter(fault ->
            crashMessage(fault).map(output::contains).orElse(!isCrash && fault.wasInjected()))
        .findFirst();
  }

  private Optional<String> crashMessage(RecordedFault fault) {
    return events.entries(Entry.CrashArmed.class).stream()
        .filter(armed -> armed.fault() == fault.id())
        .map(Entry.CrashArmed::message)
        .findFirst();
  }

  private Stream<RecordedFault> started(long nanos) {
    return events.faults().stream()
        .filter(fault -> fault.wasInjected() && fault.overlaps(Long.MIN_VALUE, nanos));
  }

  private boolean corrupts(RecordedFault fault, String node, long nanos) {
    if (fault.has(LOSES_DURABLE_DATA)) {
      return nanos <= repairNanos(fault);
    }
    return fault.has(CORRUPTS_DATA)
        && events.damagedBy(fault).contains(node)
        && nanos <= repairNanos(fault, node);
  }

  private boolean mayStop(RecordedFault fault, String node, long nanos) {
    return (fault.has(FAILS_WRITES)
            && !events.setup().has(Guarantee.EXACT_RECORD)
            && nanos - GRACE_NANOS <= fault.healedNanos()
            && !wasDownBetween(node, fault.healedNanos(), nanos))
        || (fault.has(LOSES_UNSYNCED_DATA)
            && !events.setup().toleratesPowerLoss()
            && mayHaveLostWrites(fault, node));
  }

  /// Returns whether the process that runs at `toNanos` is known to have started after `fromNanos`.
  private boolean wasDownBetween(String node, long fromNanos, long toNanos) {
    Stream<Long> restarts =
        started(toNanos)
            .filter(fault -> fault.has(FaultEffect.STOPS_PROCESS) && fault.targets(node))
            .map(fault -> Math.max(fault.activeNanos(), fault.healingNanos()));
    Stream<Long> exits =
        events.all(Entry.Exited.class).stream()
            .filter(exit -> exit.entry().node().equals(node))
            .map(Timed::nanos);
    return Stream.concat(restarts, exits).anyMatch(nanos -> fromNanos < nanos && nanos < toNanos);
  }

  private boolean mayHaveLostWrites(RecordedFault fault, String node) {
    return events.setup().has(Guarantee.EXACT_RECORD)
        ? events.damagedBy(fault).contains(node)
        : !fault.has(FaultEffect.MAY_RESTART_PROCESS) || events.hasFired(fault, node);
  }

  private boolean isTolerated(RecordedFault damage) {
    return (damage.has(CORRUPTS_DATA) && events.setup().promises(Tolerance.CORRUPT_FILES))
        || (damage.has(LOSES_DURABLE_DATA) && events.setup().promises(Tolerance.TRUNCATED_FILES));
  }

  /// Returns the time of the last repair, which is in the distant past if nothing was damaged.
  private long repairNanos(RecordedFault fault) {
    return events.damagedBy(fault).stream()
        .mapToLong(node -> repairNanos(fault, node))
        .max()
        .orElse(Long.MIN_VALUE);
  }

  /// Returns when the damage that `fault` did to `node` was repaired. A node that starts with
  /// damaged files keeps them, and is never repaired.
  private long repairNanos(RecordedFault fault, String node) {
    return events.all(Entry.Repaired.class).stream()
        .filter(repair ->
            repair.entry().node().equals(node) && fault.overlaps(repair.nanos(), repair.nanos()))
        .mapToLong(Timed::nanos)
        // An earlier repair is that of another fault, for which this one had to wait.
        .max()
        .orElse(NEVER);
  }

  /// Returns the check result that tells readers what a fault has excused.
  public static CheckResult result(RecordedFault fault, String failure) {
    return new CheckResult.StatusOnly(
        CHECKER,
        Status.VALID,
        "%s at %s can cause this in a correct system: %s"
            .formatted(fault.fault(), Timed.seconds(fault.startNanos()), failure));
  }
}
