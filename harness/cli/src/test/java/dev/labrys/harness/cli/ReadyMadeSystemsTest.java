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
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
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
  private static final int INCONCLUSIVE = 4;
  private static final int MAX_ATTEMPTS = 3;
  private static final Map<String, String> SETTINGS =
      Map.of("maelstrom", "bin=python3 {here}/single_copy.py");

  @TempDir private Path folder;

  /// `-Dsystems=REGEX` selects some of them.
  static List<String> systems() {
    String only = System.getProperty("systems", ".*");
    return Systems.all().stream()
        .map(SystemUnderTest::name)
        .filter(name -> name.matches(only))
        .toList();
  }

  static List<String> servers() {
    return systems().stream()
        .filter(name -> Systems.named(name).deployments().contains(Deployment.PROCESSES))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("systems")
  @Timeout(600)
  void passesAShortRun(String system) throws Exception {
    assertPasses(() -> CommandLineResult.in(folder, shortRun(system)));
  }

  /// There, the names of the nodes don't resolve, and a server has only the files that were copied.
  @ParameterizedTest
  @MethodSource("servers")
  @Timeout(600)
  void passesAShortRunOnSshHosts(String system) throws Exception {
    try (Hosts hosts = Hosts.start(folder)) {
      assertPasses(() -> {
        Process run = hosts.labrys(shortRun(system, "--hosts", hosts.all("admin@%2$s")));
        String output = Hosts.output(run);
        return new CommandLineResult(run.waitFor(), output, "");
      });
    }
  }

  private static void assertPasses(Callable<CommandLineResult> command) throws Exception {
    CommandLineResult run = command.call();
    // An inconclusive run blames the machine, not the system.
    for (int attempt = 1; attempt < MAX_ATTEMPTS && run.exitCode() == INCONCLUSIVE; attempt++) {
      run = command.call();
    }

    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertThat(run.out()).containsPattern("\\b[1-9][\\d,]* ok\\b");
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

  private static String[] shortRun(String system, String... more) {
    String options =
        "run --nodes %d --faults none --time 3s --clients 3 --rate 50 --seed 1"
            .formatted(Systems.named(system).sizeNearestTo(3));
    List<String> arguments = new ArrayList<>(List.of(options.split(" ", -1)));
    arguments.add(system);
    if (Systems.named(system).defaultWorkload().equals("mixed")) {
      // Three seconds are too short to cover all of its models.
      arguments.addAll(List.of("--workload", "cas-register"));
    }
    if (Systems.named(system).defaultWorkload().equals("work-queue")) {
      // The first requests create the queue, which can take seconds on a busy machine.
      arguments.set(arguments.indexOf("3s"), "6s");
    }
    if (SETTINGS.containsKey(system)) {
      arguments.addAll(List.of("--set", SETTINGS.get(system)));
    }
    arguments.addAll(List.of(more));
    return arguments.toArray(String[]::new);
  }
}
