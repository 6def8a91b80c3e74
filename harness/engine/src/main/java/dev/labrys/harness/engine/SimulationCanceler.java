package dev.labrys.harness.engine;

import dev.labrys.history.record.node.Observer;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/// Ends a simulation with a [CancellationException] once a condition holds.
record SimulationCanceler(BooleanSupplier isCanceled) implements Observer {
  @Override
  public void stepped(long nanos, int node) {
    if (isCanceled.getAsBoolean()) {
      throw new CancellationException("the run was stopped");
    }
  }
}
