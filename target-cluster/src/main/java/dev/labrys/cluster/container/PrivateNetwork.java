package dev.labrys.cluster.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Network;
import dev.labrys.cluster.Bridge;
import dev.labrys.cluster.host.Subnet;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The network of a cluster, in which each node has a static IP address.
///
/// An address chosen by the engine may change with a restart, and a host name does not resolve
/// while its node is stopped.
///
/// @param name the Docker network name
/// @param subnet the addresses of the network
record PrivateNetwork(String name, Subnet subnet, Bridge bridge) {

  /// The lower addresses are reserved for the gateway and for proxies.
  private static final int FIRST_NODE = 11;

  /// Creates a network with addresses that neither the engine nor this machine uses.
  ///
  /// @param suffix distinguishes it from the other networks of the run; at most two characters
  static PrivateNetwork create(Engine engine, ResourceLabels run, String suffix)
      throws IOException {
    return createAnywhere(engine, run, suffix, false);
  }

  /// Creates a network without a route to the outside.
  ///
  /// @param required the subnet that the network must have; empty for any free one
  static PrivateNetwork createInternal(Engine engine, ResourceLabels run, Optional<Subnet> required)
      throws IOException {
    if (required.isEmpty()) {
      return createAnywhere(engine, run, "", true);
    }
    if (usedSubnets(engine).stream().anyMatch(required.get()::overlaps)) {
      throw new ContainersUnavailable(
          "the subnet %s is in use on this machine, perhaps by your own copy of the project"
              .formatted(required.get()));
    }
    return create(engine, run, "", required.get(), true);
  }

  private static List<Subnet> usedSubnets(Engine engine) throws IOException {
    return Stream.concat(Subnet.ofThisMachine().stream(), engineSubnets(engine).stream()).toList();
  }

  private static PrivateNetwork createAnywhere(
      Engine engine, ResourceLabels run, String suffix, boolean isInternal) throws IOException {
    List<Subnet> usedSubnets = usedSubnets(engine);
    IOException lastFailure = new IOException("all subnets are in use");
    for (Subnet subnet : Subnet.candidates(run.id().hashCode())) {
      if (usedSubnets.stream().anyMatch(subnet::overlaps)) {
        continue;
      }
      try {
        return create(engine, run, suffix, subnet, isInternal);
      } catch (IOException e) {
        if (!String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT).contains("overlap")) {
          throw e;
        }
        lastFailure = e;
      }
    }
    throw new IOException("no free subnet for the container network", lastFailure);
  }

  private static PrivateNetwork create(
      Engine engine, ResourceLabels run, String suffix, Subnet subnet, boolean isInternal)
      throws IOException {
    String name = run.name("net" + suffix);
    Bridge bridge = new Bridge("lab" + run.id() + suffix, Optional.empty());
    Network.Ipam addresses =
        new Network.Ipam()
            .withConfig(
                new Network.Ipam.Config()
                    .withSubnet(subnet.toString())
                    .withGateway(subnet.address(1)));
    Engine.call(
        "create a network",
        () ->
            engine
                .client()
                .createNetworkCmd()
                .withName(name)
                .withDriver("bridge")
                .withIpam(addresses)
                .withInternal(isInternal)
                .withLabels(run.labels())
                .withOptions(Map.of("com.docker.network.bridge.name", bridge.name()))
                .exec());
    return new PrivateNetwork(name, subnet, bridge);
  }

  private static List<Subnet> engineSubnets(Engine engine) throws IOException {
    DockerClient client = engine.client();
    return Engine.call("list networks", () -> client.listNetworksCmd().exec()).stream()
        .flatMap(network -> Optional.ofNullable(network.getIpam()).stream())
        .flatMap(ipam -> Optional.ofNullable(ipam.getConfig()).stream())
        .flatMap(List::stream)
        .flatMap(config -> Optional.ofNullable(config.getSubnet()).stream())
        .flatMap(subnet -> Subnet.parse(subnet).stream())
        .toList();
  }

  /// Returns the address at which nodes reach the engine's machine.
  String host() {
    return subnet.address(1);
  }

  /// Returns whether the network's bridge is in this process's network namespace.
  boolean isLocal() throws IOException {
    return NetworkInterface.getByInetAddress(InetAddress.getByName(host())) != null;
  }

  /// Returns the address of a node.
  ///
  /// @param node the index of the node
  String address(int node) {
    return subnet.address(FIRST_NODE + node);
  }
}
