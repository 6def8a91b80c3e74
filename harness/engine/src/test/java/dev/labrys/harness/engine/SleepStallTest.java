package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.Violation;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.Experiment.NemesisPlan;
import dev.labrys.harness.systemfile.settings.TestSettings;
import dev.labrys.nemesis.liveness.SleepStall;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Runs the plan of the sleep stall in simulation, with the ordinary checks.
final class SleepStallTest {
  private static final int SEEDS = 10;

  @ParameterizedTest
  @EnumSource(SleepStall.Cause.class)
  void passesWithNoOpEntries(SleepStall.Cause cause) throws IOException {
    for (int seed = 1; seed <= SEEDS; seed++) {
      RunResult result = run(cause, seed);

      assertThat(result.conclusion().status())
          .as("seed %d: %s", seed, result.conclusion())
          .isEqualTo(Status.VALID);
    }
  }

  @ParameterizedTest
  @EnumSource(SleepStall.Cause.class)
  void findsAStuckReplicaWithoutNoOpEntries(SleepStall.Cause cause) throws IOException {
    for (int seed = 1; seed <= SEEDS; seed++) {
      RunResult result = run(cause, seed, "no-op=false", "reads=log");

      assertThat(result.violations())
          .as("seed %d: %s", seed, result.conclusion())
          .extracting(Violation::kind)
          .containsExactly(Violation.Kind.STUCK_REPLICA);
    }
  }

  private static RunResult run(SleepStall.Cause cause, int seed, String... settings)
      throws IOException {
    ClusterPlan cluster =
        new ClusterPlan("labrys-raft", Deployment.SIMULATION, 3, Settings.of(settings));
    Duration recovery = cluster.recovery(TestSettings.NONE);
    SleepStall stall =
        new SleepStall(cause, SleepStall.ORIGINAL_LENGTH, cluster.electionTimeout(), recovery);
    return SimulatedRun.inMemory(
        Experiment.builder(cluster)
            .seed(seed)
            .workload("register")
            .lightLoad()
            .time(stall.runTime())
            .nemesis(new NemesisPlan(stall.plan(), recovery, Experiment.Demand.IDLE_PERIODS))
            .build());
  }
}
