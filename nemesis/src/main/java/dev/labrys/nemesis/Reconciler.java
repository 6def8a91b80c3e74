package dev.labrys.nemesis;

import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.history.record.Entry.AdminOperation;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.NodeState;
import dev.labrys.nemesis.fault.DesiredState;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.fault.FaultOption;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Drives a cluster to its desired state, and tracks the parts that failed to get there.
///
/// Faults overlap, so healing one can't simply undo it. Instead, each change computes the
/// [DesiredState] from all faults that are in force, and applies its difference from the previous
/// one. For example, if two faults pause n2 and one of them is healed, the desired state of n2 is
/// the same, and nothing happens. A node, the network or the membership whose update has failed is
/// marked as dirty, and is updated again with the next change.
///
/// All methods run on the timeline's thread.
final class Reconciler {

  /// The timeout of a node action or a network change.
  static final long TIMEOUT = 60_000_000_000L;

  private static final int MAX_HEAL_ATTEMPTS = 3;
  private static final String NETWORK = "network";
  private static final String MEMBERS = "members";

  private final Cluster cluster;
  private final List<NodeId> nodes;
  private final Timeline timeline;
  private final FaultEffectRecorder evidence;
  private final AdminLog adminLog;

  /// The nodes whose last update failed.
  private final Set<NodeId> dirtyNodes = new TreeSet<>();

  /// The nodes whose writes have been made to fail. Their lanes read it too.
  private final Set<NodeId> nodesWithFailedWrites = ConcurrentHashMap.newKeySet();

  /// For each node with an update in progress, the callbacks that wait for its last one.
  private final Map<NodeId, Waiters> nodeWaiters = new HashMap<>();

  /// Likewise for the network; empty if it has no update in progress.
  private Optional<Waiters> networkWaiters = Optional.empty();

  /// The callbacks waiting for the pending membership change.
  private final List<Consumer<Optional<Exception>>> waiting = new ArrayList<>();

  /// The faults that stay in force after they are healed.
  private final Set<Fault> retirements = new LinkedHashSet<>();

  /// The flapping faults in force, and whether their links are up at the moment.
  private final IdentityHashMap<Fault, Boolean> flaps = new IdentityHashMap<>();

  private List<Fault> faults = List.of();
  private DesiredState desired;
  private List<Fault> membershipFaults = List.of();
  private boolean isNetworkDirty;
  private boolean isMembershipDirty;
  private boolean isChangingMembers;
  private long membersDeadline;

  /// The time for which a membership change waits for a leader.
  private long membersTimeoutNanos = TIMEOUT;

  private long leaderTimeoutNanos = Long.MAX_VALUE;

  /// The time from which the pending membership change has been waiting for a leader.
  private long leaderlessSinceNanos;

  Reconciler(
      Cluster cluster,
      List<NodeId> nodes,
      Timeline timeline,
      FaultEffectRecorder evidence,
      AdminLog adminLog) {
    this.evidence = evidence;
    this.cluster = cluster;
    this.nodes = List.copyOf(nodes);
    this.timeline = timeline;
    this.adminLog = adminLog;
    this.desired = DesiredState.of(nodes, List.of());
  }

  /// Restores the fault-free state, retrying on failure.
  ///
  /// @param onDone receives a description of each part that could not be restored
  void healAll(Consumer<List<String>> onDone) {
    healAll(MAX_HEAL_ATTEMPTS, nodes, onDone);
  }

  /// @param remaining the nodes that still have to be restored
  private void healAll(int attempts, Collection<NodeId> remaining, Consumer<List<String>> onDone) {
    DesiredState before = desired;
    faults = List.of();
    flaps.clear();
    desired = stateWith(List.of());
    isMembershipDirty |= !desired.hasSameMembership(before);
    dirtyNodes.clear();
    PendingOperations pending =
        new PendingOperations(failures -> {
          if (failures.isEmpty() || attempts == 1) {
            onDone.accept(failures);
          } else {
            healAll(attempts - 1, List.copyOf(dirtyNodes), onDone);
          }
        });
    setNetwork(pending.expect(NETWORK));
    if (isMembershipDirty) {
      setMembers(pending.expect(MEMBERS));
    }
    remaining.forEach(node -> set(node, () -> heal(node), pending.expect(node.name())));
    pending.close();
  }

