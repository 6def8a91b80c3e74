package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.checker.result.Violation;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Hazard;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.SimulatedRun;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.explain.Reports;
import dev.labrys.harness.report.Story;
import dev.labrys.harness.search.campaign.Deadline;
import dev.labrys.harness.search.campaign.Finding;
import dev.labrys.harness.search.campaign.PlannedRun;
import dev.labrys.harness.search.campaign.ProgressMonitor;
import dev.labrys.harness.search.campaign.RunExecutor;
import dev.labrys.harness.search.campaign.Shrinker;
import dev.labrys.harness.search.hunt.Hunt;
import dev.labrys.harness.search.scenario.ScenarioSwarm;
import dev.labrys.harness.search.scenario.Scenarios;
import dev.labrys.history.Seed;
import dev.labrys.simulator.Trace;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the Go driver and the lab adapter with a small Raft that has the interface of the MIT
/// labs.
@Tag("night-languages")
final class LabTest {
  /// Go 1.26 randomizes addresses, and with them the order of maps whose keys are pointers.
  private static final String PRINT_HEAP_BASE = "fmt.Println(fmt.Sprintf(\"%d\", &r.me)[:4]); ";

  @TempDir private Path tree;

  private ClusterPlan cluster(UnaryOperator<String> edit, String... settings) throws IOException {
    for (String name : List.of("raft/raft.go", "raft/persister.go", "labrpc/labrpc.go")) {
      try (InputStream source = LabTest.class.getResourceAsStream("/lab/" + name)) {
        Files.createDirectories(tree.resolve(name).getParent());
        Files.writeString(
            tree.resolve(name),
            edit.apply(new String(source.readAllBytes(), StandardCharsets.UTF_8)));
      }
    }
    return new ClusterPlan(tree.toString(), Deployment.SIMULATION, 3, Settings.of(settings));
  }

  private static Experiment draw(ClusterPlan cluster) throws IOException {
    return draw(cluster, 1);
  }

  private static Experiment draw(ClusterPlan cluster, long seed) throws IOException {
    return new ScenarioSwarm(cluster, OptionalInt.of(3), Samples.DRIVERS.of(cluster).capabilities())
        .draw(Scenarios.named("mixed"), seed);
  }

  @Test
  void correctRaftPassesAndReplaysExactly() throws IOException {
    Experiment experiment =
        draw(
            cluster(
                source -> source.replace("switch bug {", PRINT_HEAP_BASE + "switch bug {"),
                "goroutine-delays=long"));
    List<Trace.Line> first = new ArrayList<>();
    List<Trace.Line> second = new ArrayList<>();

    RunResult result =
        SimulatedRun.observed(
            experiment, Samples.DRIVERS, run -> run.observe(new Trace(first::add)));
    SimulatedRun.observed(experiment, Samples.DRIVERS, run -> run.observe(new Trace(second::add)));

    assertThat(result.conclusion().status()).hasToString("VALID");
    assertThat(first)
        .anyMatch(line -> line.toString().endsWith("print text=elected in term 1"))
        .isEqualTo(second);
  }

  @ParameterizedTest
  @CsvSource({
    "late-save, Log Durability",
    "early-reply, Log Durability",
    "deadlock, No Deadlock",
    "panic, No Crash",
    "busy-loop, No Busy Loop"
  })
  void plantedBugIsReportedWithItsLine(String bug, String property) throws IOException {
    ClusterPlan cluster =
        cluster(source -> source.replace("\"none\"", "\"" + bug + "\""), "busy-loops=report");
    long line =
        1
            + Files.readAllLines(tree.resolve("raft/raft.go")).stream()
                .takeWhile(text -> !text.contains("// " + bug))
                .count();

    List<Violation> violations = List.of();
    for (int seed = 1; seed <= 20 && violations.isEmpty(); seed++) {
      violations = SimulatedRun.inMemory(draw(cluster, seed), Samples.DRIVERS).violations();
    }

    assertThat(violations)
        .anySatisfy(violation -> {
          assertThat(violation.property()).isEqualTo(property);
          assertThat(violation.evidence()).contains("raft.go:" + line);
        });
  }

  @Test
  void storyShowsTheStepAtWhichTheLogsDiverged(@TempDir Path runs) throws Exception {
    ClusterPlan cluster =
        cluster(
            source -> source.replace(" || r.Log[args.PrevLogIndex].Term != args.PrevLogTerm", ""));
    Experiment _ = draw(cluster);
    ScenarioSwarm swarm =
        new ScenarioSwarm(cluster, OptionalInt.of(3), Samples.DRIVERS.of(cluster).capabilities());
    Finding found =
        new Hunt(
                new RunExecutor(runs, Samples.DRIVERS, cluster, 1),
                ProgressMonitor.NONE,
                true,
                Hunt.Shrinking.NONE)
            .perform(PlannedRun.drawnFrom(swarm, new Seed(2)).limit(100), Deadline.none())
            .found()
            .getFirst();

    Story story =
        Reports.of(new RunFolder(runs.resolve(found.directories().getFirst())))
            .stories()
            .getFirst();
    assertThat(story.messages())
        .anyMatch(message ->
            message.details().toString().contains("the handler AppendEntries (raft.go:"));

    assertThat(story.steps())
        .filteredOn(step -> step.kind() == Story.Kind.EVENT)
        .noneMatch(step -> step.text().contains("violates"))
        .anySatisfy(step -> {
          assertThat(step.text()).contains("receives AppendEntries");
          assertThat(String.join(" ", step.details())).contains("PrevLogTerm:");
        });
  }

