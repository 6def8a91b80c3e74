package dev.labrys.harness.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.ExperimentFile;
import dev.labrys.harness.engine.spec.HuntContext;
import dev.labrys.harness.engine.spec.JsonFiles;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.engine.spec.KnownFindings;
import dev.labrys.harness.engine.spec.LinkPlan;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.engine.store.RunStore;
import dev.labrys.harness.engine.store.UntrustedOptions;
import dev.labrys.harness.search.scenario.ScenarioSwarm;
import dev.labrys.harness.search.scenario.Scenarios;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
@Tag("gate")
final class ReplayCommandTest {
  private static final String RUN =
      "run --deploy simulation -s 1 -w register -t 20s -c 5 -r 50 -o a ";

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"--route own-node, 0", "--set reads=local --fail-fast, 1"})
  void replaysSimulatedRunByteForByte(String options, int exitCode) throws IOException {
    CommandLineResult first = labrys(RUN + options);

    CommandLineResult second = labrys("replay a/" + only("a").name() + " -o b");

    assertThat(first.out()).contains("labrys replay a/" + only("a").name() + "\n");
    assertThat(second.exitCode()).as(second.err()).isEqualTo(first.exitCode()).isEqualTo(exitCode);
    assertThat(only("b").history()).hasSameBinaryContentAs(only("a").history());
  }

  @Test
  void exactFaultsAreTakenFromTheHistory() throws IOException {
    labrys(RUN + "-f kill:target=leader");

    CommandLineResult second = labrys("replay a/" + only("a").name() + " --exact-faults -o b");

    assertThat(second.exitCode()).as(second.err()).isZero();
    assertThat(only("b").plan()).content().contains("kill").doesNotContain("leader");
    assertThat(only("b").injectedFaults()).isEqualTo(only("a").injectedFaults());
  }

  @ParameterizedTest
  @CsvSource({
    "etcd, version=./evil, '', proxies, --set version=./evil",
    "evil.yaml, a=b, '', proxies, --system evil.yaml",
    "FILE.yaml, a=b, '', proxies, --system FILE.yaml",
    "labrys-raft, reads=local, localhost/evil, proxies, --image localhost/evil",
    "labrys-raft, reads=local, '', toxiproxy:localhost/evil, --links toxiproxy:localhost/evil",
    "labrys-raft, reads=local, '', http://127.0.0.1:1, --links http://127.0.0.1:1"
  })
  void optionsThatCanExecuteCodeRequireTrust(
      String system, String setting, String image, String links, String listed) throws IOException {
    Path file =
        store(
            new ClusterPlan(
                "etcd",
                Deployment.CONTAINERS,
                3,
                Settings.of(setting),
                LinkPlan.parse(links),
                image));
    Files.writeString(file, Files.readString(file).replace("\"etcd\"", '"' + system + '"'));

    CommandLineResult result = labrys("replay theirs");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains(listed, "--trust");
    assertThat(folder.resolve("runs")).doesNotExist();
  }

  @Test
  void onlyTheSettingsThatABuiltInSystemDeclaresAreTrusted() throws IOException {
    ClusterPlan cluster = new ClusterPlan("etcd-raft", Deployment.SIMULATION, 3, Settings.NONE);
    ClusterPlan drawn =
        new ScenarioSwarm(cluster, OptionalInt.empty(), Capabilities.all())
            .draw(Scenarios.named("mixed"), 1)
            .cluster();
    store(drawn.overriding(Settings.of("pre-vote=$(evil)")));

    CommandLineResult result = labrys("replay theirs");

    assertThat(drawn.settings().names()).isNotEmpty();
    assertThat(UntrustedOptions.of(drawn)).isEmpty();
    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err())
        .endsWith("code:\n  --set pre-vote=$(evil)\nIf you trust them, add --trust.\n");
  }

  @Test
  void systemFileIsFoundFromAnyWorkingDirectory() throws IOException {
    Path system =
        Files.writeString(
            folder.resolve("mine.yaml"),
            "name: mine\ndriver: adapter\nsimulate: node\nelection-timeout: 1s\n");
    Path relative = Path.of("").toAbsolutePath().relativize(system);

    Path file =
        store(new ClusterPlan(relative.toString(), Deployment.SIMULATION, 3, Settings.NONE));

    assertThat(ExperimentFile.read(file).cluster().system()).isEqualTo(system.toString());
  }

  @Test
  void testsAFixOnAllRunsOfAFindingAndOnNewSeeds() throws IOException {
    labrys(
        "hunt --set mutant=applies-twice --nodes 3 --scenario mixed --runs 4 --seed 1 --no-shrink"
            + " -o a");
    String replay = "replay a/%s --seeds 3 -o b".formatted(only("a").name());

    CommandLineResult unfixed = labrys(replay);
    CommandLineResult fixed = labrys(replay + " --set mutant=reads-via-log");

    assertThat(unfixed.exitCode()).as("%s", unfixed).isEqualTo(1);
    assertThat(unfixed.out())
        .containsPattern("saved runs: ([2-4]) of \\1 fail")
        .contains("INVALID", "Apply Order");
    assertThat(fixed.exitCode()).as("%s", fixed).isZero();
    assertThat(fixed.out()).containsPattern("new seeds: 0 of 3 fail");
  }

  @Test
  void knownFindingStillFailsItsOwnRegressionTest() throws IOException {
    labrys(RUN + "--set mutant=applies-twice");
    JsonFiles.write(
        only("a").huntContext(),
        new HuntContext(
            List.of(),
            false,
            new KnownFindings("", List.of(KnownFinding.of("apply-order", "", LocalDate.MAX)))));

    assertThat(labrys("replay a/" + only("a").name() + " --seeds 0").exitCode()).isEqualTo(1);
  }

  @Test
  void shrunkRunPassesOnlyTogetherWithItsOriginal() throws IOException {
    labrys(
        "hunt --set mutant=applies-twice --nodes 3 --scenario failover --runs 4 --seed 1"
            + " --fail-fast -o a");
    Path shrunk = RunStore.list(folder.resolve("a")).getLast().path();
    String replay =
        "replay %s --seeds 4 --set mutant=reads-via-log".formatted(folder.relativize(shrunk));

    CommandLineResult together = labrys(replay);
    Files.delete(shrunk.resolve("other-1.json"));
    CommandLineResult alone = labrys(replay);

    assertThat(together.exitCode()).as("%s", together).isZero();
    assertThat(alone.exitCode()).as("%s", alone).isEqualTo(3);
  }

  @Test
  void trustedRunIsChecked() throws IOException {
    store(new ClusterPlan("etcd", Deployment.PROCESSES, 3, Settings.of("unknown=1")));

    CommandLineResult result = labrys("replay theirs --trust");

    assertThat(result.exitCode()).isEqualTo(69);
    assertThat(result.err()).contains("no setting 'unknown'").doesNotContain("--trust");
  }

  @Test
  void storedClusterFileIsNeverUsed() throws IOException {
    String cluster = "name: staging\nsystem: etcd\nnodes:\n  n1: {client: \"127.0.0.1:1\"}\n";
    Path mine = Files.writeString(folder.resolve("mine.yaml"), cluster);
    store(ClusterPlan.of(ClusterFile.parse(mine, cluster + "max-rate: 9999\n"), Settings.NONE));

    CommandLineResult withoutFile = labrys("replay theirs --trust");
    CommandLineResult withFile = labrys("replay theirs --system mine.yaml");

    assertThat(withoutFile.exitCode()).isEqualTo(64);
    assertThat(withoutFile.err()).contains("--system FILE");
    assertThat(withFile.exitCode()).isEqualTo(64);
    assertThat(withFile.err()).contains("max-rate");
  }

  private Path store(ClusterPlan cluster) throws IOException {
    Path file = new RunFolder(Files.createDirectory(folder.resolve("theirs"))).experiment();
    Experiment experiment =
        Experiment.builder(cluster)
            .nemesis(new Experiment.NemesisPlan(Plan.NONE, Duration.ofSeconds(5)))
            .build();

    ExperimentFile.of(experiment, false).write(file);
    return file;
  }

  private CommandLineResult labrys(String line) {
    return CommandLineResult.in(folder, line.split(" ", -1));
  }

  private RunFolder only(String parent) throws IOException {
    try (Stream<Path> runs = Files.list(folder.resolve(parent)).filter(RunFolder::isRunFolder)) {
      return new RunFolder(runs.findFirst().orElseThrow());
    }
  }

  @Test
  void saysWhereAReplayDiverges() throws IOException {
    labrys(RUN + "--faults none");
    String replay = "replay a/" + only("a").name() + " --trace";

    assertThat(labrys(replay).err()).contains("the same events");
    assertThat(labrys(replay + " --set reads=local").err())
        .contains("diverged from the saved run at");
  }
}
