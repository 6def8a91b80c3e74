package dev.labrys.nemesis.plan;

import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.Target;
import java.util.Map;
import java.util.function.Consumer;

/// The clock, fault injector and condition watcher against which a plan runs.
public interface PlanEnvironment {

  long nowNanos();

  /// Runs `task` at `timeNanos`, after all tasks already scheduled for that time.
  void at(long timeNanos, Runnable task);

  /// Returns whether random faults of several kinds may be in force at the same time.
  default boolean allowsOverlap() {
    return true;
  }

  /// Runs `task` once the cluster can take another fault. The time of the plan stands still until
  /// then.
  default void whenReady(Runnable task) {
    task.run();
  }

  /// Injects a fault.
  ///
  /// @return the ID of the fault, for [#end]
  ///
  /// @param plannedNanos the time for which it was planned, and from which its end is computed
  int begin(Fault fault, long plannedNanos);

  /// Heals an injected fault.
  void end(int number);

  /// Runs `task` once an upgrade or a downgrade has ended.
  default void afterRollout(int number, Runnable task) {
    task.run();
  }

  /// Returns a watch for a condition.
  Watch watch(Condition condition);

  /// Waits for a condition.
  interface Watch {

    /// Waits until the condition holds.
    ///
    /// @param deadlineNanos the time at which to stop waiting
    /// @param onDone receives whether the condition held
    void await(long deadlineNanos, Consumer<Boolean> onDone);

    /// Returns the nodes that `actor` and `peer` stand for since the condition last held, if it
    /// names any.
    default Map<Target, Target> bindings() {
      return Map.of();
    }
  }

  /// Records that a step was skipped.
  void skip(Plan.Step step, String reason);

  /// Called when the plan has finished.
  void over();
}
