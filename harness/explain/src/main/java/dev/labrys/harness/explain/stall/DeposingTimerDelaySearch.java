package dev.labrys.harness.explain.stall;

import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.ExperimentBuilder;
import dev.labrys.harness.report.Seconds;
import dev.labrys.harness.systemfile.settings.TestSettings;
import dev.labrys.history.record.NodePeriod;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunEvents;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.fault.TimeRange;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.nemesis.plan.Plan.Step;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// The search for the shortest delay of its timers that costs a leader its office. One run stalls
/// them for longer and longer, without clients, whose requests would take the place of the
/// heartbeats.
public final class DeposingTimerDelaySearch {
  private static final int STEPS = 12;
  private static final double GROWTH = 1.3;

  private DeposingTimerDelaySearch() {}

  /// Returns the run, whose longest stall lasts for two election timeouts.
  public static Experiment experiment(ClusterPlan cluster) {
    long electionNanos = cluster.electionTimeout().toNanos();
    List<Step> stalls = new ArrayList<>();
    for (int step = STEPS - 1; step >= 0; step--) {
      long nanos =
          Duration.ofNanos((long) (2 * electionNanos / Math.pow(GROWTH, step)))
              .truncatedTo(ChronoUnit.MILLIS)
              .toNanos();
      stalls.add(Step.of(new Plan.Task.Wait(new TimeRange(electionNanos, electionNanos))));
      stalls.add(
          Step.of(
              new Plan.Task.Inject(
                  FaultKind.STALL_TIMERS.on(Target.Role.LEADER),
                  new Plan.Length.Drawn(new TimeRange(nanos, nanos)),
                  List.of())));
    }
    Duration recovery = cluster.recovery(TestSettings.NONE);
    Step idle =
        Step.of(
                new Plan.Task.Inject(
                    FaultKind.CUT_CLIENTS.on(Target.Role.ALL), Plan.Length.Until.DONE, stalls))
            .at(cluster.availabilityPlan(recovery, _ -> true).startNanos());
    ExperimentBuilder builder =
        Experiment.builder(cluster)
            .name("late-timers")
            .seed(1)
            .lightLoad()
            .nemesis(
                new Experiment.NemesisPlan(
                    new Plan(
                        List.of(idle),
                        new Plan.Ending(Plan.NEVER, List.of(), Plan.Ending.UNTIL_RECOVERED)),
                    recovery));
    return builder.time(builder.build().timeForPlan().plusSeconds(1)).build();
  }

  /// Says what the run has shown, and how late this machine was meanwhile.
  ///
  /// @param worstStallNanos the longest stall of this machine; empty in a simulation
  public static String describe(RunEvents events, OptionalLong worstStallNanos) {
    List<RecordedFault> stalls =
        events.faults().stream()
            .filter(fault ->
                fault.outcome() == RecordedFault.Outcome.HEALED && fault.fault().links().isEmpty())
            .toList();
    if (stalls.isEmpty()) {
      return "The leader's timers could not be delayed.";
    }
    String result =
        stalls.stream()
            .filter(stall -> hasDeposed(events, stall))
            .findFirst()
            .map(stall -> "A timer that is %s late deposes the leader".formatted(length(stall)))
            .orElse(
                "Timers that were up to %s late did not depose the leader"
                    .formatted(length(stalls.getLast())));
    return worstStallNanos.isEmpty()
        ? result + "."
        : "%s; this machine's worst stall was %s."
            .formatted(result, Seconds.format(worstStallNanos.getAsLong(), 2));
  }

  private static String length(RecordedFault stall) {
    return Seconds.format(stall.healedNanos() - stall.activeNanos(), 2);
  }

  /// An election that began during the stall may end, or be noticed, a little later.
  private static boolean hasDeposed(RunEvents events, RecordedFault stall) {
    Optional<NodePeriod> before = leaderAt(events, stall.startNanos());
    Optional<NodePeriod> after =
        leaderAt(events, stall.healedNanos() + events.setup().electionNanos() / 2);
    return before.isPresent()
        && after.isPresent()
        && (after.get().term() > before.get().term()
            || !after.get().node().equals(before.get().node()));
  }

  /// Returns the latest leader by a time. A system may report no terms.
  private static Optional<NodePeriod> leaderAt(RunEvents events, long nanos) {
    return events.leaderships().stream()
        .filter(period -> period.interval().fromNanos() <= nanos)
        .max(
            Comparator.comparingLong(NodePeriod::term)
                .thenComparingLong(period -> period.interval().fromNanos()));
  }
}
