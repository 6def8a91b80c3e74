package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.run.coverage.Coverage;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.observer.SnapshotAndLossRecorder;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Output;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class SnapshotAndLossRecorderTest {
  @Test
  void countsSnapshotsOfNodesThatReportNoLog() {
    Experiment experiment =
        Experiment.builder(new ClusterPlan("labrys-raft", Deployment.SIMULATION, 3, Settings.NONE))
            .build();
    RunRecorder recorder = RunRecorder.inMemory(new RunContext(experiment).setup(), () -> 0);
    SnapshotAndLossRecorder observer = new SnapshotAndLossRecorder(recorder, Set.of());

    observer.output(0, 1, new Output.Estimate(new Event.Snapshot(10, 1)));
    observer.output(0, 1, new Event.Restore(10));
    observer.output(0, 2, new Event.Restore(10));

    assertThat(Coverage.of(recorder.events()).snapshots()).isEqualTo(2);
  }
}