  /// Applies the faults that are `inForce`. Updates that failed earlier are retried.
  ///
  /// @param changed the fault that has begun or ended. Even if another fault hides its effect, it
  ///   waits for the updates of its nodes or links that are in progress
  /// @param onDone receives a description of each part of the change that failed
  void reconcile(Collection<Fault> inForce, Fault changed, Consumer<List<String>> onDone) {
    DesiredState before = desired;
    inForce.stream().filter(fault -> fault.has(FaultEffect.RETIRES_NODE)).forEach(retirements::add);
    faults = List.copyOf(inForce);
    if (changed.kind() == FaultKind.FLAP && flaps.remove(changed) == null) {
      flaps.put(changed, false);
      flapLater(changed);
    }
    desired = currentState();
    inForce.stream()
        .filter(Fault::failsWritesAtOnce)
        .forEach(fault -> nodesWithFailedWrites.addAll(fault.nodes()));
    PendingOperations pending = new PendingOperations(onDone);
    DesiredState own = DesiredState.of(nodes, List.of(changed));
    if (!desired.links().equals(before.links()) || !desired.tactics().equals(before.tactics())) {
      setNetwork(pending.expect(NETWORK));
    } else if (isNetworkDirty) {
      setNetwork(own.links().isEmpty() ? _ -> {} : pending.expect(NETWORK));
    } else if (!own.links().isEmpty()) {
      networkWaiters.ifPresent(waiters -> waiters.add(pending.expect(NETWORK)));
    }
    List<Fault> earlier = membershipFaults;
    membershipFaults = inForce.stream().filter(Fault::changesMembers).toList();
    // A fault that repeats a pending change is in force only when that is confirmed.
    if (!desired.hasSameMembership(before)
        || (isMembershipDirty && !membershipFaults.equals(earlier))) {
      setMembers(pending.expect(MEMBERS));
    } else if (isMembershipDirty && !isChangingMembers) {
      setMembers(_ -> {});
    }
    for (NodeId node : desired.nodes().keySet()) {
      DesiredState.DesiredNode state = state(node);
      boolean isAffected = !DesiredState.DesiredNode.DEFAULT.equals(own.nodes().get(node));
      if (!state.equals(before.nodes().get(node))) {
        if (state.process() != DesiredState.ProcessState.RUNNING
            && state.process() != DesiredState.ProcessState.PAUSED) {
          cluster.find(Cluster.AbortableStart.class).ifPresent(start -> start.expectHalt(node));
        }
        set(node, () -> reconcile(node, state), pending.expect(node.name()));
      } else if (dirtyNodes.contains(node)) {
        set(node, () -> reconcile(node, state), isAffected ? pending.expect(node.name()) : _ -> {});
      } else if (isAffected && nodeWaiters.containsKey(node)) {
        nodeWaiters.get(node).add(pending.expect(node.name()));
      }
    }
    pending.close();
  }

  private DesiredState currentState() {
    return stateWith(faults.stream().filter(fault -> !flaps.getOrDefault(fault, false)).toList());
  }

  /// Reverses the links of a fault after each half of its period. An update that fails is repeated
  /// with the next one.
  private void flapLater(Fault fault) {
    timeline.at(
        timeline.nowNanos() + fault.get(FaultOption.PERIOD).toNanos() / 2,
        () -> {
          if (flaps.computeIfPresent(fault, (_, isUp) -> !isUp) != null) {
            desired = currentState();
            setNetwork(_ -> flapLater(fault));
          }
        });
  }

  DesiredState stateWith(Collection<Fault> faults) {
    return DesiredState.of(nodes, Stream.concat(retirements.stream(), faults.stream()).toList());
  }

  /// Returns whether no fault keeps `node` down, paused, or out of the cluster.
  boolean shouldServe(NodeId node) {
    return state(node).process() == DesiredState.ProcessState.RUNNING
        && desired.members().contains(node);
  }

  /// Restarts `node` if it has exited although it should run.
  void revive(NodeId node, Consumer<Optional<Exception>> result) {
    DesiredState.DesiredNode state = state(node);
    if (shouldServe(node)) {
      set(node, () -> reconcile(node, state), result);
    } else {
      result.accept(Optional.empty());
    }
  }

