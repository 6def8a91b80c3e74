package dev.labrys.repro;

import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Timeline;
import dev.labrys.experiment.events.ClusterSnapshot;
import dev.labrys.experiment.events.Liveness;
import dev.labrys.experiment.events.LivenessVerdict;
import dev.labrys.experiment.events.Requirement;
import dev.labrys.history.Seed;
import dev.labrys.history.io.Recorder;
import dev.labrys.nemesis.Incident;
import dev.labrys.nemesis.Nemesis;
import dev.labrys.nemesis.Plan;
import dev.labrys.record.NodeState;
import dev.labrys.record.NodeStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/// Reproduces the sleep stall: a leader receives a command and stalls briefly. Afterwards the
/// command is in every log, but the new leader never commits it.
///
/// 1. A leader is elected, and all nodes have applied its whole log.
/// 2. The nemesis executes the plan of the [Stall]. Once the first fault is active, a client sends
///    the leader a command.
/// 3. After the last fault is healed, the cluster is observed and checked for liveness.
///
/// An election can happen at any time on a loaded machine. If one interferes, the script starts
/// over.
public final class StallScript {
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long TIMEOUT_NANOS = 60_000 * NANOS_PER_MILLI;
  private static final long POLL_NANOS = 10 * NANOS_PER_MILLI;
  private static final int MAX_ATTEMPTS = 50;
  private static final int MAX_WINDOWS = 5;

  private final StallCluster target;
  private final Cluster cluster;
  private final Timeline timeline;
  private final StallSetting setting;
  private final List<ClusterSnapshot> snapshots = new ArrayList<>();
  private final List<StallOutcome.Moment> moments = Collections.synchronizedList(new ArrayList<>());
  private volatile long healingNanos;
  private volatile boolean isHealed;

  private StallScript(StallCluster target, StallSetting setting) {
    this.target = target;
    this.cluster = target.cluster();
    this.timeline = target.timeline();
    this.setting = setting;
  }

  /// Stalls the leader of a healthy cluster and leaves the cluster healthy.
  ///
  /// @throws StallScriptException if the cluster does not reach a required state
  /// @throws UnsupportedOperationException if the faults are not supported on this machine
  public static StallOutcome play(StallCluster target, StallSetting setting) {
    return new StallScript(target, setting).play();
  }

  private StallOutcome play() {
    for (int attempts = 1; attempts <= MAX_ATTEMPTS; attempts++) {
      snapshots.clear();
      moments.clear();
      ClusterSnapshot.Leader leader = awaitStableLeader();
      snapshots.subList(0, snapshots.size() - 1).clear();
      long start = timeline.nowNanos();
      stall(leader.node(), start);
      if (wasReplicated(leader)) {
        return watch(leader, start, attempts);
      }
    }
    throw new StallScriptException(
        "in all %d attempts, the leader changed before the command reached a majority"
            .formatted(MAX_ATTEMPTS));
  }

  /// Waits until the leader's log ends with an entry of its own term and all nodes have applied it.
  /// Sends each new leader a command to create that entry.
  private ClusterSnapshot.Leader awaitStableLeader() {
    long deadline = timeline.nowNanos() + TIMEOUT_NANOS;
    long term = -1;
    BooleanSupplier isWriteDone = () -> true;
    while (timeline.nowNanos() < deadline) {
      ClusterSnapshot snapshot = poll();
      Optional<ClusterSnapshot.Leader> leader = leader(snapshot);
      if (leader.isPresent() && isWriteDone.getAsBoolean()) {
        NodeStatus status = leader.get().status();
        if (status.term() != term || status.log().lastTerm() != term) {
          term = status.term();
          isWriteDone = target.write(leader.get().node());
        } else if (isAppliedEverywhere(snapshot, status)) {
          return leader.get();
        }
      }
      target.pass(POLL_NANOS);
    }
    throw new StallScriptException(
        "timed out waiting for all nodes to apply the leader's log; last state: "
            + snapshots.getLast());
  }

  private Set<NodeId> nodes() {
    return new HashSet<>(cluster.nodes());
  }

  private Optional<ClusterSnapshot.Leader> leader(ClusterSnapshot snapshot) {
    return snapshot.leader(nodes());
  }

  private boolean isAppliedEverywhere(ClusterSnapshot snapshot, NodeStatus leader) {
    return snapshot.nodes().size() == cluster.nodes().size()
        && snapshot.nodes().values().stream()
            .allMatch(status ->
                status.term() == leader.term() && status.log().applied() == leader.log().last());
  }

  /// Injects the faults and waits until they are healed.
  private void stall(NodeId leader, long start) {
    healingNanos = Long.MAX_VALUE;
    isHealed = false;
    Plan plan = setting.stall().plan(start, setting.stallNanos());
    plan.faults().forEach(fault -> fault.needs().forEach(cluster.capabilities()::require));
    try (Recorder unused = Recorder.inMemory(timeline::nowNanos)) {
      Nemesis nemesis =
          new Nemesis(
              cluster,
              cluster.nodes(),
              timeline,
              new Seed(1).stream("nemesis"),
              unused,
              incident -> onIncident(incident, leader));
      timeline.at(
          0,
          () ->
              nemesis.play(
                  plan, new Seed(1), () -> 0, () -> nemesis.whenSettled(() -> isHealed = true)));
      await("all faults to heal", _ -> isHealed);
    } catch (IOException e) {
      throw new IllegalStateException("nothing was written", e);
    }
  }

