package dev.labrys.cluster.process;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Bridge;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.Launch;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.host.FreePorts;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.host.OwnerTag;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.cluster.machine.ClusterOptions;
import dev.labrys.cluster.machine.MachineCluster;
import dev.labrys.cluster.machine.NodeHostLocation;
import dev.labrys.cluster.machine.ProcessCommands;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.cluster.watch.NodeLog;
import dev.labrys.cluster.watch.Readiness;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A cluster of processes: on this machine, connected by the loopback interface or by network
/// namespaces, or on other hosts.
///
/// The loopback mode needs neither root nor containers. The nodes terminate whenever the JVM does.
public final class ProcessCluster extends MachineCluster<NodeProcess> implements Cluster.Remote {

  private static final HostLease.Change PROCESSES =
      new HostLease.Change(NodeHostLocation.NODES, "processes");

  private final OwnerTag owner = OwnerTag.next();
  private final Capabilities capabilities;
  private final TriggeredCrashes crashes = new TriggeredCrashes(this, machine);
  private Optional<Namespaces> namespaces = Optional.empty();
  private Optional<HostNames> hostNames = Optional.empty();

  /// The host of each node, unless they run on this machine.
  private final Map<NodeId, Placement> placements;

  /// A host, and the copy of the program there.
  public record Placement(RemoteHost host, ProgramCopy program) {}

  private ProcessCluster(
      ClusterOptions options, Program program, Map<NodeId, Placement> placements) {
    super(
        options,
        program,
        placements.isEmpty()
            ? localHomes(options)
            : node -> {
              HostLease lease = Objects.requireNonNull(placements.get(node)).host().lease();
              return new NodeHostLocation(lease, lease.folder());
            });
    this.placements = Map.copyOf(placements);

    this.capabilities =
        ProcessCapabilities.withLinks(
            ProcessCapabilities.basic().with(machine.capabilities()), this.options.links());
    this.options.links().intercept(crashes::onData);
  }

  /// Starts the nodes and waits until they are ready. If one fails, all are killed.
  ///
  /// @throws IOException if a node does not become ready in time; the message includes its last
  ///   output
  /// @throws UnsupportedOperationException if the requested network is unavailable
  public static ProcessCluster start(ProcessOptions options, Program program) throws IOException {
    if (options.network() == ProcessOptions.Network.NAMESPACES) {
      Optional<String> problem = Namespaces.unavailableReason();
      if (problem.isPresent()) {
        throw new UnsupportedOperationException(problem.get());
      }
    }
    ProcessCluster cluster = new ProcessCluster(options.cluster(), program, Map.of());
    return cluster.start(() -> cluster.allocate(options.network()));
  }

  /// Starts the nodes on other hosts, and waits until they are ready.
  public static ProcessCluster start(
      ClusterOptions options, Program program, Map<NodeId, Placement> placements)
      throws IOException {
    ProcessCluster cluster = new ProcessCluster(options, program, placements);
    return cluster.start(cluster::allocateOnHosts);
  }

  private ProcessCluster start(Timeline.Work allocation) throws IOException {
    try {
      Files.createDirectories(options.folder());
      for (NodeId node : options.nodes()) {
        machine.data(node);
      }
      allocation.perform();
      startNodes();
      return this;
    } catch (IOException | RuntimeException e) {
      TryAll.closeAfter(e, this::close);
      throw e;
    }
  }

  private void allocateOnHosts() throws IOException {
    for (NodeId node : options.nodes()) {
      RemoteHost host = Objects.requireNonNull(placements.get(node)).host();
      host.lease().arm(PROCESSES, ProcessCommands.destroyTagged(owner));
      List<Integer> ports = new ArrayList<>();
      while (ports.size() < program.ports().size()) {
        ports.add(host.freePort());
      }
      allocate(node, host.address(), ports.iterator());
    }
    connect(node -> Objects.requireNonNull(placements.get(node)).host().runner());
  }

