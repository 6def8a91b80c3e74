package dev.labrys.harness.suite;

import dev.labrys.checker.run.raft.Invariant;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.RegressionTest;
import dev.labrys.harness.search.campaign.CampaignGoal;
import dev.labrys.harness.search.campaign.CampaignOutcome;
import dev.labrys.harness.search.campaign.Deadline;
import dev.labrys.harness.search.campaign.Finding;
import dev.labrys.harness.search.campaign.PlannedRun;
import dev.labrys.harness.search.campaign.ProgressMonitor;
import dev.labrys.harness.search.campaign.RunCategory;
import dev.labrys.harness.search.campaign.RunExecutor;
import dev.labrys.harness.search.campaign.Tally;
import dev.labrys.harness.search.hunt.Hunt;
import dev.labrys.harness.suite.results.CampaignOrigin;
import dev.labrys.harness.suite.results.CampaignScope;
import dev.labrys.harness.suite.results.Results;
import dev.labrys.history.Seed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Tests whether a finding still occurs. One run can't show that: any change of the code shifts the
/// schedule, and may make a run pass by chance.
///
/// @param saved the runs that showed the finding
/// @param plans the saved runs to repeat with new seeds
/// @param seeds the number of new seeds, which the plans share
/// @param invariant the invariant that the finding violated, which must be checked for a pass
/// @param test the regression test that they come from, which stops at its first failure
public record Retest(
    List<Experiment> saved,
    List<Experiment> plans,
    int seeds,
    Optional<Invariant> invariant,
    Optional<RegressionTest> test) {
  private static final String SAVED = "saved runs";
  private static final String NEW_SEEDS = "new seeds";

  /// Returns the test of a fix for a saved run. If that is shrunk, it shares the new seeds with its
  /// original, which can provide the evidence for a pass.
  ///
  /// @param others the other runs of its finding
  public static Retest ofFix(
      Experiment run, List<Experiment> others, int seeds, Optional<Invariant> invariant) {
    return new Retest(
        Stream.concat(Stream.of(run), others.stream()).distinct().toList(),
        Stream.concat(Stream.of(run), original(run, others).stream()).toList(),
        seeds,
        invariant,
        Optional.empty());
  }

  /// If `run` is shrunk, returns the first of `others` that is not.
  public static Optional<Experiment> original(Experiment run, List<Experiment> others) {
    return others.stream().filter(other -> run.isShrunk() && !other.isShrunk()).findFirst();
  }

  public Results perform(RunExecutor executor, Deadline deadline, ProgressMonitor monitor)
      throws IOException {
    Stream<PlannedRun> runs =
        Stream.concat(
            IntStream.range(0, saved.size())
                .mapToObj(i -> PlannedRun.of(i + 1L, SAVED, saved.get(i))),
            PlannedRun.withNewSeeds(
                    plans, new Seed(plans.getFirst().seed()), NEW_SEEDS, saved.size() + 1L)
                .limit(seeds));
    Tally tally =
        new Hunt(executor, monitor, test.isPresent(), Hunt.Shrinking.NONE)
            .perform(runs, original(plans.getFirst(), plans), deadline);
    tally = invariant.map(tally::expecting).orElse(tally);
    for (Finding finding : tally.findings()) {
      if (!finding.isNew() && isTarget(finding)) {
        tally =
            tally.withProblem(
                "the test's own finding occurred, but is accepted by "
                    + finding.labels().known().orElseThrow());
      }
    }
    Experiment first = saved.getFirst();
    if (test.isPresent() && first.cluster().tested().fallsBackToStub()) {
      tally =
          tally.withProblem(
              "without the patched JDK, the seeds of this test may miss its bug; use JDK 25, or set"
                  + " 'driver: binary' and keep the test again");
    }

    return Results.of(
        origin(), Optional.empty(), CampaignScope.of(executor, notes(tally)), tally, deadline);
  }

  public CampaignOrigin origin() {
    Experiment first = saved.getFirst();
    return CampaignOrigin.of(
        CampaignOrigin.Kind.TEST,
        first.cluster().tested().name(),
        "",
        List.of(),
        first.huntContext().known().entries());
  }

  /// Returns whether the regression test has failed with the finding for which it was written.
  public boolean hasFoundTarget(Results results) {
    return results.parts().stream()
        .flatMap(part -> part.tally().found().stream())
        .anyMatch(this::isTarget);
  }

  private boolean isTarget(Finding finding) {
    return test.filter(each -> each.isFor(finding.violation(), finding.labels().cause()))
        .isPresent();
  }

  private List<String> notes(Tally tally) {
    List<String> notes = new ArrayList<>();
    for (String group : List.of(SAVED, NEW_SEEDS)) {
      long runs = tally.runs(count -> count.group().equals(group));
      if (runs > 0) {
        notes.add(
            "%s: %d of %d fail"
                .formatted(
                    group,
                    tally.runs(count ->
                        count.group().equals(group) && count.outcome() == RunCategory.INVALID),
                    runs));
      }
    }
    if (test.isPresent() && CampaignOutcome.of(CampaignGoal.CORRECT, tally).passes()) {
      // A shrunk plan can show its bug even though it is too small to be valid.
      long clean =
          tally.runs(count ->
              count.group().equals(NEW_SEEDS)
                  && (count.outcome() == RunCategory.VALID
                      || (count.isProbe() && count.outcome() == RunCategory.VACUOUS)));
      notes.add(
          "when this test was written, " + test.get().measured().describe(Math.toIntExact(clean)));
    }
    if (test.isPresent() && tally.hasFound() && tally.found().stream().noneMatch(this::isTarget)) {
      notes.add(0, "this test was written for another finding: " + test.get().description());
      notes.add(
          1,
          "if this one is another bug, "
              + RegressionTest.howToAccept(tally.found().getFirst().knownEntry()));
    }
    return notes;
  }
}
