package dev.labrys.nemesis;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.plan.Condition;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.nemesis.plan.PlanEnvironment;
import java.util.List;
import java.util.function.LongSupplier;

/// Plays a plan on a cluster, through its [Nemesis].
record NemesisPlanEnvironment(
    Nemesis nemesis,
    CommandFaults commands,
    Cluster cluster,
    List<NodeId> nodes,
    Timeline timeline,
    PlanClock clock,
    LongSupplier operations,
    Runnable onDone)
    implements PlanEnvironment {

  @Override
  public long nowNanos() {
    return clock.nowNanos();
  }

  /// The plan waits for a command on a halted node, because the restart of that node has to.
  @Override
  public void at(long timeNanos, Runnable task) {
    clock.at(
        timeNanos,
        commands::isRunningOnHaltedNode,
        () -> {
          if (!nemesis.isOver()) {
            task.run();
          }
        });
  }

  @Override
  public boolean allowsOverlap() {
    return cluster.constraints().minUntouched() == 0;
  }

  @Override
  public void whenReady(Runnable task) {
    nemesis.whenReady(task);
  }

  @Override
  public int begin(Fault fault, long plannedNanos) {
    return nemesis.beginPlanned(fault, clock.toTimeline(plannedNanos));
  }

  @Override
  public void end(int number) {
    nemesis.endPlanned(number);
  }

  @Override
  public void afterRollout(int number, Runnable task) {
    nemesis.afterRollout(number, task);
  }

  @Override
  public Watch watch(Condition condition) {
    if (condition.kind() == Condition.Kind.HEALED) {
      return (_, onResult) ->
          clock.at(
              nowNanos(),
              () -> !nemesis.isOver() && nemesis.isHealing(),
              () -> onResult.accept(true));
    }
    if (condition.kind() == Condition.Kind.STEP
        && cluster.capabilities().has(Capability.OBSERVE_STEPS)) {
      return new StepWatcher(condition, cluster, this, nemesis::record);
    }
    Watch watch =
        new ConditionWatcher(condition, cluster, nodes, timeline, operations, nemesis::isOver);
    return (deadlineNanos, onResult) ->
        watch.await(
            clock.toTimeline(deadlineNanos),
            isMet -> {
              if (isMet) {
                nemesis.record(new Entry.ConditionMet(condition.toString()));
              }
              onResult.accept(isMet);
            });
  }

  @Override
  public void skip(Plan.Step step, String reason) {
    for (Fault fault : new Plan(List.of(step), Plan.Ending.DEFAULT).faults()) {
      nemesis.report(nemesis.newEntry(), FaultPhase.MISSED, fault, reason);
    }
  }

  @Override
  public void over() {
    onDone.run();
  }
}
