package dev.labrys.cluster.machine;

import static dev.labrys.cluster.Capability.LOSE_UNSYNCED_WRITES;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.NodeState;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// Applies the faults of clocks, disks and files to real nodes, on whatever host they have.
///
/// A node may be slow to notice a fault, or may exit because of it; neither is an error.
public final class NodeConditionInjector implements Closeable {
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration MAX_STALL = Duration.ofHours(1);

  private final Program program;
  private final RunningNodes nodes;
  private final Function<NodeId, NodeHostLocation> homes;
  private final Map<HostLease, TracerProgram> tracerPrograms = new HashMap<>();
  private final Map<NodeId, Tracer> tracers = new ConcurrentHashMap<>();
  private final Map<NodeId, NodeConditions> desired = new ConcurrentHashMap<>();

  /// The running nodes that have been asked to stall their own timers.
  private final Set<NodeId> stalledOnRequest = ConcurrentHashMap.newKeySet();

  private final Optional<NodeDisks> disks;
  private final NodeFileDamager archive;
  private final boolean isBackupEnabled;
  private final BlockingQueue<String> remarks = new LinkedBlockingQueue<>();
  private final Capabilities found;
  private final List<HostLease> leases;
  private volatile BiConsumer<NodeId, FaultEffect> onDamage = (_, _) -> {};
  private volatile Consumer<NodeId> onRepair = _ -> {};
  private volatile BiConsumer<NodeId, Boolean> onTracedFaultEnd = (_, _) -> {};

  /// Prepares fault injection for a new cluster, without the provisions that its hosts do not
  /// support. This takes over the leases of `homes`.
  NodeConditionInjector(
      Program program,
      RunningNodes nodes,
      ClusterOptions options,
      Function<NodeId, NodeHostLocation> homes) {
    Set<NodeProvision> provisions = options.provisions();
    this.leases =
        options.nodes().stream().map(node -> homes.apply(node).lease()).distinct().toList();
    this.program = program;
    this.nodes = nodes;
    this.homes = homes;
    this.found =
        probeCapabilities(provisions, options.nodes().stream().map(homes).toList(), tracerPrograms);
    this.archive = new NodeFileDamager(program, nodes, homes);
    this.isBackupEnabled = provisions.contains(NodeProvision.BACKUPS);
    this.disks =
        found.has(LOSE_UNSYNCED_WRITES) ? Optional.of(new NodeDisks(homes)) : Optional.empty();
  }

  /// @param tracers receives the tracer of each host, if all hosts can have one
  private static Capabilities probeCapabilities(
      Set<NodeProvision> provisions,
      List<NodeHostLocation> homes,
      Map<HostLease, TracerProgram> tracers) {
    Capabilities all = Capabilities.none().with(Capability.WIPE_FILES);
    for (NodeProvision provision : NodeProvision.values()) {
      Optional<String> problem =
          !provisions.contains(provision)
              ? Optional.of("its nodes were started " + provision.absence())
              : switch (provision) {
                case TRACERS -> probeTracers(homes, tracers);
                case OWN_DISKS ->
                    homes.stream()
                        .map(NodeHostLocation::lease)
                        .distinct()
                        .flatMap(lease -> LoopDisk.unavailableReason(lease).stream())
                        .findFirst();
                case BACKUPS -> Optional.empty();
              };
      all = all.probed(provision.enables(), problem);
    }
    return all;
  }

