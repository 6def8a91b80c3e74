package dev.labrys.checker.run.liveness;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultDescription;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Setup;
import dev.labrys.history.record.Timed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// Checks that all running nodes catch up with a leader: in the quiet period, and in each idle
/// period, in which clients are cut off from all nodes and no other fault is active.
///
/// Clients alone do not show this, because a majority can serve them, and their requests can mask a
/// cluster that makes no progress on its own. Entries are consumed in order. Not thread-safe.
final class Replication {
  private static final long UNSET = Long.MAX_VALUE;

  /// The maximum number of snapshots kept, which is enough for a verdict.
  private static final int MAX_SNAPSHOTS = 20_000;

  private final RunEvents events;
  private final Setup setup;
  private final SortedMap<String, NodeStatus> statuses = new TreeMap<>();

  /// The last state of each node that has ever reported its status.
  private final Map<String, NodeState> states = new TreeMap<>();

  private final Map<Long, FaultDescription> activeFaults = new HashMap<>();

  /// The snapshots since the quiet or idle period began.
  private final List<ClusterSnapshot> snapshots = new ArrayList<>();

  private final List<Stall> idleStalls = new ArrayList<>();
  private long quietStartNanos = UNSET;
  private long idleStartNanos = UNSET;

  /// The time until which messages or syncs delayed by a healed fault may still be in flight.
  private long delayedUntilNanos;

  /// The last time that a node's status changed.
  private long lastChangeNanos;

  /// Whether a permanent fault is being healed, so that a node may just have returned.
  private boolean isOver;

  private record Stall(long fromNanos, long toNanos, String evidence) {}

  Replication(RunEvents events) {
    this.events = events;
    this.setup = events.setup();
  }

  void accept(Timed<?> timed) {
    if (timed.entry() instanceof Entry.Polled polled && !isOver) {
      onPoll(timed.nanos(), polled);
    } else if (timed.entry() instanceof Entry.FaultChanged change) {
      onFault(timed.nanos(), change);
    } else if (timed.entry().equals(new Entry.PhaseStarted(Entry.Phase.QUIET))) {
      quietStartNanos = timed.nanos();
    }
  }

  /// Returns whether the verdict ignores later statuses, because a permanent fault was healed.
  boolean isOver() {
    return isOver;
  }

  private void onPoll(long nanos, Entry.Polled polled) {
    if (polled.status().isEmpty()) {
      statuses.remove(polled.node());
      states.replace(polled.node(), polled.state());
    } else {
      states.put(polled.node(), polled.state());
      NodeStatus status = polled.status().get();
      lastChangeNanos =
          status.equals(statuses.put(polled.node(), status)) ? lastChangeNanos : nanos;
    }
    if (nanos >= Math.min(quietStartNanos, idleStartNanos) && snapshots.size() < MAX_SNAPSHOTS) {
      snapshots.add(new ClusterSnapshot(nanos, statuses));
    }
  }

  private void onFault(long nanos, Entry.FaultChanged change) {
    if (change.phase() == FaultPhase.BEGINS) {
      change.fault().ifPresent(fault -> activeFaults.put(change.id(), fault));
    } else if (change.phase() == FaultPhase.HEALING) {
      isOver |= quietStartNanos != UNSET && isRequired();
      // Clients reconnect immediately, whereas a node takes time to start.
      activeFaults.computeIfPresent(
          change.id(), (_, fault) -> cutsOffClients(fault) ? null : fault);
    } else if (change.phase() == FaultPhase.HEALED && activeFaults.containsKey(change.id())) {
      delayedUntilNanos =
          Math.max(delayedUntilNanos, nanos + activeFaults.remove(change.id()).delayNanos());
    }
    if (isIdle()) {
      idleStartNanos = Math.min(idleStartNanos, Math.max(nanos, delayedUntilNanos));
    } else if (idleStartNanos != UNSET) {
      endIdlePeriod(nanos);
    }
  }

  private static boolean cutsOffClients(FaultDescription fault) {
    return fault.effects().contains(FaultEffect.CUTS_OFF_CLIENTS);
  }

  private boolean isIdle() {
    return quietStartNanos == UNSET
        && activeFaults.values().stream().allMatch(Replication::cutsOffClients)
        && activeFaults.values().stream()
            .flatMap(fault -> fault.nodes().stream())
            .toList()
            .containsAll(setup.nodes());
  }

  private void endIdlePeriod(long nanos) {
    // Nodes that are still catching up are not stuck.
    if (nanos - lastChangeNanos >= setup.recoveryNanos() / 2
        && verdict(idleStartNanos).orElse(null) instanceof LivenessVerdict.Violated why
        && why.isReplicationFailure()) {
      idleStalls.add(
          new Stall(
              idleStartNanos,
              nanos,
              "%s, after %s in which only clients were cut off"
                  .formatted(why.describe(), Timed.seconds(nanos - idleStartNanos))));
    }
    snapshots.removeIf(snapshot -> snapshot.nanos() < quietStartNanos);
    idleStartNanos = UNSET;
  }

  /// Judges the quiet period so far; empty if no running node reports its status.
  Optional<LivenessVerdict> verdict() {
    return verdict(quietStartNanos);
  }

  private Optional<LivenessVerdict> verdict(long fromNanos) {
    Set<String> running = new TreeSet<>(states.keySet());
    running.removeIf(node -> states.get(node) != NodeState.RUNNING || events.isRetired(node));
    if (running.isEmpty() || snapshots.stream().allMatch(snapshot -> snapshot.nodes().isEmpty())) {
      return Optional.empty();
    }
    long elections = Math.max(1, setup.recoveryNanos() / setup.electionNanos());
    return Optional.of(
        Convergence.judge(
            new Convergence.Requirement(
                running,
                fromNanos,
                setup.electionNanos(),
                elections * setup.electionNanos(),
                setup.has(Guarantee.VIRTUAL_TIME)),
            snapshots));
  }

  /// Returns whether all delayed messages had arrived by `nanos`, and all running nodes have caught
  /// up with a leader. The latter is assumed if nodes do not report their status.
  boolean hasConverged(long nanos) {
    return nanos >= Math.max(quietStartNanos, delayedUntilNanos)
        && (states.isEmpty() || verdict().orElse(null) instanceof LivenessVerdict.Satisfied);
  }

  /// Returns whether running nodes must catch up in the quiet period. A node that stays down does
  /// not keep the others from it, and a learner must catch up too.
  boolean isRequired() {
    return events.permanentFaults().stream()
        .allMatch(fault ->
            fault.has(FaultEffect.STOPS_PROCESS, FaultEffect.MAKES_LEARNER) && !fault.isFailed());
  }

  /// Returns the violation, if a node did not catch up although it had enough time.
  Optional<CheckResult> check(HostStalls stalls) {
    long endNanos = events.start(Entry.Phase.FINAL_READS).orElse(0);
    List<Stall> all = new ArrayList<>(idleStalls);
    if (isRequired()
        && verdict().orElse(null) instanceof LivenessVerdict.Violated why
        && why.isReplicationFailure()) {
      all.addFirst(new Stall(quietStartNanos, endNanos, why.describe()));
    }
    return all.stream()
        .filter(stall -> stalls.hadEnoughTime(stall.fromNanos(), stall.toNanos()))
        .findFirst()
        .map(stall ->
            new CheckResult.Violated(
                "replicas",
                new Violation(
                    "replicas",
                    Violation.Kind.STUCK_REPLICA,
                    List.of(),
                    stall.toNanos(),
                    stall.evidence())));
  }
}
