package dev.labrys.sim;

import dev.labrys.cluster.Timeline;
import dev.labrys.record.node.AdapterException;
import dev.labrys.record.node.LimitException;
import dev.labrys.record.node.ViolationException;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CancellationException;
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

  /// Performs work, and returns its failure.
  public static Optional<Exception> attempt(Work work) {
    try {
      work.perform();
      return Optional.empty();
    } catch (ViolationException | LimitException | AdapterException | CancellationException e) {
      // These end the run, and say nothing about the change that was made.
      throw e;
    } catch (IOException | RuntimeException e) {
      return Optional.of(e);
    }
  }
}
