package dev.labrys.sdk.node;

import java.util.function.Consumer;

/// A simulated node, from one start to the next stop or crash.
///
/// A node is a deterministic function of its inputs: it must not use threads, clocks, files,
/// sockets, or randomness other than [Input.Start#seed]. Its first input is [Input.Start]. Only the
/// files that it writes survive a restart.
@FunctionalInterface
public interface Node {
  /// Handles one input. The simulator performs the outputs in order, and may crash the node between
  /// any two of them. An exception counts as an [Output.Crash].
  ///
  /// @param nowNanos the node's monotonic clock, which may drift
  void step(long nowNanos, Input input, Consumer<Output> outputs);
}
