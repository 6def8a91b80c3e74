package dev.labrys.cluster.running;

import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.host.ShellWords;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// Builds the commands that inject faults into connections to a node through external Toxiproxy
/// proxies.
///
/// A cut disables a proxy, which closes its connections and refuses new ones. Toxics that Labrys
/// did not create are left alone.
final class ProxyRules {
  private static final String CURL = "curl -sS -m 5 -o /dev/null";
  private static final List<String> STREAMS = List.of("upstream", "downstream");

  private ProxyRules() {}

  /// Returns the script for each node; empty for nodes whose links are all healthy.
  ///
  /// @throws UnsupportedOperationException if Toxiproxy cannot produce a link state
  static Map<NodeId, String> of(
      Map<NodeId, ClusterFile.Host> nodes, Map<DirectedLink, LinkState> links) {
    if (!links.keySet().stream().allMatch(ProxyRules::isBetweenNodes)) {
      throw new UnsupportedOperationException("clients don't use these proxies");
    }
    Map<NodeId, String> scripts = new TreeMap<>();
    nodes.forEach((node, host) -> {
      Party self = new Party.Member(node);
      boolean isImpaired =
          links.keySet().stream()
              .anyMatch(link -> link.from().equals(self) || link.to().equals(self));
      scripts.put(node, isImpaired ? script(node, host, links) : "");
    });
    return scripts;
  }

  /// Returns the script that heals all links to and from a node.
  static String undo(NodeId node, ClusterFile.Host host) {
    return script(node, host, Map.of());
  }

  private static String script(
      NodeId node, ClusterFile.Host host, Map<DirectedLink, LinkState> links) {
    List<String> script = new ArrayList<>(List.of("set -e"));
    host.proxies().forEach((from, url) -> script.add(script(url, from, node, links)));
    return String.join("\n", script);
  }

  private static boolean isBetweenNodes(DirectedLink link) {
    return link.from() instanceof Party.Member && link.to() instanceof Party.Member;
  }

  private static String script(
      String url, NodeId from, NodeId to, Map<DirectedLink, LinkState> links) {
    List<DirectedLink> directions =
        List.of(DirectedLink.between(from, to), DirectedLink.between(to, from));
    List<String> script = new ArrayList<>();
    boolean isCut = false;
    for (int i = 0; i < STREAMS.size(); i++) {
      String stream = STREAMS.get(i);
      script.add("%s -X DELETE %s/toxics/labrys-%s".formatted(CURL, url, stream));
      switch (links.get(directions.get(i))) {
        case null -> {}
        case LinkState.Blocked _ -> isCut = true;
        case LinkState.Delayed late ->
            script.add(
                post(
                    url + "/toxics",
                    """
                    {"name":"labrys-%s","type":"latency","stream":"%1$s",\
                    "attributes":{"latency":%d,"jitter":%d}}\
                    """
                        .formatted(
                            stream,
                            TimeUnit.NANOSECONDS.toMillis(late.delayNanos()),
                            TimeUnit.NANOSECONDS.toMillis(late.jitterNanos()))));
        case LinkState.Lossy _, LinkState.Unreliable _ ->
            throw new UnsupportedOperationException("Toxiproxy can't drop packets");
      }
    }
    script.add(post(url, "{\"enabled\":%s}".formatted(!isCut)));
    return String.join("\n", script);
  }

  private static String post(String url, String json) {
    return "%s -f -X POST -d %s %s".formatted(CURL, ShellWords.quote(json), url);
  }

  /// Returns why the proxies of a node cannot be used; empty if they can.
  static Optional<String> unavailableReason(ClusterFile.Host host) {
    StringBuilder script = new StringBuilder("set -e\n");
    host.proxies().values().forEach(url -> script.append("%s -f %s\n".formatted(CURL, url)));
    try {
      Shell.near(host).run(script.toString());
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of("the proxies are unreachable: " + e.getMessage());
    }
  }
}
