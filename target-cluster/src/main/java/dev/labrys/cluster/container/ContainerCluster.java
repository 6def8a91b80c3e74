package dev.labrys.cluster.container;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.Launch;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.Links;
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
import dev.labrys.cluster.host.FreePorts;
import dev.labrys.cluster.host.HttpProbe;
import dev.labrys.cluster.machine.MachineConditions;
import dev.labrys.cluster.machine.Suspension;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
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
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cluster of containers in a private network.
///
/// A node keeps its IP address, its published ports and its data across all faults. All Docker
/// resources are labeled with the run and this process, so that [ContainerLeftovers] can find them
/// if the JVM is killed.
public final class ContainerCluster implements Cluster {
  /// The first port of a node; the others follow in the order of [Program#ports].
  private static final int FIRST_PORT = 7001;

  private static final Set<String> PEER_PORTS = Set.of(Program.PEER_PORT, Program.SECOND_PEER_PORT);
  private static final String LOOPBACK = "127.0.0.1";
  private static final long POLL_MILLIS = 10;
  private static final HttpProbe HTTP = new HttpProbe(Duration.ofSeconds(1));

  private final Engine engine;
  private final ContainerOptions options;
  private final Program program;
  private final Run run = Run.begin();
  private final SortedMap<NodeId, NodeContainer> containers = new TreeMap<>();
  private final Capabilities capabilities;
  private final MachineConditions machine;
  private final Removal removal;
  private @Nullable Routes routes;
  private boolean isNetworkLocal;

  /// The ports of each node, if the program needs common addresses.
  private final Map<NodeId, List<Integer>> uniquePorts = new TreeMap<>();

  private ContainerCluster(Engine engine, ContainerOptions options, Program program)
      throws IOException {
    this.engine = engine;
    this.options = options;
    this.program = program;
    this.machine =
        new MachineConditions(
            program,
            new ContainerNodes(this),
            options.folder(),
            engine.isLocal() ? options.provisions() : Set.of());
    this.capabilities =
        options.links().add(ContainerCapabilities.of(engine, machine::capabilities));
    this.removal = new Removal(new EngineResources(engine), run.id());
  }

