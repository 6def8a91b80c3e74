package dev.labrys.experiment;

import dev.labrys.checker.run.raft.Invariants;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Timeline;
import dev.labrys.experiment.events.ClusterSnapshot;
import dev.labrys.experiment.events.Liveness;
import dev.labrys.experiment.events.LivenessVerdict;
import dev.labrys.experiment.events.Notes;
import dev.labrys.experiment.events.Requirement;
import dev.labrys.experiment.host.HostMonitor;
import dev.labrys.experiment.host.StallCause;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.history.io.Recorder;
import dev.labrys.nemesis.Fault;
import dev.labrys.nemesis.FaultKind;
import dev.labrys.nemesis.Incident;
import dev.labrys.record.NodeState;
import dev.labrys.record.NodeStatus;
import dev.labrys.record.node.Event;
import dev.labrys.record.node.ViolationException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Polls each node ten times a second and records changes, until it is closed.
final class ClusterMonitor implements AutoCloseable {
  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

  /// The maximum number of snapshots kept, which is enough to judge liveness.
  private static final int MAX_SNAPSHOTS = 20_000;

  private final RunContext context;
  private final Experiment experiment;
  private final Cluster cluster;
  private final Timeline timeline;
  private final Recorder recorder;
  private final Map<NodeId, Notes.Note.Observed> lastObserved = new ConcurrentHashMap<>();
  private final Map<NodeId, NodeStatus> statuses = new ConcurrentHashMap<>();

  /// The nodes that have reported their status at least once.
  private final Set<NodeId> nodesWithStatus = ConcurrentHashMap.newKeySet();

  private final Map<NodeId, Long> snapshotIndexes = new HashMap<>();

  /// The active faults, by schedule entry.
  private final Map<Long, Fault> faults = new TreeMap<>();

  /// Snapshots taken since the quiet or idle period began.
  private final List<ClusterSnapshot> snapshots = new ArrayList<>();

  /// Compares the hashes in statuses; null after they have differed.
  private @Nullable Invariants hashes;

  private long snapshotsSeen;
  private long quietStartNanos = Long.MAX_VALUE;
  private long idleStartNanos = Long.MAX_VALUE;

  /// The time until which messages or syncs delayed by a healed fault may still be in flight.
  private long delayedUntilNanos;

  /// The last time that a node's status changed.
  private volatile long lastChangeNanos;

  private volatile boolean isClosed;

  ClusterMonitor(RunContext context, Cluster cluster, Timeline timeline, Recorder recorder) {
    this.context = context;
    this.experiment = context.experiment();
    this.hashes =
        FaultPlan.mayLoseData(context)
            ? null
            : new Invariants(Set.of(), List.of(), cluster.nodes().size());
    this.cluster = cluster;
    this.timeline = timeline;
    this.recorder = recorder;
  }

  void start() {
    cluster.nodes().forEach(node -> poll(node, timeline.nowNanos()));
  }

  private void poll(NodeId node, long dueNanos) {
    if (isClosed) {
      return;
    }
    timeline.perform(
        "monitor " + node,
        TIMEOUT_NANOS,
        () -> {
          // If this thread is late, the client threads are late too.
          long lateNanos = timeline.nowNanos() - dueNanos;
          HostMonitor.record(recorder, dueNanos, lateNanos, StallCause.RUNNER)
              .ifPresent(context.stalls()::add);
          record(node, observe(node));
        },
        failure -> {
          long next = timeline.nowNanos() + INTERVAL_NANOS;
          timeline.at(next, () -> poll(node, next));
          if (failure.orElse(null) instanceof RuntimeException bug) {
            throw bug;
          }
        });
  }

  /// Records a state that a simulated node reports, if it starts or ends a leader's term. Polling
  /// would miss short terms, such as the one that ends the run with a violation.
  void onStateChange(NodeId node, Event.State state) {
    boolean isLeader = state.role() == Event.Role.LEADER;
    Notes.Note.Observed previous = lastObserved.get(node);
    boolean wasLeader = previous != null && previous.state() == Notes.ObservedState.LEADS;
    if (!isClosed && (isLeader || wasLeader)) {
      record(
          node,
          new Notes.Note.Observed(
              node.name(),
              isLeader ? Notes.ObservedState.LEADS : Notes.ObservedState.FOLLOWS,
              state.term(),
              state.commitIndex()));
    }
  }

