package dev.labrys.nemesis;

import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Release;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.NodeState;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Upgrades and downgrades nodes one at a time, in the order of the requests. The record has one
/// fault for each node.
///
/// All methods except [#elapsedNanos] run on the timeline's thread.
final class Rollouts {
  private static final String LANE = "rollout";
  private static final long POLL_NANOS = 100_000_000;

  /// The longest wait for a restarted node and a leader, unless the system declares a longer start
  /// timeout. Other faults may keep either away.
  private static final long MAX_REJOIN_NANOS = 10_000_000_000L;

  private final Nemesis nemesis;
  private final Cluster cluster;
  private final GroupTargets groups;
  private final Timeline timeline;

  /// The requests that have not ended. The first is in progress.
  private final Deque<Request> queue = new ArrayDeque<>();

  /// The nodes that have left the initial release.
  private final Set<NodeId> changed = new HashSet<>();

  /// The release that all nodes last had in common.
  private Release common;

  /// Why no further node is restarted.
  private Optional<String> obstacle = Optional.empty();

  private volatile boolean hasStatus;
  private volatile LongSupplier elapsed = () -> 0;

  /// @param order the targets, in the order of their restarts
  /// @param limit the maximum number of nodes to restart
  /// @param onDone receives why the request was not completed, if it was not
  record Request(
      int entry, Fault fault, List<NodeId> order, int limit, Consumer<Optional<String>> onDone) {
    Release release() {
      return fault.kind().release().orElseThrow();
    }
  }

  Rollouts(Nemesis nemesis, Cluster cluster, GroupTargets groups, Timeline timeline) {
    this.nemesis = nemesis;
    this.cluster = cluster;
    this.groups = groups;
    this.timeline = timeline;
    this.common = cluster.runbook().initial();
  }

  void add(Request request) {
    queue.add(request);
    if (queue.size() == 1) {
      begin(request);
    }
  }

  boolean isBusy() {
    return !queue.isEmpty();
  }

  /// Returns the time that rollouts have taken so far.
  long elapsedNanos() {
    return elapsed.getAsLong();
  }

  /// Skips the nodes whose restart has not begun.
  void stop() {
    obstacle = Optional.of("the run has ended its faults");
  }

  private void begin(Request request) {
    long originNanos = timeline.nowNanos() - elapsedNanos();
    elapsed = () -> timeline.nowNanos() - originNanos;
    Release release = request.release();
    List<NodeId> pending =
        request.order().stream()
            .filter(node -> releaseOf(node) != release)
            .limit(request.limit())
            .toList();
    if (pending.isEmpty()) {
      skip(request.entry(), request.fault(), "the target already has that version");
    } else {
      boolean isFirst = obstacle.isEmpty() && allHave(release.other());
      perform(
          isFirst ? cluster.runbook().version(release).before() : List.of(),
          () -> restart(request, request.entry(), pending));
    }
  }

  private Release releaseOf(NodeId node) {
    Release initial = cluster.runbook().initial();
    return changed.contains(node) ? initial.other() : initial;
  }

  private boolean allHave(Release release) {
    return cluster.nodes().stream().allMatch(node -> releaseOf(node) == release);
  }

  /// Performs the vendor's steps. Going on without them would blame the system for an unsupported
  /// procedure.
  private void perform(List<Runbook.Step> steps, Runnable next) {
    Runbook runbook = cluster.runbook();
    timeline.perform(
        LANE,
        Reconciler.TIMEOUT + 2 * runbook.timeout().toNanos(),
        () -> {
          hasStatus =
              hasStatus
                  || cluster.nodes().stream().anyMatch(node -> cluster.status(node).isPresent());
          runbook.perform(steps, Runbook.nodesOf(cluster));
        },
        failure -> {
          if (failure.isPresent()) {
            String reason = String.valueOf(failure.get().getMessage());
            nemesis.record(new Entry.Deviation(reason));
            fail(reason);
          }
          next.run();
        });
  }

  private void fail(String reason) {
    obstacle = Optional.of(reason);
    recordEnd(false);
  }

  private void recordEnd(boolean hasSucceeded) {
    nemesis.record(new Entry.RolloutEnded(queue.element().fault().kind().toString(), hasSucceeded));
  }

  private void restart(Request request, int entry, List<NodeId> pending) {
    if (obstacle.isPresent()) {
      skip(entry, request.fault().kind().on(Target.of(pending)), obstacle.get());
      return;
    }
    NodeId node = pending.getFirst();
    if (!changed.remove(node)) {
      changed.add(node);
    }
    cluster.select(node, request.release());
    Runnable next =
        pending.size() == 1
            ? () -> complete(request.release())
            : () -> restart(request, nemesis.newEntry(), pending.subList(1, pending.size()));
    nemesis.injectAndHeal(
        entry,
        request.fault().kind().on(Target.of(List.of(node))),
        failures -> {
          if (!failures.isEmpty()) {
            fail(node + " could not be restarted");
          }
          long startNanos = cluster.runbook().startTimeout().orElse(Duration.ZERO).toNanos();
          awaitRejoin(node, timeline.nowNanos() + Math.max(MAX_REJOIN_NANOS, startNanos), next);
        });
  }

  private void awaitRejoin(NodeId node, long deadlineNanos, Runnable next) {
    AtomicBoolean hasRejoined = new AtomicBoolean();
    timeline.perform(
        LANE,
        Reconciler.TIMEOUT,
        () ->
            hasRejoined.set(
                cluster.state(node) == NodeState.RUNNING
                    && (hasStatus
                        ? cluster.status(node).isPresent() && cluster.leader().isPresent()
                        : !cluster.servingNodes().contains(node)
                            || cluster.access(node).acceptsClients())
                    && groups.hasLeadersFor(node)),
        _ -> {
          if (hasRejoined.get() || obstacle.isPresent() || timeline.nowNanos() >= deadlineNanos) {
            next.run();
          } else {
            timeline.at(
                timeline.nowNanos() + POLL_NANOS, () -> awaitRejoin(node, deadlineNanos, next));
          }
        });
  }

  /// Performs the final steps if the whole cluster has moved, as opposed to returned, to `release`.
  private void complete(Release release) {
    List<Runbook.Step> steps = new ArrayList<>();
    boolean hasMoved = obstacle.isEmpty() && common != release && allHave(release);
    if (hasMoved) {
      common = release;
      steps.addAll(cluster.runbook().version(release).after());
    }
    if (!steps.isEmpty()) {
      steps.addFirst(
          new Runbook.Step(
              "the restart of all nodes", node -> requireStarted(node, release), true));
    }
    perform(
        steps,
        () -> {
          if (hasMoved && obstacle.isEmpty()) {
            recordEnd(true);
          }
          end(obstacle);
        });
  }

  private static void requireStarted(Runbook.Access node, Release release) throws IOException {
    if (node.release() != release) {
      throw new IOException("another fault keeps it down");
    }
  }

  private void skip(int entry, Fault fault, String reason) {
    nemesis.report(entry, FaultPhase.MISSED, fault, reason);
    end(Optional.of(reason));
  }

  private void end(Optional<String> failure) {
    long nanos = elapsedNanos();
    elapsed = () -> nanos;
    Request ended = queue.remove();
    if (isBusy()) {
      begin(queue.element());
    }
    ended.onDone().accept(failure);
  }
}
