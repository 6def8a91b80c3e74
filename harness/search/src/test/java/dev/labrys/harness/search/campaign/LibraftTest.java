package dev.labrys.harness.search.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.labrys.checker.run.raft.Invariant;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.SimulatedRun;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.search.scenario.ScenarioSwarm;
import dev.labrys.harness.search.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the C template and the adapter against the installed libraft.
@Tag("night-systems")
final class LibraftTest {
  private static final Path HEADER = Path.of("/usr/include/raft.h");
  private static final int MAX_RUNS = 200;

  private static ScenarioSwarm swarm() throws IOException {
    ClusterPlan cluster = new ClusterPlan("libraft", Deployment.SIMULATION, 3, Settings.NONE);
    return new ScenarioSwarm(
        cluster, OptionalInt.of(3), Samples.DRIVERS.of(cluster).capabilities());
  }

  @Test
  void findsAndReplaysTheFigure8Bug() throws IOException {
    // The macro was added in 0.17.1, which also fixed the bug.
    assumeTrue(
        !Files.readString(HEADER).contains("RAFT_VERSION_NUMBER"), "this libraft has the fix");
    ScenarioSwarm swarm = swarm();

    for (int seed = 1; seed <= MAX_RUNS; seed++) {
      Experiment experiment = swarm.draw(Scenarios.named("mixed"), seed);
      RunResult result = SimulatedRun.inMemory(experiment, Samples.DRIVERS);
      if (result.violations().stream()
          .anyMatch(found -> found.property().equals(Invariant.OWN_TERM_COMMITMENT.title()))) {
        assertThat(SimulatedRun.inMemory(experiment, Samples.DRIVERS).violations())
            .isEqualTo(result.violations());
        return;
      }
    }
    throw new AssertionError("Own-Term Commitment held in %d runs".formatted(MAX_RUNS));
  }
}
