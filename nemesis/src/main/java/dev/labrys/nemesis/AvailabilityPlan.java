package dev.labrys.nemesis;

import static dev.labrys.nemesis.Target.Role.LEADER;
import static dev.labrys.nemesis.Target.Role.MINORITY_WITHOUT_LEADER;
import static dev.labrys.nemesis.Target.Role.MINORITY_WITH_LEADER;

import dev.labrys.nemesis.Plan.Step;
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

  /// Returns the step that takes a minority with the leader away for a window, if one is allowed.
  public Optional<Step> minorityLoss() {
    return LOSSES.stream()
        .filter(isAllowed)
        .findFirst()
        .map(fault -> inject(fault, windowNanos()).at(startNanos));
  }

  /// Returns a plan with three windows: during the [#minorityLoss], after it, and after a graceful
  /// restart of followers and a pause of the leader.
  ///
  /// @throws UnsupportedOperationException if no minority can be taken away
  public Plan plan() {
    List<Step> steps = new ArrayList<>();
    steps.add(
        minorityLoss()
            .orElseThrow(() ->
                new UnsupportedOperationException(
                    "availability can't be tested, because no node can be killed, isolated or"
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
    Optional.of(FaultKind.PAUSE.on(LEADER))
        .filter(isAllowed)
        .ifPresent(pause -> steps.add(inject(pause, lengthNanos)));
    return new Plan(steps, Plan.Ending.DEFAULT);
  }

  private static Step inject(Fault fault, long nanos) {
    return Step.of(
        new Plan.Task.Inject(fault, new Plan.Length.Drawn(new TimeRange(nanos, nanos)), List.of()));
  }
}
