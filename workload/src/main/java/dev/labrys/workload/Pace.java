package dev.labrys.workload;

import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/// An immutable schedule of the times at which actions are due. See [Generator#paced].
///
/// Each interval is measured from when the previous action was due, not from when it was issued, so
/// clients that fall behind catch up.
@FunctionalInterface
public interface Pace {

  /// Returns when the next action is due after the one at `dueNanos`.
  long after(long dueNanos, RandomGenerator random);

  /// Returns a constant rate.
  static Pace fixed(double perSecond) {
    long gap = gap(perSecond);
    return (dueNanos, _) -> dueNanos + gap;
  }

  /// Returns a Poisson process with a mean rate of `perSecond`.
  static Pace poisson(double perSecond) {
    long mean = gap(perSecond);
    return (dueNanos, random) -> dueNanos + (long) (-mean * Math.log(1 - random.nextDouble()));
  }

  /// Returns bursts of simultaneous actions, with a mean rate of `perSecond`. There are at least
  /// ten bursts per second on average, or else single actions, so that long gaps hide no outage.
  static Pace bursts(double perSecond) {
    double meanSize = Math.clamp(perSecond / 10, 1, 5);
    Pace starts = poisson(perSecond / meanSize);
    return (dueNanos, random) ->
        random.nextDouble(meanSize) < 1 ? starts.after(dueNanos, random) : dueNanos;
  }

  private static long gap(double perSecond) {
    if (!(perSecond > 0) || Double.isInfinite(perSecond)) {
      throw new IllegalArgumentException("rate must be positive, not " + perSecond);
    }
    return Math.max(1, Math.round(TimeUnit.SECONDS.toNanos(1) / perSecond));
  }
}
