package dev.labrys.nemesis;

import dev.labrys.cluster.Cluster;
import dev.labrys.history.record.Entry;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.plan.Condition;
import dev.labrys.nemesis.plan.PlanEnvironment;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Waits for a step or a situation of a simulated cluster, which needs no polling.
final class StepWatcher implements PlanEnvironment.Watch {
  private final Condition condition;
  private final Cluster cluster;
  private final PlanEnvironment environment;
  private final Consumer<Entry> recorder;
  private Map<Target, Target> bindings = Map.of();

  StepWatcher(
      Condition condition, Cluster cluster, PlanEnvironment environment, Consumer<Entry> recorder) {
    this.condition = condition;
    this.cluster = cluster;
    this.environment = environment;
    this.recorder = recorder;
  }

  @Override
  public void await(long deadlineNanos, Consumer<Boolean> onDone) {
    AtomicBoolean isDone = new AtomicBoolean();
    cluster.afterNext(
        condition.situation(),
        (actor, peer) ->
            environment.at(
                environment.nowNanos(),
                () -> {
                  if (!isDone.getAndSet(true)) {
                    bindings =
                        Map.of(
                            Target.Role.ACTOR,
                            Target.of(List.of(actor)),
                            Target.Role.PEER,
                            Target.of(List.of(peer)));
                    recorder.accept(new Entry.ConditionMet(condition.toString()));
                    onDone.accept(true);
                  }
                }));
    environment.at(
        deadlineNanos,
        () -> {
          if (!isDone.getAndSet(true)) {
            onDone.accept(false);
          }
        });
  }

  @Override
  public Map<Target, Target> bindings() {
    return bindings;
  }
}
