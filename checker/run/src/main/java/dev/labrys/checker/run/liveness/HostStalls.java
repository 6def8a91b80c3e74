package dev.labrys.checker.run.liveness;

import dev.labrys.history.record.Entry;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Timed;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/// Decides whether the cluster had enough time, given the stalls of its host. Every liveness check
/// asks here before it reports a violation.
public final class HostStalls {
  /// An interval counts as stall-free if at most 1/`TOLERANCE` of it was lost.
  private static final int TOLERANCE = 10;

  private final List<Entry.HostStalled> stalls;
  private final long boundNanos;
  private final long monitoredNanos;

  /// The cumulative lost time at the start and the end of each stall.
  private final NavigableMap<Long, Long> sums = new TreeMap<>();

  public HostStalls(RunEvents events) {
    this.stalls =
        events.entries(Entry.HostStalled.class).stream()
            .sorted(Comparator.comparingLong(Entry.HostStalled::fromNanos))
            .toList();
    this.boundNanos = events.setup().recoveryNanos();
    this.monitoredNanos =
        events.isComplete() || events.setup().has(Guarantee.VIRTUAL_TIME)
            ? Long.MAX_VALUE
            : events.hostMonitored().untilNanos();
    long sum = 0;
    long last = Long.MIN_VALUE;
    for (Entry.HostStalled stall : stalls) {
      // Stalls may overlap.
      long from = Math.max(stall.fromNanos(), last);
      long to = stall.fromNanos() + stall.nanos();
      if (to > from) {
        sums.put(from, sum);
        sum += to - from;
        sums.put(to, sum);
        last = to;
      }
    }
  }

  boolean isEmpty() {
    return stalls.isEmpty();
  }

  /// Returns whether the host is known to have been stall-free for a whole recovery bound between
  /// `from` and `to`.
  public boolean hadEnoughTime(long from, long to) {
    long last = Math.min(to, monitoredNanos) - boundNanos;
    // It suffices to try the earliest and latest start times and the end of each stall.
    return last >= from
        && LongStream.concat(
                LongStream.of(from, last),
                sums.subMap(from, last).keySet().stream().mapToLong(Long::longValue))
            .anyMatch(begin -> isStallFree(begin, begin + boundNanos));
  }

  boolean isStallFree(long from, long to) {
    return until(to) - until(from) <= (to - from) / TOLERANCE;
  }

  /// Explains why the cluster did not have enough time between `from` and `to`.
  String explain(long from, long to) {
    if (monitoredNanos < to) {
      return "the host was not monitored all that time";
    }
    String cause =
        stalls.stream()
            .filter(stall -> stall.fromNanos() < to && stall.fromNanos() + stall.nanos() > from)
            .max(Comparator.comparingLong(Entry.HostStalled::nanos))
            .map(Entry.HostStalled::cause)
            .orElse("");
    return "the host was stalled for %s of it (%s)"
        .formatted(Timed.seconds(until(to) - until(from)), cause);
  }

  private long until(long time) {
    Map.Entry<Long, Long> before = sums.floorEntry(time);
    if (before == null) {
      return 0;
    }
    Map.Entry<Long, Long> after = sums.higherEntry(time);
    boolean isWithin = after != null && after.getValue() > before.getValue();
    return before.getValue() + (isWithin ? time - before.getKey() : 0);
  }
}
