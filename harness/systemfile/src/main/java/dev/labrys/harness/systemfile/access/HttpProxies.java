package dev.labrys.harness.systemfile.access;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.host.ForwardProxy;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Implements `addresses: http-proxy`. All nodes know a peer by the same placeholder address, and
/// each connects through its own [ForwardProxy], which maps that address to its link.
public final class HttpProxies implements Closeable {
  /// A range that is reserved for documentation (RFC 5737). Loopback addresses would not work,
  /// because Go never uses a proxy for them.
  private static final String PLACEHOLDER_PREFIX = "192.0.2.";

  private static final int PLACEHOLDER_PORT = 80;

  private final Map<NodeId, ForwardProxy> proxies = new HashMap<>();

  /// Returns the address by which all nodes know `node`.
  public static Address address(NodeSetup setup, NodeId node) {
    return isDirect(setup)
        ? setup.advertised(node, Program.PEER_PORT)
        : new Address(PLACEHOLDER_PREFIX + (setup.nodes().indexOf(node) + 1), PLACEHOLDER_PORT);
  }

  /// Returns the environment variables that make a node use its proxy.
  public synchronized Map<String, String> environment(NodeSetup setup) {
    if (isDirect(setup)) {
      return Map.of("NO_PROXY", "*", "no_proxy", "*");
    }
    String proxy = "http://" + proxies.computeIfAbsent(setup.node(), _ -> open(setup)).address();
    return Map.of("HTTP_PROXY", proxy, "http_proxy", proxy, "NO_PROXY", "", "no_proxy", "");
  }

  private static ForwardProxy open(NodeSetup setup) {
    Map<String, Address> routes =
        others(setup).collect(Collectors.toMap(other -> address(setup, other).host(), setup::peer));
    // Listen on the same host address as the link proxies.
    String host = routes.values().iterator().next().host();
    try {
      return new ForwardProxy(
          host,
          setup.listen(Program.PEER_PORT).host(),
          name -> Optional.ofNullable(routes.get(name)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns whether there are no proxies on the links.
  private static boolean isDirect(NodeSetup setup) {
    return others(setup)
        .allMatch(node -> setup.peer(node).equals(setup.advertised(node, Program.PEER_PORT)));
  }

  private static Stream<NodeId> others(NodeSetup setup) {
    return setup.nodes().stream().filter(node -> !node.equals(setup.node()));
  }

  @Override
  public synchronized void close() throws IOException {
    for (ForwardProxy proxy : proxies.values()) {
      proxy.close();
    }
  }
}
