package dev.labrys.cluster.existing;

import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.existing.ClusterFile.Consent;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.host.Leftovers;
import dev.labrys.cluster.host.LocalHost;
import dev.labrys.cluster.host.RemoteShell;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.cluster.machine.KernelLinks;
import dev.labrys.cluster.watch.NodeLog;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/// The nodes that a [ClusterFile] lists, with a shell for each or commands on this machine.
public final class ShellNodes implements ExistingNodes {
  /// The folder of the leases. Their backups may be large, and their undo commands should survive a
  /// reboot.
  private static final Path LEASES = Path.of("/var/tmp");

  private final ClusterFile file;
  private final HostLease local;
  private final Function<HostLease, Links> proxies;
  private final Map<NodeId, ShellNode> nodes = new ConcurrentSkipListMap<>();
  private final ScheduledExecutorService watchers;

  private ShellNodes(ClusterFile file, Function<HostLease, Links> proxies) {
    this.file = file;
    this.local = new HostLease(LocalHost.INSTANCE, LEASES, file.name(), file.healTimeout());
    this.proxies = proxies;
    this.watchers =
        Executors.newScheduledThreadPool(
            file.nodes().size(), Thread.ofPlatform().daemon().name("node watcher").factory());
  }

  /// Connects to the shells.
  ///
  /// @param logs the folder for the logs of the nodes
  /// @param proxies returns the links through the Toxiproxy servers of the file, given the lease
  ///   that heals them
  public static ShellNodes connect(
      ClusterFile file, Program program, Path logs, Function<HostLease, Links> proxies)
      throws IOException {
    ShellNodes connected = new ShellNodes(file, proxies);
    try {
      TryAll.forEachInParallel(
          file.nodes(),
          node -> {
            ShellNode added =
                new ShellNode(
                    file,
                    node,
                    connected.leaseFor(node),
                    connected.local,
                    new NodeLog(logs.resolve(node + ".log"), program.crashMessages()));
            connected.nodes.put(node, added);
            added.inspect();
          });
      return connected;
    } catch (IOException e) {
      TryAll.closeAfter(e, connected);
      throw e;
    }
  }

  private Optional<HostLease> leaseFor(NodeId node) throws IOException {
    List<String> shell = Objects.requireNonNull(file.endpoints().get(node)).shell();
    return shell.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new HostLease(
                new RemoteShell(node.name(), shell, file.asRoot()),
                LEASES,
                label(node),
                file.healTimeout()));
  }

  private String label(NodeId node) {
    return file.name() + "." + node;
  }

  @Override
  public ExistingNode get(NodeId node) {
    return Objects.requireNonNull(nodes.get(node));
  }

  @Override
  public Links links() {
    if (file.hasProxies()) {
      return proxies.apply(local);
    }
    try {
      List<KernelLinks.Endpoint> endpoints = new ArrayList<>();
      for (ShellNode node : nodes.values()) {
        endpoints.add(node.endpoint());
      }
      return KernelLinks.between(() -> endpoints);
    } catch (IOException e) {
      return KernelLinks.unavailable(String.valueOf(e.getMessage()));
    }
  }

  private List<HostLease> leases() {
    return Stream.concat(
            Stream.of(local), nodes.values().stream().flatMap(node -> node.commandLease().stream()))
        .toList();
  }

  @Override
  public void acquire() throws IOException {
    if (file.allows(Consent.FAULTS)) {
      TryAll.forEachInParallel(leases(), HostLease::acquireExclusively);
    }
    TryAll.forEachInParallel(nodes.values(), ShellNode::skipEarlierLog);
    for (ShellNode node : nodes.values()) {
      var _ = watchers.scheduleWithFixedDelay(node::watch, 0, 100, TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public void watchHosts(Cluster.HostListener listener) {
    leases().forEach(lease -> lease.watch(listener));
  }

  @Override
  public void onClientsCut(Set<NodeId> cut) {
    nodes.forEach((id, node) -> node.setHidden(cut.contains(id)));
  }

  @Override
  public List<Leftovers> leftovers() {
    return leases().stream().map(HostLease::siblings).toList();
  }

  @Override
  public void release() throws IOException {
    watchers.shutdownNow();
    TryAll.forEachInParallel(leases(), HostLease::close);
  }

  @Override
  public void close() throws IOException {
    try (Closeable _ = () -> TryAll.forEach(leases(), lease -> lease.host().close())) {
      release();
    }
  }
}
