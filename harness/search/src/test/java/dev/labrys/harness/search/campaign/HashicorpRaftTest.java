package dev.labrys.harness.search.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.SimulatedRun;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.ExperimentFile;
import dev.labrys.harness.search.scenario.ScenarioSwarm;
import dev.labrys.harness.search.scenario.Scenarios;
import dev.labrys.simulator.Trace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the adapter for hashicorp/raft, and with it the Go driver's build of a library.
@Tag("night-systems")
final class HashicorpRaftTest {
  @Test
  void runWithSnapshotsPassesAndReplaysExactly() throws IOException {
    // These settings make the known bugs of the library unlikely.
    List<String> settings =
        List.of(
            "heartbeat-fast-path=false",
            "reads=log",
            "pre-vote=true",
            "snapshot-threshold=4",
            "trailing-logs=10240");
    ClusterPlan cluster =
        new ClusterPlan("hashicorp-raft", Deployment.SIMULATION, 3, Settings.parse(settings));
    Experiment experiment =
        new ScenarioSwarm(cluster, OptionalInt.of(3), Samples.DRIVERS.of(cluster).capabilities())
            .draw(Scenarios.named("mixed"), 1).toBuilder().workload("register").build();
    List<Trace.Line> first = new ArrayList<>();
    List<Trace.Line> second = new ArrayList<>();

    RunResult result =
        SimulatedRun.observed(
            experiment, Samples.DRIVERS, run -> run.observe(new Trace(first::add)));
    SimulatedRun.observed(experiment, Samples.DRIVERS, run -> run.observe(new Trace(second::add)));

    assertThat(result.conclusion().status()).as("%s", result.conclusion()).hasToString("VALID");
    assertThat(first)
        .anyMatch(line -> line.toString().contains("snapshot complete"))
        .anyMatch(line -> line.toString().contains("prevote"))
        .isEqualTo(second);
  }

  /// In this run, a snapshot fails after the faults, while the leader's backoff is at its longest.
  @Test
  void injectedSnapshotErrorsDoNotDelayTheRecovery() throws IOException {
    Path file =
        Path.of("src/test/resources/dev/labrys/harness/search/campaign/snapshot-errors.json");

    RunResult result =
        SimulatedRun.inMemory(ExperimentFile.read(file).experiment(file), Samples.DRIVERS);

    assertThat(result.conclusion().status()).as("%s", result.conclusion()).hasToString("VALID");
  }
}
