package dev.labrys.harness.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.search.scenario.Scenarios;
import dev.labrys.history.record.node.Situation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the summary page of `labrys hunt`, and `--coverage`.
final class HuntReportTest {
  @TempDir private Path folder;

  @Test
  void listsEverySituationAndScenario() throws IOException {
    String html = Files.readString(page(hunt("--nodes 3 --runs 1")));

    assertThat(html)
        .contains("<h1>valid</h1>", "Not applicable: it needs at least 5 nodes")
        .containsPattern(">new-leader</th>\\s*<td[^>]*>[1-9].*\\s*<td>A leader is elected</td>")
        .containsPattern(
            ">broken-connection</th>\\s*<td[^>]*>0<.*\\s*<td>.*an adapter that sends with")
        .doesNotContain("Library coverage");
    assertThat(Situation.values()).allMatch(each -> html.contains(">" + each + "</th>"));
    assertThat(Scenarios.ALL).allMatch(each -> html.contains(">" + each + "</th>"));
  }

  @Test
  void countsTheRunsOfSelectedScenarios() {
    CommandLineResult result = hunt("--scenario stale-leader,failover --runs 2");

    assertThat(page(result))
        .content()
        .containsPattern(">stale-leader</th>\\s*<td[^>]*>1<")
        .containsPattern(">failover</th>\\s*<td[^>]*>1<");
    assertThat(result.out().lines()).hasSizeLessThan(10);
  }

  @Test
  void linksToTheReportOfAFinding() throws IOException {
    Path page = page(hunt("--set mutant=log-not-persisted --nodes 3 --fail-fast"));

    assertThat(page).content().contains("<h1>invalid</h1>");
    assertThat(links(page)).isNotEmpty().allMatch(Files::isRegularFile);
  }

  @Test
  void rejectsCoverageOfASystemWithoutATool() {
    CommandLineResult result = hunt("--coverage --runs 1");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains("the field 'coverage'").doesNotContain("hunting");
  }

  @Tag("night-systems")
  @Timeout(300)
  @ParameterizedTest
  @CsvSource({"etcd-raft, raft/v3/raft.go, .pb.go (", "microraft, io.microraft.impl, >default<"})
  void measuresOnlyTheLibrary(String system, String included, String excluded) throws IOException {
    CommandLineResult result = hunt(system + " --coverage --nodes 3 --runs 1");

    assertThat(result.out())
        .as(result.err())
        .containsPattern("Library coverage: [2-8]\\d\\.\\d% of");
    assertThat(links(page(result)).get(1)).content().contains(included).doesNotContain(excluded);
  }

  private CommandLineResult hunt(String options) {
    return CommandLineResult.in(
        folder, ("hunt --seed 1 --parallel 1 --time 4m --no-shrink " + options).split(" "));
  }

  private Path page(CommandLineResult result) {
    assertThat(result.out()).as(result.err()).contains("report      ");
    return folder.resolve(matches("report      (\\S+)", result.out()).getFirst());
  }

  private static List<Path> links(Path page) throws IOException {
    return matches("<a href=\"(.*?)\"", Files.readString(page)).stream()
        .map(page::resolveSibling)
        .toList();
  }

  private static List<String> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).toList();
  }
}
