package dev.labrys.raft.node;

import dev.labrys.raft.Configuration;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.mutant.RaftSetup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The command-line arguments of a node, as name-value pairs. They are described in
/// docs/guide/node.md.
///
/// They are parsed by hand, because loading a command-line library would double a node's startup
/// time.
record NodeArguments(NodeOptions options, RaftSetup setup, Optional<Path> events) {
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
          "--set");

  /// Parses arguments.
  ///
  /// @throws IllegalArgumentException if one is missing or invalid
  static NodeArguments parse(String... arguments) {
    Map<String, List<String>> values = new HashMap<>();
    for (int i = 0; i < arguments.length; i += 2) {
      if (!NAMES.contains(arguments[i]) || i + 1 == arguments.length) {
        throw new IllegalArgumentException(
            "expected one of %s followed by a value, got '%s'"
                .formatted(String.join(", ", NAMES), arguments[i]));
      }
      values.computeIfAbsent(arguments[i], _ -> new ArrayList<>()).add(arguments[i + 1]);
    }
    ServerId node = server(required(values, "--node"));
    List<ServerId> members =
        items(values, "--members").stream().map(NodeArguments::server).toList();
    if (!members.isEmpty() && !members.contains(node)) {
      throw new IllegalArgumentException("%s is not among the members".formatted(node));
    }
    Map<ServerId, HostPort> peers = new TreeMap<>();
    for (String peer : items(values, "--peers")) {
      int equals = peer.indexOf('=');
      peers.put(
          server(peer.substring(0, Math.max(0, equals))),
          HostPort.parse(peer.substring(equals + 1)));
    }
    RaftSetup setup = RaftSetup.parse(values.getOrDefault("--set", List.of()));
    NodeOptions options =
        new NodeOptions(
            new Identity(required(values, "--cluster"), node),
            Path.of(required(values, "--data")),
            new Configuration(members, List.of(), List.of()),
            peers,
            address(values, "--listen-peer"),
            address(values, "--listen-client"),
            setup.options());
    return new NodeArguments(options, setup, optional(values, "--events").map(Path::of));
  }

  private static Optional<String> optional(Map<String, List<String>> values, String name) {
    return Optional.ofNullable(values.get(name)).map(List::getLast);
  }

  private static String required(Map<String, List<String>> values, String name) {
    return optional(values, name)
        .orElseThrow(() -> new IllegalArgumentException("%s is required".formatted(name)));
  }

  private static List<String> items(Map<String, List<String>> values, String name) {
    return optional(values, name).map(items -> List.of(items.split(",", -1))).orElse(List.of());
  }

  private static HostPort address(Map<String, List<String>> values, String name) {
    return optional(values, name).map(HostPort::parse).orElse(HostPort.LOOPBACK);
  }

  static ServerId server(String text) {
    if (!text.matches("n[1-9][0-9]{0,8}")) {
      throw new IllegalArgumentException(
          "invalid node name '%s': expected n1, n2, ...".formatted(text));
    }
    return new ServerId(Integer.parseInt(text.substring(1)));
  }
}
