package dev.labrys.harness.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.Processes;
import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.report.RunReport;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests complete runs on etcd.
@Tag("night-systems")
@Timeout(300)
final class EtcdRunTest {
  private static final String SCHEDULE =
      """
      1s..5s isolate:target=leader,direction=both
      2s..4s pause:target=n2
      6s..8s kill:target=leader
      """;

  /// The old leader keeps its own clients, but does not see the other nodes' commits.
  private static final String LONG_ISOLATION = "1s..12s isolate:target=leader,direction=both\n";

  @TempDir private Path folder;

  private static Experiment experiment(
      Deployment deployment, Duration time, String schedule, String... options) {
    return new Experiment(
        "register",
        7,
        new ClusterPlan("etcd", deployment, 3, Settings.of(options)),
        new Experiment.Load(
            "register", 6, 200, time, Duration.ofSeconds(2), Client.Routing.OWN_NODE),
        new Experiment.NemesisPlan(Plan.parse(schedule), Duration.ofSeconds(20)));
  }

  private Run run(Experiment experiment) throws IOException {
    Run.check(experiment, Samples.DRIVERS);
    RunFolder made = RunFolder.create(folder.resolve("runs"), experiment.name(), Instant.now());
    return Run.of(experiment, made, new Drivers());
  }

  @Test
  void isValidAndLeavesNothingBehind() throws IOException {
    Experiment experiment = experiment(Deployment.PROCESSES, Duration.ofSeconds(14), SCHEDULE);

    RunReport report = Reports.perform(run(experiment));

    assertThat(report.conclusion().status()).as("%s", report.conclusion()).isEqualTo(Status.VALID);
    assertThat(report.faults())
        .extracting(RunReport.Fault::outcome)
        .contains(RunReport.FaultOutcome.HEALED)
        .doesNotContain(RunReport.FaultOutcome.FAILED, RunReport.FaultOutcome.LASTED);
    assertThat(report.leaderTerms()).isNotEmpty();
    Processes.awaitNoneBelow(folder);
  }

  @Test
  void removedMemberRejoinsAsALearnerAndCatchesUp() throws IOException {
    Experiment experiment =
        experiment(
            Deployment.PROCESSES,
            Duration.ofSeconds(18),
            "1s..9s remove:target=n2\n",
            "learners=true",
            "heartbeat-interval=50",
            "election-timeout=500");

    RunReport report = Reports.perform(run(experiment));

    assertThat(report.conclusion().status()).as("%s", report.conclusion()).isEqualTo(Status.VALID);
    assertThat(report.faults())
        .extracting(RunReport.Fault::outcome)
        .containsExactly(RunReport.FaultOutcome.HEALED);
  }

  /// etcd does not guarantee that serializable reads are linearizable.
  @Test
  void detectsStaleSerializableReads() throws IOException {
    Experiment experiment =
        experiment(Deployment.PROCESSES, Duration.ofSeconds(30), LONG_ISOLATION, "reads=local");

    RunReport report = Reports.perform(run(experiment).endingAtViolation(true));

    assertThat(report.conclusion().status())
        .as("%s", report.conclusion())
        .isEqualTo(Status.INVALID);
  }
}
