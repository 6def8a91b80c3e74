package dev.labrys.harness.search.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.SimulatedRun;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.KnownFindings;
import dev.labrys.harness.search.scenario.ScenarioSwarm;
import dev.labrys.harness.search.scenario.Scenarios;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("night-systems")
@Timeout(600)
final class WorkerTest {
  private static final RunId RUN = new RunId(1, "test", false);

  private final List<String> warnings = new ArrayList<>();
  @AutoClose private final Worker worker = new Worker(Samples.DRIVERS, warnings::add);

  private static Experiment run(String system, long seed, String... settings) throws IOException {
    ClusterPlan cluster = new ClusterPlan(system, Deployment.SIMULATION, 3, Settings.of(settings));
    return ScenarioSwarm.of(cluster, OptionalInt.of(3), KnownFindings.NONE, Samples.DRIVERS)
        .draw(Scenarios.named("isolated-leader"), seed);
  }

  private static Tally inChild(Experiment experiment) throws IOException {
    return Tally.of(
        RUN,
        experiment,
        SimulatedRun.inMemory(experiment, Samples.DRIVERS),
        new Triage(List.of(), (_, _) -> Optional.empty()));
  }

  private void calibrate(Experiment experiment, Tally expected) {
    for (int i = 0; i < Worker.RUNS_BEFORE_START; i++) {
      worker.calibrate(RUN, experiment, expected);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"etcd-raft", "raft-rs"})
  void agreesWithChildAndDeclinesRunThatEndsIt(String system) throws IOException {
    Experiment first = run(system, 1);
    calibrate(first, inChild(first));
    Experiment second = run(system, 2);

    assertThat(warnings).isEmpty();
    assertThat(worker.perform(RUN, second).map(Worker.Reply::tally)).contains(inChild(second));
    assertThat(
            worker
                .perform(RUN, run(system, 1, "send-before-sync=true"))
                .orElseThrow()
                .tally()
                .found())
        .isNotEmpty();
    // The adapters exit if a setting is invalid.
    assertThat(worker.perform(RUN, run(system, 1, "conf-change=typo"))).isEmpty();
  }

  @Test
  void loadsJavaAdapterButDeclinesRunWithOtherProperties() throws IOException {
    Experiment first = run("microraft", 1);
    calibrate(first, inChild(first));
    Experiment second = run("microraft", 2);

    assertThat(warnings).isEmpty();
    assertThat(worker.perform(RUN, second).map(Worker.Reply::tally)).contains(inChild(second));
    assertThat(worker.perform(RUN, run("microraft", 2, "log-level=debug"))).isEmpty();
  }

  @Test
  void isNotUsedIfItsFirstResultDiffers() throws IOException {
    calibrate(run("etcd-raft", 1), inChild(run("etcd-raft", 2)));

    assertThat(worker.perform(RUN, run("etcd-raft", 1))).isEmpty();
    assertThat(warnings).singleElement().asString().contains("differs");
  }

  @Test
  void restartsAfterRunThatOnlyChildCanPerform() throws IOException {
    Experiment ordinary = run("etcd-raft", 1);
    Experiment fatal = run("etcd-raft", 1, "conf-change=typo");
    Tally valid = inChild(ordinary);
    calibrate(ordinary, valid);
    assertThat(worker.perform(RUN, fatal)).isEmpty();

    worker.calibrate(RUN, fatal, valid);
    calibrate(ordinary, valid);

    assertThat(worker.perform(RUN, ordinary)).isPresent();
    assertThat(warnings).isEmpty();
  }
}
