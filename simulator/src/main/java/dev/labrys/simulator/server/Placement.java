package dev.labrys.simulator.server;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Release;
import dev.labrys.simulator.os.file.Volume;
import dev.labrys.simulator.os.net.Network;
import java.nio.file.Path;
import java.util.List;

/// The addresses and folders of a simulated server.
public record Placement(NodeId node, List<NodeId> members, Program program, Release release)
    implements NodeSetup {
  public static final int CLIENT_PORT = 7000;
  public static final int ADMIN_PORT = 6002;

  static final Path TEMPLATES = Volume.MOUNT_POINT.resolve("templates");

  private static final int PEER_PORT = 6000;
  private static final int NAMED_PORTS = 6010;

  @Override
  public List<NodeId> nodes() {
    return members;
  }

  @Override
  public Path data() {
    return Volume.DATA_FOLDER;
  }

  @Override
  public Path events() {
    return Volume.EVENT_FILE;
  }

  @Override
  public Path templates() {
    return TEMPLATES;
  }

  @Override
  public Address listen(String port) {
    return advertised(node, port);
  }

  @Override
  public Address peer(NodeId peer) {
    return advertised(peer, Program.PEER_PORT);
  }

  @Override
  public Address advertised(NodeId other, String port) {
    return new Address(
        program.needsCommonAddresses()
            ? other.name()
            : Network.address(members.indexOf(other) + 1).getHostAddress(),
        switch (port) {
          case Program.CLIENT_PORT -> CLIENT_PORT;
          case Program.PEER_PORT -> program.clientPort().equals(port) ? CLIENT_PORT : PEER_PORT;
          case Program.ADMIN_PORT -> ADMIN_PORT;
          default -> NAMED_PORTS + program.peerPorts().indexOf(port);
        });
  }
}
