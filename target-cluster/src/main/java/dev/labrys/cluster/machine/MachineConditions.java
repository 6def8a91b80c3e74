package dev.labrys.cluster.machine;

import static dev.labrys.cluster.Capability.LOSE_UNSYNCED_WRITES;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.Launch;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Timeline;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.BestEffort;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.NodeState;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Applies the faults of clocks, disks and files to real nodes, on whatever host they have.
///
/// Some faults are injected from outside, others by the nodes themselves. A node may be slow to
/// notice a fault, or may exit because of it; neither is an error.
public final class MachineConditions implements Closeable {
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);

  private final Program program;
  private final RunningNodes nodes;
  private final SelfInjectedFaults selfInjected;
  private final Optional<AdjustableClocks> clocks;
  private final Optional<NodeDisks> disks;
  private final NodeArchive archive;
  private final boolean isBackupEnabled;
  private final BlockingQueue<String> remarks = new LinkedBlockingQueue<>();
  private final Capabilities found;
  private final List<HostLease> leases;
  private volatile BiConsumer<NodeId, FaultEffect> onDamage = (_, _) -> {};
  private volatile Consumer<NodeId> onRepair = _ -> {};

  /// Prepares fault injection for a new cluster, without the provisions that its hosts do not
  /// support. This takes over the leases of `homes`.
  MachineConditions(
      Program program,
      RunningNodes nodes,
      ClusterOptions options,
      Function<NodeId, NodeHome> homes) {
    Set<NodeProvision> provisions = options.provisions();
    this.leases =
        options.nodes().stream().map(node -> homes.apply(node).lease()).distinct().toList();
    this.program = program;
    this.nodes = nodes;
    this.selfInjected = new SelfInjectedFaults(program, nodes);
    this.found = probeCapabilities(program, provisions, leases);
    this.clocks =
        found.has(Capability.SHIFT_CLOCK)
            ? Optional.of(new AdjustableClocks(options.folder()))
            : Optional.empty();
    this.archive = new NodeArchive(program, nodes, homes);
    this.isBackupEnabled = provisions.contains(NodeProvision.BACKUPS);
    this.disks =
        found.has(LOSE_UNSYNCED_WRITES) ? Optional.of(new NodeDisks(homes)) : Optional.empty();
  }

  private static Capabilities probeCapabilities(
      Program program, Set<NodeProvision> provisions, List<HostLease> hosts) {
    return capabilities(provision -> {
      if (!provisions.contains(provision)) {
        return Optional.of("its nodes were started " + provision.absence());
      }
      if (provision == NodeProvision.ADJUSTABLE_CLOCKS
          && !(program instanceof Program.ShiftableClock)) {
        return Capabilities.none().unsupportedReason(Capability.SHIFT_CLOCK);
      }
      return hosts.stream().flatMap(host -> provision.unavailableReason(host).stream()).findFirst();
    });
  }

  /// Returns the capabilities that need no provision, and those of each provision without a
  /// problem.
  private static Capabilities capabilities(Function<NodeProvision, Optional<String>> problem) {
    Capabilities all = Capabilities.none().with(Capability.WIPE_FILES);
    for (NodeProvision provision : NodeProvision.values()) {
      all = all.probed(provision.enables(), problem.apply(provision));
    }
    return all;
  }

  /// Probes the capabilities for nodes that run `program` on this machine, assuming all provisions.
  public static Capabilities probe(Program program) throws IOException {
    try (HostLease lease = HostLease.local()) {
      return probe(program, List.of(lease));
    }
  }

  /// Probes the capabilities for nodes that run `program` on these hosts, assuming all provisions.
  public static Capabilities probe(Program program, List<HostLease> hosts) {
    return probeCapabilities(program, EnumSet.allOf(NodeProvision.class), hosts)
        .with(program.offers())
        .with(program.runbook().capabilities());
  }

  /// Probes the capabilities of this machine that do not depend on the program, assuming all
  /// provisions.
  public static Capabilities probe() throws IOException {
    try (HostLease lease = HostLease.local()) {
      return capabilities(provision -> provision.unavailableReason(lease));
    }
  }

  /// Marks all machine capabilities as unsupported for the given reason.
  public static Capabilities allUnsupported(String reason) {
    Set<Capability> all = EnumSet.of(Capability.WIPE_FILES);
    Stream.of(NodeProvision.values()).map(NodeProvision::enables).forEach(all::addAll);
    return Capabilities.none().probed(all, Optional.of(reason));
  }

  /// Returns the capabilities for these nodes.
  public Capabilities capabilities() {
    return found.with(program.offers()).with(program.runbook().capabilities());
  }

  /// Returns the data folder of a node if it has its own disk.
  public Optional<Path> data(NodeId node) throws IOException {
    return disks.isPresent() ? Optional.of(disks.get().diskFor(node).folder()) : Optional.empty();
  }

  /// Returns the host files and folders that must be visible to a node.
  public Set<Path> mountPaths(NodeId node) throws IOException {
    return clocks.isPresent() ? clocks.get().mountPaths(node) : Set.of();
  }

  /// Prepares the start of a node so that faults can be applied.
  ///
  /// @param toNodePath maps one of the [mount paths][#mountPaths] to its path as seen by the node
  Launch prepare(NodeId node, Launch launch, UnaryOperator<Path> toNodePath) throws IOException {
    requireDisk(node);
    if (isBackupEnabled) {
      archive.backUp(node);
    }
    if (clocks.isEmpty()) {
      return launch;
    }
    SortedMap<String, String> environment = new TreeMap<>(launch.environment());
    environment.putAll(clocks.get().environment(node, toNodePath));
    return new Launch(launch.command(), environment, launch.ready(), launch.files());
  }

  /// Checks that the disk of a node is mounted: without it, the node would have lost its data.
  private void requireDisk(NodeId node) throws IOException {
    if (disks.isPresent()) {
      disks.get().diskFor(node).require();
    }
  }

  /// Sets the conditions of a node in any state. Self-injected faults are applied once the node is
  /// running.
  void set(NodeId node, NodeConditions conditions) throws IOException {
    boolean isExternal = disks.isPresent() && NodeDisks.supports(conditions.disk());
    selfInjected.setDesired(
        node, isExternal ? conditions.with(NodeConditions.Disk.HEALTHY) : conditions);
    if (archive.set(node, conditions.files())) {
      onDamage.accept(node, conditions.files().effect());
    }
    if (clocks.isPresent()) {
      clocks.get().set(node, conditions.clock());
    }
    if (disks.isPresent()) {
      disks.get().set(node, isExternal ? conditions.disk() : NodeConditions.Disk.HEALTHY);
    }
    if (nodes.isRunning(node)) {
      applyPending(node);
    }
  }

  /// Starts a stopped node under its current conditions. If it fails to start with damaged files
  /// and that fault has been healed, its original files are restored and it is started again.
  ///
  /// @param start starts the node and waits until it is ready
  /// @param kill kills the node if it is running
  void start(NodeId node, Timeline.Work start, Timeline.Work kill) throws IOException {
    try {
      start.perform();
    } catch (IOException e) {
      if (!archive.shouldRestore(node)) {
        throw e;
      }
      kill.perform();
      remarks.add(
          "restored the original files, because %s did not start with the damaged ones"
              .formatted(node));
      archive.restore(node);
      onRepair.accept(node);
      start.perform();
    }
    archive.forget(node);
    selfInjected.onRestarted(node);
    applyPending(node);
  }

  /// Performs `work`, which may do damage with the given effect to the files of a stopped node.
  void damage(NodeId node, FaultEffect effect, Timeline.Work work) throws IOException {
    if (nodes.state(node) != NodeState.STOPPED || !nodes.hasData(node)) {
      // Without a consistent backup, the damage can be neither verified nor repaired.
      work.perform();
      onDamage.accept(node, effect);
    } else if (archive.change(node, work)) {
      onDamage.accept(node, effect);
    }
  }

  /// Reports the stalls and the loss of the hosts to `listener`.
  public void watchHosts(Cluster.HostListener listener) {
    leases.stream()
        .filter(lease -> !lease.host().isLocal())
        .forEach(lease -> lease.watch(listener));
  }

  void onDamage(BiConsumer<NodeId, FaultEffect> listener) {
    onDamage = listener;
  }

  void onRepair(Consumer<NodeId> listener) {
    onRepair = listener;
  }

  public void remark(String text) {
    remarks.add(text);
  }

  /// Returns the notes for the user that have accumulated since the last call.
  List<String> takeRemarks() {
    List<String> taken = new ArrayList<>();
    remarks.drainTo(taken);
    return taken;
  }

  /// Applies all pending changes to a running node.
  void applyPending(NodeId node) throws IOException {
    if (!nodes.isRunning(node)) {
      return;
    }
    try {
      selfInjected.apply(node);
      if (disks.isPresent()) {
        disks.get().begin(node);
      }
      if (clocks.isPresent()) {
        clocks
            .get()
            .check(
                node,
                () -> program.as(Program.ShiftableClock.class).clockMillis(nodes.ports(node)));
      }
    } catch (IOException e) {
      if (!awaitExit(node)) {
        throw e;
      }
    }
  }

  /// Thaws the disk of a node that is about to be terminated or paused, which is impossible while
  /// the node is blocked on it.
  public void release(NodeId node) throws IOException {
    if (disks.isPresent()) {
      disks.get().diskFor(node).thaw();
    }
  }

  /// Blocks all further writes from reaching a node's disk, including syncs in progress. The node
  /// must be suspended, or it would see I/O errors.
  public void cutPower(NodeId node) throws IOException {
    if (disks.isPresent()) {
      disks.get().diskFor(node).cutPower();
    }
  }

  /// Prepares to suspend a node's process group and then [#cutPower], in an instant.
  public Tripwire preparePowerCut(NodeId node, long pid) throws IOException {
    return disks.orElseThrow().diskFor(node).preparePowerCut(List.of(pid));
  }

  /// Discards the unsynced data of a node that has exited.
  ///
  /// @throws UnsupportedOperationException if the node has no disk of its own
  public void losePower(NodeId node) throws IOException {
    found.require(LOSE_UNSYNCED_WRITES);
    disks.orElseThrow().losePower(node);
    if (archive.forgetDamage(node)) {
      remarks.add(
          "%s lost power before it started with its damaged files, which may have undone the damage"
              .formatted(node));
    }
  }

  /// Waits briefly for an unresponsive node to exit, and returns whether it did.
  private boolean awaitExit(NodeId node) {
    return Await.untilUninterruptibly(EXIT_TIMEOUT, () -> nodes.state(node) == NodeState.STOPPED);
  }

  /// Releases all resources, after the nodes have exited.
  @Override
  public void close() throws IOException {
    List<Closeable> parts = new ArrayList<>();
    disks.ifPresent(parts::add);
    parts.add(archive);
    clocks.ifPresent(parts::add);
    parts.add(() -> BestEffort.forEachInParallel(leases, HostLease::close));
    BestEffort.forEach(parts, Closeable::close);
  }
}