  /// Starts the nodes and waits until they are ready. If one fails, everything is removed.
  ///
  /// @throws ContainersUnavailable if the image is missing and cannot be pulled
  /// @throws IOException if a node does not become ready in time; the message includes its last
  ///   output
  public static ContainerCluster start(Engine engine, ContainerOptions options, Program program)
      throws IOException {
    new ImageBuild(engine).ensure(new ImageRecipe.Existing(options.image().name()));
    ContainerCluster cluster = new ContainerCluster(engine, options, program);
    try {
      cluster.allocate();
      ParallelStart.run(options.nodes(), cluster::start);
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
    ImageDefaults defaults = ImageDefaults.of(engine, options.image());
    PrivateNetwork network = PrivateNetwork.create(engine, run);
    isNetworkLocal = network.isLocal();
    if (isNetworkLocal) {
      options.links().onBridge(Optional.empty());
    }
    if (program.needsCommonAddresses()) {
      for (NodeId node : allNodes) {
        uniquePorts.put(node, FreePorts.take(program.ports().size()));
      }
    }
    List<String> published =
        program.ports().stream().filter(port -> !PEER_PORTS.contains(port)).toList();
    Iterator<Integer> freePorts = FreePorts.take(allNodes.size() * published.size()).iterator();
    for (NodeId node : allNodes) {
      Map<Integer, Integer> ports = new TreeMap<>();
      published.forEach(port -> ports.put(containerPort(node, port), freePorts.next()));
      Optional<Path> disk = machine.data(node);
      String volume =
          disk.isPresent() ? disk.get().toString() : NodeSlot.createVolume(engine, run, node);
      NodeSlot slot =
          new NodeSlot(
              node,
              network.name(),
              network.address(containers.size()),
              volume,
              mounts(node),
              program.needsCommonAddresses() ? connectByName(node, allNodes, network) : Map.of(),
              ports);
      containers.put(
          node, new NodeContainer(run, engine, options, slot, defaults, program.crashTexts()));
    }
    routes = Routes.build(options.links(), allNodes, this::directAddress, network.host(), LOOPBACK);
  }

  /// Returns the host path for each path in the container of `node`.
  private Map<Path, Path> mounts(NodeId node) throws IOException {
    Set<Path> paths = new TreeSet<>(program.hostPaths());
    if (!paths.isEmpty() && !engine.isLocal()) {
      throw new ContainersUnavailable(
          "the engine at %s is on another machine and can't mount %s: use paths in the image"
              .formatted(engine, paths));
    }
    if (options.image().equals(HostImage.IMAGE)) {
      paths.addAll(HostImage.paths());
    }
    Map<Path, Path> mounts = new TreeMap<>();
    for (Path path : paths) {
      if (mounts.keySet().stream().noneMatch(path::startsWith)) {
        withoutRuns(path).forEach(part -> mounts.put(part, part));
      }
    }
    machine.mountPaths(node).forEach(path -> mounts.put(NewContainer.containerPath(path), path));
    return mounts;
  }

  /// Returns `path` or, if it contains the folder of all runs, everything else in it. Mounts are
  /// recursive, and a disk that stays mounted in another container can't simulate a power loss.
  private List<Path> withoutRuns(Path path) throws IOException {
    Path runs = options.folder().resolve("../..").normalize();
    if (!options.folder().startsWith(path)) {
      return List.of(path);
    }
    List<Path> parts = new ArrayList<>();
    try (Stream<Path> entries = Files.list(path)) {
      for (Path entry : entries.filter(Files::exists).toList()) {
        if (!entry.equals(runs) && !entry.equals(options.folder())) {
          parts.addAll(withoutRuns(entry));
        }
      }
    }
    return parts;
  }

  /// Creates the links from `viewer` to the other nodes, and returns the IP address to which each
  /// name must resolve, so that an address such as `n2:15002` works on every node.
  ///
  /// The port selects the target. The viewer is told apart by an address of this machine that only
  /// it uses: the gateway of an otherwise unused network, which can be created without root.
  private Map<NodeId, String> connectByName(
      NodeId viewer, List<NodeId> nodes, PrivateNetwork network) throws IOException {
    String gateway =
        PrivateNetwork.create(engine, run, Integer.toHexString(nodes.indexOf(viewer))).host();
    Map<NodeId, String> hosts = new TreeMap<>();
    for (NodeId node : nodes) {
      for (String port : program.ports()) {
        if (!node.equals(viewer) && PEER_PORTS.contains(port)) {
          Address target =
              new Address(network.address(nodes.indexOf(node)), containerPort(node, port));
          hosts.put(
              node,
              options
                  .links()
                  .between(new Party.Member(viewer), node, target, gateway, target.port())
                  .host());
        }
      }
    }
    return hosts;
  }

  private int containerPort(NodeId node, String port) {
    int index = program.ports().indexOf(port);
    if (index < 0) {
      throw new IllegalArgumentException(
          "%s has no port %s; its ports are %s".formatted(program.name(), port, program.ports()));
    }
    List<Integer> ports = uniquePorts.get(node);
    return ports == null ? FIRST_PORT + index : ports.get(index);
  }

  private void start(NodeId node) throws IOException {
    Launch launch =
        machine.prepare(
            node,
            program.launch(new ContainerSetup(this, options, node)),
            NewContainer::containerPath);
    NodeContainer container = container(node);
    long deadline = System.nanoTime() + options.startTimeout().toNanos();
    ContainerOutput output = container.start(launch);
    while (!isReady(node, output, launch.ready())) {
      if (Thread.currentThread().isInterrupted()) {
        throw new InterruptedIOException("interrupted while %s was starting".formatted(node));
      }
      boolean timedOut = System.nanoTime() > deadline;
      if (timedOut || output.awaitEnd(POLL_MILLIS)) {
        throw new IOException(
            "%s %s. Its last output:%n%s"
                .formatted(
                    node,
                    timedOut
                        ? "did not start within "
                            + Durations.format(options.startTimeout().toNanos())
                        : container.describeExit() + " during startup",
                    output.outputTail()));
      }
    }
  }

  private boolean isReady(NodeId node, ContainerOutput output, Readiness ready) {
    return switch (ready) {
      case Readiness.Line _ -> output.awaitReadyLine(POLL_MILLIS);
      case Readiness.Http(String port, String path) ->
          HTTP.succeeds(directAddress(node, port), path);
      // The engine accepts connections to a published port before the node does.
      case Readiness.Port(String port) ->
          (isNetworkLocal ? internalAddress(node, port) : directAddress(node, port)).isOpen();
    };
  }

  @Override
  public List<NodeId> nodes() {
    return List.copyOf(containers.keySet());
  }

  @Override
  public Capabilities capabilities() {
    return capabilities;
  }

  @Override
  public NodeState state(NodeId node) {
    try {
      return container(node).state();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public List<UnexpectedExit> takeUnexpectedExits(NodeId node) {
    return container(node).takeUnexpectedExits();
  }

  @Override
  public void act(NodeAction action, NodeId node) throws IOException {
    NodeContainer container = container(node);
    switch (action) {
      case START -> {
        if (container.state() == NodeState.STOPPED) {
          machine.start(node, new NodeStarter(node));
        }
      }
      case STOP -> {
        machine.release(node);
        container.stop();
      }
      case KILL -> {
        machine.release(node);
        container.kill();
      }
      case CUT_POWER -> {
        capabilities.require(Capability.LOSE_UNSYNCED_WRITES);
        try {
          container.processes().forEach(Suspension::suspend);
          machine.cutPower(node);
        } finally {
          container.kill();
        }
        machine.losePower(node);
      }
      case PAUSE -> {
        capabilities.require(Capability.PAUSE);
        machine.release(node);
        container.pause();
      }
      case RESUME -> {
        container.resume();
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
    machine.set(node, conditions);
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
    return program.members(nodes(), this::directAddress, members);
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
    container(node);
    return Objects.requireNonNull(routes).find(viewer, node);
  }

  @Override
  public Stream<ProcessHandle> processes() {
    return containers.values().stream().flatMap(NodeContainer::visibleProcesses);
  }

  /// Returns the address at which this process reaches a port of `node`. The peer port is not
  /// published, so its address is valid only inside the network.
  public Address directAddress(NodeId node, String port) {
    return Optional.ofNullable(container(node).slot().published().get(containerPort(node, port)))
        .map(number -> new Address(engine.clientHost(), number))
        .orElseGet(() -> internalAddress(node, port));
  }

  /// Returns the peer address of `node` as `viewer` sees it.
  Address peer(NodeId node, NodeId viewer) {
    if (program.needsCommonAddresses()) {
      return new Address(node.name(), containerPort(node, Program.PEER_PORT));
    }
    return node.equals(viewer)
        ? internalAddress(node, Program.PEER_PORT)
        : address(node, new Party.Member(viewer));
  }

  /// Returns the address of a port of `node` within the network.
  Address internalAddress(NodeId node, String port) {
    return new Address(container(node).slot().address(), containerPort(node, port));
  }

  @Override
  public Optional<Path> log(NodeId node) {
    return liveLog(node).map(NodeLog::file);
  }

  @Override
  public Optional<NodeLog> liveLog(NodeId node) {
    return Optional.of(container(node).log());
  }

  /// Returns the folder of the volume of `node`, if it is on this machine and readable by this
  /// user.
  @Override
  public Optional<Path> data(NodeId node) {
    String volume = container(node).slot().volume();
    if (volume.startsWith("/")) {
      return Optional.of(Path.of(volume));
    }
    try {
      String folder =
          Engine.call(
              "inspect the volume of " + node,
              () -> engine.client().inspectVolumeCmd(volume).exec().getMountpoint());
      return Optional.of(Path.of(folder)).filter(Files::isDirectory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  NodeContainer container(NodeId node) {
    return Optional.ofNullable(containers.get(node))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "unknown node %s; expected one of %s".formatted(node, containers.keySet())));
  }

  /// Returns the run ID, which is the value of the label `dev.labrys.run` on all Docker resources.
  public String run() {
    return run.id();
  }

  /// Removes containers, network and volumes. Logs remain.
  @Override
  public void close() throws IOException {
    for (NodeId node : containers.keySet()) {
      machine.release(node);
    }
    try (Links _ = options.links();
        MachineConditions _ = machine) {
      removal.close();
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
      ContainerCluster.this.start(node);
    }

    @Override
    public void kill() throws IOException {
      container(node).kill();
    }
  }
}
