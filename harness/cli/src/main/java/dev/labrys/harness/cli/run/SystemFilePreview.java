package dev.labrys.harness.cli.run;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Launch;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.host.ShellWords;
import dev.labrys.harness.engine.spec.ClusterPlan;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// Shows what a system file expands to: each node's addresses, commands and files.
final class SystemFilePreview {
  private static final String LOOPBACK = "127.0.0.1";
  private static final int NODE_PORTS = 10_000;
  private static final int PROXY_PORTS = 20_000;
  private static final int GATEWAY_PORTS = 30_000;

  private SystemFilePreview() {}

  static String describe(ClusterPlan plan, Program program) throws IOException {
    List<NodeId> nodes = plan.nodeNames();
    List<String> lines = new ArrayList<>();
    lines.add("The ports and directories are examples, because each run chooses its own.");
    try (Closeable _ = program instanceof Closeable closeable ? closeable : null) {
      for (NodeId node : nodes) {
        lines.add("\n" + node);
        describe(new ExampleNode(plan, program, nodes, node), lines);
      }
    }
    return String.join("\n", lines) + "\n";
  }

  private static void describe(ExampleNode node, List<String> lines) {
    for (String port : node.program.ports()) {
      lines.add(line("listens", "%s (%s)".formatted(node.listen(port), port)));
    }
    lines.add(line("clients", "reach it at " + node.advertised(node.node, Program.CLIENT_PORT)));
    for (NodeId peer : node.nodes) {
      if (!peer.equals(node.node)) {
        lines.add(line("link", "to %s begins at %s".formatted(peer, node.peer(peer))));
      }
    }
    Launch launch = node.program.launch(node);
    launch.environment().forEach((name, value) -> lines.add(line("variable", name + "=" + value)));
    lines.add(line("start", ShellWords.join(launch.command())));
    new TreeMap<>(launch.files())
        .forEach(
            (name, text) -> lines.add(line("file", node.templates().resolve(name) + "\n" + text)));
    node.program
        .find(Program.Portable.class)
        .flatMap(portable ->
            portable.gateway(node, new Address(LOOPBACK, GATEWAY_PORTS + node.number(node.node))))
        .ifPresent(command -> lines.add(line("gateway", ShellWords.join(command))));
  }

  private static String line(String label, String text) {
    return "  %-9s %s".formatted(label, text.strip().replace("\n", "\n" + " ".repeat(14)));
  }

  /// A node with the kind of addresses that it has among processes.
  private record ExampleNode(ClusterPlan plan, Program program, List<NodeId> nodes, NodeId node)
      implements NodeSetup {
    int number(NodeId other) {
      return nodes.indexOf(other) + 1;
    }

    @Override
    public List<NodeId> members() {
      return nodes;
    }

    @Override
    public Path data() {
      return Path.of("/run/nodes", node.name());
    }

    @Override
    public Path events() {
      return data().resolveSibling(node + ".events");
    }

    @Override
    public Path templates() {
      return data().resolveSibling(node + ".templates");
    }

    private Address address(NodeId other, String port, boolean isNamed) {
      int index =
          program.ports().indexOf(port.equals(Program.CLIENT_PORT) ? program.clientPort() : port);
      String host = plan.tested().needsIpAddresses() ? "10.0.0." + number(other) : LOOPBACK;
      return new Address(
          isNamed && program.needsCommonAddresses() ? other.name() : host,
          NODE_PORTS + 100 * number(other) + index);
    }

    @Override
    public Address listen(String port) {
      return address(node, port, port.equals(Program.PEER_PORT));
    }

    @Override
    public Address direct(String port) {
      return address(node, port, false);
    }

    @Override
    public Address advertised(NodeId other, String port) {
      return port.equals(Program.CLIENT_PORT) && !plan.tested().needsIpAddresses()
          ? new Address(LOOPBACK, PROXY_PORTS + number(other))
          : address(other, port, false);
    }

    @Override
    public Address peer(NodeId peer) {
      return plan.tested().needsOwnAddresses()
          ? address(peer, Program.PEER_PORT, true)
          : new Address(LOOPBACK, PROXY_PORTS + 100 * number(node) + number(peer));
    }
  }
}