  private static Optional<String> probeTracers(
      List<NodeHostLocation> homes, Map<HostLease, TracerProgram> tracers) {
    try {
      for (NodeHostLocation home : homes) {
        if (!tracers.containsKey(home.lease())) {
          tracers.put(home.lease(), TracerProgram.probe(home));
        }
      }
      return Optional.empty();
    } catch (IOException e) {
      tracers.clear();
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private static Capabilities probeAll(List<HostLease> hosts) {
    return probeCapabilities(
        EnumSet.allOf(NodeProvision.class),
        hosts.stream().map(lease -> new NodeHostLocation(lease, lease.folder())).toList(),
        new HashMap<>());
  }

  private static Capabilities withOffers(Capabilities found, Program program) {
    Capabilities all = found.with(program.offers()).with(program.runbook().capabilities());
    return program instanceof Program.LateTimers ? all.with(Capability.STALL_TIMERS) : all;
  }

  /// Probes the capabilities for nodes that run `program` on this machine, assuming all provisions.
  public static Capabilities probe(Program program) throws IOException {
    try (HostLease lease = HostLease.local()) {
      return probe(program, List.of(lease));
    }
  }

  /// Probes the capabilities for nodes that run `program` on these hosts, assuming all provisions.
  public static Capabilities probe(Program program, List<HostLease> hosts) {
    return withOffers(probeAll(hosts), program);
  }

  /// Probes the capabilities of this machine that do not depend on the program, assuming all
  /// provisions.
  public static Capabilities probe() throws IOException {
    try (HostLease lease = HostLease.local()) {
      return probeAll(List.of(lease));
    }
  }

  /// Probes the capabilities that tracing gives on this machine.
  public static Capabilities probeTracing() throws IOException {
    try (HostLease lease = HostLease.local()) {
      return Capabilities.none()
          .probed(
              NodeProvision.TRACERS.enables(),
              probeTracers(List.of(new NodeHostLocation(lease, lease.folder())), new HashMap<>()));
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
    return withOffers(found, program);
  }

  /// Returns the data folder of a node if it has its own disk.
  public Optional<Path> data(NodeId node) throws IOException {
    return disks.isPresent() ? Optional.of(disks.get().diskFor(node).folder()) : Optional.empty();
  }

  /// Prepares the start of a node so that faults can be applied.
  void prepare(NodeId node) throws IOException {
    requireDisk(node);
    if (isBackupEnabled) {
      archive.backUp(node);
    }
  }

  /// Checks that the disk of a node is mounted: without it, the node would have lost its data.
  private void requireDisk(NodeId node) throws IOException {
    if (disks.isPresent()) {
      disks.get().diskFor(node).require();
    }
  }

  /// Sets the conditions of a node in any state. Those of its process are applied once it is
  /// running.
  void set(NodeId node, NodeConditions conditions) throws IOException {
    NodeConditions before =
        Objects.requireNonNullElse(desired.put(node, conditions), NodeConditions.DEFAULT);
    if (archive.set(node, conditions.files())) {
      onDamage.accept(node, conditions.files().effect());
    }
    if (disks.isPresent()) {
      disks.get().setFull(node, conditions.disk() == NodeConditions.Disk.FULL);
    }
    applyPending(node);
    Tracer.Request old = Tracer.Request.of(before);
    Tracer.Request next = Tracer.Request.of(conditions);
    if (old.affectsDisk() && !next.affectsDisk()) {
      onTracedFaultEnd.accept(node, tracer(node).takeDiskEffect());
    } else if (old.affectsClocks() && !next.affectsClocks() && !tracerPrograms.isEmpty()) {
      onTracedFaultEnd.accept(node, tracer(node).hasAffectedClock());
    }
  }

  private Tracer tracer(NodeId node) {
    return tracers.computeIfAbsent(
        node,
        _ ->
            new Tracer(
                Objects.requireNonNull(tracerPrograms.get(homes.apply(node).lease())),
                nodes.node(node)::tracee));
  }

  /// Starts a stopped node under its current conditions. If it fails to start with damaged files
  /// and that fault has been healed, its original files are restored and it is started again.
  ///
  /// @param start starts the node and waits until it is ready
  /// @param kill kills the node if it is running
  void start(NodeId node, Timeline.Work start, Timeline.Work kill) throws IOException {
    release(node);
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
    stalledOnRequest.remove(node);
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

  void onTracedFaultEnd(BiConsumer<NodeId, Boolean> listener) {
    onTracedFaultEnd = listener;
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
    NodeConditions conditions = desired.getOrDefault(node, NodeConditions.DEFAULT);
    try {
      if (!tracerPrograms.isEmpty()) {
        tracer(node).apply(Tracer.Request.of(conditions));
      } else {
        stallOnRequest(node, conditions.timers().areStalled());
      }
    } catch (IOException e) {
      if (!awaitExit(node)) {
        throw e;
      }
    }
  }

  private void stallOnRequest(NodeId node, boolean isStalled) throws IOException {
    if (isStalled != stalledOnRequest.contains(node)) {
      program
          .as(Program.LateTimers.class)
          .stallTimers(nodes.ports(node), isStalled ? MAX_STALL : Duration.ZERO);
      if (isStalled) {
        stalledOnRequest.add(node);
      } else {
        stalledOnRequest.remove(node);
      }
    }
  }

  /// Stops tracing a node that has exited, or that needs its disk and timers to shut down.
  public void release(NodeId node) throws IOException {
    if (tracers.containsKey(node)) {
      tracer(node).close();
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
  public PreparedHostAction preparePowerCut(NodeId node, long pid) throws IOException {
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
    List<Closeable> parts = new ArrayList<>(tracers.values());
    disks.ifPresent(parts::add);
    parts.add(archive);

    parts.add(() -> TryAll.forEachInParallel(leases, HostLease::close));
    TryAll.forEach(parts, Closeable::close);
  }
}
