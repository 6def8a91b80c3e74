package dev.labrys.sdk.node;

import java.util.function.Consumer;

/// A simulated node, from one start to the next stop or crash.
///
/// A node is a deterministic function of its inputs: it must not use threads, clocks, files,
/// sockets, or randomness other than [Input.Start#seed]. Its first input is [Input.Start]. Only the
/// files that it writes survive a restart.
///
/// ```java
/// public void step(long nowNanos, Input input, Consumer<Output> outputs) {
///   if (input instanceof Input.Start start) {
///     raft = new Raft(start.node(), start.members(), start.seed(), start.files().get("log"));
///     outputs.accept(new Output.SetTimer(TICK, TICK_NANOS));
///   } else if (input instanceof Input.Message message) {
///     raft.receive(message.from(), message.data());
///   } // Likewise for Input.Timer and Input.Request.
///   outputs.accept(new Output.Append("log", raft.takeUnsavedRecords()));
///   outputs.accept(new Output.Fsync());
///   raft.takeMessages().forEach(m -> outputs.accept(new Output.Send(m.to(), m.bytes())));
/// }
/// ```
///
/// All nodes share one JVM, also across runs, so they must keep no state in static fields. Nor may
/// they depend on identity hash codes, or on the iteration order of `Set.of` and `Map.of`.
@FunctionalInterface
public interface Node {
  /// Handles one input. The simulator performs the outputs in order, and may crash the node between
  /// any two of them. An exception counts as an [Output.Crash].
  ///
  /// @param nowNanos the node's monotonic clock, which may drift
  /// @param outputs valid only during this call
  void step(long nowNanos, Input input, Consumer<Output> outputs);
}
