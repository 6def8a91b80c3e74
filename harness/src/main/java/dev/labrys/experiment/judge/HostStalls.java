package dev.labrys.experiment.judge;

import dev.labrys.experiment.events.Notes;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/// The time lost to host stalls, during which runnable threads were not scheduled.
///
/// @param sums the cumulative lost time at the start and the end of each stall
public record HostStalls(NavigableMap<Long, Long> sums) {
  /// An interval counts as stall-free if at most 1/`TOLERANCE` of it was lost.
  private static final int TOLERANCE = 10;

  /// Sums up `stalls`, which may overlap.
  public static HostStalls of(List<Notes.Note.Stalled> stalls) {
    NavigableMap<Long, Long> sums = new TreeMap<>();
    long sum = 0;
    long last = Long.MIN_VALUE;
    for (Notes.Note.Stalled stall :
        stalls.stream().sorted(Comparator.comparingLong(Notes.Note.Stalled::fromNanos)).toList()) {
      long from = Math.max(stall.fromNanos(), last);
      long to = stall.fromNanos() + stall.nanos();
      if (to > from) {
        sums.put(from, sum);
        sum += to - from;
        sums.put(to, sum);
        last = to;
      }
    }
    return new HostStalls(sums);
  }

  /// Returns the time lost between `from` and `to`.
  long between(long from, long to) {
    return until(to) - until(from);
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

  /// Returns whether there is a nearly stall-free interval of length `nanos` between `from` and
  /// `to`.
  public boolean hasStallFreeInterval(long nanos, long from, long to) {
    long last = to - nanos;
    // It suffices to try the earliest and latest start times and the end of each stall.
    return last >= from
        && LongStream.concat(
                LongStream.of(from, last),
                sums.subMap(from, last).keySet().stream().mapToLong(Long::longValue))
            .anyMatch(begin -> between(begin, begin + nanos) <= nanos / TOLERANCE);
  }
}