  void limitMembershipChanges(long nanos) {
    membersTimeoutNanos = Math.min(TIMEOUT, nanos);
    membersDeadline = Math.min(membersDeadline, timeline.nowNanos() + membersTimeoutNanos);
  }

  /// Makes membership changes fail once the cluster has had no leader for `nanos`, from now on.
  void setLeaderTimeout(long nanos) {
    leaderTimeoutNanos = nanos;
    leaderlessSinceNanos = timeline.nowNanos();
  }

  boolean isChangingMembers() {
    return isChangingMembers;
  }

  /// Waits for all changes requested so far.
  ///
  /// @param onDone called when all of them have completed or failed
  void whenSettled(Runnable onDone) {
    PendingOperations pending = new PendingOperations(_ -> onDone.run());
    // A lane performs its operations in order.
    timeline.perform(NETWORK, TIMEOUT, () -> {}, pending.expect(NETWORK));
    for (NodeId node : nodes) {
      timeline.perform(node.name(), nodeTimeout(), () -> {}, pending.expect(node.name()));
    }
    if (isChangingMembers) {
      waiting.add(pending.expect(MEMBERS));
    }
    pending.close();
  }

  private long nodeTimeout() {
    return TIMEOUT
        + cluster.constraints().maxRestartDelay().toNanos()
        + cluster.runbook().startTimeout().map(Duration::toNanos).orElse(0L);
  }

  private DesiredState.DesiredNode state(NodeId node) {
    return desired.nodes().getOrDefault(node, DesiredState.DesiredNode.DEFAULT);
  }

  private void setNetwork(Consumer<Optional<Exception>> result) {
    DesiredState state = desired;
    Waiters waiters = new Waiters(result);
    networkWaiters = Optional.of(waiters);
    timeline.perform(
        NETWORK,
        TIMEOUT,
        () -> {
          cluster.network(state.links());
          cluster.setTactics(state.tactics());
          evidence.afterNetworkChange();
        },
        failure -> {
          isNetworkDirty = failure.isPresent();
          networkWaiters = networkWaiters.filter(last -> !last.equals(waiters));
          waiters.complete(failure);
        });
  }

  /// Retries the membership change until it succeeds or times out. A later change supersedes this
  /// one, and both callbacks receive its result.
  private void setMembers(Consumer<Optional<Exception>> result) {
    waiting.add(result);
    isMembershipDirty = true;
    membersDeadline = timeline.nowNanos() + membersTimeoutNanos;
    leaderlessSinceNanos = timeline.nowNanos();
    if (!isChangingMembers) {
      isChangingMembers = true;
      requestMembers();
    }
  }

  private void requestMembers() {
    DesiredState state = desired;
    SortedSet<NodeId> members = state.members();
    AtomicBoolean isConfirmed = new AtomicBoolean();
    AtomicBoolean hasLeader = new AtomicBoolean();
    long fromNanos = timeline.nowNanos();
    timeline.perform(
        MEMBERS,
        TIMEOUT,
        () -> {
          hasLeader.set(cluster.leader().isPresent());
          isConfirmed.set(cluster.members(members, state.learners()));
        },
        failure -> {
          if (hasLeader.get()) {
            leaderlessSinceNanos = timeline.nowNanos();
          }

          Optional<Exception> error =
              failure.isPresent() || isConfirmed.get()
                  ? failure
                  : Optional.of(new TimeoutException("the change was not confirmed"));
          adminLog.completed(AdminOperation.MEMBERSHIP_CHANGE, members, fromNanos, error);
          if (error.isEmpty() && state.hasSameMembership(desired)) {
            notifyWaiting(Optional.empty());
          } else if (timeline.nowNanos() >= membersDeadline
              || fromNanos - leaderlessSinceNanos > leaderTimeoutNanos) {
            notifyWaiting(
                Optional.of(
                    failure.orElse(
                        new TimeoutException("timed out changing the membership to " + members))));
          } else {
            timeline.at(
                timeline.nowNanos() + cluster.constraints().pollInterval().toNanos(),
                this::requestMembers);
          }
        });
  }

