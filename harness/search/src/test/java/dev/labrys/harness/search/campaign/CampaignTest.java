package dev.labrys.harness.search.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.Judgment;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.SimulatedRun;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.HuntContext;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.engine.spec.KnownFindings;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.report.StoryText;
import dev.labrys.harness.search.hunt.Hunt;
import dev.labrys.harness.search.scenario.ScenarioSwarm;
import dev.labrys.harness.search.scenario.Scenarios;
import dev.labrys.harness.systemfile.SystemUnderTest;
import dev.labrys.history.Seed;
import dev.labrys.synthetic.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The `mutants` benchmark hunts for all planted bugs; these are a few that are found quickly.
final class CampaignTest {
  private static final boolean IS_STRESS_TEST = Boolean.getBoolean("stress");

  @TempDir private Path folder;

  private static ScenarioSwarm swarm(String... options) throws IOException {
    ClusterPlan cluster =
        new ClusterPlan(SystemUnderTest.DEFAULT, Deployment.SIMULATION, 5, Settings.of(options));
    return new ScenarioSwarm(
        cluster, OptionalInt.empty(), Samples.DRIVERS.of(cluster).capabilities());
  }

  private RunExecutor executor(int parallel) throws IOException {
    return new RunExecutor(folder.resolve("runs"), Samples.DRIVERS, swarm().cluster(), parallel);
  }

  private Tally hunt(ScenarioSwarm swarm, int runs, int parallel, boolean failFast)
      throws IOException {
    return new Campaign(executor(parallel))
        .perform(
            PlannedRun.drawnFrom(swarm, new Seed(1)).iterator(),
            Budget.until(Deadline.none())
                .limitedTo(runs)
                .endingWhen(tally -> failFast && tally.hasFound()));
  }

