package dev.labrys.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cli.terminal.CommandLineResult;
import dev.labrys.scenario.Scenarios;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests how `labrys hunt` selects and reports scenarios.
final class HuntCommandTest {
  @TempDir private Path folder;

  private CommandLineResult hunt(String options) {
    return CommandLineResult.in(folder, ("hunt " + options).split(" "));
  }

  @Test
  void listsScenariosInTheHelp() {
    String help = hunt("--help").out();

    assertThat(Scenarios.ALL)
        .allSatisfy(each -> assertThat(help).containsOnlyOnce(each.description()));
  }

  @Test
  void countsTheRunsOfSelectedScenarios() {
    assertThat(hunt("--scenario stale-leader,failover --runs 2 --seed 1 --for 10m").out())
        .containsPattern("scenario +runs +findings\n +stale-leader +1 +0\n +failover +1 +0\n\n")
        .containsPattern("new-leader +[1-9]")
        .containsPattern("broken-connection +0  it needs .* an adapter that sends with 'via'");
  }

  @Test
  void explainsWhyScenariosDoNotApply() {
    assertThat(hunt("--nodes 3 --set pre-vote=false --runs 1 --seed 1 --for 10m").out())
        .containsPattern("leader-in-minority +not applicable: it needs at least 5 nodes")
        .containsPattern("partial-partition +not applicable: .* 'partial-partitions'");
  }

  @Test
  void namesTheScenarioOfAFindingAndItsFolder() {
    assertThat(
            hunt("--scenario failover --set mutant=commit-without-majority --nodes 3 --fail-fast"
                    + " --seed 1 --for 10m")
                .out())
        .containsPattern("1\\. .*, in run \\d+ \\(failover\\)")
        .containsPattern("  run +runs/\\w+-hunt-failover")
        .containsPattern("failover +\\d+ +[1-9]");
  }

  @Test
  void printsTheOriginalRunAndKeepsItBesideTheShrunkOne() {
    String options = "--set mutant=log-not-persisted --nodes 3 --fail-fast --seed 1 --for 10m";

    assertThat(hunt(options).out())
        .containsPattern("(?s)  run +(\\S+)\n.*FOUND.*: \\1\n +shrunk: \\S+-shrunk\n");
    assertThat(hunt(options + " --no-shrink").out()).contains("FOUND").doesNotContain("shrunk");
  }

  @Test
  void saysHowLittleAShortHuntProves() {
    assertThat(hunt("--runs 2 --seed 1").out())
        .contains("1 run of 1,000 with a probability of 99%");
  }

  @Test
  void rejectsUnknownScenarios() {
    CommandLineResult result = hunt("--scenario failover,storm-typo");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains("unknown scenario 'storm-typo'", "isolated-leader");
  }

  @Test
  void rejectsScenariosThatDoNotApply() {
    CommandLineResult result = hunt("--scenario failover --nodes 1");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains("needs at least 3 nodes", "choose from: mixed");
  }
}
