package dev.labrys.cluster.machine;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.Launch;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Release;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.host.Host;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.membership.MemberRejoins;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.cluster.watch.NodeLog;
import dev.labrys.cluster.watch.Readiness;
import dev.labrys.cluster.watch.StartupExitException;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.Topology;
import dev.labrys.history.record.UnexpectedExit;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// A cluster of real nodes. Subclasses provide the nodes and their network; this class starts them,
/// routes their traffic and applies faults.
///
/// @param <N> the kind of node
public abstract class MachineCluster<N extends MachineNode>
    implements MemberRejoins.Members,
        Cluster.Addressable,
        Cluster.Supervised,
        Cluster.Storage,
        Cluster.Remarks,
        Cluster.Logs,
        Cluster.Monitored {

  protected static final String LOOPBACK = "127.0.0.1";

  /// The first port of a node that has its own IP address; the others follow in the order of
  /// [Program#ports].
  protected static final int FIRST_PORT = 7001;

  private static final long POLL_MILLIS = 5;

  protected final ClusterOptions options;
  protected final Program program;
  protected final NodeConditionInjector machine;
  private final NodeTable<N> table = new NodeTable<>();
  private final MemberRejoins rejoins;
  private final Function<NodeId, NodeHostLocation> homes;

  /// The release that each node runs from its next start, if it has been changed.
  private final Map<NodeId, Release> selected = new ConcurrentHashMap<>();

  /// The release with which each node was last started.
  private final Map<NodeId, Release> started = new ConcurrentHashMap<>();

  private final Map<NodeId, InterfaceCounter> counters = new ConcurrentHashMap<>();

  private volatile BiConsumer<NodeId, Release> onReleaseChange = (_, _) -> {};

  private volatile BiConsumer<NodeId, Duration> onStartTimeout = (_, _) -> {};
  private volatile Consumer<NodeId> onStopTimeout = _ -> {};

  /// Creates a cluster whose nodes are all at home on this machine.
  protected MachineCluster(ClusterOptions options, Program program) {
    this(options, program, localHomes(options));
  }

  protected static Function<NodeId, NodeHostLocation> localHomes(ClusterOptions options) {
    NodeHostLocation home = new NodeHostLocation(HostLease.local(), options.folder());
    return _ -> home;
  }

  protected MachineCluster(
      ClusterOptions options, Program program, Function<NodeId, NodeHostLocation> homes) {
    this.homes = homes;
    this.options = options;
    this.program = program;
    this.rejoins = new MemberRejoins(program);
    this.machine = new NodeConditionInjector(program, table, options, homes);
  }

  protected final NodeHostLocation home(NodeId node) {
    return homes.apply(node);
  }

  /// Starts a node without waiting, and returns how to detect that it is ready.
  protected abstract Readiness launch(NodeId node) throws IOException;

  /// Returns whether nodes reach each other by name, which each resolves to its own proxy.
  protected boolean usesHostNames() {
    return false;
  }

  /// Returns whether a node accepts connections on one of its ports.
  protected boolean isListening(NodeId node, String port) throws IOException {
    return directAddress(node, port).isOpen();
  }

  /// See [Runbook.Access#safeguard]. Nodes that Labrys has started end with the runner, so they
  /// need nothing.
  protected Closeable safeguard(NodeSetup node, Runbook.Command command) throws IOException {
    return () -> {};
  }

  /// Adds a stopped node.
  ///
  /// @param listening the address on which it listens, by port name
  /// @param published the addresses at which this process reaches it instead
  protected final void add(
      NodeId id, N node, Map<String, Address> listening, Map<String, Address> published) {
    table.add(id, new NodeTable.Entry<>(node, withClients(listening), withClients(published)));
  }

  private Map<String, Address> withClients(Map<String, Address> ports) {
    Map<String, Address> all = new TreeMap<>(ports);
    all.computeIfAbsent(Program.CLIENT_PORT, _ -> ports.get(program.clientPort()));
    return all;
  }

  /// Builds the links between the nodes, and from clients to them.
  ///
  /// @param host the address at which a node reaches this machine
  protected final void connect(Function<NodeId, String> host) throws IOException {
    connectClients();
    table.connectPeers(options.links(), host);
  }

  /// Builds the links from clients to the nodes.
  protected final void connectClients() throws IOException {
    table.connectClients(
        options.links(), usesHostNames() && program.clientPort().equals(Program.PEER_PORT));
  }

  /// Returns the command that starts a node, prepared for faults.
  protected final Launch prepare(NodeId node) throws IOException {
    Release release = selected.getOrDefault(node, runbook().initial());
    if (started.put(node, release) == release.other()) {
      onReleaseChange.accept(node, release);
    }
    machine.prepare(node);
    return program.launch(new Setup(this, node));
  }

  /// Starts a node and waits until it is ready.
  protected final void startNode(NodeId node) throws IOException {
    Readiness ready = launch(node);
    options.links().awaitReconnected(node);
    awaitReady(node, ready);
  }

  /// Waits until a node that has been launched is ready.
  protected final void awaitReady(NodeId id, Readiness ready) throws IOException {
    N node = node(id);
    long timeoutNanos = runbook().startTimeout().orElse(options.startTimeout()).toNanos();
    long start = System.nanoTime();
    while (!Thread.currentThread().isInterrupted()) {
      if (isReady(id, ready)) {
        return;
      }
      boolean timedOut = System.nanoTime() - start > timeoutNanos;
      if (timedOut) {
        onStartTimeout.accept(id, Duration.ofNanos(timeoutNanos));
      }
      if (timedOut || node.awaitExit(POLL_MILLIS)) {
        String problem =
            timedOut
                ? "did not start within " + Durations.format(timeoutNanos)
                : node.describeExit() + " during startup";
        throw startFailure(id, problem);
      }
    }
    throw new InterruptedIOException("interrupted while %s was starting".formatted(id));
  }

  /// Returns the exception for a node that has not become ready, with its exit if it has one.
  protected final IOException startFailure(NodeId id, String problem) {
    N node = node(id);
    String message = "%s %s. Its last output:%n%s".formatted(id, problem, node.log().briefTail());
    return node.exit()
        .<IOException>map(exit -> new StartupExitException(message, id.name(), exit))
        .orElseGet(() -> new IOException(message));
  }

  private boolean isReady(NodeId node, Readiness ready) throws IOException {
    return switch (ready) {
      case Readiness.Line _ -> node(node).log().hasReadyLine();

      case Readiness.Port(String port) -> isListening(node, port);
    };
  }

  /// Returns a node of this cluster.
  public final N node(NodeId node) {
    return table.get(node).node();
  }

  @Override
  public List<NodeId> nodes() {
    return table.ids();
  }

  @Override
  public NodeState state(NodeId node) {
    return table.state(node);
  }

  @Override
  public List<UnexpectedExit> takeUnexpectedExits(NodeId node) {
    return node(node).takeUnexpectedExits();
  }

  @Override
  public void act(NodeAction action, NodeId id) throws IOException {
    N node = node(id);
    switch (action) {
      case START -> {
        if (node.state() == NodeState.STOPPED && !rejoins.isAbsent(id)) {
          machine.start(id, () -> startNode(id), node::kill);
        }
      }
      case STOP -> {
        machine.release(id);
        if (!node.stop()) {
          onStopTimeout.accept(id);
          node.kill();
        }
      }
      case KILL -> node.kill();
      case CUT_POWER -> {
        capabilities().require(Capability.LOSE_UNSYNCED_WRITES);
        try {
          OptionalLong pid = node.hostPid();
          if (pid.isPresent()) {
            home(id).run(ProcessCommands.Action.HALT.on(List.of(pid.getAsLong())));
          }
          machine.cutPower(id);
        } finally {
          node.kill();
        }
        machine.losePower(id);
      }
      case PAUSE -> {
        capabilities().require(Capability.PAUSE);
        node.pause();
      }
      case DELETE -> capabilities().require(Capability.DELETE_PODS);
      case RESUME -> {
        node.resume();
        machine.applyPending(id);
      }
    }
  }

  @Override
  public void network(Map<DirectedLink, LinkState> states) throws IOException {
    // Shopify's Toxiproxy can't close a proxy while it tries to reach a stopped container. Such a
    // node has no connections, so it is enough to hold the new ones.
    Map<DirectedLink, LinkState> possible = new LinkedHashMap<>(states);
    possible.replaceAll((link, state) ->
        state == LinkState.Blocked.CLOSED && (isStopped(link.from()) || isStopped(link.to()))
            ? LinkState.Blocked.HELD
            : state);
    options.links().set(possible);
  }

  private boolean isStopped(Party party) {
    return party instanceof Party.Member(NodeId node) && state(node) == NodeState.STOPPED;
  }

  @Override
  public Optional<Set<DirectedLink>> usedLinks() throws IOException {
    return options.links().used();
  }

  @Override
  public void setConditions(NodeId node, NodeConditions conditions) throws IOException {
    conditions.require(capabilities());
    machine.set(node, conditions);
  }

  @Override
  public void onDamage(BiConsumer<NodeId, FaultEffect> listener) {
    machine.onDamage(listener);
  }

  @Override
  public void onTracedFaultEnd(BiConsumer<NodeId, Boolean> listener) {
    machine.onTracedFaultEnd(listener);
  }

  @Override
  public void onRepair(Consumer<NodeId> listener) {
    machine.onRepair(listener);
  }

  @Override
  public List<String> takeRemarks() {
    return machine.takeRemarks();
  }

  @Override
  public void transfer(NodeId node) throws IOException {
    capabilities().require(Capability.TRANSFER_LEADERSHIP);
    program.transfer(Runbook.nodesOf(this), node);
  }

  @Override
  public void takeSnapshot(NodeId node) throws IOException {
    capabilities().require(Capability.TAKE_SNAPSHOTS);
    program.takeSnapshot(node, table.ports(node));
  }

  @Override
  public boolean members(SortedSet<NodeId> voters, SortedSet<NodeId> learners) throws IOException {
    return rejoins.change(this, voters, learners);
  }

  @Override
  public void expectShutdown(NodeId node) {
    node(node).expectShutdown();
  }

  @Override
  public void emptyData(NodeId node) throws IOException {
    home(node).run(Host.FILES.command("empty", table.data(node)));
  }

  @Override
  public boolean completesRemovals() {
    return MemberRejoins.areNeeded(program);
  }

  @Override
  public Optional<NodeStatus> status(NodeId node) {
    return status(node, Program.STATUS_TIMEOUT);
  }

  @Override
  public Optional<NodeStatus> status(NodeId node, Duration timeout) {
    return program.status(access(node), timeout);
  }

  @Override
  public Topology topology() {
    return program.topology(nodes());
  }

  @Override
  public Optional<SortedMap<String, NodeStatus>> groups(NodeId node, Duration timeout) {
    return program.groups(access(node), timeout);
  }

  @Override
  public boolean receivesEvents() {
    return nodes().stream().noneMatch(node -> node(node).events().equals(NodeSetup.NO_EVENTS));
  }

  @Override
  public Runbook runbook() {
    return program.runbook();
  }

  @Override
  public Runbook.Access access(NodeId node) {
    return new Setup(this, node);
  }

  @Override
  public void select(NodeId node, Release release) {
    capabilities().require(Capability.CHANGE_VERSIONS);
    selected.put(node, release);
  }

  @Override
  public void onReleaseChange(BiConsumer<NodeId, Release> listener) {
    onReleaseChange = listener;
  }

  @Override
  public Address address(NodeId node, Party viewer) {
    return table.route(viewer, node);
  }

  /// Returns the address at which this process reaches a port of `node` without a proxy. The peer
  /// port of a container is not published, so its address is valid only inside the network.
  public final Address directAddress(NodeId node, String port) {
    return table.address(node, port);
  }

  /// Returns the address on which `node` itself listens for `port`.
  protected final Address listenAddress(NodeId node, String port) {
    return table.listenAddress(node, port);
  }

  /// Returns the peer address of `node` as seen by `viewer`.
  public final Address peer(NodeId node, NodeId viewer) {
    Address own = listenAddress(node, Program.PEER_PORT);
    if (usesHostNames()) {
      return new Address(node.name(), own.port());
    }
    return node.equals(viewer) ? own : address(node, new Party.Member(viewer));
  }

  @Override
  public Optional<Path> log(NodeId node) {
    return Optional.of(liveLog(node).file());
  }

  @Override
  public Optional<Entry.ResourcesUsed> measure(NodeId node) throws IOException {
    OptionalLong pid = node(node).hostPid();
    return pid.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ProcessCommands.measure(node, home(node), pid.getAsLong(), node(node).hostData()));
  }

  @Override
  public OptionalLong receivedBytes(NodeId node) throws IOException {
    OptionalLong proxied = options.links().receivedBytes(node);
    return proxied.isPresent() || !home(node).isLocal()
        ? proxied
        : counters.computeIfAbsent(node, _ -> new InterfaceCounter()).read(node(node));
  }

  @Override
  public void onLinkLag(BiConsumer<Long, Long> listener) {
    options.links().onLag(listener);
  }

  @Override
  public void onStartTimeout(BiConsumer<NodeId, Duration> listener) {
    onStartTimeout = listener;
  }

  @Override
  public void onStopTimeout(Consumer<NodeId> listener) {
    onStopTimeout = listener;
  }

  @Override
  public void damage(NodeId node, FaultEffect effect, Timeline.Work work) throws IOException {
    machine.damage(node, effect, work);
  }

  @Override
  public NodeLog liveLog(NodeId node) {
    return node(node).log();
  }

  @Override
  public Optional<String> takeCrashLine(NodeId node) throws IOException {
    return liveLog(node).takeCrashLine();
  }

  @Override
  public boolean mayHaveDisabledItself(NodeId node) throws IOException {
    return liveLog(node).hasCrashLine();
  }

  /// Returns the data folder of `node`, on its host, if it is accessible.
  public Optional<Path> data(NodeId node) {
    try {
      return node(node).hostData();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// The cluster as one of its nodes sees it.
  private record Setup(MachineCluster<?> cluster, NodeId node)
      implements NodeSetup, Runbook.Access {
    @Override
    public NodeId id() {
      return node;
    }

    @Override
    public Address address(String port) {
      return cluster.directAddress(node, port);
    }

    @Override
    public Release release() {
      return cluster.started.getOrDefault(node, cluster.runbook().initial());
    }

    @Override
    public String run(Function<NodeSetup, List<String>> command, Duration timeout)
        throws IOException {
      return cluster.node(node).execute(command.apply(this), timeout);
    }

    @Override
    public long pid() {
      try {
        return cluster
            .node(node)
            .pid()
            .orElseThrow(
                () -> new IOException("there is no {pid}, because %s is down".formatted(node)));
      } catch (IOException e) {
        throw new UncheckedIOException(e.getMessage(), e);
      }
    }

    @Override
    public Closeable safeguard(Runbook.Command command) throws IOException {
      return cluster.safeguard(this, command);
    }

    @Override
    public boolean isRunning() {
      return cluster.table.isRunning(node);
    }

    @Override
    public Map<String, String> lastLines(Pattern pattern, UnaryOperator<String> topic)
        throws IOException {
      if (!cluster.node(node).isLogFollowed()) {
        throw new IOException("can't follow the log of " + node);
      }
      return cluster.liveLog(node).lastLines(pattern, topic);
    }

    @Override
    public Path templates() {
      return cluster.node(node).templates();
    }

    @Override
    public List<NodeId> members() {
      return cluster.options.nodes();
    }

    @Override
    public List<NodeId> nodes() {
      return cluster.nodes();
    }

    @Override
    public Path data() {
      return cluster.node(node).data();
    }

    @Override
    public Path events() {
      return cluster.node(node).events();
    }

    @Override
    public Address listen(String port) {
      return port.equals(Program.PEER_PORT) ? peer(node) : cluster.listenAddress(node, port);
    }

    @Override
    public Address advertised(NodeId other, String port) {
      return port.equals(Program.CLIENT_PORT)
          ? cluster.address(other, new Party.Clients())
          : cluster.directAddress(other, port);
    }

    @Override
    public Address direct(String port) {
      return cluster.directAddress(node, port);
    }

    @Override
    public Address peer(NodeId peer) {
      return cluster.peer(peer, node);
    }
  }
}
