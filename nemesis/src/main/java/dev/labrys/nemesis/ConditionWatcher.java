package dev.labrys.nemesis;

import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.nemesis.plan.Condition;
import dev.labrys.nemesis.plan.Observation;
import dev.labrys.nemesis.plan.PlanEnvironment;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Polls a cluster until a condition holds.
///
/// It relies on the status that nodes report, so it misses changes that are reverted between polls.
///
/// All methods run on the timeline's thread.
final class ConditionWatcher implements PlanEnvironment.Watch {

  /// The shortest polling interval in nanoseconds.
  private static final long INTERVAL = 10_000_000;

  /// The longest interval. It applies to a real cluster, where each poll costs the nodes time.
  private static final long REAL_INTERVAL = 50_000_000;

  private long interval = INTERVAL;
  private @Nullable Observation baseline;
  private final Condition condition;
  private final Cluster cluster;
  private final List<NodeId> nodes;
  private final Timeline timeline;
  private final LongSupplier operations;
  private final BooleanSupplier isOver;

  /// @param operations supplies the number of completed client operations
  /// @param isOver returns whether to stop polling
  ConditionWatcher(
      Condition condition,
      Cluster cluster,
      List<NodeId> nodes,
      Timeline timeline,
      LongSupplier operations,
      BooleanSupplier isOver) {
    this.condition = condition;
    this.cluster = cluster;
    this.nodes = List.copyOf(nodes);
    this.timeline = timeline;
    this.operations = operations;
    this.isOver = isOver;
  }

  @Override
  public void await(long deadlineNanos, Consumer<Boolean> onDone) {
    long completed = operations.getAsLong();
    poll(now -> {
      if (baseline == null) {
        baseline = now.withOperations(completed);
      }
      evaluate(now, deadlineNanos, onDone);
    });
  }

  private void evaluate(Observation now, long deadlineNanos, Consumer<Boolean> onDone) {
    if (isOver.getAsBoolean()) {
      return;
    }
    long time = timeline.nowNanos();
    if (condition.holds(Objects.requireNonNull(baseline), now)) {
      baseline = now;
      onDone.accept(true);
    } else if (time >= deadlineNanos) {
      onDone.accept(false);
    } else {
      timeline.at(
          Math.min(deadlineNanos, time + interval),
          () -> poll(later -> evaluate(later, deadlineNanos, onDone)));
    }
  }

  private void poll(Consumer<Observation> onDone) {
    AtomicReference<Observation> observed =
        new AtomicReference<>(Observation.of(new TreeMap<>(), false, operations.getAsLong()));
    long start = timeline.nowNanos();
    timeline.perform(
        "poll conditions",
        Reconciler.TIMEOUT,
        () -> observed.set(observe()),
        _ -> {
          interval = Math.clamp(10 * (timeline.nowNanos() - start), INTERVAL, REAL_INTERVAL);
          onDone.accept(observed.get());
        });
  }

  private Observation observe() {
    TreeMap<NodeId, NodeStatus> statuses = new TreeMap<>();
    for (NodeId node : nodes) {
      cluster.status(node).ifPresent(reported -> statuses.put(node, reported));
    }
    return Observation.of(
        statuses,
        statuses.size() == nodes.size() && !cluster.owesReplies(),
        operations.getAsLong());
  }
}
