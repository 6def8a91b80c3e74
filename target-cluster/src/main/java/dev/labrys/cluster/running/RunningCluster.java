package dev.labrys.cluster.running;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.host.BestEffort;
import dev.labrys.cluster.host.RunTag;
import dev.labrys.cluster.host.ShutdownCleanup;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// An existing cluster that Labrys did not start and that keeps running after [#close]. Faults are
/// injected with the commands in a [ClusterFile] and undone on close.
///
/// If the runner is killed or disconnected, [timers][UndoTimer] on the nodes undo the faults.
public final class RunningCluster
    implements Cluster, Cluster.Addressable, Cluster.Leadership, Cluster.Remarks, Cluster.Logs {
  private static final String ONE_WAY_REASON =
      "dropping packets in one direction stalls TCP in both";
  private static final int HEARTBEATS_PER_TIMEOUT = 8;
  private static final int HEARTBEAT_THREADS = 8;

  private final ClusterFile file;
  private final Pods pods;
  private final Program program;
  private final Path logs;
  private final Capabilities capabilities;
  private final SortedMap<NodeId, RunningNode> nodes = new TreeMap<>();
  private final long startMillis = System.currentTimeMillis();
  private final SortedMap<NodeId, NodeFacts> facts;
  private final ScheduledExecutorService heartbeats =
      Executors.newScheduledThreadPool(
          HEARTBEAT_THREADS, Thread.ofPlatform().daemon().name("heartbeat").factory());

  /// The nodes that have reported their status at least once.
  private final Set<NodeId> nodesWithStatus = ConcurrentHashMap.newKeySet();

  private final ShutdownCleanup shutdownCleanup;

  /// Held while links change, and guards `links`.
  private final Object linkLock = new Object();

  private Map<DirectedLink, LinkState> links = Map.of();

  private RunningCluster(Pods pods, Program program, Path logs) {
    this.pods = pods;
    this.file = pods.file();
    this.program = program;
    this.logs = logs;
    this.facts = facts(pods);
    this.capabilities = capabilities(pods, program, facts);
    RunTag run = RunTag.next();
    for (NodeId node : file.nodes().keySet()) {
      nodes.put(node, new RunningNode(file, node, pods.pod(node), run, () -> reportsStatus(node)));
    }
    this.shutdownCleanup =
        new ShutdownCleanup(
            "faults remain in cluster %s until their timers expire".formatted(file.name()),
            this::restore);
  }

  /// Connects to a cluster.
  ///
  /// @param pods the connection to it, which the caller closes after the cluster
  /// @param program the system that it runs
  /// @param logs the folder for the logs of its nodes
  /// @throws IOException if a node does not accept connections
  public static RunningCluster open(Pods pods, Program program, Path logs) throws IOException {
    ClusterFile file = pods.file();
    for (Map.Entry<NodeId, ClusterFile.Host> node : file.nodes().entrySet()) {
      if (!node.getValue().client().isOpen()) {
        throw new IOException(
            "%s of %s does not accept connections at %s: start it, or correct %s"
                .formatted(node.getKey(), file.name(), node.getValue().client(), file.file()));
      }
    }
    Files.createDirectories(logs);
    RunningCluster cluster = new RunningCluster(pods, program, logs);
    pods.usedLinks();
    pods.watch(logs, cluster::onReplaced);
    cluster.shutdownCleanup.register();
    long interval = file.healTimeout().toNanos() / HEARTBEATS_PER_TIMEOUT;
    // One task per node, so that an unreachable node does not delay heartbeats to the others.
    for (RunningNode node : cluster.nodes.values()) {
      var _ =
          cluster.heartbeats.scheduleWithFixedDelay(
              node::renew, interval, interval, TimeUnit.NANOSECONDS);
    }
    return cluster;
  }

  /// Probes the capabilities of a cluster without injecting faults.
  public static Capabilities probe(ClusterFile file, Program program) throws IOException {
    try (Pods pods = Pods.find(file)) {
      return capabilities(pods, program, file.allowFaults() ? facts(pods) : Map.of());
    }
  }

  /// Returns a one-line description of each node's shell.
  public static Map<NodeId, String> describeShells(Pods pods) {
    Map<NodeId, String> lines = new TreeMap<>();
    facts(pods).forEach((node, found) -> lines.put(node, found.describeShell()));
    return lines;
  }

  private static SortedMap<NodeId, NodeFacts> facts(Pods pods) {
    SortedMap<NodeId, NodeFacts> facts = new ConcurrentSkipListMap<>();
    // In parallel, because each node needs its own connection.
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (NodeId node : pods.file().nodes().keySet()) {
        threads.execute(() -> facts.put(node, NodeFacts.of(pods, node)));
      }
    }
    return facts;
  }

  private static Capabilities capabilities(
      Pods pods, Program program, Map<NodeId, NodeFacts> facts) {
    ClusterFile file = pods.file();
    Capabilities found = Capabilities.none();
    if (!file.allowFaults()) {
      String reason =
          "%s does not allow faults: add 'allow-faults: %s'".formatted(file.file(), file.name());
      return found.probed(Set.of(Capability.values()), Optional.of(reason));
    }
    Optional<String> signalProblem = pods.signalProblem();
    boolean hasPods = file.kubernetes().isPresent();
    found =
        found
            .probed(Capability.KILL, hasPods ? signalProblem : problem(file, NodeCommand.KILL))
            .probed(Capability.PAUSE, hasPods ? signalProblem : problem(file, NodeCommand.PAUSE));
    found = file.hasProxies() ? withProxies(found, file) : withPacketFilter(found, file, facts);
    return program.offers().contains(Capability.TRANSFER_LEADERSHIP)
        ? found.with(Capability.TRANSFER_LEADERSHIP)
        : found;
  }

  private static Capabilities withPacketFilter(
      Capabilities found, ClusterFile file, Map<NodeId, NodeFacts> facts) {
    Optional<String> dropProblem = problem(facts, node -> node.packetProblem(file, "nft"));
    return found
        .probed(Set.of(Capability.CUT_LINKS, Capability.DROP_PACKETS), dropProblem)
        .probed(Capability.CUT_CLIENTS, problem(facts, node -> node.clientCutProblem(file)))
        .probed(Capability.DELAY_LINKS, problem(facts, node -> node.packetProblem(file, "netem")))
        .without(Capability.CUT_ONE_WAY, ONE_WAY_REASON);
  }

  private static Capabilities withProxies(Capabilities found, ClusterFile file) {
    Optional<String> problem =
        file.nodes().values().stream()
            .flatMap(host -> ProxyRules.unavailableReason(host).stream())
            .findFirst();
    return found
        .probed(Capability.CUT_LINKS, problem)
        .probed(Capability.DELAY_LINKS, problem)
        .without(Capability.CUT_ONE_WAY, "disabling a proxy cuts both directions")
        .without(Capability.CUT_CLIENTS, "clients don't use the proxies")
        .without(Capability.DROP_PACKETS, "Toxiproxy can't drop packets");
  }

  private static Optional<String> problem(ClusterFile file, NodeCommand command) {
    return file.nodes().keySet().stream()
        .filter(node -> file.command(command, node).isEmpty())
        .findFirst()
        .map(node ->
            file.commands().containsKey(command)
                ? node + " has no shell"
                : "%s has no command '%s'".formatted(file.file(), command));
  }

  private static Optional<String> problem(
      Map<NodeId, NodeFacts> facts, Function<NodeFacts, Optional<String>> check) {
    return facts.entrySet().stream()
        .flatMap(node ->
            check.apply(node.getValue()).stream()
                .map(problem -> "%s: %s".formatted(node.getKey(), problem)))
        .findFirst();
  }

  @Override
  public List<NodeId> nodes() {
    return List.copyOf(nodes.keySet());
  }

  @Override
  public Capabilities capabilities() {
    return capabilities;
  }

  /// Returns the constraints of this cluster. Kills and pauses are verified. A supervisor may
  /// restart nodes early, though, so it cannot be known that all are down at once.
  @Override
  public Constraints constraints() {
    return new Constraints(
        file.allowMajorityLoss() ? 0 : nodes.size() / 2 + 1,
        !(file.hasExternalRestarts() && file.allowMajorityLoss()),
        file.kubernetes().isPresent() ? Pod.RESTART_TIMEOUT : Duration.ZERO,
        Constraints.DEFAULT.pollInterval());
  }

  private RunningNode node(NodeId node) {
    return Optional.ofNullable(nodes.get(node))
        .orElseThrow(() -> new IllegalArgumentException("there is no node " + node));
  }

  @Override
  public NodeState state(NodeId node) {
    return node(node).state();
  }

  @Override
  public void act(NodeAction action, NodeId node) throws IOException {
    node(node).act(action);
  }

  @Override
  public void network(Map<DirectedLink, LinkState> desired) throws IOException {
    desired.forEach((link, state) -> {
      LinkState reverse = desired.get(new DirectedLink(link.to(), link.from()));
      if (state instanceof LinkState.Blocked && !(reverse instanceof LinkState.Blocked)) {
        capabilities.require(Capability.CUT_ONE_WAY);
      }
    });
    synchronized (linkLock) {
      links = desired;
      pods.refresh();
      applyLinks();
    }
  }

  /// Applies the link faults again, because the rules match addresses and end with their pod.
  private void onReplaced(NodeId node) {
    node(node).remark("the pod %s was replaced, which interrupts its faults".formatted(node));
    synchronized (linkLock) {
      try {
        applyLinks();
      } catch (IOException e) {
        node(node).remark("the network faults could not be restored: " + Shell.reason(e));
      }
    }
  }

  /// Updates all nodes in parallel, because each needs its own connection.
  private void applyLinks() throws IOException {
    BestEffort.forEachInParallel(
        rules().entrySet(), rules -> node(rules.getKey()).setLinks(rules.getValue()));
  }

  /// Returns the script for each node; empty for nodes whose links are all healthy.
  private Map<NodeId, String> rules() throws IOException {
    if (file.hasProxies()) {
      return ProxyRules.of(file.nodes(), links);
    }
    Map<NodeId, String> runner = new TreeMap<>();
    facts.forEach((node, each) -> each.caller().ifPresent(from -> runner.put(node, from)));
    Map<NodeId, String> scripts = new TreeMap<>();
    for (Map.Entry<NodeId, PacketRules> entry :
        PacketRules.of(pods.file().nodes(), runner, pods.withoutMissing(links)).entrySet()) {
      PacketRules rules = entry.getValue();
      Optional<Pod> pod = pods.pod(entry.getKey());
      String script =
          rules.script() + (pod.isPresent() ? rules.verification(pod.get().port()) : "");
      scripts.put(entry.getKey(), rules.isEmpty() ? "" : RunningNode.asRoot(file, script));
    }
    return scripts;
  }

  @Override
  public Optional<Set<DirectedLink>> usedLinks() {
    return pods.usedLinks();
  }

  @Override
  public void setConditions(NodeId node, NodeConditions conditions) {
    conditions.require(capabilities);
  }

  @Override
  public List<String> takeRemarks() {
    return nodes.values().stream().flatMap(node -> node.takeRemarks().stream()).toList();
  }

  @Override
  public void transfer(NodeId node) throws IOException {
    capabilities.require(Capability.TRANSFER_LEADERSHIP);
    program.as(Program.Admin.class).transfer(Runbook.nodesOf(this), node);
  }

  @Override
  public Optional<NodeStatus> status(NodeId node) {
    return status(node, Program.STATUS_TIMEOUT);
  }

  @Override
  public Optional<NodeStatus> status(NodeId node, Duration timeout) {
    Optional<NodeStatus> status =
        program.status(new Runbook.RemoteNode(node, nodes(), client(node)), timeout);
    if (status.isPresent()) {
      nodesWithStatus.add(node);
    }
    return status;
  }

  @Override
  public Topology topology() {
    return program.topology(nodes());
  }

  @Override
  public Optional<SortedMap<String, NodeStatus>> groups(NodeId node, Duration timeout) {
    return program.groups(new Runbook.RemoteNode(node, nodes(), client(node)), timeout);
  }

  /// Returns whether a node reports its status, or has never done so.
  private boolean reportsStatus(NodeId node) {
    return status(node).isPresent() || !nodesWithStatus.contains(node);
  }

  private Address client(NodeId node) {
    return file.host(node).client();
  }

  @Override
  public Address address(NodeId node, Party viewer) {
    return client(node);
  }

  /// Fetches the log that `node` has written since the cluster was opened, if a `log` command is
  /// configured.
  @Override
  public Optional<Path> log(NodeId node) {
    Path log = logs.resolve(node + ".log");
    long clockOffset = Optional.ofNullable(facts.get(node)).map(NodeFacts::aheadSeconds).orElse(0L);
    long start = startMillis / 1_000 + clockOffset;
    try {
      node(node).saveLog(Long.toString(start), log);
    } catch (IOException e) {
      node(node).remark("its log may be incomplete: " + e.getMessage());
    }
    return Files.exists(log) ? Optional.of(log) : Optional.empty();
  }

  private void restore() throws IOException {
    pods.stopWaiting();
    synchronized (linkLock) {
      links = Map.of();
    }
    BestEffort.forEach(nodes.values(), RunningNode::close);
  }

  /// Restores all nodes and links, and fetches the logs. The cluster keeps running.
  @Override
  public void close() throws IOException {
    shutdownCleanup.close();
    heartbeats.shutdownNow();
    try {
      restore();
    } finally {
      nodes().forEach(this::log);
    }
  }

  /// Undoes all faults that runs have left on the nodes of a cluster.
  ///
  /// @return a line for each fault that was undone
  /// @throws IOException if a node cannot be reached, or a fault cannot be undone
  public static List<String> clean(Pods pods) throws IOException {
    ClusterFile file = pods.file();
    Set<Shell> shells = new LinkedHashSet<>(List.of(Shell.LOCAL));
    file.nodes().values().stream()
        .filter(host -> !host.shell().isEmpty())
        .forEach(host -> shells.add(new Shell(host.shell())));
    for (NodeId node : file.nodes().keySet()) {
      if (pods.pod(node).isPresent()) {
        pods.pod(node).get().runningHostShell().ifPresent(shells::add);
      }
    }
    List<String> undone = new ArrayList<>();
    BestEffort.forEach(
        shells,
        shell ->
            UndoTimer.undoAll(shell, file.name())
                .lines()
                .forEach(fault -> undone.add("%s at %s".formatted(fault, shell.commandLine("")))));
    return undone;
  }
}