  private static Experiment firstRun(ScenarioSwarm swarm, Finding finding) {
    return PlannedRun.drawnFrom(swarm, new Seed(1))
        .filter(run -> run.id().equals(finding.firstRun()))
        .findFirst()
        .orElseThrow()
        .experiment()
        .get();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "vote-not-persisted",
        "leader-ignores-higher-term",
        "always-resets-election-timer",
        "counts-stale-acks",
        "log-not-persisted",
        "commits-old-terms",
        "omits-leader-no-op",
        "reads-locally",
        "no-request-deduplication"
      })
  @Tag("night-random")
  void findsPlantedBug(String mutant) throws Exception {
    Tally result = hunt(swarm("mutant=" + mutant), 500, 1, true);

    assertThat(result.found()).as("%s", result).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "duplicates-messages", "decrements-next-index"})
  @Tag("gate")
  @Tag("night-random")
  void reportsNoViolationForCorrectRaft(String mutant) throws Exception {
    Tally result =
        hunt(
            mutant.isEmpty() ? swarm() : swarm("mutant=" + mutant),
            IS_STRESS_TEST ? 10_000 : Math.max(20, Tier.cases(60)),
            2,
            false);

    assertThat(result.found()).isEmpty();
    assertThat(CampaignOutcome.of(CampaignGoal.CORRECT, result)).isEqualTo(CampaignOutcome.PASS);
    assertThat(result.runs(RunCategory.VALID)).isGreaterThan(result.runs() * 9 / 10);
  }

  @Test
  @Tag("gate")
  void errorOfTheHarnessEndsAnEndlessCampaignWithoutAPass() throws IOException {
    PlannedRun broken =
        new PlannedRun(
            new RunId(1, "broken", false),
            () -> {
              throw new OutOfMemoryError("heap");
            });
    Stream<PlannedRun> runs =
        Stream.concat(
            PlannedRun.drawnFrom(swarm(), new Seed(1)).limit(2), Stream.generate(() -> broken));

    Tally tally = new Campaign(executor(1)).perform(runs.iterator(), Budget.until(Deadline.none()));

    assertThat(CampaignOutcome.of(CampaignGoal.CORRECT, tally).status())
        .isEqualTo(Status.INCONCLUSIVE);
  }

  @Test
  void runThatIsStuckAtTheDeadlinePreventsAPass() throws IOException {
    Campaign campaign = new Campaign(executor(1));
    Tally finished =
        campaign.perform(
            PlannedRun.drawnFrom(swarm(), new Seed(1)).iterator(),
            Budget.until(Deadline.none()).limitedTo(2));
    RunId last = new RunId(3, "mixed", false);

    Tally brief = finished.plus(campaign.cutShort(last, TimeUnit.SECONDS.toNanos(1)).tally());
    Tally stuck = finished.plus(campaign.cutShort(last, TimeUnit.HOURS.toNanos(1)).tally());

    assertThat(CampaignOutcome.of(CampaignGoal.CORRECT, brief)).isEqualTo(CampaignOutcome.PASS);
    assertThat(CampaignOutcome.of(CampaignGoal.CORRECT, stuck).status())
        .isEqualTo(Status.INCONCLUSIVE);
  }

  static Stream<CheckResult> obstacles() {
    return Stream.of(
        new CheckResult.StatusOnly("register", Status.UNKNOWN, "out of time"),
        CheckResult.StatusOnly.anomaly("replies", "malformed replies", "busy"));
  }

  @ParameterizedTest
  @MethodSource("obstacles")
  void knownViolationHidesNoObstacle(CheckResult obstacle) throws IOException {
    KnownFindings known =
        new KnownFindings("", List.of(KnownFinding.of("apply-order", "", LocalDate.MAX)));
    Experiment run =
        swarm("mutant=applies-twice").draw(Scenarios.named("failover"), 1).toBuilder()
            .huntContext(HuntContext.pinned(known))
            .build();
    RunResult runResult = SimulatedRun.inMemory(run);
    List<CheckResult> checks = List.of(runResult.checkResults().getFirst(), obstacle);

    Tally tally =
        Tally.of(
            new RunId(1, "failover", false),
            run,
            withResults(runResult, checks),
            new Triage(List.of(), (_, _) -> Optional.empty()));

    assertThat(CampaignOutcome.of(CampaignGoal.CORRECT, tally).status())
        .isEqualTo(obstacle.status());
  }

  private static RunResult withResults(RunResult run, List<CheckResult> results) {
    return new RunResult(
        run.record(), new Judgment(results, List.of(), run.check().invariants(), List.of()));
  }

  @Test
  void findingStandsIfItsRunCannotBeSaved() throws IOException {
    Files.writeString(folder.resolve("runs"), "not a directory");

    Tally tally =
        new Hunt(executor(1), ProgressMonitor.NONE, true, Hunt.Shrinking.NONE)
            .perform(
                PlannedRun.drawnFrom(swarm("mutant=applies-twice"), new Seed(1)), Deadline.none());

    assertThat(tally.found()).isNotEmpty().allMatch(finding -> finding.saved().isEmpty());
  }

  @Test
  void everyRunWithoutAVerdictHasItsReasonInTheSummary() throws Exception {
    // Pauses do not depose the leader of a single node.
    ScenarioSwarm pauses =
        new ScenarioSwarm(
            swarm().cluster(), OptionalInt.of(1), Capabilities.none().with(Capability.PAUSE));

    Tally result = hunt(pauses, 10, 1, false);

    assertThat(result.undecided().stream().mapToLong(UndecidedRuns::runs).sum())
        .isPositive()
        .isEqualTo(result.runs() - result.runs(RunCategory.VALID));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("gate")
  void resultIsIndependentOfParallelism(boolean failFast) throws Exception {
    ScenarioSwarm swarm = swarm("mutant=no-fsync");

    Tally alone = hunt(swarm, 20, 1, failFast);

    assertThat(alone.found()).isNotEmpty();
    assertThat(hunt(swarm, 20, 8, failFast)).isEqualTo(alone);
  }

  @Test
  @Tag("night-random")
  void violationIsShrunkToAStory() throws Exception {
    ScenarioSwarm swarm = swarm("mutant=no-fsync");
    Finding found = hunt(swarm, 500, 1, true).found().getFirst();
    Experiment failing = firstRun(swarm, found);
    RunExecutor executor = executor(1);

    Experiment smallest =
        new Shrinker(
                executor,
                failing,
                SimulatedRun.inMemory(failing),
                found.violation().id(),
                Deadline.none())
            .shrink(ProgressMonitor.NONE)
            .orElseThrow();
    Reproduction kept = Reproduction.write(executor, smallest, found.violation());

    assertThat(smallest.nemesis().plan().timedFaults()).hasSizeLessThan(4);
    assertThat(RunResult.of(kept.folder()).conclusion().status()).isEqualTo(Status.INVALID);
    assertThat(StoryText.of(kept.story())).contains("loses power", found.violation().property());

    assertThat(SimulatedRun.inMemory(fixed(smallest)).conclusion().status())
        .isIn(Status.VALID, Status.VACUOUS);
    assertThat(Files.readString(kept.folder().path().resolve("story.txt")))
        .isEqualTo(StoryText.of(kept.story()));
  }

  @Test
  void savedRunNamesWhichOfItsViolationsToWorkOn() throws Exception {
    ScenarioSwarm swarm = swarm("mutant=no-fsync");
    Finding found = hunt(swarm, 500, 1, true).found().getFirst();
    RunFolder saved = executor(1).folder(firstRun(swarm, found));
    RunResult one = RunResult.of(saved);
    ScenarioSwarm other = swarm("mutant=applies-twice");
    RunResult another =
        SimulatedRun.inMemory(firstRun(other, hunt(other, 500, 1, true).found().getFirst()));
    RunResult both =
        withResults(
            one,
            Stream.concat(one.checkResults().stream(), another.checkResults().stream()).toList());
    Violation last = both.violations().getLast();
    assertThat(both.mainViolation(saved)).get().isNotEqualTo(last);

    saved.writeTarget(last.id());

    assertThat(both.mainViolation(saved)).contains(last);
  }

  @Test
  @Tag("gate")
  void onlyTheFirstRepetitionOfAViolationIsKept() throws Exception {
    ScenarioSwarm swarm = swarm("mutant=no-fsync");
    Finding found = hunt(swarm, 500, 1, true).found().getFirst();
    Experiment failing = firstRun(swarm, found);
    RunExecutor executor = executor(1);

    assertThat(executor.repeat(fixed(failing), found.violation().id())).isFalse();
    assertThat(executor.repeat(failing, found.violation().id())).isTrue();
    assertThat(executor.repeat(failing, found.violation().id())).isTrue();
    try (Stream<Path> kept = Files.list(executor.folder(failing).path().getParent())) {
      assertThat(kept).hasSize(1);
    }
  }

  @Test
  void stoppingEndsASimulatedRun() throws Exception {
    Experiment experiment = swarm().draw(Scenarios.named("mixed"), 1);
    RunExecutor executor = executor(1);
    Deadline over = Deadline.none().within(Duration.ZERO);

    assertThatThrownBy(() -> executor.perform(experiment, over, _ -> false))
        .isInstanceOf(CancellationException.class);
  }

  private static Experiment fixed(Experiment run) {
    Settings options = run.cluster().settings().without("mutant");
    return new Experiment(
        run.name(),
        run.seed(),
        run.cluster().with(run.cluster().nodes(), options),
        run.load(),
        run.nemesis());
  }
}
