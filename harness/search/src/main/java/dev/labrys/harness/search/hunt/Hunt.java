package dev.labrys.harness.search.hunt;

import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.search.campaign.Budget;
import dev.labrys.harness.search.campaign.Campaign;
import dev.labrys.harness.search.campaign.CampaignGoal;
import dev.labrys.harness.search.campaign.Deadline;
import dev.labrys.harness.search.campaign.Finding;
import dev.labrys.harness.search.campaign.FindingSaver;
import dev.labrys.harness.search.campaign.PlannedRun;
import dev.labrys.harness.search.campaign.ProgressMonitor;
import dev.labrys.harness.search.campaign.RunExecutor;
import dev.labrys.harness.search.campaign.SuspectFunctionFinder;
import dev.labrys.harness.search.campaign.Tally;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A campaign of random runs that saves each finding at once, and shrinks them at the end.
///
/// @param failFast whether to stop at the first new finding
public record Hunt(
    RunExecutor executor,
    ProgressMonitor monitor,
    boolean failFast,
    Shrinking shrinking,
    Optional<SuspectFunctionFinder> hints) {
  public Hunt(
      RunExecutor executor, ProgressMonitor monitor, boolean failFast, Shrinking shrinking) {
    this(executor, monitor, failFast, shrinking, Optional.empty());
  }

  /// The budget for shrinking.
  ///
  /// @param time the time for all findings; empty for results that don't depend on the clock
  /// @param runs the number of runs for each finding
  public record Shrinking(Optional<Duration> time, long runs) {
    public static final Shrinking NONE = new Shrinking(Optional.of(Duration.ZERO), 0);

    private static final Duration TIME_PER_FINDING = Duration.ofSeconds(30);

    private Optional<Duration> timeFor(List<Finding> findings) {
      return time.map(
          max -> Collections.min(List.of(max, TIME_PER_FINDING.multipliedBy(findings.size()))));
    }
  }

  /// Searches until only the time for shrinking the findings is left, and then shrinks them.
  public Tally perform(Stream<PlannedRun> runs, Deadline deadline) throws IOException {
    return perform(runs, Optional.empty(), deadline);
  }

  /// Like [#perform(Stream, Deadline)], for runs that repeat an earlier finding.
  ///
  /// @param original the plan from which some of the runs were shrunk. It is saved with each
  ///   finding, because the test of a fix needs it.
  public Tally perform(Stream<PlannedRun> runs, Optional<Experiment> original, Deadline deadline)
      throws IOException {
    Campaign campaign = new Campaign(executor);
    FindingSaver saved = new FindingSaver(campaign, monitor);
    Deadline lastStart =
        deadline.or(() ->
            shrinking
                .timeFor(unexplained(campaign.tally().found()))
                .filter(reserve -> reserve.compareTo(deadline.remaining()) >= 0)
                .isPresent());
    Budget budget =
        Budget.until(deadline)
            .startingBefore(lastStart)
            .endingWhen(tally -> failFast && tally.hasFound());
    List<Finding> found;
    try (Closeable _ = monitor.show(campaign::status)) {
      found =
          campaign
              .perform(runs.iterator(), budget, finding -> saved.save(finding, deadline))
              .found();
    }
    original.ifPresent(plan -> found.forEach(finding -> campaign.addExample(finding, plan)));
    List<Finding> unexplained = unexplained(found);
    if (!shrinking.equals(Shrinking.NONE)) {
      unexplained.forEach(finding -> saved.repeatWithoutFaults(finding, deadline));
    }
    Deadline end = shrinking.timeFor(unexplained).map(deadline::within).orElse(deadline);
    long left = unexplained.size();
    for (Finding finding : unexplained) {
      saved.shrink(finding, end.within(end.remaining().dividedBy(left--)), shrinking.runs());
    }
    if (hints.isPresent()) {
      try (Closeable _ = monitor.show(() -> "comparing the code that ran with passing runs")) {
        unexplained.forEach(finding -> saved.addHints(finding, hints.get(), deadline));
      }
    }
    return saved.finish(CampaignGoal.CORRECT);
  }

  private static List<Finding> unexplained(List<Finding> findings) {
    return findings.stream().filter(finding -> finding.labels().cause().isEmpty()).toList();
  }
}
