package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.run.raft.Invariant;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.SimulatedRun;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.RegressionTest;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.search.scenario.ScenarioSwarm;
import dev.labrys.harness.search.scenario.Scenarios;
import dev.labrys.history.Operation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the adapter for MicroRaft, which runs as a Java child process.
@Tag("night-systems")
final class MicroRaftTest {
  private static Experiment draw(long seed, String reads) throws IOException {
    ClusterPlan cluster =
        new ClusterPlan(
            "microraft", Deployment.SIMULATION, 3, Settings.of("library=0.9", "reads=" + reads));
    return new ScenarioSwarm(cluster, OptionalInt.of(3), Samples.DRIVERS.of(cluster).capabilities())
        .draw(Scenarios.named("mixed"), seed);
  }

  @Test
  void runIsValidAndRepeatable() throws IOException {
    Experiment experiment = draw(1, "linearizable");
    RunResult result = SimulatedRun.inMemory(experiment, Samples.DRIVERS);

    assertThat(result.violations()).isEmpty();
    assertThat(result.history().operations()).anyMatch(Operation::isOk);
    assertThat(SimulatedRun.inMemory(experiment, Samples.DRIVERS).history().operations())
        .isEqualTo(result.history().operations());
  }

  @Test
  void localReadsAreNotLinearizable() throws IOException {
    for (int seed = 1; seed <= 20; seed++) {
      if (SimulatedRun.inMemory(draw(seed, "eventual_consistency"), Samples.DRIVERS)
          .violations()
          .stream()
          .anyMatch(found -> found.property().equals(Invariant.LINEARIZABLE_READS.title()))) {
        return;
      }
    }
    throw new AssertionError("no stale read was found");
  }

  @Test
  void hintsNameTheFaultyMethod(@TempDir Path folder) throws IOException {
    Path file = Path.of("../../systems/microraft/bugs/restored-role/regression.json");
    Experiment crash = RegressionTest.read(file).experiments(file).getFirst();
    Run.of(crash, new RunFolder(folder), Samples.DRIVERS).perform();

    CommandLineResult replay =
        CommandLineResult.in(folder, "replay", folder.toString(), "--trust", "--hints");

    assertThat(replay.out() + replay.err())
        .containsPattern(
            "RaftState\\.installGroupMembers \\(RaftState.java:\\d+\\) ran shortly before");
  }

  @Test
  void replacesANodeUnderANewIdentity(@TempDir Path folder) {
    CommandLineResult hunt =
        CommandLineResult.in(
            folder, "hunt microraft --scenario replacement --runs 3 --seed 2".split(" "));

    assertThat(hunt.exitCode()).as("%s", hunt).isZero();
  }
}
