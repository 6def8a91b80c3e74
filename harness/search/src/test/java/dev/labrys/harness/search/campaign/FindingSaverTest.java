package dev.labrys.harness.search.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Client;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FindingSaverTest {
  @ParameterizedTest
  @CsvSource({"reads=log, was valid.", "mutant=applies-twice, failed in another way:"})
  void saysHowTheRunWithoutFaultsEnded(String setting, String ending, @TempDir Path directory)
      throws IOException {
    Duration time = Duration.ofSeconds(10);
    Experiment control =
        new Experiment(
            "control",
            1,
            new ClusterPlan("labrys-raft", Deployment.SIMULATION, 3, Settings.of(setting)),
            new Experiment.Load(
                "register", 3, 50, time, Duration.ofSeconds(2), Client.Routing.OWN_NODE),
            new Experiment.NemesisPlan(Plan.NONE, time.dividedBy(2)));
    RunFolder folder = new RunFolder(directory);

    RunResult result = Run.of(control, folder, Samples.DRIVERS).perform();

    assertThat(FindingSaver.describeControl(result, folder))
        .singleElement()
        .asString()
        .contains("without faults, " + ending);
  }
}
