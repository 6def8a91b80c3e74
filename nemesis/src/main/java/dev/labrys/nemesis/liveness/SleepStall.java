package dev.labrys.nemesis.liveness;

import dev.labrys.cluster.Capabilities;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.fault.FaultOption;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.fault.TimeRange;
import dev.labrys.nemesis.plan.Condition;
import dev.labrys.nemesis.plan.FaultFeasibility;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.nemesis.plan.Plan.Length;
import dev.labrys.nemesis.plan.Plan.Step;
import dev.labrys.nemesis.plan.Plan.Task;
import java.time.Duration;
import java.util.List;

/// The plan of the sleep stall: the leader stalls right after it has replicated a command, and
/// clients stay away until long after the next election.
///
/// A leader commits entries of earlier terms only together with one of its own (Raft §5.4.2).
/// Unless it appends a no-op entry (§8), the command stays uncommitted until the clients return.
/// That is a bug only in a system that claims to tolerate idle periods. See
/// `docs/background/sleep-stall.md`.
///
/// @param length the duration of the stall
/// @param electionTimeout the maximum election timeout of the system
/// @param recovery the time within which the system must recover from a fault
public record SleepStall(
    Cause cause, Duration length, Duration electionTimeout, Duration recovery) {

  /// The length of the original stall, a sleep of 100 ms on a virtual machine.
  public static final Duration ORIGINAL_LENGTH = Duration.ofMillis(1_400);

  /// The number of operations before the stall, which show that a leader is serving.
  private static final int WARM_UP_OPERATIONS = 100;

  /// Why the leader stalls.
  public enum Cause {
    /// The leader's timers fire late. It commits the command, but the heartbeat that would tell the
    /// followers is late.
    LATE_TIMERS,
    /// The leader's process is frozen before the acknowledgments of the followers arrive.
    FROZEN_PROCESS
  }

  /// Returns the plan. It ends by reconnecting the clients, and lets the run end as soon as the
  /// cluster has recovered.
  public Plan plan() {
    Target node = Target.Role.LEADER;
    Step cutClients = inject(FaultKind.CUT_CLIENTS.on(Target.Role.ALL), Length.Until.THE_END);
    Length stalled = new Length.Drawn(exactly(length));
    Step stall =
        switch (cause) {
          case LATE_TIMERS -> inject(FaultKind.STALL_TIMERS.on(node), stalled, cutClients);
          case FROZEN_PROCESS ->
              inject(
                  FaultKind.ISOLATE.on(node).with(FaultOption.DIRECTION, Fault.Direction.INBOUND),
                  Length.Until.DONE,
                  // Long enough to replicate a command, and too short for CheckQuorum.
                  delay(electionTimeout.dividedBy(4)),
                  cutClients,
                  inject(FaultKind.PAUSE.on(node), stalled));
        };
    return new Plan(
        List.of(
            stall.when(new Condition(Condition.Kind.OPERATIONS, WARM_UP_OPERATIONS)),
            delay(idlePeriod())),
        new Plan.Ending(Plan.NEVER, List.of(), Plan.Ending.UNTIL_RECOVERED));
  }

  /// Returns whether a cluster supports all faults of the plan.
  public boolean isSupportedBy(Capabilities capabilities) {
    return FaultFeasibility.unsupported(plan().faults(), capabilities).isEmpty();
  }

  /// Returns a duration of the load that leaves time for the first election, the plan, and the
  /// recovery after it.
  public Duration runTime() {
    return length.plus(idlePeriod()).plus(recovery.multipliedBy(2)).multipliedBy(2);
  }

  /// Returns the time without faults and clients, which exceeds the recovery bound.
  private Duration idlePeriod() {
    return recovery.plus(recovery.dividedBy(2));
  }

  private static Step inject(Fault fault, Length length, Step... during) {
    return Step.of(new Task.Inject(fault, length, List.of(during)));
  }

  private static Step delay(Duration length) {
    return Step.of(new Task.Wait(exactly(length)));
  }

  private static TimeRange exactly(Duration length) {
    return new TimeRange(length.toNanos(), length.toNanos());
  }
}
