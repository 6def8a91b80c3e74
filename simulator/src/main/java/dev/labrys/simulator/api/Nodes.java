package dev.labrys.simulator.api;

import dev.labrys.sdk.internal.Breakpoint;
import dev.labrys.sdk.internal.NodeHost;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Node;
import dev.labrys.sdk.node.Output;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// All nodes of one run, in this process or in another. Nodes are numbered from 1.
@FunctionalInterface
public interface Nodes extends AutoCloseable {
  /// Passes an input to a node; see [Node#step].
  ///
  /// @throws AdapterException if the node's adapter violates the protocol
  /// @throws dev.labrys.history.record.node.LimitException if the node hangs or runs out of memory
  void step(int node, long nowNanos, Input input, Consumer<Output> outputs);

  /// Calls `pause` before the next step of a node, which then waits for a debugger. By default,
  /// that step runs in this JVM.
  default void breakAtNextStep(int node, Consumer<Debuggee> pause) {
    pause.accept(new Debuggee(Debuggee.Debugger.JDWP, ProcessHandle.current().pid()));
    Breakpoint.hit();
  }

  /// Notes that a stopped node has lost power, with `Feature.PROCESS`.
  default void losePower(int node) {}

  /// Releases the resources of the run. Every node has been stopped, unless the run failed.
  @Override
  default void close() {}

  /// Returns nodes that run in this process. `factory` is called for every start.
  static Nodes of(Supplier<? extends Node> factory) {
    return new NodeHost(factory)::step;
  }
}