  private void record(NodeId node, Notes.Note.Observed observation) {
    Notes.Note.Observed previous = lastObserved.put(node, observation);
    boolean hasChanged =
        previous == null
            || previous.state() != observation.state()
            || previous.term() != observation.term();
    // The commit index grows constantly, so only decreases are recorded.
    boolean commitDecreased =
        previous != null
            && observation.committed() >= 0
            && observation.committed() < previous.committed();
    if (commitDecreased) {
      Notes.seen(recorder, node.name(), previous);
    }
    if (hasChanged || commitDecreased) {
      Notes.seen(recorder, node.name(), observation);
    }
  }

  private void recordExits(NodeId node) {
    cluster.takeUnexpectedExits(node).forEach(exit -> Notes.exited(recorder, node.name(), exit));
  }

  private Notes.Note.Observed observe(NodeId node) {
    try {
      recordExits(node);
      Optional<NodeStatus> status = cluster.status(node);
      context.onPolled(new PolledStatus(timeline.nowNanos(), node, status));
      if (status.isPresent() && !status.get().equals(statuses.get(node))) {
        lastChangeNanos = timeline.nowNanos();
        onChange(node, status.get());
      }
      status.ifPresentOrElse(now -> statuses.put(node, now), () -> statuses.remove(node));
      if (status.isPresent()) {
        nodesWithStatus.add(node);
      }
      recordSnapshot();
      return Notes.observed(
          node.name(), cluster.state(node), status, nodesWithStatus.contains(node));
    } catch (UncheckedIOException e) {
      return new Notes.Note.Observed(node.name(), Notes.ObservedState.SILENT);
    }
  }

  private synchronized void onChange(NodeId node, NodeStatus status) {
    long index = status.log().snapshot();
    if (index > snapshotIndexes.getOrDefault(node, 0L)) {
      snapshotIndexes.put(node, index);
      snapshotsSeen++;
    }
    try {
      if (hashes != null && status.hash().isPresent() && !isClosed) {
        hashes.output(
            0,
            cluster.nodes().indexOf(node) + 1,
            new Event.Digest(status.log().applied(), status.hash().getAsLong()));
      }
    } catch (ViolationException e) {
      hashes = null;
      Notes.violated(recorder, e);
      context.onViolation();
    }
  }

  private synchronized void recordSnapshot() {
    long now = timeline.nowNanos();
    if (now >= Math.min(quietStartNanos, idleStartNanos) && snapshots.size() < MAX_SNAPSHOTS) {
      snapshots.add(new ClusterSnapshot(now, new TreeMap<>(statuses)));
    }
  }

  /// Tracks active faults and checks liveness after each idle period, in which clients were cut off
  /// from all nodes and no other fault was active. Nodes that are still catching up do not count as
  /// stuck.
  synchronized void onIncident(Incident incident) {
    long now = incident.timeNanos();
    if (incident.phase() == Incident.Phase.BEGINS) {
      faults.put(incident.entry(), incident.fault());
    } else if (incident.phase() == Incident.Phase.HEALING) {
      // Clients reconnect immediately, whereas a node takes time to start.
      faults.computeIfPresent(
          incident.entry(), (_, fault) -> fault.kind() == FaultKind.CUT_CLIENTS ? null : fault);
    } else if (incident.phase() == Incident.Phase.HEALED && faults.containsKey(incident.entry())) {
      Fault healed = faults.remove(incident.entry());
      delayedUntilNanos = Math.max(delayedUntilNanos, now + healed.longestDelayNanos());
    }
    if (isIdle()) {
      idleStartNanos = Math.min(idleStartNanos, Math.max(now, delayedUntilNanos));
    } else if (idleStartNanos != Long.MAX_VALUE) {
      if (now - lastChangeNanos >= experiment.nemesis().recovery().toNanos() / 2
          && liveness(idleStartNanos).orElse(null) instanceof LivenessVerdict.Violated violation) {
        Notes.stuckIdle(recorder, idleStartNanos, violation);
      }
      snapshots.removeIf(snapshot -> snapshot.nanos() < quietStartNanos);
      idleStartNanos = Long.MAX_VALUE;
    }
  }

