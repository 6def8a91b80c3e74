package dev.labrys.harness.suite.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.coverage.Coverage;
import dev.labrys.checker.run.coverage.CoverageEvidence;
import dev.labrys.checker.run.coverage.CrashPointCoverage;
import dev.labrys.cluster.Deployment;
import dev.labrys.harness.report.Summary;
import dev.labrys.harness.report.Summary.Novelty;
import dev.labrys.harness.report.SummaryText;
import dev.labrys.harness.report.TerminalLayout;
import dev.labrys.harness.search.campaign.CampaignGoal;
import dev.labrys.harness.search.campaign.Performance;
import dev.labrys.harness.search.campaign.ProgressMonitor;
import dev.labrys.harness.search.campaign.Shard;
import dev.labrys.harness.search.campaign.Statistics;
import dev.labrys.harness.search.campaign.Tallies;
import dev.labrys.harness.search.campaign.Tally;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the reports on generated nights.
final class SummaryTest {
  private static final Instant FIRST = Instant.parse("2026-12-20T02:00:00Z");
  private static final CampaignOrigin ORIGIN =
      CampaignOrigin.of(CampaignOrigin.Kind.SUITE, "sample", "", List.of(), List.of());

  @TempDir private Path out;

  private static Results night(int day, Optional<Shard> shard, boolean isFinished, Tally tally) {
    Part part =
        new Part(
            shard.map(Shard::number).orElse(1),
            new Part.Label("raft", "3 nodes", "register", "kill"),
            CampaignGoal.CORRECT,
            new CampaignScope(
                Deployment.PROCESSES, List.of(), List.of(), List.of(), List.of(), Optional.empty()),
            tally);
    return Results.of(
        ORIGIN,
        new Night("sample.yaml", FIRST.plus(Duration.ofDays(day)).toEpochMilli(), 0),
        shard,
        isFinished,
        List.of(part));
  }

  private static Tally violating(String version, String... properties) {
    return Tallies.of(
        Status.INVALID,
        version,
        Stream.of(properties)
            .map(name -> Tallies.violation(name, Violation.Kind.INVARIANT))
            .toArray(Violation[]::new));
  }

  /// Saves a night for each tally, and returns the summary of the last.
  private Summary summarize(Tally... tallies) throws IOException {
    List<Summary> summaries = new ArrayList<>();
    for (Tally tally : tallies) {
      Nights earlier = Nights.read(out, ORIGIN.name(), ProgressMonitor.NONE);
      Results results = night(earlier.all().size(), Optional.empty(), true, tally);
      ResultsFolder folder = ResultsFolder.create(out, ORIGIN);
      folder.write(results, earlier, Map.of(), false);
      summaries.add(new Summarizer(results, earlier, folder, UnaryOperator.identity()).summary());
    }
    return summaries.getLast();
  }

  private Path write(Results results) throws IOException {
    ResultsFolder folder = ResultsFolder.create(out, ORIGIN);
    folder.write(results, Nights.NONE, Map.of(), !results.isFinished());
    return folder.path();
  }

  @Test
  void comparesFindingsWithEarlierNights() throws IOException {
    Summary summary =
        summarize(violating("1", "B", "A"), violating("1", "A"), violating("1", "A", "B", "C"));

    assertThat(summary.findings())
        .extracting(Summary.Item::novelty, each -> each.story().violation().property())
        .containsExactly(
            tuple(Novelty.NEW, "C"), tuple(Novelty.RETURNED, "B"), tuple(Novelty.AGAIN, "A"));
  }

  @Test
  void findingIsNewIfOnlyOneThatResemblesAReportHadItsSymptom() throws IOException {
    Tally similar = Tallies.similarTo(violating("1", "A"), "#1");

    assertThat(summarize(similar, similar.plus(violating("1", "A"))).findings())
        .map(Summary.Item::novelty)
        .containsExactly(Novelty.NEW, Novelty.AGAIN);
  }

  @Test
  void findingRecursIfItSharesOneOfItsReports() throws IOException {
    Tally before = Tallies.similarTo(violating("1", "A"), "#1");

    assertThat(summarize(before, Tallies.similarTo(violating("1", "A"), "#1", "#2")).findings())
        .map(Summary.Item::novelty)
        .containsExactly(Novelty.AGAIN);
  }

  @Test
  void findingIsNotReproducedOnlyIfItsCombinationPasses() throws IOException {
    assertThat(summarize(violating("1", "A"), Tallies.of(Status.VACUOUS, "1")).findings())
        .isEmpty();
    assertThat(summarize(violating("1", "A"), Tallies.of(Status.VALID, "1")).findings())
        .map(Summary.Item::novelty)
        .containsExactly(Novelty.NOT_REPRODUCED);
  }

  @Test
  void namesTheVersionsBetweenWhichAFindingAppeared() throws IOException {
    Summary summary =
        summarize(
            Tallies.of(Status.VALID, "1.0"),
            Tallies.of(Status.VALID, "1.1"),
            Tallies.of(Status.INCONCLUSIVE, "1.2"),
            violating("1.3", "A"),
            violating("1.4", "A"));

    assertThat(summary.findings().getFirst().details())
        .contains(
            "It appeared between 1.1, with which this combination passed on 2026-12-21, and 1.3.");
    assertThat(summary.tables().toString()).contains("raft 1.4");
  }

