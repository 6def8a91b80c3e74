package dev.labrys.cluster.machine;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.NodeId;
import dev.labrys.history.record.NodeState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;

/// Access to the running nodes of a cluster.
public interface RunningNodes {

  /// Returns the address at which the harness reaches a port of a node.
  ///
  /// @param port the program's name for the port
  Address address(NodeId node, String port);

  MachineNode node(NodeId node);

  /// Returns the state of a node.
  NodeState state(NodeId node);

  /// Returns whether a node is running and not paused.
  default boolean isRunning(NodeId node) {
    return state(node) == NodeState.RUNNING;
  }

  /// Returns the addresses of a node by port name, as a [dev.labrys.cluster.Program] expects them.
  default Function<String, Address> ports(NodeId node) {
    return port -> address(node, port);
  }

  /// Returns the path of a node's persistent data, on its [host][NodeHostLocation].
  Path data(NodeId node) throws IOException;

  /// Returns whether the [#data] of a node is accessible.
  default boolean hasData(NodeId node) throws IOException {
    return true;
  }
}
