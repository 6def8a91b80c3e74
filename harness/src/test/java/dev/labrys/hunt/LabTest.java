package dev.labrys.hunt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.checker.finding.Violation;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Hazard;
import dev.labrys.cluster.SystemUnderTest;
import dev.labrys.experiment.Run;
import dev.labrys.experiment.RunChecker;
import dev.labrys.experiment.Trial;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.history.Seed;
import dev.labrys.report.Story;
import dev.labrys.scenario.Scenarios;
import dev.labrys.scenario.Swarm;
import dev.labrys.sim.Trace;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the Go driver and the lab adapter with a small Raft that has the interface of the MIT
/// labs.
@Tag("full")
final class LabTest {
  @TempDir private Path tree;

  private Experiment.ClusterPlan cluster(UnaryOperator<String> edit, String... settings)
      throws IOException {
    for (String name : List.of("raft/raft.go", "raft/persister.go", "labrpc/labrpc.go")) {
      try (InputStream source = LabTest.class.getResourceAsStream("/lab/" + name)) {
        Files.createDirectories(tree.resolve(name).getParent());
        Files.writeString(
            tree.resolve(name),
            edit.apply(new String(source.readAllBytes(), StandardCharsets.UTF_8)));
      }
    }
    return new Experiment.ClusterPlan(tree.toString(), Deployment.SIMULATION, 3, List.of(settings));
  }

  private static Experiment draw(Experiment.ClusterPlan cluster) throws IOException {
    return draw(cluster, 1);
  }

  private static Experiment draw(Experiment.ClusterPlan cluster, long seed) throws IOException {
    return new Swarm(cluster, OptionalInt.of(3), Run.capabilities(cluster))
        .draw(Scenarios.named("mixed"), seed);
  }

  @Test
  void correctRaftPassesAndReplaysExactly() throws IOException {
    Experiment experiment = draw(cluster(source -> source, "goroutine-delays=long"));
    List<Trace.Line> first = new ArrayList<>();
    List<Trace.Line> second = new ArrayList<>();

    Trial trial = Trial.observed(experiment, run -> run.observe(new Trace(first::add)));
    Trial.observed(experiment, run -> run.observe(new Trace(second::add)));

    assertThat(trial.conclusion().status()).hasToString("VALID");
    assertThat(first)
        .anyMatch(line -> line.toString().endsWith("print text=elected in term 1"))
        .isEqualTo(second);
  }

  @ParameterizedTest
  @CsvSource({
    "late-save, Log Durability",
    "deadlock, No Deadlock",
    "panic, No Crash",
    "busy-loop, No Busy Loop"
  })
  void plantedBugIsReportedWithItsLine(String bug, String property) throws IOException {
    Experiment.ClusterPlan cluster =
        cluster(source -> source.replace("\"none\"", "\"" + bug + "\""), "busy-loops=report");
    long line =
        1
            + Files.readAllLines(tree.resolve("raft/raft.go")).stream()
                .takeWhile(text -> !text.endsWith("// " + bug))
                .count();

    List<Violation> violations = List.of();
    for (int seed = 1; seed <= 20 && violations.isEmpty(); seed++) {
      violations = Trial.of(draw(cluster, seed)).violations();
    }

    assertThat(violations)
        .anySatisfy(violation -> {
          assertThat(violation.property()).isEqualTo(property);
          assertThat(violation.evidence()).contains("raft.go:" + line);
        });
  }

  @Test
  void storyShowsTheStepAtWhichTheLogsDiverged(@TempDir Path runs) throws Exception {
    Experiment.ClusterPlan cluster =
        cluster(
            source -> source.replace(" || r.Log[args.PrevLogIndex].Term != args.PrevLogTerm", ""));
    Experiment _ = draw(cluster);
    Swarm swarm = new Swarm(cluster, OptionalInt.of(3), Run.capabilities(cluster));
    Trials trials = new Trials(runs, runs);
    Hunt.Found found =
        new Hunt(
                swarm,
                trials,
                new Seed(2),
                100,
                System.nanoTime() + TimeUnit.HOURS.toNanos(1),
                true)
            .perform(1, _ -> {})
            .found()
            .getFirst();

    Story story = RunChecker.check(trials.folder(found.experiment())).stories().getFirst();

    assertThat(story.steps())
        .filteredOn(step -> step.kind() == Story.Kind.CAUSE)
        .singleElement()
        .satisfies(step -> {
          assertThat(step.text()).contains("receives AppendEntries");
          assertThat(String.join(" ", step.details()))
              .contains("PrevLogTerm:", "the handler AppendEntries (raft.go:");
        });
  }

  @Test
  void compileErrorNamesTheOriginalFile() throws IOException {
    Experiment.ClusterPlan cluster = cluster(source -> source.replace("r.lead()", "r.leed()"));

    assertThatThrownBy(() -> Trial.of(draw(cluster)))
        .hasMessageContaining(tree.toRealPath().resolve("raft/raft.go") + ":");
  }

  @Test
  void raftWithoutPersistenceIsCrashedOnlyOnRequest() throws IOException {
    UnaryOperator<String> edit =
        source -> source.replace("r.persister.SaveRaftState", "// r.persister.SaveRaftState");
    SystemUnderTest detected = cluster(edit).tested();

    assertThat(detected.notTolerated()).contains(Hazard.KILL, Hazard.POWER_LOSS);
    assertThat(detected.exclusions().orElseThrow()).contains("persistence (3C)");
    assertThat(cluster(edit, "through=3C").tested().notTolerated()).doesNotContain(Hazard.KILL);
  }
}
