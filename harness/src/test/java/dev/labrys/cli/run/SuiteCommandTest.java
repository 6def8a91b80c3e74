package dev.labrys.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cli.terminal.CommandLineResult;
import dev.labrys.suite.NightlyRun;
import dev.labrys.suite.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the suite commands end to end, in simulation.
final class SuiteCommandTest {
  private static final String SUITE =
      """
      suite: nightly
      time: 5s
      deploy: simulation
      canaries: no
      systems:
        - labrys-raft
        - {system: labrys-raft, set: {mutant: term-not-persisted}}
      faults: [hunt]
      """;

  @TempDir private Path folder;

  private CommandLineResult labrys(String... arguments) {
    return CommandLineResult.in(folder, arguments);
  }

  private List<Path> nights(String parent) throws IOException {
    try (Stream<Path> all = Files.list(folder.resolve(parent).resolve("nightly"))) {
      return all.sorted().toList();
    }
  }

  @Test
  void huntInWhichEveryRunHasAKnownFindingDoesNotPass() throws IOException {
    Files.writeString(
        folder.resolve("nightly.yaml"),
        SUITE.replace("  - labrys-raft\n", "").replace("5s", "2s") + "known: [monotone-term]\n");

    CommandLineResult result = labrys("suite", "run", "nightly.yaml");

    assertThat(result.exitCode()).as(result.out()).isEqualTo(4);
    assertThat(result.out()).contains("had known findings");
  }

  @Test
  void reportsViolationUntilAccepted() throws IOException {
    Files.writeString(
        folder.resolve("nightly.yaml"),
        SUITE.replace("hunt", "'kill:target=leader'").replace("5s", "20s"));

    CommandLineResult first = labrys("suite", "run", "nightly.yaml");

    assertThat(first.exitCode()).as(first.err()).isEqualTo(1);
    assertThat(first.out())
        .startsWith("nightly: labrys-raft mutant=term-not-persisted failed: Monotone Term")
        .contains("This is new.");
    Matcher name = Pattern.compile("monotone-term-[0-9a-f]{4}").matcher(first.out());
    assertThat(name.find()).isTrue();
    assertThat(labrys("suite", "why", name.group(), "nightly.yaml").out())
        .contains("labrys replay ", "labrys shrink ");

    CommandLineResult accepted =
        labrys(
            "suite",
            "accept",
            name.group(),
            "--issue",
            "#1",
            "--until",
            "2999-01-01",
            "nightly.yaml");

    assertThat(accepted.exitCode()).as(accepted.err()).isZero();
    CommandLineResult second = labrys("suite", "run", "nightly.yaml", "--parallel", "2");
    assertThat(second.exitCode()).as(second.out() + second.err()).isZero();
    assertThat(second.out())
        .startsWith("nightly: All 2 combinations are as expected.")
        .contains("known: ", "issue: \"#1\", until: 2999-01-01");
    assertThat(nights("suite-runs").getLast().resolve("junit.xml"))
        .content()
        .contains("tests=\"2\" failures=\"0\" errors=\"0\"");
  }

  @Test
  void mergesShards() throws IOException {
    Files.writeString(folder.resolve("nightly.yaml"), SUITE.replace("canaries: no\n", ""));
    labrys("suite", "run", "nightly.yaml", "--shard", "1/2", "--out", "one");
    labrys("suite", "run", "nightly.yaml", "--shard", "2/2", "--out", "two");
    String one = folder.relativize(nights("one").getFirst()).toString();
    String two = folder.relativize(nights("two").getFirst()).toString();

    CommandLineResult whole = labrys("suite", "merge", "nightly.yaml", one, two);
    CommandLineResult half = labrys("suite", "merge", "nightly.yaml", one, "--out", "half");

    assertThat(whole.exitCode()).as(whole.out() + whole.err()).isEqualTo(1);
    assertThat(half.exitCode()).as(half.out()).isEqualTo(4);
    assertThat(half.out()).contains("A shard is missing", "its shard is missing");
    Matcher report =
        Pattern.compile("<a href=\"([^\"]+)\">")
            .matcher(Files.readString(nights("suite-runs").getFirst().resolve("index.html")));
    assertThat(report.find()).isTrue();
    assertThat(nights("suite-runs").getFirst().resolve(report.group(1))).isNotEmptyFile();
  }

  @Test
  void shardOfADifferentSuiteFileIsNotMerged() throws IOException {
    Path shorter = folder.resolve("shorter.yaml");
    Files.writeString(shorter, SUITE.replace("time: 5s", "time: 1s"));
    Files.writeString(folder.resolve("nightly.yaml"), SUITE);
    NightlyRun shard =
        NightlyRun.begin(
            folder.resolve("one"), Suite.read(shorter, Optional.empty()), Instant.now());
    shard.end();

    CommandLineResult merged = labrys("suite", "merge", "nightly.yaml", shard.folder().toString());

    assertThat(merged.exitCode()).isEqualTo(64);
    assertThat(merged.err()).contains("ran a different version of nightly.yaml");
  }

  @Test
  void limitsDiskUsageOfKeptRuns() throws IOException {
    Files.writeString(
        folder.resolve("nightly.yaml"), SUITE.replace("time: 5s", "time: 1s\ndisk: 0B"));

    CommandLineResult run = labrys("suite", "run", "nightly.yaml");

    assertThat(run.exitCode()).as(run.err()).isEqualTo(1);
    assertThat(nights("suite-runs").getFirst().resolve("runs")).isEmptyDirectory();
  }

  @Test
  void createsStarterSuite() throws IOException {
    CommandLineResult written = labrys("suite", "init", "mine.yaml");

    assertThat(written.exitCode()).as(written.err()).isZero();
    assertThat(folder.resolve("mine.yaml")).content().contains("suite: mine");
    assertThat(labrys("suite", "init", "mine.yaml").exitCode()).isEqualTo(64);
  }
}
