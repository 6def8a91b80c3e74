package dev.labrys.simulator;

import dev.labrys.cluster.time.Timeline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Consumer;

/// The virtual time of a run.
public record SimTimeline(Simulation simulation) implements Timeline {
  @Override
  public long nowNanos() {
    return simulation.nowNanos();
  }

  @Override
  public void at(long timeNanos, Runnable task) {
    simulation.at(timeNanos, task);
  }

  @Override
  public void perform(
      String lane, long timeoutNanos, Work work, Consumer<Optional<Exception>> then) {
    then.accept(attempt(work));
  }

  /// Performs work, and returns its failure. Any other exception ends the run: it may have left a
  /// node in the middle of a step, which would look like an outage.
  public static Optional<Exception> attempt(Work work) {
    try {
      work.perform();
      return Optional.empty();
    } catch (IOException | UncheckedIOException | UnsupportedOperationException e) {
      return Optional.of(e);
    }
  }
}
