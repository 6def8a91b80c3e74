package dev.labrys.harness.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.labrys.cluster.Settings;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.engine.store.RunSignature;
import dev.labrys.harness.engine.store.RunStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Tests what a user sees in a terminal, and the commands that need no arguments.
final class TerminalOutputTest {
  private static final String RUN =
      "run --deploy simulation --nodes 3 --workload register --rate 30 --seed 7";
  private static final String STALE = RUN + " --set reads=local --fail-fast";

  @TempDir private Path folder;

  private CommandLineResult labrys(String arguments) {
    return CommandLineResult.withEnvironment(
        folder, Map.of("COLUMNS", "100"), arguments.split(" "));
  }

  private RunFolder firstRun() throws IOException {
    return RunStore.list(folder.resolve("runs")).getFirst();
  }

  @Test
  void passTakesEightLines() {
    assertThat(labrys(RUN + " --faults kill,pause").out())
        .startsWith("VALID")
        .hasLineCount(8)
        .doesNotContain(folder.toString());
  }

  @Test
  void failureEndsWithOneScreenThatHasItsHeadlineAndTheNextCommand() {
    String out = labrys(STALE).out();

    assertThat(out.lines()).allMatch(line -> line.length() <= 100);
    assertThat(out.lines().dropWhile(line -> !line.startsWith("INVALID"))).hasSizeBetween(5, 24);
    assertThat(out)
        .containsSubsequence(
            "Rule:", "INVALID", "Stale read", "report      runs/", "labrys replay runs/");
  }

  @Test
  void commandsDefaultToTheLatestRun() throws IOException {
    assertThat(labrys("replay").err()).contains("there is no saved run");
    labrys(STALE);
    RunFolder run = firstRun();

    assertThat(labrys("open latest").out().strip()).isEqualTo(run.report().toUri().toString());
    assertThat(labrys("check").out()).contains(run.name());
    assertThat(labrys("replay").err()).contains(run.name(), "the same events");
  }

  @Test
  void indexListsRunsAndHunts() throws IOException {
    labrys(STALE);
    labrys("hunt --runs 1 --seed 1");

    assertThat(folder.resolve("runs/index.html"))
        .content()
        .containsSubsequence(
            "data-verdict=\"valid\"",
            "hunt in labrys-raft",
            "data-verdict=\"invalid\"",
            firstRun().name() + "/report.html",
            "stale read");
  }

  @Test
  void indexDoesNotReplaceTheUsersOwnPage() throws IOException {
    Path page = Files.writeString(folder.resolve("index.html"), "my site");

    labrys(STALE + " --out .");

    assertThat(page).hasContent("my site");
  }

  @Test
  void verdictSurvivesAPageThatCannotBeWritten() throws IOException {
    labrys(STALE);
    Path page = firstRun().path().resolve("report.html");
    Files.delete(page);
    Files.createDirectories(page.resolve("obstacle"));

    CommandLineResult check = labrys("check " + firstRun().path());

    assertThat(check.exitCode()).as("%s", check).isOne();
    assertThat(check.out()).contains("the report could not be saved");
  }

  @Test
  void ownRunIsTrustedUntilItIsMovedOrEdited() throws IOException {
    labrys(STALE);
    RunFolder run = firstRun();
    ClusterPlan cluster = run.readExperiment().cluster();
    assertThat(RunSignature.covers(run, cluster)).isTrue();
    assertThat(RunSignature.covers(run, cluster.overriding(Settings.parse(List.of("reads=log")))))
        .isFalse();
    assertThat(RunSignature.covers(run.copyInto(folder.resolve("copy")), cluster)).isFalse();

    Files.writeString(
        run.experiment(),
        Files.readString(run.experiment()).replace("reads=local", "reads=$(evil)"));

    assertThat(labrys("replay").err()).contains("add --trust");
  }

  /// Reads the history with nothing but a JSON parser.
  @Test
  void figuresAgreeWithAnIndependentReadingOfTheHistory() throws IOException {
    String out = labrys(RUN + " --faults kill:target=all,interval=4s").out();
    List<JsonNode> events =
        new ObjectMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(firstRun().history().toFile())
                .readAll()
                .stream()
                .takeWhile(event -> !event.at("/value/phase").asString().equals("FINAL_READS"))
                .toList();
    Map<String, Long> types =
        events.stream()
            .collect(
                Collectors.groupingBy(
                    event -> event.path("type").asString(), Collectors.counting()));
    List<Double> heals =
        events.stream()
            .filter(event -> event.at("/value/phase").asString().equals("HEALED"))
            .map(TerminalOutputTest::seconds)
            .toList();
    long terms =
        events.stream()
            .map(event -> event.at("/value/status"))
            .filter(status -> status.path("isLeader").asBoolean())
            .map(status -> status.path("term"))
            .distinct()
            .count();
    List<Double> writes = successfulWrites(events);
    double recovery =
        heals.stream()
            .mapToDouble(heal -> new TreeSet<>(writes).tailSet(heal).first() - heal)
            .max()
            .orElseThrow();
    double gap =
        IntStream.range(1, writes.size())
            .mapToDouble(i -> writes.get(i) - writes.get(i - 1))
            .max()
            .orElseThrow();

    assertThat(out)
        .contains(
            "%,d ok, %,d failed, %,d unknown"
                .formatted(
                    types.get("ok"),
                    types.getOrDefault("fail", 0L),
                    types.getOrDefault("info", 0L)),
            "%d kill; %d failovers".formatted(heals.size(), terms - 1));
    assertThat(number("slowest took at most", out)).isCloseTo(recovery, within(0.01));
    // An outage begins with the first write that fails, which follows the last success.
    assertThat(number("outage lasted", out)).isBetween(gap - 0.3, gap + 0.01);
  }

  private static List<Double> successfulWrites(List<JsonNode> events) {
    Map<JsonNode, String> pending = new HashMap<>();
    List<Double> times = new ArrayList<>();
    for (JsonNode event : events) {
      if (event.path("type").asString().equals("invoke")) {
        pending.put(event.path("process"), event.path("f").asString());
      } else if (event.path("type").asString().equals("ok")
          && "write".equals(pending.get(event.path("process")))) {
        times.add(seconds(event));
      }
    }
    return times;
  }

  private static double seconds(JsonNode event) {
    return event.path("time").asLong() / 1e9;
  }

  private static double number(String label, String text) {
    return Double.parseDouble(
        Pattern.compile(label + " (\\S+) s")
            .matcher(text)
            .results()
            .findFirst()
            .orElseThrow()
            .group(1));
  }
}
