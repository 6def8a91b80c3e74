package dev.labrys.harness.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.search.scenario.Scenarios;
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
  void namesTheScenarioOfAFindingAndItsFolder() {
    assertThat(
            hunt("--scenario failover --set mutant=commit-without-majority --nodes 3 --fail-fast"
                    + " --no-shrink --seed 1 --time 10m")
                .out())
        .containsPattern("1\\. .*, in run \\d+ \\(failover\\)")
        .containsPattern(": runs/\\w+-hunt-failover");
  }

  @Test
  void printsTheOriginalRunAndKeepsItBesideTheShrunkOne() {
    String options = "--set mutant=log-not-persisted --nodes 3 --fail-fast --seed 1 --runs 40";

    assertThat(hunt(options).out())
        .containsPattern("(?s)^1\\. [^\n]*: runs/.*INVALID.*replay \\S+-shrunk\n");
    assertThat(hunt(options + " --no-shrink").out()).contains("INVALID").doesNotContain("shrunk");
  }

  @Test
  void saysHowLittleAShortHuntProves() {
    assertThat(hunt("--runs 2 --seed 1").out())
        .contains("1 run of 1,000 with a probability of 99%");
  }

  @Test
  void countsTheScenariosThatHadNoRun() {
    assertThat(hunt("--scenario mixed,failover --runs 1 --seed 1").out())
        .contains("1 of 2 scenarios had no run");
    assertThat(hunt("--scenario failover,mixed --runs 40 --seed 1").out())
        .doesNotContain("had no run");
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
