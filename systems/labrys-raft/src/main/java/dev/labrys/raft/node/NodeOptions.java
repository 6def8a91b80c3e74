package dev.labrys.raft.node;

import dev.labrys.raft.mutant.RaftSetup;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The command-line options of a node, which the README describes. They are parsed by hand, because
/// loading a command-line library would double a node's startup time.
///
/// @param members the initial voters; empty for a node that joins an existing cluster
/// @param peers the unresolved addresses of the other nodes
record NodeOptions(
    String cluster,
    int node,
    Path data,
    List<Integer> members,
    Map<Integer, InetSocketAddress> peers,
    InetSocketAddress listenPeer,
    InetSocketAddress listenClient,
    Optional<Path> events,
    boolean usesWallClock,
    RaftSetup setup) {
  private static final String ANY_PORT = "127.0.0.1:0";
  private static final List<String> NAMES =
      List.of(
          "--cluster",
          "--node",
          "--data",
          "--members",
          "--peers",
          "--listen-peer",
          "--listen-client",
          "--events",
          "--clock",
          "--set");

  /// Parses name-value pairs.
  ///
  /// @throws IllegalArgumentException if one is missing or invalid
  static NodeOptions parse(String... arguments) {
    Map<String, String> values = new HashMap<>();
    List<String> settings = new ArrayList<>();
    for (int i = 0; i < arguments.length; i += 2) {
      if (!NAMES.contains(arguments[i]) || i + 1 == arguments.length) {
        throw new IllegalArgumentException(
            "expected one of %s followed by a value, got '%s'"
                .formatted(String.join(", ", NAMES), arguments[i]));
      } else if (arguments[i].equals("--set")) {
        settings.add(arguments[i + 1]);
      } else {
        values.put(arguments[i], arguments[i + 1]);
      }
    }
    String cluster = required(values, "--cluster");
    if (!cluster.matches("[A-Za-z0-9._-]{1,64}")) {
      throw new IllegalArgumentException(
          "invalid cluster name '%s': use 1 to 64 letters, digits, dots, hyphens or underscores"
              .formatted(cluster));
    }
    int node = number(required(values, "--node"));
    List<Integer> members =
        items(values.getOrDefault("--members", "")).stream().map(NodeOptions::number).toList();
    if (!members.isEmpty() && !members.contains(node)) {
      throw new IllegalArgumentException("n%d is not among the members".formatted(node));
    }
    Map<Integer, InetSocketAddress> peers = new HashMap<>();
    for (String peer : items(values.getOrDefault("--peers", ""))) {
      String[] parts = peer.split("=", 2);
      peers.put(number(parts[0]), address(parts[parts.length - 1]));
    }
    return new NodeOptions(
        cluster,
        node,
        Path.of(required(values, "--data")),
        members,
        peers,
        address(values.getOrDefault("--listen-peer", ANY_PORT)),
        address(values.getOrDefault("--listen-client", ANY_PORT)),
        Optional.ofNullable(values.get("--events")).map(Path::of),
        "wall".equals(values.get("--clock")),
        RaftSetup.parse(settings));
  }

  /// Describes a node of this cluster. Data folders and peers are checked against it.
  String identity(int number) {
    return "n" + number + " of cluster " + cluster;
  }

  private static String required(Map<String, String> values, String name) {
    return Optional.ofNullable(values.get(name))
        .orElseThrow(() -> new IllegalArgumentException(name + " is required"));
  }

  static List<String> items(String list) {
    return list.isEmpty() ? List.of() : List.of(list.split(",", -1));
  }

  /// Returns the number in the name of a node.
  static int number(String name) {
    if (!name.matches("n[1-9][0-9]{0,8}")) {
      throw new IllegalArgumentException(
          "invalid node name '%s': expected n1, n2, ...".formatted(name));
    }
    return Integer.parseInt(name.substring(1));
  }

  private static InetSocketAddress address(String text) {
    if (!text.matches(".+:[0-9]{1,5}")) {
      throw new IllegalArgumentException(
          "invalid address '%s': expected host:port, for example 127.0.0.1:7001".formatted(text));
    }
    int colon = text.lastIndexOf(':');
    return InetSocketAddress.createUnresolved(
        text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
  }
}
