package dev.labrys.sim.api;

import dev.labrys.record.NodeStatus;
import dev.labrys.record.node.Input;
import dev.labrys.record.node.Output;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// All nodes of one run, in this process or in another. Nodes are numbered from 1.
@FunctionalInterface
public interface Nodes extends AutoCloseable {
  /// Passes an input to a node; see [Node#step].
  ///
  /// @throws AdapterException if the node's adapter hangs or violates the protocol
  void step(int node, long nowNanos, Input input, Consumer<Output> outputs);

  /// Returns the status with which a running node has recently answered, with `Feature.PROCESS`.
  default Optional<NodeStatus> status(int node, long nowNanos) {
    return Optional.empty();
  }

  /// Notes that a stopped node has lost power, with `Feature.PROCESS`.
  default void losePower(int node) {}

  /// Releases the resources of the run. Every node has been stopped, unless the run failed.
  @Override
  default void close() {}

  /// Returns nodes that run in this process. `factory` is called for every start.
  static Nodes of(Supplier<? extends Node> factory) {
    Map<Integer, Node> running = new HashMap<>();
    return (node, nowNanos, input, outputs) -> {
      try {
        if (input instanceof Input.Start) {
          running.put(node, factory.get());
        }
        Objects.requireNonNull(running.get(node)).step(nowNanos, input, outputs);
      } catch (RuntimeException | AssertionError | StackOverflowError e) {
        outputs.accept(new Output.Crash(describe(e)));
      }
      if (input instanceof Input.Stop) {
        running.remove(node);
      }
    };
  }

  /// Returns an exception and its causes, each with the top of its stack, which does not depend on
  /// the caller.
  static String describe(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(5)
        .map(cause ->
            Stream.of(cause.getStackTrace())
                .takeWhile(frame -> !frame.getClassName().equals(Nodes.class.getName()))
                .limit(8)
                .map(frame -> "\tat " + frame)
                .collect(Collectors.joining("", cause.toString(), "")))
        .collect(Collectors.joining("\tCaused by: "));
  }
}
