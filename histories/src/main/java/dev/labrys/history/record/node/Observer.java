package dev.labrys.history.record.node;

import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;

/// Receives everything that happens in a simulation, in order. An observer may end the simulation
/// by throwing an exception, but must not change it.
public interface Observer {
  /// A node is about to handle an input.
  default void input(long nanos, int node, Input input) {}

  /// A node is about to handle a message. This precedes the corresponding [#input].
  default void received(long nanos, Envelope envelope) {}

  /// An output of a node is being performed.
  default void output(long nanos, int node, Output output) {}

  /// All outputs of the node's last input have been performed. A crash may prevent this call.
  default void stepped(long nanos, int node) {}

  /// The network has dropped a message.
  default void dropped(long nanos, Envelope envelope) {}

  /// A client has finished a call. This is reported for each attempt that reached a node.
  default void completed(long nanos, int node, long request) {}

  /// A node has stopped and lost its memory.
  default void crashed(long nanos, int node) {}
}
