package dev.labrys.nemesis.liveness;

import static dev.labrys.nemesis.fault.Target.Role.LEADER;
import static dev.labrys.nemesis.fault.Target.Role.MINORITY_WITHOUT_LEADER;
import static dev.labrys.nemesis.fault.Target.Role.MINORITY_WITH_LEADER;

import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.fault.TimeRange;
import dev.labrys.nemesis.plan.Condition;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.nemesis.plan.Plan.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Steps that leave a healthy majority alone for longer than the recovery bound. Random faults
/// follow each other too quickly to show whether a cluster stays available.
///
/// @param startNanos a time by which the cluster has a leader, and has served some requests
/// @param isAllowed whether a fault is possible, and the system tolerates it
public record AvailabilityPlan(
    long startNanos, Duration electionTimeout, Duration recovery, Predicate<Fault> isAllowed) {
  /// The ways to take a minority away, the preferred one first.
  public static final List<Fault> LOSSES =
      Stream.of(FaultKind.KILL, FaultKind.ISOLATE, FaultKind.PAUSE)
          .map(kind -> kind.on(MINORITY_WITH_LEADER))
          .toList();

  private static final Condition HEALED = new Condition(Condition.Kind.HEALED, 1);

  /// Returns the length of a window, with a margin for noticing that a node is down or back.
  public long windowNanos() {
    return recovery.toNanos() / 5 * 6;
  }

  /// Returns a step that takes a minority with the leader away for a window, if one is allowed. It
  /// prefers a pause, because nodes that fall silent are harder to notice than closed connections.
  public Optional<Step> minorityLoss() {
    return firstAllowed(
            Stream.concat(Stream.of(FaultKind.PAUSE.on(MINORITY_WITH_LEADER)), LOSSES.stream()))
        .map(step -> step.at(startNanos));
  }

  private Optional<Step> firstAllowed(Stream<Fault> faults) {
    return faults.filter(isAllowed).findFirst().map(fault -> inject(fault, windowNanos()));
  }

  /// Returns a plan with four windows: while a minority with the leader is down, after its restart,
  /// while the leader is silent, and after that. Followers also restart gracefully in between.
  ///
  /// @throws UnsupportedOperationException if no minority can be taken away
  public Plan plan() {
    List<Step> steps = new ArrayList<>();
    steps.add(
        firstAllowed(LOSSES.stream())
            .map(step -> step.at(startNanos))
            .orElseThrow(() ->
                new UnsupportedOperationException(
                    "availability can't be tested, because no node can be kept down, isolated or"
                        + " paused")));
    steps.add(
        Step.of(new Plan.Task.Wait(new TimeRange(windowNanos(), windowNanos()))).when(HEALED));
    long lengthNanos =
        Math.max(2 * electionTimeout.toNanos(), SleepStall.ORIGINAL_LENGTH.toNanos());
    Optional.of(FaultKind.STOP.on(MINORITY_WITHOUT_LEADER))
        .filter(isAllowed)
        .ifPresent(stop -> steps.add(inject(stop, electionTimeout.toNanos() / 10)));
    // A node that returns may depose the leader.
    steps.add(Step.of(new Plan.Task.Wait(new TimeRange(lengthNanos, lengthNanos))).when(HEALED));
    firstAllowed(Stream.of(FaultKind.PAUSE.on(LEADER), FaultKind.ISOLATE.on(LEADER)))
        .ifPresent(steps::add);
    return new Plan(steps, Plan.Ending.DEFAULT);
  }

  private static Step inject(Fault fault, long nanos) {
    return Step.of(
        new Plan.Task.Inject(fault, new Plan.Length.Drawn(new TimeRange(nanos, nanos)), List.of()));
  }
}
