package dev.labrys.cluster.process;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.CrashTrigger;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.Launch;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeLog;
import dev.labrys.cluster.NodeState;
import dev.labrys.cluster.NodeStatus;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Readiness;
import dev.labrys.cluster.Routes;
import dev.labrys.cluster.UnexpectedExit;
import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.host.BestEffort;
import dev.labrys.cluster.host.FreePorts;
import dev.labrys.cluster.host.HttpProbe;
import dev.labrys.cluster.machine.MachineConditions;
import dev.labrys.cluster.machine.RunningNodes;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A cluster of local processes, connected by the loopback interface or, when run as root, by
/// network namespaces.
///
/// The loopback mode needs neither root nor containers. The nodes terminate whenever the JVM does.
public final class ProcessCluster implements Cluster {
  private static final String LOOPBACK = "127.0.0.1";

  /// The first port number used when each node has its own IP address.
  private static final int FIRST_PORT = 7001;

  private static final long STOP_TIMEOUT_MILLIS = 10_000;
  private static final long POLL_MILLIS = 5;
  private static final HttpProbe HTTP = new HttpProbe(Duration.ofSeconds(1));

  private final ProcessOptions options;
  private final Program program;
  private final SortedMap<NodeId, NodeProcess> processes = new TreeMap<>();
  private final SortedMap<NodeId, Map<String, Address>> addresses = new TreeMap<>();
  private @Nullable Routes routes;
  private final Capabilities capabilities;
  private final MachineConditions machine;
  private final Rejoins rejoins;
  private final TriggeredCrashes crashes = new TriggeredCrashes(new CrashSteps());
  private Optional<Namespaces> namespaces = Optional.empty();
  private Optional<HostNames> hostNames = Optional.empty();

  private ProcessCluster(ProcessOptions options, Program program) {
    this.options = options;
    this.program = program;
    this.machine =
        new MachineConditions(program, new NodeAccess(), options.folder(), options.provisions());
    this.capabilities =
        ProcessCapabilities.withLinks(
            ProcessCapabilities.basic().with(machine.capabilities()), options.links());
    this.rejoins = new Rejoins(this, program);
    options.links().intercept(crashes::onData);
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
    ProcessCluster cluster = new ProcessCluster(options, program);
    try {
      cluster.allocate();
      for (NodeId node : options.nodes()) {
        cluster.launch(node);
      }
      for (NodeId node : options.nodes()) {
        cluster.awaitReady(node);
      }
      return cluster;
    } catch (IOException | RuntimeException e) {
      try {
        cluster.close();
      } catch (IOException suppressed) {
        e.addSuppressed(suppressed);
      }
      throw e;
    }
  }

  private void allocate() throws IOException {
    List<NodeId> allNodes = new ArrayList<>(options.nodes());
    allNodes.addAll(options.spares());
    Files.createDirectories(options.folder());
    for (NodeId node : allNodes) {
      machine.data(node);
    }
    switch (options.network()) {
      case LOOPBACK -> {
        Iterator<Integer> ports =
            FreePorts.take(allNodes.size() * program.ports().size()).iterator();
        allNodes.forEach(node -> allocate(node, LOOPBACK, ports));
        if (program.needsCommonAddresses()) {
          HostNames created = new HostNames(options.folder(), allNodes);
          for (String port : program.ports()) {
            if (!port.equals(Program.CLIENT_PORT)) {
              created.connect(options.links(), node -> directAddress(node, port));
            }
          }
          hostNames = Optional.of(created);
        }
      }
      case NAMESPACES -> {
        Namespaces created = Namespaces.create(allNodes, options.registry(), options.folder());
        namespaces = Optional.of(created);
        options.links().onBridge(Optional.of(created.bridge()));
        for (NodeId node : allNodes) {
          allocate(
              node,
              created.address(node),
              IntStream.iterate(FIRST_PORT, port -> port + 1).iterator());
        }
      }
    }
    routes =
        Routes.build(
            options.links(),
            allNodes,
            this::directAddress,
            namespaces.map(Namespaces::host).orElse(LOOPBACK),
            LOOPBACK);
  }

  private void allocate(NodeId node, String host, Iterator<Integer> ports) {
    Map<String, Address> nodePorts = new TreeMap<>();
    for (String port : program.ports()) {
      nodePorts.put(port, new Address(host, ports.next()));
    }
    addresses.put(node, nodePorts);
    processes.put(
        node, new NodeProcess(node, options.folder(), options.registry(), program.crashTexts()));
  }

