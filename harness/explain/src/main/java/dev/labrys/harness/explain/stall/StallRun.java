package dev.labrys.harness.explain.stall;

import dev.labrys.checker.result.Violation;
import dev.labrys.cluster.Client;
import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.Experiment.NemesisPlan;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.explain.ReportWriter;
import dev.labrys.harness.report.RunReport;
import dev.labrys.harness.report.StallPage;
import dev.labrys.harness.systemfile.SystemUnderTest;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.Tolerance;
import dev.labrys.nemesis.liveness.SleepStall;
import java.io.IOException;
import java.util.List;

/// A completed run of the sleep stall.
public record StallRun(
    ClusterPlan cluster,
    SleepStall stall,
    RunFolder folder,
    RunReport report,
    StallTimeline timeline) {

  /// Returns the experiment that runs `stall` on `cluster`.
  ///
  /// @param attempt the number of earlier runs, which selects the seed
  public static Experiment experiment(ClusterPlan cluster, SleepStall stall, int attempt) {
    SystemUnderTest tested = cluster.tested();

    return Experiment.builder(cluster)
        .name("sleep-stall")
        .seed(attempt + 1L)
        // A command must be in flight, and none may wait at a follower to be forwarded later.
        .workload(
            cluster.operations().hasKeyValue() ? "register:reads=10" : tested.defaultWorkload())
        .routing(Client.Routing.LEADER)
        .lightLoad()
        .time(stall.runTime())
        .nemesis(new NemesisPlan(stall.plan(), stall.recovery(), Experiment.Demand.IDLE_PERIODS))
        .build();
  }

  /// Performs `run`, whose experiment runs `stall` on `cluster`.
  public static StallRun perform(Run run, ClusterPlan cluster, SleepStall stall)
      throws IOException {
    RunResult result = run.perform();
    RunReport report = ReportWriter.write(run.folder(), result);
    StallTimeline timeline =
        new StallTimeline(
            cluster.nodeNames(), report.faults(), result.record().events().all(Entry.Polled.class));
    return new StallRun(cluster, stall, run.folder(), report, timeline);
  }

  public StallOutcome outcome() {
    StallOutcome outcome = StallOutcome.of(timeline);
    // Only the rule of liveness proves a stall. A leader may have had no processor time, for
    // example.
    return outcome instanceof StallOutcome.Stalled
            && report.violations().stream()
                .noneMatch(violation -> violation.kind() == Violation.Kind.STUCK_REPLICA)
        ? new StallOutcome.Untested(
            "an entry stayed uncommitted, but that was not proven to violate liveness: "
                + report.conclusion().reasons().getFirst())
        : outcome;
  }

  /// Returns this run as a part of a page in a sibling of its folder.
  public StallPage.Case toCase(String title, String remark) {
    String outcome = StallText.describe(outcome());
    return new StallPage.Case(
        title,
        Character.toUpperCase(outcome.charAt(0))
            + outcome.substring(1)
            + "."
            + remark
            + " This ran on %s (%s)."
                .formatted(cluster.label(cluster.settings()), cluster.deploymentText()),
        outcome() instanceof StallOutcome.Stalled,
        "../" + folder.name() + "/" + folder.report().getFileName(),
        timeline.chart());
  }

  /// Returns the violations, except for the stall itself if the system does not claim to tolerate
  /// idle periods and recovered when the clients returned.
  public List<Violation> bugs() {
    boolean isExpected =
        outcome() instanceof StallOutcome.Stalled stalled
            && stalled.followUpNanos().isPresent()
            && !cluster.tolerances().contains(Tolerance.IDLE_PERIODS);
    return report.violations().stream()
        .filter(violation -> !isExpected || violation.kind() != Violation.Kind.STUCK_REPLICA)
        .toList();
  }

  /// Returns whether another attempt is unnecessary. If the stall outlasts the election timeout,
  /// the stalled node keeps the leadership only by chance.
  public boolean isConclusive() {
    return timeline.lacksIndexes()
        || switch (outcome()) {
          case StallOutcome.Stalled _, StallOutcome.Committed _ -> true;
          case StallOutcome.SameLeader _ -> stall.length().compareTo(stall.electionTimeout()) <= 0;
          case StallOutcome.Untested _ -> false;
        };
  }
}
