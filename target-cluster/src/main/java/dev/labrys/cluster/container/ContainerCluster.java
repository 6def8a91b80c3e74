package dev.labrys.cluster.container;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.Launch;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Release;
import dev.labrys.cluster.host.FreePorts;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.cluster.machine.ClusterOptions;
import dev.labrys.cluster.machine.MachineCluster;
import dev.labrys.cluster.machine.NodeConditionInjector;
import dev.labrys.cluster.watch.NodeLog;
import dev.labrys.cluster.watch.Readiness;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// A cluster of containers in a private network.
///
/// A node keeps its IP address, its published ports and its data across all faults. All Docker
/// resources are labeled with the run and this process, so that [ContainerLeftovers] can find them
/// if the JVM is killed.
public final class ContainerCluster extends MachineCluster<NodeContainer> {

  /// The maximum number of nodes in the cluster's network.
  private static final int MAX_NODES = 200;

  private final Engine engine;
  private final BiFunction<NodeId, Release, Image> images;
  private final ResourceLabels run = ResourceLabels.begin();
  private final Capabilities capabilities;
  private final Closeable removal;
  private boolean isNetworkLocal;
  private boolean hasEventFiles;

  /// The ports of each node, if the program needs common addresses.
  private final Map<NodeId, List<Integer>> uniquePorts = new TreeMap<>();

  private ContainerCluster(
      Engine engine,
      BiFunction<NodeId, Release, Image> images,
      ClusterOptions options,
      Program program)
      throws IOException {
    super(engine.isLocal() ? options : options.providing(Set.of()), program);
    this.engine = engine;
    this.images = images;
    this.capabilities =
        options.links().add(ContainerCapabilities.of(engine, program, machine.capabilities()));
    this.removal = new EngineResources(engine).removeOnClose(run.id());
  }

  /// Starts the nodes and waits until they are ready. If one fails, everything is removed.
  ///
  /// @throws ContainersUnavailable if the image is missing and cannot be pulled
  /// @throws IOException if a node does not become ready in time; the message includes its last
  ///   output
  public static ContainerCluster start(
      Engine engine, Image image, ClusterOptions options, Program program) throws IOException {
    new ImageBuild(engine).ensure(new ImageRecipe.Existing(image.name()));
    return start(engine, (_, _) -> image, options, program);
  }

  /// Starts a cluster with an image for each node and [Release], all of which must exist.
  public static ContainerCluster start(
      Engine engine,
      BiFunction<NodeId, Release, Image> images,
      ClusterOptions options,
      Program program)
      throws IOException {
    if (options.nodes().size() > MAX_NODES) {
      throw new IllegalArgumentException(
          "a cluster of containers has at most %d nodes".formatted(MAX_NODES));
    }
    ContainerCluster cluster = new ContainerCluster(engine, images, options, program);
    try {
      cluster.allocate();
      ParallelStart.run(options.nodes(), cluster::startNode);
      return cluster;
    } catch (IOException | RuntimeException e) {
      TryAll.closeAfter(e, cluster::close);
      throw e;
    }
  }

  private void allocate() throws IOException {
    Files.createDirectories(options.folder());
    hasEventFiles =
        program.writesEvents()
            && engine.isLocal()
            && NewContainer.canMount(
                engine, run, firstImage(options.nodes().getFirst()), options.folder());
    PrivateNetwork network = PrivateNetwork.create(engine, run, "");
    isNetworkLocal = network.isLocal();
    if (isNetworkLocal) {
      options.links().onBridge(network.bridge());
    }
    if (program.needsCommonAddresses()) {
      for (NodeId node : options.nodes()) {
        uniquePorts.put(node, FreePorts.take(program.ports().size()));
      }
    }
    for (NodeId node : options.nodes()) {
      allocate(node, network);
    }
    connect(_ -> network.host());
  }