  private void allocate(ProcessOptions.Network network) throws IOException {
    switch (network) {
      case LOOPBACK -> {
        Iterator<Integer> ports =
            FreePorts.take(options.nodes().size() * program.ports().size()).iterator();
        options.nodes().forEach(node -> allocate(node, LOOPBACK, ports));
        if (program.needsCommonAddresses()) {
          HostNames created = new HostNames(options.folder(), options.nodes());
          for (String port : program.peerPorts()) {
            created.connect(options.links(), node -> directAddress(node, port));
          }
          hostNames = Optional.of(created);
        }
      }
      case NAMESPACES -> {
        Namespaces created = Namespaces.create(options.nodes());
        namespaces = Optional.of(created);
        options.links().onBridge(new Bridge("bridge", Optional.of(created.bridge())));
        for (NodeId node : options.nodes()) {
          allocate(
              node,
              created.address(node),
              IntStream.iterate(FIRST_PORT, port -> port + 1).iterator());
        }
      }
    }
    connect(_ -> namespaces.map(Namespaces::host).orElse(LOOPBACK));
  }

  private void allocate(NodeId node, String host, Iterator<Integer> ports) {
    Map<String, Address> nodePorts = new TreeMap<>();
    for (String port : program.ports()) {
      nodePorts.put(port, new Address(host, ports.next()));
    }
    NodeProcess process =
        new NodeProcess(
            node,
            home(node),
            new NodeLog(options.folder().resolve(node + ".log"), program.crashMessages()),
            owner,
            command -> inNamespace(node, command));
    add(node, process, nodePorts, Map.of());
  }

  /// Launches all nodes before waiting for any, because a node may need its peers to become ready.
  private void startNodes() throws IOException {
    Map<NodeId, Readiness> launched = new LinkedHashMap<>();
    for (NodeId node : options.nodes()) {
      launched.put(node, launch(node));
    }
    for (Map.Entry<NodeId, Readiness> node : launched.entrySet()) {
      awaitReady(node.getKey(), node.getValue());
    }
  }

  @Override
  protected Readiness launch(NodeId node) throws IOException {
    Launch launch = prepare(node);
    node(node).start(copy(node).withTranslatedFiles(launch));
    return launch.ready();
  }

  private ProgramCopy copy(NodeId node) {
    return Optional.ofNullable(placements.get(node))
        .map(Placement::program)
        .orElse(ProgramCopy.NONE);
  }

  private List<String> inNamespace(NodeId node, List<String> command) {
    return namespaces
        .map(network -> network.wrap(node, command))
        .or(() -> hostNames.map(names -> names.wrap(node, command)))
        .orElseGet(() -> command.stream().map(copy(node)::translate).toList());
  }

  @Override
  protected boolean usesHostNames() {
    return hostNames.isPresent();
  }

  @Override
  public Capabilities capabilities() {
    return capabilities;
  }

  @Override
  public void act(NodeAction action, NodeId node) throws IOException {
    try (Closeable _ = crashes.lock(node)) {
      perform(action, node);
    }
  }

  /// Like [#act], for a caller that holds the [lock][TriggeredCrashes#lock] of the node.
  void perform(NodeAction action, NodeId node) throws IOException {
    super.act(action, node);
  }

  @Override
  public void setConditions(NodeId node, NodeConditions conditions) throws IOException {

    try (Closeable _ = crashes.lock(node)) {
      super.setConditions(node, conditions);
      crashes.set(node, conditions.crash());
    }
  }

  @Override
  public Stream<ProcessHandle> processes() {
    return ProcessHandle.current().descendants();
  }

  @Override
  public void watchHosts(HostListener listener) {
    machine.watchHosts(listener);
  }

  @Override
  public void onTriggeredCrash(Consumer<NodeId> listener) {
    crashes.listen(listener);
  }

  /// Kills all nodes, and removes their network. Their logs and folders remain.
  ///
  /// @throws IOException if something could not be removed; everything else is still removed
  @Override
  public void close() throws IOException {
    List<Closeable> parts = new ArrayList<>();
    for (NodeId node : nodes()) {
      parts.add(() -> {
        try (Closeable _ = crashes.lock(node)) {
          crashes.set(node, Optional.empty());
        }
      });

      parts.add(node(node)::kill);
      parts.add(node(node)::cleanUp);
    }
    // Nodes may share a daemon, such as a port mapper, so daemons live until now.
    parts.add(() ->
        TryAll.forEach(
            nodes(), node -> home(node).lease().heal(PROCESSES, Runbook.DEFAULT_TIMEOUT)));
    if (placements.isEmpty()) {
      parts.add(() -> ProcessLeftovers.kill(owner));
    }
    parts.add(machine);
    parts.add(options.links()::close);
    namespaces.ifPresent(created -> parts.add(created::close));
    TryAll.forEach(parts, Closeable::close);
    namespaces = Optional.empty();
  }
}