  @Test
  void compileErrorNamesTheOriginalFile() throws IOException {
    ClusterPlan cluster = cluster(source -> source.replace("r.lead()", "r.leed()"));

    assertThatThrownBy(() -> SimulatedRun.inMemory(draw(cluster), Samples.DRIVERS))
        .hasMessageContaining(tree.toRealPath().resolve("raft/raft.go") + ":");
  }

  @Test
  void raftWithoutPersistenceIsCrashedOnlyOnRequest() throws IOException {
    UnaryOperator<String> edit =
        source -> source.replace("r.persister.SaveRaftState", "// r.persister.SaveRaftState");
    ClusterPlan detected = cluster(edit);

    assertThat(detected.notTolerated()).contains(Hazard.KILL, Hazard.POWER_LOSS);
    assertThat(detected.exclusions().getFirst()).contains("persistence (3C)");
    assertThat(cluster(edit, "through=3C").notTolerated()).doesNotContain(Hazard.KILL);
  }

  private ClusterPlan withBug(String bug) throws IOException {
    return cluster(source -> source.replace("\"none\"", "\"" + bug + "\""));
  }

  private static CommandLineResult labrys(Path directory, String command) {
    return CommandLineResult.in(directory, command.split(" "));
  }

  @Test
  void storyOfADeadlockHasItsCycleAndNoSteps() throws IOException {
    withBug("deadlock");

    assertThat(labrys(tree, "hunt . --seed 1 --fail-fast --no-shrink").out())
        .containsPattern(
            "goroutine 1 waits for a lock in GetState .*; goroutine 2 took that lock at .*\n"
                + " +goroutine 2 waits for a lock in lead .*; goroutine 2 took")
        .contains("| r.mu.Lock() // deadlock")
        .doesNotContain("receives", "another goroutine");
  }

  @Test
  void applyOrderNamesTheSend() throws IOException {
    draw(
        cluster(
            source -> source.replace("entry.Command, applied}", "entry.Command, applied + 1}")));

    CommandLineResult hunt =
        labrys(tree, "hunt . --seed 1 --runs 5 --time 10m --fail-fast --no-shrink --parallel 1");

    assertThat(hunt.out())
        .contains("applied entry 2 after entry 0; sent by raft.go:", "| applyCh <- ApplyMsg{");
  }

  @Test
  void shrinkingHonorsTheDeclaredClusterSizes(@TempDir Path runs) throws IOException {
    Experiment failing =
        Experiment.builder(withBug("panic").with(5, Settings.NONE))
            .seed(1)
            .clients(1)
            .rate(10)
            .time(Duration.ofSeconds(2))
            .build();
    RunResult result = SimulatedRun.inMemory(failing, Samples.DRIVERS);

    assertThat(
            new Shrinker(
                    new RunExecutor(runs, Samples.DRIVERS, failing.cluster()),
                    failing,
                    result,
                    result.violations().getFirst().id(),
                    Deadline.none())
                .shrink(ProgressMonitor.NONE)
                .orElseThrow()
                .cluster()
                .nodes())
        .isEqualTo(3);
  }

  @Test
  void savedRunTestsTheCheckoutThatContainsIt(@TempDir Path elsewhere) throws IOException {
    withBug("panic");
    Files.createDirectory(tree.resolve(".git"));
    String run =
        labrys(tree, "hunt . --seed 1 --fail-fast --no-shrink")
            .out()
            .split(" s: ", -1)[1]
            .lines()
            .findFirst()
            .orElseThrow();
    Path second = elsewhere.resolve("second");
    FileTrees.copy(tree, second);
    Files.move(second.resolve(run), second.resolve("saved"));
    Files.writeString(
        second.resolve("raft/raft.go"),
        Files.readString(tree.resolve("raft/raft.go")).replace("= \"panic\"", "= \"deadlock\""));

    CommandLineResult moved = labrys(second, "replay saved --trust");
    CommandLineResult ambiguous = labrys(second, "replay " + tree.resolve(run) + " --trust");

    assertThat(moved.err()).contains("testing raft\n");
    assertThat(moved.out()).contains("No Deadlock");
    assertThat(ambiguous.exitCode()).isEqualTo(64);
    assertThat(ambiguous.err()).contains("--system " + second.resolve("raft"));
  }

  @Test
  void listsAllCopiesOfTheLabWhateverTheirNames() throws IOException {
    withBug("none");
    Path copy = Files.createDirectories(tree.resolve("a/b/c/d/src/consensus"));
    Files.copy(tree.resolve("raft/raft.go"), copy.resolve("node.go"));

    CommandLineResult hunt = labrys(tree, "hunt .");

    assertThat(hunt.exitCode()).isEqualTo(64);
    assertThat(hunt.err()).contains("2 copies", copy.toRealPath().toString());
  }
}