  private boolean isIdle() {
    return quietStartNanos == Long.MAX_VALUE
        && faults.values().stream().allMatch(fault -> fault.kind() == FaultKind.CUT_CLIENTS)
        && faults.values().stream()
            .flatMap(fault -> fault.nodes().stream())
            .collect(Collectors.toSet())
            .containsAll(experiment.cluster().nodeNames());
  }

  /// Marks the start of the quiet period, in which no fault is active.
  synchronized void startQuietPeriod() {
    quietStartNanos = timeline.nowNanos();
  }

  /// Judges the quiet period so far; empty if the nodes do not report their status.
  synchronized Optional<LivenessVerdict> liveness() {
    return liveness(quietStartNanos);
  }

  /// Returns whether, in the quiet period, all delayed messages have arrived and all running nodes
  /// have caught up with a leader. The latter is assumed if nodes do not report their status.
  synchronized boolean hasConverged() {
    // Each node must have been polled since the faults were healed.
    return timeline.nowNanos() - 2 * INTERVAL_NANOS >= Math.max(quietStartNanos, delayedUntilNanos)
        && (nodesWithStatus.isEmpty()
            || liveness().orElse(null) instanceof LivenessVerdict.Satisfied);
  }

  private Optional<LivenessVerdict> liveness(long fromNanos) {
    // Liveness cannot be diagnosed if the system does not report its status.
    if (snapshots.stream().allMatch(snapshot -> snapshot.nodes().isEmpty())) {
      return Optional.empty();
    }
    long electionTimeout = experiment.cluster().electionTimeout().toNanos();
    long timeout = Math.max(1, experiment.nemesis().recovery().toNanos() / electionTimeout);
    // Nodes that were added by a fault have been stopped.
    Set<NodeId> running =
        nodesWithStatus.stream()
            .filter(node -> cluster.state(node) == NodeState.RUNNING)
            .collect(Collectors.toCollection(TreeSet::new));
    if (running.isEmpty()) {
      return Optional.empty();
    }
    Requirement requirement = new Requirement(running, fromNanos, electionTimeout, (int) timeout);
    return Optional.of(Liveness.judge(requirement, snapshots));
  }

  /// Describes the most recently observed leader with the highest term.
  String leader() {
    return lastObserved.values().stream()
        .filter(observation -> observation.state() == Notes.ObservedState.LEADS)
        .max(Comparator.comparingLong(Notes.Note.Observed::term))
        .map(
            observation -> "leader %s of term %d".formatted(observation.node(), observation.term()))
        .orElse(nodesWithStatus.isEmpty() ? "leader not known" : "no leader");
  }

  /// Stops polling and records the nodes that have exited since the last poll.
  @Override
  public synchronized void close() {
    // Hashes are compared only at equal indexes, which nodes are most likely to have now.
    statuses.forEach((node, last) -> {
      if (last.hash().isPresent()) {
        cluster.status(node).ifPresent(status -> onChange(node, status));
      }
    });
    isClosed = true;
    if (snapshotsSeen > 0) {
      Notes.snapshots(recorder, snapshotsSeen);
    }
    cluster.nodes().forEach(this::recordExits);
    List<NodeId> silent =
        cluster.nodes().stream().filter(node -> !nodesWithStatus.contains(node)).toList();
    if (!silent.isEmpty()
        && experiment.cluster().deployment() != Deployment.SIMULATION
        && experiment.cluster().tested().reportsStatus()) {
      Notes.remark(
          recorder,
          "no status checks were made for %s, which never answered 'status'".formatted(silent));
    }
  }
}