  private void notifyWaiting(Optional<Exception> failure) {
    isChangingMembers = false;
    isMembershipDirty = failure.isPresent();
    List<Consumer<Optional<Exception>>> waiters = List.copyOf(waiting);
    waiting.clear();
    waiters.forEach(waiter -> waiter.accept(failure));
  }

  private void set(NodeId node, Timeline.Work operation, Consumer<Optional<Exception>> result) {
    Waiters waiters = new Waiters(result);
    nodeWaiters.put(node, waiters);
    timeline.perform(
        node.name(),
        nodeTimeout(),
        operation,
        failure -> {
          if (failure.isPresent()) {
            dirtyNodes.add(node);
          } else {
            dirtyNodes.remove(node);
          }
          nodeWaiters.remove(node, waiters);
          waiters.complete(failure);
        });
  }

  /// Drives a node to `state` from any state; actions that do not apply have no effect. A node that
  /// must stop is stopped first, because it may be unresponsive.
  private void reconcile(NodeId node, DesiredState.DesiredNode state) throws IOException {
    switch (state.process()) {
      case RUNNING -> {
        evidence.beforeStart(node);
        cluster.act(NodeAction.RESUME, node);
        cluster.setConditions(node, state.conditions());
        if (hasDisabledItself(node)) {
          halt(node, NodeAction.KILL, state);
          evidence.beforeStart(node);
        }
        cluster.act(NodeAction.START, node);
      }
      case PAUSED -> {
        evidence.beforeStart(node);
        cluster.setConditions(node, state.conditions());
        cluster.act(NodeAction.START, node);
        cluster.act(NodeAction.PAUSE, node);
        evidence.afterHalt(node);
      }
      case STOPPED -> {
        if (cluster.state(node) == NodeState.PAUSED) {
          // A node runs while it shuts down.
          evidence.beforeStart(node);
        }
        halt(node, NodeAction.STOP, state);
      }
      case DELETED -> halt(node, NodeAction.DELETE, state);
      case KILLED -> halt(node, NodeAction.KILL, state);
      case POWERED_OFF -> halt(node, NodeAction.CUT_POWER, state);
    }
  }

  /// Returns whether a node may have stopped serving after a failed write. Some servers log a crash
  /// instead of exiting, and are restarted like those that exit.
  private boolean hasDisabledItself(NodeId node) throws IOException {
    return nodesWithFailedWrites.contains(node)
        && cluster instanceof Cluster.Storage storage
        && storage.mayHaveDisabledItself(node);
  }

  private void halt(NodeId node, NodeAction action, DesiredState.DesiredNode state)
      throws IOException {
    cluster.act(action, node);
    evidence.afterHalt(node);
    cluster.setConditions(node, state.conditions());
  }

  /// Restores a node, and restarts it if that fails.
  private void heal(NodeId node) throws IOException {
    try {
      reconcile(node, DesiredState.DesiredNode.DEFAULT);
    } catch (IOException e) {
      cluster.act(NodeAction.KILL, node);
      reconcile(node, DesiredState.DesiredNode.DEFAULT);
    }
  }

  /// The callbacks that wait for one update.
  private static final class Waiters {
    private final List<Consumer<Optional<Exception>>> callbacks = new ArrayList<>();

    Waiters(Consumer<Optional<Exception>> first) {
      add(first);
    }

    void add(Consumer<Optional<Exception>> callback) {
      callbacks.add(callback);
    }

    void complete(Optional<Exception> failure) {
      callbacks.forEach(callback -> callback.accept(failure));
    }
  }

  /// Waits for several operations, and collects their failures.
  private static final class PendingOperations {
    private final List<String> failures = new ArrayList<>();
    private final Consumer<List<String>> onDone;
    private int pending = 1;

    /// @param onDone receives the failures, once this is [closed][#close] and all operations are
    ///   done
    PendingOperations(Consumer<List<String>> onDone) {
      this.onDone = onDone;
    }

    /// Adds an operation, and returns the callback for its result.
    Consumer<Optional<Exception>> expect(String name) {
      pending++;
      return failure -> {
        failure.ifPresent(cause -> failures.add("%s: %s".formatted(name, cause.getMessage())));
        close();
      };
    }

    void close() {
      pending--;
      if (pending == 0) {
        onDone.accept(List.copyOf(failures));
      }
    }
  }
}
