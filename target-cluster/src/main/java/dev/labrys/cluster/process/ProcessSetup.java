package dev.labrys.cluster.process;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.Program;
import java.nio.file.Path;
import java.util.List;

/// The setup of a node in a process cluster.
record ProcessSetup(ProcessCluster cluster, ProcessOptions options, NodeId node)
    implements NodeSetup {
  @Override
  public List<NodeId> members() {
    return options.nodes();
  }

  @Override
  public List<NodeId> nodes() {
    return cluster.nodes();
  }

  @Override
  public Path data() {
    return cluster.data(node).orElseThrow();
  }

  @Override
  public Path events() {
    return options.folder().resolve(node.name() + ".events");
  }

  @Override
  public Address listen(String port) {
    return port.equals(Program.PEER_PORT)
        ? cluster.peer(node, node)
        : cluster.directAddress(node, port);
  }

  @Override
  public Address advertised(NodeId other, String port) {
    return port.equals(Program.CLIENT_PORT)
        ? cluster.address(other, new Party.Clients())
        : cluster.directAddress(other, port);
  }

  @Override
  public Address peer(NodeId peer) {
    return cluster.peer(peer, node);
  }
}
