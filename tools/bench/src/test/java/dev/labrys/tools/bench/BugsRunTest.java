package dev.labrys.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.YamlReader;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.SimulatedRun;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.engine.spec.KnownFindings;
import dev.labrys.harness.search.scenario.ScenarioSwarm;
import dev.labrys.harness.search.scenario.Scenarios;
import dev.labrys.harness.systemfile.EnabledFixes;
import dev.labrys.harness.systemfile.Systems;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Output;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
final class BugsRunTest {
  private static final Path RELEASES = Path.of("../../systems/releases.yaml");

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path folder;

  private void bench(String options) {
    String line = "bugs --releases %s --results %s %s".formatted(RELEASES, folder, options);
    int exitCode =
        Bench.run(new PrintWriter(out, true), new PrintWriter(err, true), line.split(" ", -1));
    assertThat(exitCode).as(err.toString()).isZero();
  }

  @Test
  void casesAreDistinctAndHaveValidSettings() throws IOException {
    List<BugCase> cases = BugCase.all(RELEASES);

    assertThat(cases).extracting(BugCase::id).doesNotHaveDuplicates();
    assertThat(cases).allSatisfy(each -> Systems.named(each.system()).resolve(each.settings()));
  }

  @Test
  void resumesAndCountsMissesInTheMedian() throws IOException {
    Files.writeString(
        folder.resolve("results.tsv"),
        BugResult.HEADER
            + """
            etcd-raft/async-term 1 1 2 10 2
            etcd-raft/async-term 2 1 Infinity 900 180
            etcd-raft/async-term 3 1 181 900 181
            etcd-raft/sole-voter 1 1 2 10 2
            etcd-raft/sole-voter 2 Infinity Infinity 900 180
            etcd-raft/sole-voter 3 3 90 400 90
            """
                .replace(' ', '\t'));

    bench("etcd-raft/async-term etcd-raft/sole-voter");

    assertThat(err.toString()).isEmpty();
    assertThat(out.toString())
        .contains("all cases: 1 of 2", "| 2.0, –, – | – |", "| 2.0, –, 90.0 | 90.0 |");
    assertThat(folder.resolve("plot.svg")).content().contains("M0 240 H280 V120 H560");
  }

  @Test
  void skipsSeedThatCannotChangeTheMedian() throws IOException {
    String id = "etcd-raft/async-term";
    Files.writeString(
        folder.resolve("results.tsv"),
        BugResult.HEADER
            + new BugResult(id, 1, 1, BugResult.NEVER, 900, 180).line()
            + new BugResult(id, 2, 1, BugResult.NEVER, 900, 180).line());

    bench(id);

    assertThat(err.toString()).isEmpty();
    assertThat(out.toString()).contains("all cases: 0 of 1", "| –, – | – |");
  }

  @Test
  @Tag("night-bugs")
  void repeatsShorterMissAndDetectsTheBug() throws IOException {
    Path log = folder.resolve("results.tsv");
    String id = "etcd-raft/sole-voter";
    Files.writeString(
        log, BugResult.HEADER + new BugResult(id, 1, 1, BugResult.NEVER, 5, 1).line());

    bench(id + " --seeds 1 --seconds 10000");

    BugResult result = BugResult.parse(Files.readAllLines(log).getLast());
    assertThat(result.detected()).isFinite();
    assertThat(result.reached()).isFinite();
  }

  @Test
  @Tag("night-bugs")
  void runIsTheSameWithoutTheFixesThatItDoesNotAskFor() throws IOException {
    try (Drivers drivers = new Drivers()) {
      Set<String> asked = new HashSet<>();
      List<Long> steps = stepsOfFewVoters(EnabledFixes.WATCHED, asked, drivers);

      assertThat(asked).isNotEmpty().hasSizeLessThan(Systems.named("etcd-raft").bugs().size());
      assertThat(stepsOfFewVoters(String.join("+", asked), new HashSet<>(), drivers))
          .isEqualTo(steps);
      assertThat(stepsOfFewVoters("none", new HashSet<>(), drivers)).isNotEqualTo(steps);
    }
  }

  private static List<Long> stepsOfFewVoters(String fixes, Set<String> probes, Drivers drivers)
      throws IOException {
    ClusterPlan cluster =
        new ClusterPlan(
            "etcd-raft", Deployment.SIMULATION, 3, Settings.NONE.with(EnabledFixes.SETTING, fixes));
    ScenarioSwarm swarm =
        ScenarioSwarm.of(cluster, OptionalInt.empty(), KnownFindings.NONE, drivers);
    List<Long> steps = new ArrayList<>();
    Observer observer =
        new Observer() {
          @Override
          public void output(long nanos, int node, Output output) {
            if (output instanceof Output.Probe(String bug)) {
              probes.add(bug);
            } else {
              steps.add(nanos);
            }
          }
        };
    for (int seed = 1; seed <= 3; seed++) {
      RunResult _ =
          SimulatedRun.observed(
              swarm.draw(Scenarios.named("few-voters"), seed),
              drivers,
              simulation -> simulation.observe(observer));
    }
    return steps;
  }

  @Test
  @Tag("night-bugs")
  void countsNoSymptomThatIsUntracedOrLacksItsLogLine() throws IOException {
    List<KnownFinding> symptoms =
        Stream.of("stale-read", "inconsistent-history")
            .map(YamlReader::read)
            .map(KnownFinding::parse)
            .toList();
    Settings settings = Settings.NONE.with("reads", "local");
    List<BugCase> cases =
        List.of(
            new BugCase("labrys-raft", "traced", settings, false, symptoms, true, Optional.empty()),
            new BugCase(
                "labrys-raft", "untraced", settings, false, symptoms, false, Optional.empty()),
            new BugCase(
                "labrys-raft",
                "unlogged",
                settings,
                false,
                symptoms,
                true,
                Optional.of("no such line")));

    try (Drivers drivers = new Drivers()) {
      // Without any time, a hunt performs one run.
      assertThat(new BugHunt(cases, drivers, new PrintWriter(err, true)).perform(1, 0))
          .filteredOn(result -> Double.isFinite(result.detected()))
          .extracting(BugResult::id)
          .containsExactly("labrys-raft/traced");
    }
  }
}
