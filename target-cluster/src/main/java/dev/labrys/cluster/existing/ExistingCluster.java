package dev.labrys.cluster.existing;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.existing.ClusterFile.Consent;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.cluster.machine.ClusterOptions;
import dev.labrys.cluster.machine.MachineCluster;
import dev.labrys.cluster.machine.NodeConditionInjector;
import dev.labrys.cluster.machine.NodeProvision;
import dev.labrys.cluster.watch.Readiness;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.NodeStatus;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A cluster that Labrys did not start, and that keeps running after [#close].
///
/// It gets the faults of any [MachineCluster], as far as its file consents to them and its nodes
/// were found to support them. The leases of its hosts undo them when it is closed, or if the
/// runner is killed or disconnected.
public final class ExistingCluster extends MachineCluster<ExistingNode> implements Cluster.Remote {
  /// What takes the right to set nodes up, or would leave a cluster changed if the runner died.
  private static final Set<Capability> NEED_OWN_NODES =
      EnumSet.of(
          Capability.TRIGGER_CRASHES,
          Capability.CHANGE_MEMBERS,
          Capability.CHANGE_VERSIONS,
          Capability.LOSE_UNSYNCED_WRITES,
          Capability.FILL_DISK,
          Capability.ROLL_BACK_FILES,
          Capability.DROP_MESSAGES);

  private final ClusterFile file;
  private final ExistingNodes connection;
  private final Capabilities capabilities;
  private final AtomicInteger commandCount = new AtomicInteger();
  private volatile boolean hasClientCuts;

  /// The nodes whose disks are failing.
  private final Set<NodeId> failingDisks = ConcurrentHashMap.newKeySet();

  /// What restarts a node that a failing disk has ended. It is kept until the node serves again.
  private final Map<NodeId, Closeable> expectedCrashes = new ConcurrentHashMap<>();

  /// The nodes that have reported their status at least once.
  private final Set<NodeId> nodesWithStatus = ConcurrentHashMap.newKeySet();

  /// Probes a cluster, without changing it. This takes over `connection`.
  ///
  /// @param logs the folder for the logs of the nodes
  public ExistingCluster(ClusterFile file, ExistingNodes connection, Program program, Path logs)
      throws IOException {
    super(
        new ClusterOptions(
            logs,
            file.nodes(),
            file.allows(Consent.FAULTS) ? connection.links() : Links.direct(),
            Runbook.DEFAULT_TIMEOUT,
            file.allows(Consent.FAULTS) && file.allows(Consent.TRACING)
                ? Set.of(NodeProvision.TRACERS)
                : Set.of()),
        program,
        node -> connection.get(node).home());
    this.file = file;
    this.connection = connection;
    for (NodeId id : file.nodes()) {
      ExistingNode node = connection.get(id);
      add(
          id,
          node,
          program.ports().stream().collect(Collectors.toMap(port -> port, _ -> node.client())),
          Map.of());
    }
    connectClients();
    this.capabilities =
        file.allows(Consent.FAULTS)
            ? probe()
            : Capabilities.none().probed(Set.of(Capability.values()), file.missing(Consent.FAULTS));
  }

  private Capabilities probe() {
    Capabilities found = options.links().add(machine.capabilities());
    List<Capabilities> ofNodes = nodes().stream().map(node -> node(node).probe()).toList();
    for (Capability capability :
        List.of(Capability.KILL, Capability.STOP, Capability.PAUSE, Capability.DELETE_PODS)) {
      found = found.probed(capability, problem(ofNodes, capability));
    }
    Optional<String> dataProblem =
        file.missing(Consent.DATA_LOSS).or(() -> problem(ofNodes, Capability.WIPE_FILES));
    Optional<String> tracerProblem =
        file.missing(Consent.TRACING).or(() -> problem(ofNodes, Capability.SHIFT_CLOCK));
    if (tracerProblem.isPresent()) {
      found = found.probed(NodeProvision.TRACERS.enables(), tracerProblem);
    }
    return found
        .probed(Capability.WIPE_FILES, dataProblem)
        .probed(
            Capability.DAMAGE_FILES,
            found.unsupportedReason(Capability.DAMAGE_FILES).or(() -> dataProblem))
        .probed(
            NEED_OWN_NODES,
            Optional.of(
                "this needs nodes that Labrys starts: use a system file, with --hosts for your"
                    + " machines"));
  }

  private static Optional<String> problem(List<Capabilities> all, Capability capability) {
    return all.stream().flatMap(each -> each.unsupportedReason(capability).stream()).findFirst();
  }

  /// Begins a run, which must hold the lock of the cluster.
  public void acquire() throws IOException {
    connection.acquire();
  }

  /// Undoes the remaining faults. Clients can still connect afterward.
  public void release() throws IOException {
    try (Closeable _ = connection::release;
        Closeable _ = options.links()::close) {
      TryAll.forEach(nodes(), machine::release);
    }
  }

  public ExistingNodes connection() {
    return connection;
  }

  @Override
  public Capabilities capabilities() {
    return capabilities;
  }

  @Override
  public Constraints constraints() {
    return new Constraints(
        file.allows(Consent.MAJORITY_LOSS) ? 0 : nodes().size() / 2 + 1,
        connection.maxRestartDelay(),
        Constraints.DEFAULT.pollInterval());
  }

  /// A start command may wait for a quorum, so its time is never taken for a slow injection.
  @Override
  public Runbook runbook() {
    return program.runbook().withStartTimeout(options.startTimeout());
  }

  @Override
  public void act(NodeAction action, NodeId id) throws IOException {
    ExistingNode node = node(id);
    if (action == NodeAction.DELETE) {
      node.delete();
    } else if (action != NodeAction.START) {
      super.act(action, id);
    } else if (node.isHalted()) {
      super.act(action, id);
      node.onStarted();
    }
    if (action == NodeAction.START && !failingDisks.contains(id)) {
      TryAll.forEach(Stream.ofNullable(expectedCrashes.remove(id)).toList(), Closeable::close);
    }
  }

  @Override
  public void setConditions(NodeId id, NodeConditions conditions) throws IOException {
    if (conditions.disk() != NodeConditions.Disk.FAILING
        && conditions.disk() != NodeConditions.Disk.READ_ONLY) {
      failingDisks.remove(id);
    } else if (failingDisks.add(id) && !expectedCrashes.containsKey(id)) {
      expectedCrashes.put(id, node(id).expectCrash());
    }
    super.setConditions(id, conditions);
  }

  @Override
  protected Readiness launch(NodeId node) throws IOException {
    node(node).start(runbook().timeout());
    return new Readiness.Port(Program.CLIENT_PORT);
  }

  /// No single sign of life is enough, because a proxy may accept connections, and a gateway may
  /// repeat the last status.
  @Override
  protected boolean isListening(NodeId node, String port) {
    return node(node).responds() && (status(node).isPresent() || !nodesWithStatus.contains(node));
  }

  @Override
  public Optional<NodeStatus> status(NodeId node, Duration timeout) {
    Optional<NodeStatus> status = super.status(node, timeout);
    status.ifPresent(_ -> nodesWithStatus.add(node));
    return status;
  }

  /// A node may report no status while it has no leader, so another sign of life is enough here.
  @Override
  public boolean answers(NodeId node, Duration timeout) {
    return state(node) == NodeState.RUNNING
        && (status(node, timeout).isPresent()
            || node(node).reacts()
            || (!nodesWithStatus.contains(node) && node(node).responds()));
  }

  /// Its nodes have other traffic, and data from before the run, so no count would be a measure.
  @Override
  public OptionalLong receivedBytes(NodeId node) {
    return OptionalLong.empty();
  }

  @Override
  public void network(Map<DirectedLink, LinkState> states) throws IOException {
    Set<NodeId> cut =
        nodes().stream()
            .filter(node -> states.containsKey(DirectedLink.toNode(node)))
            .collect(Collectors.toSet());
    // While the rules change, the clients of any node may be cut off.
    connection.onClientsCut(cut.isEmpty() && !hasClientCuts ? cut : Set.copyOf(nodes()));
    super.network(states);
    hasClientCuts = !cut.isEmpty();
    connection.onClientsCut(cut);
  }

  @Override
  protected Closeable safeguard(NodeSetup setup, Runbook.Command command) throws IOException {
    ExistingNode node = node(setup.node());
    if (command.declared().damage().isPresent() && !file.allows(Consent.DATA_LOSS)) {
      throw new IOException(file.missing(Consent.DATA_LOSS).orElseThrow());
    }
    List<Closeable> safeguards = new ArrayList<>();
    if (command.undo().isPresent()) {
      if (!(command.undo().get() instanceof Runbook.CommandLine undo)
          || node.commandLease().isEmpty()) {
        throw new IOException(
            "it could not be undone if Labrys died: that needs a command line, and a node with a"
                + " 'shell'");
      }
      HostLease lease = node.commandLease().get();
      HostLease.Change change = new HostLease.Change("command " + commandCount.incrementAndGet());
      lease.arm(change, undo.words().apply(setup));
      safeguards.add(() -> lease.disarm(change));
    }
    if (command.declared().effects().contains(FaultEffect.MAY_CRASH)
        || command.declared().effects().contains(FaultEffect.FAILS_WRITES)) {
      safeguards.add(node.expectCrash());
    }
    return () -> TryAll.forEach(safeguards, Closeable::close);
  }

  @Override
  public Optional<Path> log(NodeId node) {
    try {
      node(node).fetchLog();
    } catch (IOException e) {
      machine.remark("the log of %s may be incomplete: %s".formatted(node, e.getMessage()));
    }
    return super.log(node).filter(Files::exists);
  }

  /// A log that is fetched later does not show when a line was written.
  @Override
  public Optional<String> takeCrashLine(NodeId node) throws IOException {
    return node(node).isLogFollowed() ? super.takeCrashLine(node) : Optional.empty();
  }

  @Override
  public Stream<ProcessHandle> processes() {
    return ProcessHandle.current().descendants();
  }

  @Override
  public void watchHosts(HostListener listener) {
    connection.watchHosts(listener);
  }

  /// Undoes the remaining faults. The cluster keeps running.
  @Override
  public void close() throws IOException {
    try (connection;
        NodeConditionInjector _ = machine) {
      release();
    }
  }
}