  private void launch(NodeId node) throws IOException {
    Launch launch =
        machine.prepare(node, program.launch(new ProcessSetup(this, options, node)), path -> path);
    List<String> command =
        namespaces
            .map(network -> network.wrap(node, launch.command()))
            .or(() -> hostNames.map(names -> names.wrap(node, launch.command())))
            .orElse(launch.command());
    process(node).start(launch, command);
  }

  private void awaitReady(NodeId node) throws IOException {
    Launch launch = program.launch(new ProcessSetup(this, options, node));
    NodeProcess process = process(node);
    long deadline = System.nanoTime() + options.startTimeout().toNanos();
    checkInterrupted(node);
    while (!isReady(node, launch.ready())) {
      checkInterrupted(node);
      boolean timedOut = System.nanoTime() > deadline;
      if (timedOut || !process.isAliveAfter(POLL_MILLIS)) {
        throw new IOException(
            "%s %s. Its last output:%n%s"
                .formatted(
                    node,
                    timedOut
                        ? "did not start within "
                            + Durations.format(options.startTimeout().toNanos())
                        : process.describeExit() + " during startup",
                    process.outputTail()));
      }
    }
  }

  private static void checkInterrupted(NodeId node) throws InterruptedIOException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("interrupted while %s was starting".formatted(node));
    }
  }

  private boolean isReady(NodeId node, Readiness ready) throws IOException {
    return switch (ready) {
      case Readiness.Line _ -> process(node).log().hasReadyLine();
      case Readiness.Http(String port, String path) ->
          HTTP.succeeds(directAddress(node, port), path);
      case Readiness.Port(String port) -> directAddress(node, port).isOpen();
    };
  }

  @Override
  public List<NodeId> nodes() {
    return List.copyOf(processes.keySet());
  }

  @Override
  public Capabilities capabilities() {
    return capabilities;
  }

  @Override
  public NodeState state(NodeId node) {
    return process(node).state();
  }

  @Override
  public List<UnexpectedExit> takeUnexpectedExits(NodeId node) {
    return process(node).takeUnexpectedExits();
  }

  @Override
  public void act(NodeAction action, NodeId node) throws IOException {
    try (Closeable _ = crashes.lock(node)) {
      perform(action, node);
    }
  }

  private void perform(NodeAction action, NodeId node) throws IOException {
    NodeProcess process = process(node);
    switch (action) {
      case START -> {
        if (process.state() == NodeState.STOPPED && !rejoins.isAbsent(node)) {
          machine.start(node, new NodeStarter(node));
        }
      }
      case STOP -> {
        machine.release(node);
        process.stop(STOP_TIMEOUT_MILLIS);
      }
      case KILL -> {
        machine.release(node);
        process.kill();
      }
      case CUT_POWER -> {
        capabilities.require(Capability.LOSE_UNSYNCED_WRITES);
        try {
          process.halt();
          machine.cutPower(node);
        } finally {
          process.kill();
        }
        machine.losePower(node);
      }
      case PAUSE -> {
        capabilities.require(Capability.PAUSE);
        machine.release(node);
        process.pause();
      }
      case RESUME -> {
        process.resume();
        machine.applyPending(node);
      }
    }
  }

  @Override
  public void network(Map<DirectedLink, LinkState> states) throws IOException {
    options.links().set(states);
  }

  @Override
  public Optional<Set<DirectedLink>> usedLinks() throws IOException {
    return options.links().used();
  }

  @Override
  public void setConditions(NodeId node, NodeConditions conditions) throws IOException {
    conditions.require(capabilities);
    try (Closeable _ = crashes.lock(node)) {
      machine.set(node, conditions);
      crashes.set(node, conditions.crash());
    }
  }

  @Override
  public void onTriggeredCrash(Consumer<NodeId> listener) {
    crashes.listen(listener);
  }

  @Override
  public List<String> takeRemarks() {
    return machine.takeRemarks();
  }

  @Override
  public void transfer(NodeId node) throws IOException {
    capabilities.require(Capability.TRANSFER_LEADERSHIP);
    program.transfer(nodes(), this::directAddress, node);
  }

  @Override
  public void takeSnapshot(NodeId node) {
    capabilities.require(Capability.TAKE_SNAPSHOTS);
    program.takeSnapshot(node, port -> directAddress(node, port));
  }

  @Override
  public boolean members(SortedSet<NodeId> members) throws IOException {
    capabilities.require(Capability.CHANGE_MEMBERS);
    return program.rejoinsEmpty()
        ? rejoins.change(members)
        : program.members(nodes(), this::directAddress, members);
  }

  @Override
  public Optional<NodeStatus> status(NodeId node) {
    return program.status(node, port -> directAddress(node, port));
  }

  @Override
  public OptionalLong clockMillis(NodeId node) {
    return program.clockMillis(port -> directAddress(node, port));
  }

  @Override
  public Address address(NodeId node, Party viewer) {
    process(node);
    return Objects.requireNonNull(routes).find(viewer, node);
  }

  /// Returns the peer address of `node` as seen by `viewer`.
  Address peer(NodeId node, NodeId viewer) {
    Address address =
        node.equals(viewer)
            ? directAddress(node, Program.PEER_PORT)
            : address(node, new Party.Member(viewer));
    return hostNames.isEmpty() ? address : new Address(node.name(), address.port());
  }

  /// Returns the address on which `node` itself listens for `port`.
  public Address directAddress(NodeId node, String port) {
    process(node);
    Map<String, Address> nodePorts = addresses.getOrDefault(node, Map.of());
    return Optional.ofNullable(nodePorts.get(port))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "%s has no port %s; its ports are %s"
                    .formatted(program.name(), port, nodePorts.keySet())));
  }

  @Override
  public Optional<Path> log(NodeId node) {
    return liveLog(node).map(NodeLog::file);
  }

  @Override
  public Optional<NodeLog> liveLog(NodeId node) {
    return Optional.of(process(node).log());
  }

  @Override
  public Optional<Path> data(NodeId node) {
    return Optional.of(process(node).data());
  }

  NodeProcess process(NodeId node) {
    return Optional.ofNullable(processes.get(node))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "unknown node %s; expected one of %s".formatted(node, processes.keySet())));
  }

  /// Kills all nodes, and removes their network. Their logs and folders remain.
  ///
  /// @throws IOException if something could not be removed; everything else is still removed
  @Override
  public void close() throws IOException {
    List<Closeable> parts = new ArrayList<>();
    processes.forEach((node, process) -> {
      parts.add(() -> {
        try (Closeable _ = crashes.lock(node)) {
          crashes.set(node, Optional.empty());
        }
      });
      parts.add(() -> machine.release(node));
      parts.add(process::kill);
    });
    parts.add(machine);
    parts.add(options.links()::close);
    namespaces.ifPresent(created -> parts.add(created::close));
    BestEffort.forEach(parts, Closeable::close);
    namespaces = Optional.empty();
  }

  /// Gives [MachineConditions] access to the nodes.
  private final class NodeAccess implements RunningNodes {
    @Override
    public Address address(NodeId node, String port) {
      return directAddress(node, port);
    }

    @Override
    public NodeState state(NodeId node) {
      return ProcessCluster.this.state(node);
    }

    @Override
    public List<ProcessHandle> processes(NodeId node) throws IOException {
      return process(node).members();
    }

    @Override
    public Path data(NodeId node) {
      return process(node).data();
    }
  }

  /// Performs a triggered crash.
  private final class CrashSteps implements TriggeredCrashes.Crash {
    @Override
    public boolean begin(NodeId node, CrashTrigger.Loss loss) throws IOException {
      if (state(node) != NodeState.RUNNING) {
        return false;
      }
      process(node).suspend();
      if (loss == CrashTrigger.Loss.POWER_LOSS) {
        machine.cutPower(node);
      }
      return true;
    }

    @Override
    public void finish(NodeId node, CrashTrigger.Loss loss) throws IOException {
      if (loss == CrashTrigger.Loss.POWER_LOSS) {
        process(node).kill();
        machine.losePower(node);
      } else {
        perform(NodeAction.KILL, node);
      }
      perform(NodeAction.START, node);
    }
  }

  /// Starts and kills one node.
  private final class NodeStarter implements MachineConditions.Starter {
    private final NodeId node;

    NodeStarter(NodeId node) {
      this.node = node;
    }

    @Override
    public void start() throws IOException {
      launch(node);
      awaitReady(node);
    }

    @Override
    public void kill() throws IOException {
      process(node).kill();
    }
  }
}