  @Test
  void terminalEndsWithOneScreenThatStartsWithTheWorstFinding() throws IOException {
    Tally tally =
        Tallies.of(Status.INVALID, "1", Tallies.violation("register", Violation.Kind.LOST_WRITE));
    for (int i = 0; i < 40; i++) {
      tally = violating("1", "Invariant " + i).withProblem(i + "\nstack\n".repeat(50)).plus(tally);
    }

    List<String> screen =
        new SummaryText(summarize(tally))
            .terminal("index.html", new TerminalLayout.Style(100, false, false))
            .toString()
            .lines()
            .dropWhile(line -> !line.startsWith("INVALID"))
            .toList();

    assertThat(screen).hasSizeLessThan(24).anyMatch(line -> line.contains("38 more"));
    assertThat(screen.get(2)).contains("An acknowledged write was lost");
    assertThat(screen.getLast()).contains("suite accept lost-write-");
  }

  @Test
  void readsANightThatLacksANewFigure() throws IOException {
    Results night = night(0, Optional.empty(), true, Tallies.of(Status.VALID, "1"));
    Path file = write(night).resolve(Results.FILE);
    String text = Files.readString(file);
    assertThat(text).contains("\"overloaded-runs\"");
    Files.writeString(file, text.replace("\"overloaded-runs\"", "\"removed-figure\""));

    assertThat(Results.read(file)).isEqualTo(night);
  }

  @Test
  void unfinishedNightHasFailingReports() throws IOException {
    Path folder = write(night(0, Optional.empty(), false, Tallies.of(Status.VALID, "1")));

    assertThat(folder.resolve("summary.md")).content().contains("INCONCLUSIVE", "has not finished");
    assertThat(folder.resolve("junit.xml")).content().contains("errors=\"1\"");
  }

  @Test
  void storedVerdictIsNotTrusted() throws IOException {
    Path file = write(night(0, Optional.empty(), true, violating("1", "A"))).resolve(Results.FILE);
    assertThat(file).content().contains("\"verdict\" : \"invalid\"");

    Files.writeString(file, Files.readString(file).replace("\"invalid\"", "\"valid\""));

    assertThat(Results.read(file).status()).isEqualTo(Status.INVALID);
  }

  @Test
  void shardOfAnEarlierNightDoesNotReplaceAMissingOne() throws IOException {
    write(night(0, Optional.of(new Shard(1, 2)), true, Tallies.of(Status.VALID, "1")));
    write(night(1, Optional.of(new Shard(2, 2)), true, Tallies.of(Status.VALID, "1")));

    assertThatThrownBy(() -> Merge.find(List.of(out))).hasMessageContaining("different nights");
  }

  @Test
  void escapesUntrustedText() throws IOException {
    String hostile = "<img src=x onerror=alert(1)> [a](http://b)";

    Path folder =
        write(night(0, Optional.empty(), true, violating(hostile, hostile).withProblem(hostile)));

    assertThat(folder.resolve("index.html")).content().contains("onerror").doesNotContain("<img");
    assertThat(folder.resolve("junit.xml")).content().contains("onerror").doesNotContain("<img");
    assertThat(Files.readAllLines(folder.resolve("summary.md")))
        .filteredOn(line -> line.contains("onerror") && !line.startsWith("    "))
        .isNotEmpty()
        .allSatisfy(line -> assertThat(line).doesNotContainPattern("[^\\\\](<img|]\\(http)"));
  }

  @Test
  void saysThatReplicasWereNotAudited() throws IOException {
    Tally partly =
        new Tally(
            List.of(),
            CoverageEvidence.NONE,
            List.of(),
            List.of(),
            List.of(),
            new Statistics(
                List.of(),
                0,
                0,
                1,
                Coverage.NONE,
                CrashPointCoverage.NONE,
                0,
                0,
                0,
                0,
                List.of(),
                Performance.NONE,
                List.of()));

    assertThat(summarize(Tallies.of(Status.VALID, "1").plus(partly)).notes())
        .anyMatch(note -> note.contains("1 valid run did not audit every replica"));
  }

  private static Tally withLatency(long millis) {
    Performance speed = new Performance(1, 100, 5, 0, 0, millis * 1_000_000, 100, 1_000_000_000);
    return Tallies.of(Status.VALID, "1")
        .plus(
            new Tally(
                List.of(),
                CoverageEvidence.NONE,
                List.of(),
                List.of(),
                List.of(),
                new Statistics(
                    List.of(),
                    0,
                    0,
                    0,
                    Coverage.NONE,
                    CrashPointCoverage.NONE,
                    0,
                    0,
                    0,
                    0,
                    List.of(),
                    speed,
                    List.of())));
  }

  @ParameterizedTest
  @CsvSource({
    "10 12 11 30, true",
    "10 12 30, false",
    "10 20 11 30, false",
    "1 1 1 4, false",
    "30 30 30 10, false"
  })
  void marksOnlyAClearRegression(String latencies, boolean isMarked) throws IOException {
    Summary summary =
        summarize(
            Stream.of(latencies.split(" "))
                .map(millis -> withLatency(Long.parseLong(millis)))
                .toArray(Tally[]::new));

    assertThat(summary.changes()).hasSize(isMarked ? 1 : 0);
    assertThat(summary.headline().startsWith("nothing new since")).isEqualTo(!isMarked);
    assertThat(summary.status()).isEqualTo(Status.VALID);
  }
}
