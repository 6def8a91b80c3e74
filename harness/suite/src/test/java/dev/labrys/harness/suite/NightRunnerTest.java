package dev.labrys.harness.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.checker.Status;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.store.RunStore;
import dev.labrys.harness.search.campaign.CampaignOutcome;
import dev.labrys.harness.search.campaign.Deadline;
import dev.labrys.harness.search.campaign.GrayFailureSurvival;
import dev.labrys.harness.search.campaign.ProgressMonitor;
import dev.labrys.harness.search.campaign.RunCategory;
import dev.labrys.harness.search.campaign.RunExecutor;
import dev.labrys.harness.suite.results.Results;
import dev.labrys.history.Seed;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
@Tag("gate")
final class NightRunnerTest {
  private static final String TEXT =
      """
      suite: sample
      time: 5s
      deploy: simulation
      canaries: no
      systems: [labrys-raft]
      workloads: [register]
      faults: ["kill:target=leader,duration=1s", "pause:target=leader,duration=1s"]
      """;

  @TempDir private Path out;

  private NightRunner night(
      String text, Optional<Duration> budget, int parallel, ProgressMonitor monitor)
      throws IOException {
    return new NightRunner(
        Suite.parse(out.resolve("sample.yaml"), text),
        new NightRunner.Options(out, out, Optional.empty(), budget, parallel, true),
        new Seed(1),
        Samples.DRIVERS,
        monitor);
  }

  @Test
  void nightWithoutTimeDoesNotPass() throws IOException {
    Results results =
        night(TEXT, Optional.of(Duration.ZERO), 1, ProgressMonitor.NONE).perform(Deadline.none());

    assertThat(results.status()).isEqualTo(Status.VACUOUS);
  }

  @Test
  void columnWithoutFaultsPasses() throws IOException {
    String text = TEXT.replaceAll("faults: .*", "availability: no\nfaults: [none]");

    Results results =
        night(text, Optional.empty(), 1, ProgressMonitor.NONE).perform(Deadline.none());

    assertThat(results.verdict()).isEqualTo(CampaignOutcome.PASS);
  }

  @Test
  void runDeposesALeaderThatChanceHasSpared() throws IOException {
    String text =
        TEXT.replaceAll("faults: .*", "faults: ['pause:target=one,interval=1s,duration=1ms']");

    Results results =
        night(text, Optional.empty(), 1, ProgressMonitor.NONE).perform(Deadline.none());

    assertThat(results.total().runs(RunCategory.VACUOUS)).isZero();
    assertThat(results.verdict()).isEqualTo(CampaignOutcome.PASS);
  }

  @Test
  void outageWithoutAPromiseFailsTheNightOnlyByALimit() throws IOException {
    String text =
        TEXT.replaceAll("faults: .*", "availability: no\nfaults: [leader-disk-stall, bridge]");
    String system = "{system: labrys-raft, set: {check-quorum: false}}";
    NightRunner first =
        night(text.replace("labrys-raft", system), Optional.empty(), 1, ProgressMonitor.NONE);

    Results results = first.perform(Deadline.none());

    assertThat(results.verdict()).isEqualTo(CampaignOutcome.PASS);
    assertThat(results.tests())
        .singleElement()
        .satisfies(part ->
            assertThat(part.tally().statistics().survivals())
                .allMatch(GrayFailureSurvival::wasDown)
                .isNotEmpty());
    String limited = text.replace("labrys-raft", system) + "max-outage: {leader-disk-stall: 3s}";
    assertThat(
            night(limited, Optional.empty(), 1, ProgressMonitor.NONE)
                .perform(Deadline.none())
                .status())
        .isEqualTo(Status.INVALID);
  }

  @Test
  void resumesAnInterruptedNight() throws IOException {
    Deadline deadline = Deadline.none();
    ProgressMonitor interrupter =
        new ProgressMonitor() {
          @Override
          public void log(String message) {
            deadline.interrupt();
          }
        };
    NightRunner first = night(TEXT, Optional.empty(), 1, interrupter);

    Results interrupted = first.perform(deadline);
    NightRunner second = night(TEXT, Optional.empty(), 2, ProgressMonitor.NONE);
    Results resumed = second.perform(Deadline.none());

    assertThat(interrupted.status()).isEqualTo(Status.INCONCLUSIVE);
    assertThat(interrupted.total().runs()).isEqualTo(1);
    assertThat(second.folder()).isEqualTo(first.folder());
    assertThat(resumed.verdict()).isEqualTo(CampaignOutcome.PASS);
    assertThat(resumed.parts().getFirst().tally().runs()).isEqualTo(2);
  }

  @Test
  void resultsThatCannotBeSavedAreAnError() throws IOException {
    NightRunner night = night(TEXT, Optional.empty(), 1, ProgressMonitor.NONE);
    Files.createDirectories(night.folder().path().resolve(Results.FILE).resolve("obstacle"));

    assertThatThrownBy(() -> night.perform(Deadline.none())).isInstanceOf(IOException.class);
  }

  @Test
  void nightKeepsItsVerdictIfItsResultsCanNoLongerBeSaved() throws IOException {
    List<Path> results = new ArrayList<>();
    ProgressMonitor saboteur =
        new ProgressMonitor() {
          @Override
          public void log(String message) {
            File file = results.getFirst().toFile();
            boolean _ = file.delete() && new File(file, "obstacle").mkdirs();
          }
        };
    NightRunner night = night(TEXT, Optional.empty(), 1, saboteur);
    results.add(night.folder().path().resolve(Results.FILE));

    assertThat(night.perform(Deadline.none()).verdict()).isEqualTo(CampaignOutcome.PASS);
    assertThat(results.getFirst()).isDirectory();
  }

  @Test
  void concurrentTurnsHaveDifferentSeeds() throws Exception {
    Suite suite =
        Suite.parse(
            out.resolve("sample.yaml"),
            TEXT.replace("labrys-raft", "{system: labrys-raft, set: {mutant: applies-twice}}"));
    MatrixCell cell = suite.cells().getFirst();
    CellCampaign run =
        new CellCampaign(
            suite,
            cell,
            new Seed(1),
            Optional.empty(),
            new RunExecutor(out, Samples.DRIVERS, cell.cluster(), 1),
            ProgressMonitor.NONE);
    Callable<Void> turn =
        () -> {
          run.perform(0, Deadline.none(), finding -> run.save(finding, Deadline.none()));
          return null;
        };

    try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
      threads.invokeAll(Collections.nCopies(8, turn)).forEach(Future::resultNow);
    }
    run.finish();

    assertThat(RunStore.list(out)).hasSize(1);
    assertThat(RunStore.list(out).getFirst().readOthers())
        .map(Experiment::seed)
        .hasSize(7)
        .doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @CsvSource({"violation, VALID", "[apply-order], VALID", "[election-safety], INCONCLUSIVE"})
  void expectedViolationMustBeTheNamedOne(String expected, Status status) throws IOException {
    String text =
        TEXT.replace(
            "labrys-raft",
            "{system: labrys-raft, set: {mutant: applies-twice}, expect: %s}".formatted(expected));

    assertThat(
            night(text, Optional.empty(), 1, ProgressMonitor.NONE)
                .perform(Deadline.none())
                .status())
        .isEqualTo(status);
  }
}
