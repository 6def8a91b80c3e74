package dev.labrys.raft.sim;

import dev.labrys.keyvalue.wire.WireFormatException;
import dev.labrys.raft.Replica;
import dev.labrys.raft.mutant.RaftSetup;
import dev.labrys.record.node.Input;
import dev.labrys.record.node.Output;
import dev.labrys.sim.api.Node;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs a [Replica] as a simulated node.
final class RaftAdapter implements Node {
  private final RaftSetup setup;
  private @Nullable Shell shell;

  RaftAdapter(RaftSetup setup) {
    this.setup = setup;
  }

  @Override
  public void step(long nowNanos, Input input, Consumer<Output> outputs) {
    if (input instanceof Input.Stop) {
      return;
    }
    try {
      if (input instanceof Input.Start start) {
        shell = new Shell(start, setup, outputs);
      }
      Objects.requireNonNull(shell).handle(nowNanos, input, outputs);
    } catch (WireFormatException e) {
      outputs.accept(new Output.Crash(String.valueOf(e.getMessage())));
    }
  }
}