  private void allocate(NodeId node, PrivateNetwork network) throws IOException {
    String address = network.address(options.nodes().indexOf(node));
    Map<String, Address> listening = new LinkedHashMap<>();
    Map<String, Address> published = new LinkedHashMap<>();
    Map<Integer, Integer> hostPorts = new TreeMap<>();
    for (String port : program.ports()) {
      listening.put(port, new Address(address, containerPort(node, port)));
      if (port.equals(program.clientPort()) || port.equals(Program.ADMIN_PORT)) {
        int hostPort = FreePorts.take(1).getFirst();
        published.put(port, new Address(engine.clientHost(), hostPort));
        hostPorts.put(containerPort(node, port), hostPort);
      }
    }
    Optional<Path> disk = machine.data(node);
    String volume =
        disk.isPresent() ? disk.get().toString() : NodeSlot.createVolume(engine, run, node);
    Map<NodeId, String> hosts =
        usesHostNames() ? connectByName(node, options.nodes(), network) : Map.of();
    NodeSlot slot =
        new NodeSlot(
            run,
            node,
            firstImage(node),
            network.name(),
            address,
            volume,
            mounts(node),
            hosts,
            hostPorts);
    NodeLog log = new NodeLog(options.folder().resolve(node + ".log"), program.crashMessages());
    add(node, new NodeContainer(engine, slot, log), listening, published);
  }

  /// Returns the host path for each path in the container of `node`.
  private Map<Path, Path> mounts(NodeId node) throws IOException {
    Set<Path> paths = new TreeSet<>();
    program.find(Program.Portable.class).ifPresent(portable -> paths.addAll(portable.hostPaths()));
    if (!paths.isEmpty() && !engine.isLocal()) {
      throw new ContainersUnavailable(
          "the engine at %s is on another machine and can't mount %s: use paths in the image"
              .formatted(engine, paths));
    }
    if (firstImage(node).equals(HostImage.IMAGE)) {
      paths.addAll(HostImage.paths());
    }
    Map<Path, Path> mounts = new TreeMap<>();
    for (Path path : paths) {
      if (mounts.keySet().stream().noneMatch(path::startsWith)) {
        withoutRuns(path).forEach(part -> mounts.put(part, part));
      }
    }

    if (hasEventFiles) {
      // The image may run as any user.
      Path events = Files.write(options.folder().resolve(node + ".events"), new byte[0]);
      mounts.put(
          NewContainer.EVENTS,
          Files.setPosixFilePermissions(events, PosixFilePermissions.fromString("rw-rw-rw-")));
    }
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
      for (String port : program.peerPorts()) {
        if (!node.equals(viewer)) {
          Address target =
              new Address(network.address(nodes.indexOf(node)), containerPort(node, port));
          Party from = new Party.Member(viewer);
          Address proxy = options.links().between(from, node, target, gateway, target.port());
          hosts.put(node, proxy.host());
        }
      }
    }
    return hosts;
  }

  private Image firstImage(NodeId node) {
    return images.apply(node, runbook().initial());
  }

  private int containerPort(NodeId node, String port) {
    int index = program.ports().indexOf(port);

    List<Integer> ports = uniquePorts.get(node);
    return ports == null ? FIRST_PORT + index : ports.get(index);
  }

  @Override
  protected Readiness launch(NodeId node) throws IOException {
    Launch launch = prepare(node);
    node(node).start(images.apply(node, access(node).release()), launch);
    return launch.ready();
  }

  @Override
  protected boolean usesHostNames() {
    return program.needsCommonAddresses();
  }

  /// Avoids the published port if possible, where the engine accepts connections before the node
  /// does.
  @Override
  protected boolean isListening(NodeId node, String port) {
    return (isNetworkLocal ? listenAddress(node, port) : directAddress(node, port)).isOpen();
  }

  @Override
  public Capabilities capabilities() {
    return capabilities;
  }

  @Override
  public Stream<ProcessHandle> processes() {
    return nodes().stream().map(this::node).flatMap(NodeContainer::visibleProcesses);
  }

  /// Returns the run ID, which is the value of the label `dev.labrys.run` on all Docker resources.
  public String run() {
    return run.id();
  }

  /// Removes containers, network and volumes. Logs remain.
  @Override
  public void close() throws IOException {
    try (Links _ = options.links();
        NodeConditionInjector _ = machine) {
      removal.close();
    }
  }
}
