package dev.labrys.checker.run.excuse;

import dev.labrys.history.record.Entry;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Timed;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The time that a run has lost to stalls of its host, which never counts against the cluster.
public final class HostStalls {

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

  /// Returns whether a recovery bound remains of an interval after its stalls are subtracted.
  public boolean leaveBound(long from, long to) {
    return calmNanos(from, to) >= boundNanos;
  }

  /// Returns the part of an interval in which the host is known not to have stalled.
  public long calmNanos(long from, long to) {
    long end = Math.min(to, monitoredNanos);
    return end <= from ? 0 : end - from - (until(end) - until(from));
  }

  /// Returns whether the host may have been stalled for more than a tenth of an interval.
  public boolean wasOverloaded(long from, long to) {
    return calmNanos(from, to) < (to - from) / 10 * 9;
  }

  /// Explains why the cluster did not have enough time between `from` and `to`.
  public String explain(long from, long to) {
    if (monitoredNanos < to) {
      return "the host was not monitored all that time";
    }
    String cause =
        stalls.stream()
            .filter(stall -> stall.fromNanos() < to && stall.fromNanos() + stall.nanos() > from)
            .max(Comparator.comparingLong(Entry.HostStalled::nanos))
            .map(Entry.HostStalled::cause)
            .orElse("");
    return "the host was stalled for %s (%s)"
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
