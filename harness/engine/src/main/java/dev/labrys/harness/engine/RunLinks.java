package dev.labrys.harness.engine;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.container.Engine;
import dev.labrys.cluster.container.ToxiproxyContainer;
import dev.labrys.cluster.machine.KernelLinks;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.LinkPlan;
import dev.labrys.history.Seed;
import dev.labrys.nemesis.links.LinkProxies;
import dev.labrys.nemesis.toxiproxy.Toxiproxy;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/// The network links of a run and the proxy server that provides them.
///
/// @param proxyServer the server, which is closed after the links
public record RunLinks(Links links, Closeable proxyServer) implements Closeable {

  /// Opens the links.
  ///
  /// @param framing the framing of the nodes' messages; empty if it is unknown
  /// @throws IOException if this kind of link is not available on this machine
  public static RunLinks open(LinkPlan plan, Optional<String> framing, Seed seed)
      throws IOException {
    return switch (plan) {
      case LinkPlan.Embedded _ -> embedded(framing, seed, Optional.empty());
      case LinkPlan.Contained(String image) -> contained(image, framing);
      case LinkPlan.Kernel _ -> new RunLinks(KernelLinks.begin(), () -> {});
      case LinkPlan.Server(Address api) ->
          new RunLinks(withFraming(framing, LinkProxies.shared(api)), () -> {});
    };
  }

  /// Predicts the capabilities of `nodes` with the links of `plan`.
  ///
  /// @param withProxies adds those of proxies that run on this machine
  static Capabilities probe(
      ClusterPlan plan,
      Capabilities nodes,
      BiFunction<Capabilities, Links, Capabilities> withProxies)
      throws IOException {
    if (plan.links() instanceof LinkPlan.Kernel) {
      return nodes.with(KernelLinks.probe());
    }
    // A container cannot be probed before it starts, so assume that it runs Shopify's server.
    boolean isContained = plan.links() instanceof LinkPlan.Contained;
    try (RunLinks opened =
        open(
            isContained ? LinkPlan.EMBEDDED : plan.links(), plan.tested().framing(), new Seed(0))) {
      return isContained
          ? opened
              .links()
              .add(nodes)
              .without(Capability.DROP_MESSAGES, LinkProxies.NO_MESSAGE_FAULTS)
          : withProxies.apply(nodes, opened.links());
    }
  }

  /// @param senders the only other machines that may connect to the proxies, if they listen beyond
  ///   this one
  static RunLinks embedded(Optional<String> framing, Seed seed, Optional<Set<InetAddress>> senders)
      throws IOException {
    Toxiproxy proxies = Toxiproxy.start(name -> seed.stream("proxies " + name));
    senders.ifPresent(proxies::acceptOnly);
    try {
      return new RunLinks(withFraming(framing, LinkProxies.in(proxies, "run")), proxies::close);
    } catch (IOException | RuntimeException e) {
      proxies.close();
      throw e;
    }
  }

  private static LinkProxies withFraming(Optional<String> framing, LinkProxies links)
      throws IOException {
    return framing.isPresent() ? links.withFraming(framing.get()) : links;
  }

  private static RunLinks contained(String image, Optional<String> framing) throws IOException {
    ToxiproxyContainer server = ToxiproxyContainer.start(Engine.find(), image);
    try {
      return new RunLinks(withFraming(framing, LinkProxies.shared(server.api())), server);
    } catch (IOException | RuntimeException e) {
      server.close();
      throw e;
    }
  }

  /// Returns these links, which also close `last` after their server.
  RunLinks closing(Closeable last) {
    return new RunLinks(
        links,
        () -> {
          try (last) {
            proxyServer.close();
          }
        });
  }

  @Override
  public void close() throws IOException {
    try (Closeable _ = proxyServer) {
      links.close();
    }
  }
}
