package dev.labrys.checker.run.liveness;

import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultDescription;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Timed;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Tells from the bytes that reach the nodes in one window whether a node is receiving its data.
///
/// No time limit is fair to a node that must fetch much data over a slow link. It gets a budget of
/// bytes instead: twice what a healthy node has received since the cluster started, which covers a
/// whole snapshot in any encoding. A slow machine moves fewer bytes and so gets more time, whereas
/// a transfer that starts again and again keeps spending them. Each window has a new budget,
/// because a fault may have interrupted a transfer.
///
/// If bytes are not counted, no node is receiving, and none exceeds its budget.
final class Transfers {
  private static final int BUDGET_FACTOR = 2;

  /// Slower traffic on a link without a known limit is not taken for a transfer.
  private static final long MIN_BYTES_PER_SECOND = 250_000;

  private final RunEvents events;
  private final Set<String> core;
  private final long fromNanos;
  private final List<RecordedFault> limits;

  Transfers(RunEvents events, HealthyWindow window) {
    this.events = events;
    this.core = window.core();
    this.fromNanos = window.fromNanos();
    this.limits =
        events.faults().stream()
            .filter(fault -> fault.fault().bytesPerSecond() > 0)
            .filter(fault -> fault.activeNanos() <= fromNanos && fromNanos < fault.healingNanos())
            .toList();
  }

  /// Returns whether a node has lately been receiving data in bulk, and within its budget.
  ///
  /// @param isBehind whether its status shows that it lacks data. The count includes the requests
  ///   of clients, so a leader may get far more than the others too
  boolean isReceiving(String node, long nanos, boolean isBehind) {
    return (isLinkBusy(node, nanos) || (isBehind && getsMoreThanOthers(node, nanos)))
        && !isOverBudget(node, nanos);
  }

  private boolean getsMoreThanOthers(String node, long nanos) {
    double speed = speed(node, nanos);
    return speed > MIN_BYTES_PER_SECOND
        && others(node).anyMatch(other -> speed > 2 * speed(other, nanos));
  }

  /// Returns whether a node has lately used more than half of a limited link's bandwidth.
  boolean isLinkBusy(String node, long nanos) {
    return limitsTo(node).anyMatch(limit -> speed(node, nanos) > limit.bytesPerSecond() / 2.0);
  }

  boolean isLimited(String node) {
    return limitsTo(node).findAny().isPresent();
  }

  private Stream<FaultDescription> limitsTo(String node) {
    return limits.stream()
        .map(RecordedFault::fault)
        .filter(limit -> limit.links().stream().anyMatch(link -> link.endsWith(">" + node)));
  }

  boolean isOverBudget(String node, long nanos) {
    return spent(node, nanos) > BUDGET_FACTOR * healthyTotal(node, nanos);
  }

  /// Returns a clause that compares what a node has received in the window with its budget.
  String describe(String node, long nanos) {
    return String.format(
        Locale.ROOT,
        "it has received %.1f MB since %s, whereas a healthy node has received %.1f MB in the whole"
            + " run",
        spent(node, nanos) / 1e6,
        Timed.seconds(fromNanos),
        healthyTotal(node, nanos) / 1e6);
  }

  private long spent(String node, long nanos) {
    return total(node, nanos) - total(node, fromNanos);
  }

  /// Returns the bytes per second over a fraction of the bound, so that short gaps don't matter.
  private double speed(String node, long nanos) {
    long periodNanos = LivenessCheck.patienceNanos(events.setup().recoveryNanos());
    long start = count(Math.max(fromNanos, nanos - periodNanos)).map(Timed::nanos).orElse(0L);
    long end = count(nanos).map(Timed::nanos).orElse(0L);
    return end <= start ? 0 : 1e9 * (total(node, end) - total(node, start)) / (end - start);
  }

  private long total(String node, long nanos) {
    return count(nanos).map(all -> all.entry().receivedBytes().getOrDefault(node, 0L)).orElse(0L);
  }

  private Optional<Timed<Entry.TrafficCounted>> count(long nanos) {
    return events.latest(Entry.TrafficCounted.class, nanos);
  }

  /// Returns the second highest count among the other nodes of the core, or the only one. The
  /// highest includes the most clients, and a lower one may be that of a node that is behind too.
  private long healthyTotal(String node, long nanos) {
    return others(node)
        .map(other -> total(other, nanos))
        .sorted(Comparator.reverseOrder())
        .limit(2)
        .min(Comparator.naturalOrder())
        .orElse(total(node, nanos));
  }

  private Stream<String> others(String node) {
    return core.stream().filter(other -> !other.equals(node));
  }
}
