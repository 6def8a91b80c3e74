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
import dev.labrys.nemesis.links.ToxiproxyLinks;
import dev.labrys.nemesis.proxy.EmbeddedProxies;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/// The network links of a run, and the server that provides them.
///
/// @param proxyServer the server, which is closed after the links
/// @param remark says which kind of proxy was chosen, if Labrys had a choice
public record ProvisionedLinks(Links links, Closeable proxyServer, Optional<String> remark)
    implements Closeable {
  /// Why Shopify's Toxiproxy could not be started. Later runs of this process don't wait for it
  /// again.
  private static volatile Optional<String> toxiproxyProblem = Optional.empty();

  ProvisionedLinks(Links links, Closeable proxyServer) {
    this(links, proxyServer, Optional.empty());
  }

  /// Opens the links.
  ///
  /// @param framing the framing of the nodes' messages; empty if it is unknown
  /// @throws IOException if this kind of link is not available on this machine
  public static ProvisionedLinks open(LinkPlan plan, Optional<String> framing, Seed seed)
      throws IOException {
    return switch (plan) {
      case LinkPlan.Automatic _, LinkPlan.Embedded _ -> embedded(framing, seed, _ -> true);
      case LinkPlan.Contained(String image) -> contained(image);
      case LinkPlan.Kernel _ -> new ProvisionedLinks(KernelLinks.begin(), () -> {});
      case LinkPlan.Server(Address api) ->
          new ProvisionedLinks(ToxiproxyLinks.shared(api), () -> {});
    };
  }

  /// Opens the links of nodes in containers. By default, they pass through Shopify's Toxiproxy.
  ///
  /// @param needs what the faults of the run need
  static ProvisionedLinks forContainers(ClusterPlan plan, Seed seed, Set<Capability> needs)
      throws IOException {
    Optional<String> framing = plan.tested().framing();
    if (!(plan.links() instanceof LinkPlan.Automatic)) {
      return open(plan.links(), framing, seed);
    }
    Optional<String> obstacle =
        framing.isPresent() && needs.contains(Capability.DROP_MESSAGES)
            ? Optional.of("can't act on whole messages")
            : toxiproxyProblem;
    if (obstacle.isEmpty()) {
      try {
        return contained(ToxiproxyContainer.IMAGE);
      } catch (IOException e) {
        obstacle =
            Optional.of(
                "could not be started: "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        toxiproxyProblem = obstacle;
      }
    }
    return new ProvisionedLinks(
        new EmbeddedProxies(framing, seed, _ -> true),
        () -> {},
        Optional.of(
            "the links passed through the embedded proxy, because Shopify's Toxiproxy "
                + obstacle.get()));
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
    try (ProvisionedLinks opened =
        open(
            isContained ? new LinkPlan.Embedded() : plan.links(),
            plan.tested().framing(),
            new Seed(0))) {
      return isContained
          ? opened
              .links()
              .add(nodes)
              .without(Capability.DROP_MESSAGES, ToxiproxyLinks.NO_MESSAGE_FAULTS)
          : withProxies.apply(nodes, opened.links());
    }
  }

  /// @param isAccepted whether another machine may connect to the proxies, if they listen beyond
  ///   this one
  static ProvisionedLinks embedded(
      Optional<String> framing, Seed seed, Predicate<InetAddress> isAccepted) {
    return new ProvisionedLinks(new EmbeddedProxies(framing, seed, isAccepted), () -> {});
  }

  private static ProvisionedLinks contained(String image) throws IOException {
    ToxiproxyContainer server = ToxiproxyContainer.start(Engine.find(), image);
    try {
      return new ProvisionedLinks(
          ToxiproxyLinks.shared(server.api()),
          server,
          Optional.of("the links passed through Shopify's Toxiproxy"));
    } catch (IOException | RuntimeException e) {
      server.close();
      throw e;
    }
  }

  /// Returns these links, which also close `last` after their server.
  ProvisionedLinks closing(Closeable last) {
    return new ProvisionedLinks(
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