  private void onIncident(Incident incident, NodeId leader) {
    switch (incident.phase()) {
      case IN_FORCE -> {
        boolean isFirst = moments.isEmpty();
        note(incident.fault().toString());
        if (isFirst) {
          target.write(leader);
          note("a client sends %s a command".formatted(leader));
        }
      }
      case HEALED -> note("healed: " + incident.fault());
      case FAILED -> note("failed: %s: %s".formatted(incident.fault(), incident.detail()));
      case HEALING -> healingNanos = Math.min(healingNanos, incident.timeNanos());
      case MISSED, BEGINS -> {}
    }
  }

  private void note(String text) {
    moments.add(new StallOutcome.Moment(timeline.nowNanos(), text));
  }

  /// Returns whether the command reached a majority during the stall and in the term of `leader`,
  /// while no other node learned that it was committed.
  private boolean wasReplicated(ClusterSnapshot.Leader leader) {
    long last = leader.status().log().last();
    List<ClusterSnapshot> stallSnapshots =
        snapshots.stream()
            .filter(sample -> sample.nanos() < healingNanos)
            .takeWhile(sample ->
                sample.nodes().values().stream()
                    .allMatch(node -> node.term() == leader.status().term()))
            .toList();
    return stallSnapshots.stream().anyMatch(sample -> isReplicatedOnMajority(sample, last + 1))
        && stallSnapshots.stream()
            .flatMap(sample -> sample.nodes().entrySet().stream())
            .filter(entry -> !entry.getKey().equals(leader.node()))
            .allMatch(entry -> entry.getValue().log().committed() <= last);
  }

  private boolean isReplicatedOnMajority(ClusterSnapshot snapshot, long entry) {
    long replicas =
        snapshot.nodes().values().stream().filter(status -> status.log().last() >= entry).count();
    return 2 * replicas > cluster.nodes().size();
  }

  private StallOutcome watch(ClusterSnapshot.Leader leader, long start, int attempts) {
    long healed = timeline.nowNanos();
    if (setting.cure() == Mitigation.NEXT_COMMAND) {
      NodeId next =
          leader(await("a leader", polled -> leader(polled).isPresent())).orElseThrow().node();
      note("a client sends %s a follow-up command".formatted(next));
      target.write(next);
    }
    long entry = leader.status().log().last() + 1;
    return new StallOutcome(
        setting,
        leader.node(),
        entry,
        start,
        healed,
        attempts,
        moments,
        snapshots,
        checkLiveness(healed, entry));
  }

  /// Observes the cluster until it has recovered or the recovery timeout expires. The timeout
  /// restarts whenever this machine was too busy to observe the cluster.
  private LivenessVerdict checkLiveness(long healed, long entry) {
    Requirement requirement =
        new Requirement(nodes(), healed, setting.electionNanos(), setting.timeout());
    long deadline = healed + MAX_WINDOWS * requirement.nanos();
    while (true) {
      ClusterSnapshot snapshot = poll();
      if (isApplied(snapshot, entry) || snapshot.nanos() >= healed + requirement.nanos()) {
        LivenessVerdict verdict = Liveness.judge(requirement, snapshots);
        if (!(verdict instanceof LivenessVerdict.Undecided) || snapshot.nanos() >= deadline) {
          return verdict;
        }
      }
      target.pass(POLL_NANOS);
    }
  }

  private boolean isApplied(ClusterSnapshot snapshot, long entry) {
    return snapshot.nodes().size() == cluster.nodes().size()
        && snapshot.nodes().values().stream().allMatch(status -> status.log().applied() >= entry);
  }

  private ClusterSnapshot await(String description, Predicate<ClusterSnapshot> condition) {
    ClusterSnapshot last = poll(TIMEOUT_NANOS, condition);
    if (!condition.test(last)) {
      throw new StallScriptException(
          "timed out waiting for %s; last state: %s".formatted(description, last));
    }
    return last;
  }

  /// Polls the cluster until `condition` holds, or until `timeout` has passed.
  private ClusterSnapshot poll(long timeout, Predicate<ClusterSnapshot> condition) {
    long deadline = timeline.nowNanos() + timeout;
    ClusterSnapshot snapshot = poll();
    while (!condition.test(snapshot) && timeline.nowNanos() < deadline) {
      target.pass(POLL_NANOS);
      snapshot = poll();
    }
    return snapshot;
  }

  /// Polls all running nodes. Frozen nodes are skipped because they would block.
  private ClusterSnapshot poll() {
    TreeMap<NodeId, NodeStatus> statuses = new TreeMap<>();
    long now = timeline.nowNanos();
    for (NodeId node : cluster.nodes()) {
      if (cluster.state(node) == NodeState.RUNNING) {
        cluster.status(node).ifPresent(status -> statuses.put(node, status));
      }
    }
    ClusterSnapshot snapshot = new ClusterSnapshot(now, statuses);
    snapshots.add(snapshot);
    return snapshot;
  }
}
