package dev.labrys.harness.junit.cluster;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.harness.experiment.ManualRun;
import dev.labrys.nemesis.Fault;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A running cluster into which a test injects faults while clients run a workload.
///
/// Nodes are named `n1`, `n2` and so on. A fault targets one or more nodes by name, or by a role
/// such as `leader`, `minority` or `all`. Each method returns once the fault is active.
public final class TestCluster {
  private final ManualRun run;

  TestCluster(ManualRun run) {
    this.run = run;
  }

  /// Returns the names of the nodes.
  public List<String> nodes() {
    return cluster().nodes().stream().map(NodeId::name).toList();
  }

  /// Returns the current leader, or empty if no node claims to be leader.
  public Optional<String> leader() {
    return cluster().leader().map(NodeId::name);
  }

  /// Returns the client address of a node, for use by the code under test.
  public InetSocketAddress address(String node) {
    Address address =
        cluster().as(Cluster.Addressable.class).address(new NodeId(node), new Party.Clients());
    return new InetSocketAddress(address.host(), address.port());
  }

  private Cluster cluster() {
    return run.cluster();
  }

  /// Blocks until the clients have completed `count` more operations.
  ///
  /// @throws IOException if the run ends first
  public void awaitOperations(int count) throws IOException {
    run.awaitOperations(count);
  }

  /// Partitions the targets from all other nodes.
  public void isolate(String... targets) throws IOException {
    inject("isolate:target=" + String.join("+", targets));
  }

  /// Pauses the targets.
  public void pause(String... targets) throws IOException {
    inject("pause:target=" + String.join("+", targets));
  }

  /// Kills the targets. They restart when the fault is healed.
  public void kill(String... targets) throws IOException {
    inject("kill:target=" + String.join("+", targets));
  }

  /// Delays all traffic from one node to another.
  public void delay(String from, String to, Duration time) throws IOException {
    inject("latency:links=%s>%s,delay=%dms,jitter=0s".formatted(from, to, time.toMillis()));
  }

  /// Injects a fault given in the syntax of `labrys run --faults`.
  ///
  /// @throws IOException if the fault cannot be injected
  /// @throws IllegalArgumentException if the fault is unknown
  public void inject(String fault) throws IOException {
    run.inject(Fault.parse(fault));
  }

  /// Heals all faults and waits until they are healed.
  public void heal() throws IOException {
    run.heal();
  }
}
