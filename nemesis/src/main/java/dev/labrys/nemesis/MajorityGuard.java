package dev.labrys.nemesis;

import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.nemesis.fault.DesiredState;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.fault.FaultMissedException;
import dev.labrys.nemesis.fault.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Keeps faults from taking the majority of a cluster that must keep one, also if a node fails on
/// its own.
///
/// Before each fault, all nodes that must remain have to answer and to be up to date. While faults
/// are in force, the guard keeps asking them, and has all faults healed as soon as one falls
/// silent. A node must remain if the largest connected group of nodes without faults would be
/// smaller without it.
///
/// For other clusters, it does nothing. Unless they are thread-safe, methods run on the timeline's
/// thread.
final class MajorityGuard {
  /// The time after which a node that has not answered is silent.
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(1);

  private static final long POLL_NANOS = 100_000_000;

  /// How long the next fault waits for the nodes to catch up after a healing, before it is skipped.
  private static final long MAX_RECOVERY_NANOS = 30_000_000_000L;

  private final Cluster cluster;
  private final List<NodeId> nodes;
  private final Timeline timeline;
  private final GroupTargets groups;
  private final Supplier<List<Fault>> unhealed;
  private final Consumer<String> healAll;
  private final Set<NodeId> watched = new HashSet<>();
  private long recoveryDeadline = Long.MIN_VALUE;
  private boolean isCheckingRecovery;

  /// @param unhealed supplies the faults that have begun and are not fully healed
  /// @param healAll heals all faults, given the reason
  MajorityGuard(
      Cluster cluster,
      List<NodeId> nodes,
      Timeline timeline,
      GroupTargets groups,
      Supplier<List<Fault>> unhealed,
      Consumer<String> healAll) {
    this.cluster = cluster;
    this.nodes = nodes;
    this.timeline = timeline;
    this.groups = groups;
    this.unhealed = unhealed;
    this.healAll = healAll;
  }

  boolean isActive() {
    return cluster.constraints().minUntouched() > 0;
  }

  /// Returns the nodes without faults on their processes or clients. This asks them no questions.
  List<NodeId> reachable() {
    DesiredState state = stateOf(unhealed.get());
    return nodes.stream().filter(node -> state.untouched(List.of(node)) > 0).toList();
  }

  /// Returns those of `asked` that don't answer, or that lack entries which another has. This
  /// method blocks, and is thread-safe.
  Map<NodeId, String> findUnfit(List<NodeId> asked) throws IOException {
    Map<NodeId, String> unfit = new ConcurrentSkipListMap<>();
    long committed =
        asked.stream()
            .flatMap(node -> cluster.status(node).stream())
            .mapToLong(status -> status.log().committed())
            .max()
            .orElse(-1);
    TryAll.forEachInParallel(
        asked,
        node -> {
          if (committed >= 0
              && cluster.answers(node, ANSWER_TIMEOUT)
              && !Await.until(ANSWER_TIMEOUT, () -> hasReached(node, committed))) {
            unfit.put(node, node + " has not caught up");
          }
        });
    // This comes last, so that no answer grows old while another node catches up.
    TryAll.forEachInParallel(
        asked,
        node -> {
          if (!cluster.answers(node, ANSWER_TIMEOUT)) {
            unfit.put(node, node + " does not answer");
          }
        });
    return unfit;
  }

  private boolean hasReached(NodeId node, long index) {
    return cluster
        .status(node)
        .map(status -> status.log().committed())
        .filter(own -> own < 0 || own >= index)
        .isPresent();
  }

  /// Lets a fault begin, and watches the nodes from now on.
  ///
  /// @param unfit the result of [#findUnfit], from just before
  /// @throws FaultMissedException if the fault would endanger the majority
  void admit(Fault fault, Map<NodeId, String> unfit) throws FaultMissedException {
    if (!isActive()) {
      return;
    }
    List<Fault> faults = new ArrayList<>(unhealed.get());
    if (isNeeded(unfit.keySet(), faults)) {
      throw new FaultMissedException(String.join(", and ", unfit.values()));
    }
    faults.add(fault);
    DesiredState next = stateOf(faults);
    groups.requireQuorums(next, nodes.stream().filter(node -> !unfit.containsKey(node)).toList());
    nodes.stream()
        .filter(watched::add)
        .forEach(node -> timeline.at(timeline.nowNanos() + POLL_NANOS, () -> watch(node)));
  }

  /// Returns whether fewer nodes would be connected and free of faults without `missing`.
  private boolean isNeeded(Set<NodeId> missing, List<Fault> faults) {
    DesiredState state = stateOf(faults);
    return state.untouched(nodes.stream().filter(node -> !missing.contains(node)).toList())
        < state.untouched(nodes);
  }

  /// A command may do anything to its node, so it counts like a pause. Other requests leave no
  /// state.
  private DesiredState stateOf(List<Fault> faults) {
    return DesiredState.of(
        nodes,
        faults.stream()
            .map(fault ->
                fault.has(FaultEffect.RUNS_COMMAND)
                    ? FaultKind.PAUSE.on(Target.of(fault.nodes()))
                    : fault)
            .filter(fault -> fault.kind().changesState())
            .toList());
  }

  private void watch(NodeId node) {
    if (unhealed.get().isEmpty()) {
      watched.remove(node);
      return;
    }
    boolean wasNeeded = isNeeded(Set.of(node), unhealed.get());
    AtomicBoolean hasAnswered = new AtomicBoolean();
    timeline.perform(
        "guard " + node,
        Reconciler.TIMEOUT,
        () -> hasAnswered.set(!wasNeeded || cluster.answers(node, ANSWER_TIMEOUT)),
        _ -> {
          // A fault of the node may have begun meanwhile.
          if (!hasAnswered.get() && isNeeded(Set.of(node), unhealed.get())) {
            healAll.accept("%s fell silent, although it had no fault".formatted(node));
          }
          timeline.at(timeline.nowNanos() + POLL_NANOS, () -> watch(node));
        });
  }

  /// Notes that the nodes may have to catch up, as they do after a fault, or after an earlier run.
  void expectRecovery() {
    recoveryDeadline = timeline.nowNanos() + MAX_RECOVERY_NANOS;
  }

  /// Returns whether the cluster has not been seen to recover from the last fault, but still may.
  boolean isRecovering() {
    long deadline = recoveryDeadline;
    if (timeline.nowNanos() < deadline && !isCheckingRecovery) {
      isCheckingRecovery = true;
      List<NodeId> asked = reachable();
      List<Fault> faults = unhealed.get();
      AtomicBoolean hasRecovered = new AtomicBoolean();
      timeline.perform(
          "guard",
          Reconciler.TIMEOUT,
          () ->
              hasRecovered.set(
                  !isNeeded(findUnfit(asked).keySet(), faults)
                      && (cluster.leader().isPresent()
                          || asked.stream().noneMatch(node -> cluster.status(node).isPresent()))),
          _ -> {
            recoveryDeadline =
                hasRecovered.get() && recoveryDeadline == deadline
                    ? Long.MIN_VALUE
                    : recoveryDeadline;
            timeline.at(timeline.nowNanos() + POLL_NANOS, () -> isCheckingRecovery = false);
          });
    }
    return timeline.nowNanos() < deadline;
  }

  /// Returns how long a fault may wait for earlier ones to be healed, and for the recovery from
  /// them.
  long maxWaitNanos() {
    return 2 * MAX_RECOVERY_NANOS + cluster.constraints().maxRestartDelay().toNanos();
  }
}
