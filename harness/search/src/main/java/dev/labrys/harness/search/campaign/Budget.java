package dev.labrys.harness.search.campaign;

import java.util.function.Predicate;

/// How many runs of a stream to perform.
///
/// @param deadline stops the runs in progress, which then count only if they have a violation
/// @param lastStart the deadline after which no run starts
/// @param isEnough tests the results so far, and stops the runs like `deadline` once it holds
public record Budget(
    Deadline deadline, Deadline lastStart, long maxRuns, Predicate<Tally> isEnough) {
  public static Budget until(Deadline deadline) {
    return new Budget(deadline, deadline, Long.MAX_VALUE, _ -> false);
  }

  public Budget startingBefore(Deadline last) {
    return new Budget(deadline, last, maxRuns, isEnough);
  }

  public Budget limitedTo(long runs) {
    return new Budget(deadline, lastStart, runs, isEnough);
  }

  public Budget endingWhen(Predicate<Tally> condition) {
    return new Budget(deadline, lastStart, maxRuns, condition);
  }
}
