package dev.labrys.harness.search.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.result.Violation;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.history.record.Setup;
import dev.labrys.simulator.api.SimulatedSystem;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FindingTest {
  private static final Setup SETUP =
      new Setup(
          List.of("n1"),
          List.of(new Setup.ModelCheck("register", "linearizable")),
          List.of(),
          1,
          1,
          Setup.FaultSource.NEMESIS,
          Map.of(),
          true,
          List.of(),
          false);

  @ParameterizedTest
  @CsvSource({"true, 11, true", "true, 9, false", "false, 11, false"})
  void titleNamesAPowerLossOnlyIfSomethingWasLostBefore(
      boolean hasLostChanges, long violationNanos, boolean namesPowerLoss) {
    RunRecorder recorder = RunRecorder.inMemory(SETUP, () -> 10);
    recorder.record(
        new Entry.Configured(
            "", new TreeMap<>(Map.of(SimulatedSystem.FILE_SYSTEM_SETTING, "ext4")), List.of()));
    if (hasLostChanges) {
      recorder.record(new Entry.ChangesLost("n1"));
    }

    Finding finding =
        Finding.of(
            new Violation("reads", Violation.Kind.STALE_READ, List.of("n1"), violationNanos, ""),
            new RunId(1, "mixed", false),
            Experiment.builder(
                    new ClusterPlan("labrys-raft", Deployment.SIMULATION, 1, Settings.NONE))
                .build(),
            recorder.events(),
            () -> Triage.Attribution.NONE);

    assertThat(finding.title().endsWith(" with power loss on ext4")).isEqualTo(namesPowerLoss);
  }
}
