package dev.labrys.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/// The configuration of a node: its data folder, its ports, and the addresses of the other nodes.
public interface NodeSetup {
  /// The file of [#events] if Labrys can't read them.
  Path NO_EVENTS = Path.of("/dev/null");

  /// Returns the ID of this node.
  NodeId node();

  /// Returns the initial members of the cluster.
  List<NodeId> members();

  /// Returns all nodes that may ever be members, including this one.
  List<NodeId> nodes();

  /// Returns the data folder as seen by the node. Its contents survive restarts.
  Path data();

  /// Returns the file to which the node may append its events, which disk faults do not affect.
  default Path events() {
    return NO_EVENTS;
  }

  /// Returns the folder of the [files of its launch][Launch#files], which disk faults do not
  /// affect.
  default Path templates() {
    throw new UnsupportedOperationException("these nodes have no configuration files");
  }

  /// Returns the ID of the server's process, as a command on the node sees it.
  ///
  /// @throws UncheckedIOException if the node is down, or its ID is unknown
  default long pid() {
    throw new UncheckedIOException(new IOException("{pid} needs a real node"));
  }

  /// Returns the release that the node must run.
  default Release release() {
    return Release.OLDER;
  }

  /// Returns the address on which the node should listen.
  Address listen(String port);

  /// Returns the address at which `node` is reached from outside the cluster. Only the client port
  /// may be behind a proxy.
  Address advertised(NodeId node, String port);

  /// Returns the address at which Labrys reaches this node without any proxy.
  default Address direct(String port) {
    return listen(port);
  }

  /// Returns the address at which this node reaches `peer`. It may differ from node to node because
  /// each link may have its own proxy.
  Address peer(NodeId peer);
}
