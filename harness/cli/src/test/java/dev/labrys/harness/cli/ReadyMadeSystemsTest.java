package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.Conclusion;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.SimulatedRun;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.systemfile.SystemUnderTest;
import dev.labrys.harness.systemfile.Systems;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.sdk.node.Feature;
import dev.labrys.simulator.Trace;
import dev.labrys.simulator.jvm.JvmRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Builds every system that `labrys systems` lists, and runs it briefly. There are hardly any
/// faults, because these would expose the known bugs of some systems.
@Tag("night-systems")
final class ReadyMadeSystemsTest {
  @TempDir private Path folder;

  /// `-Dsystems=REGEX` selects some of them.
  static List<String> systems() {
    String only = System.getProperty("systems", ".*");
    return Systems.all().stream()
        .map(SystemUnderTest::name)
        .filter(name -> name.matches(only))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("systems")
  @Timeout(600)
  void passesAShortRun(String system) throws IOException {
    ShortRun.assertPasses(system, arguments -> CommandLineResult.in(folder, arguments));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ratis", "zookeeper", "jraft", "jgroups-raft"})
  @Timeout(600)
  void javaServerSurvivesAKillInSimulationAndRepeatsItInAnotherJvm(String system)
      throws IOException {
    ClusterPlan cluster = new ClusterPlan(system, Deployment.SIMULATION, 3, Settings.NONE);
    Experiment experiment =
        Experiment.builder(cluster)
            .workload("register")
            .seed(1)
            .rate(10)
            .time(Duration.ofSeconds(15))
            .nemesis(
                new Experiment.NemesisPlan(
                    Plan.parse("5s..8s kill:target=leader"), Duration.ofSeconds(20)))
            .build();

    List<Trace.Line> first = traceOfValidRun(experiment);

    assertThat(traceOfValidRun(experiment)).isEqualTo(first);
  }

  @Test
  @Timeout(600)
  void featuresOfAJavaServerFollowItsSettings() throws IOException {
    assertThat(featuresOfJraft("report-votes=false")).doesNotContain(Feature.ACKNOWLEDGMENTS);
    assertThat(featuresOfJraft("report-votes=true")).contains(Feature.ACKNOWLEDGMENTS);
  }

  private static Set<Feature> featuresOfJraft(String setting) throws IOException {
    ClusterPlan cluster = new ClusterPlan("jraft", Deployment.SIMULATION, 3, Settings.of(setting));
    return Samples.DRIVERS.of(cluster).simulated().orElseThrow().features();
  }

  /// This is how it runs on a JDK that cannot be patched.
  @ParameterizedTest
  @ValueSource(strings = {"ratis", "zookeeper", "jraft", "jgroups-raft"})
  @Timeout(600)
  void javaServerRunsOnTheStub(String system) throws IOException {
    Files.writeString(
        folder.resolve("stub.yaml"),
        "{extends: %s, driver: binary, environment: {JDK_JAVA_OPTIONS: %s}}"
            .formatted(system, JvmRuntime.SIMULATED_OPTION));
    String command =
        "run stub.yaml --deploy simulation --nodes 3 --faults none --workload register --time 5s";

    CommandLineResult run = CommandLineResult.in(folder, command.split(" "));

    assertThat(run.exitCode()).as("%s", run).isZero();
  }

  private static List<Trace.Line> traceOfValidRun(Experiment experiment) throws IOException {
    List<Trace.Line> trace = new ArrayList<>();
    Conclusion conclusion =
        SimulatedRun.observed(
                experiment,
                Samples.DRIVERS,
                simulation -> simulation.observe(new Trace(trace::add)))
            .conclusion();
    Samples.DRIVERS.of(experiment.cluster()).simulated().orElseThrow().stopIdleProcesses();
    assertThat(conclusion.status()).as("%s", conclusion.reasons()).isEqualTo(Status.VALID);
    return trace;
  }
}
