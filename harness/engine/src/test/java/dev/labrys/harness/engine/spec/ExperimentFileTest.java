package dev.labrys.harness.engine.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Client;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.Samples;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that an experiment survives a round trip through its file.
final class ExperimentFileTest {
  private static final Experiment EXPERIMENT =
      new Experiment(
          "a \"name\"\n",
          -7,
          new ClusterPlan(
                  "labrys-raft",
                  Deployment.CONTAINERS,
                  3,
                  Settings.of("reads=local", "no-op=false"))
              .with(LinkPlan.parse("http://[::1]:8475/"))
              .withImage("localhost/mine:1"),
          new Experiment.Load(
              "mixed",
              12,
              0.5,
              Duration.ofMinutes(3),
              Duration.ofMillis(1500),
              Client.Routing.OWN_NODE),
          new Experiment.NemesisPlan(Plan.parse("1s..2s kill:target=n1\n"), Duration.ofSeconds(9)));

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "none",
        "auto",
        "auto:kill,clock",
        "partition:target=leader,latency:delay=2elections"
      })
  void randomFaultsAreRestoredWithoutTheElectionTimeout(String selection) throws IOException {
    Experiment experiment =
        Samples.simulated("register", selection, 1, "election-min=4s", "election-max=8s");
    Path file = folder.resolve("experiment.json");
    ExperimentFile.of(experiment, false).write(file);

    assertThat(ExperimentFile.read(file).experiment(file)).isEqualTo(experiment);
  }

  @Test
  void roundTripsExperiment() throws IOException {
    Path file = folder.resolve("experiment.json");
    ExperimentFile.of(EXPERIMENT, false).write(file);

    assertThat(ExperimentFile.read(file).experiment(file)).isEqualTo(EXPERIMENT);
    assertThat(folder).isDirectoryNotContaining(each -> each.toString().endsWith(".half"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "[]",
        "null",
        "{} {}",
        "{\"labrys-experiment\":3}",
        "{\"labrys-experiment\":1}",
        "{\"labrys-experiment\":\"1\"}",
        "{\"a\":{\"a\":{\"a\":{\"a\":{\"a\":{\"a\":{\"a\":{\"a\":{\"a\":{\"a\":{\"a\":{\"a\":{\"a\":{\"a\":"
            + "{\"a\":{\"a\":{\"a\":{\"a\":{\"a\":{\"a\":{\"a\":{\"a\":{\"a\":{\"a\":{\"a\":{\"a\":{\"a\":"
            + "{\"a\":{\"a\":{\"a\":{\"a\":{\"a\":{\"a\":{\"a\":1"
      })
  void rejectsMalformedExperiment(String text) throws IOException {
    Path file = Files.writeString(folder.resolve("experiment.json"), text);

    assertThatThrownBy(() -> ExperimentFile.read(file).experiment(file))
        .isInstanceOf(IOException.class);
  }

  @Test
  void rejectsOutOfRangeNumbers() throws IOException {
    Path file = folder.resolve("experiment.json");
    ExperimentFile.of(EXPERIMENT, false).write(file);
    Files.writeString(
        file, Files.readString(file).replace("\"nodes\" : 3", "\"nodes\" : 30000000000"));

    assertThatThrownBy(() -> ExperimentFile.read(file).experiment(file))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("cluster.nodes");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "nodes" : 3    | "nodes" : 99999999999999999999 | experiment.json:9:
          "nodes" : 3    | "nodes" : 3.5                  | field cluster.nodes is missing or has the wrong type
          "containers"   | "moon" | 'moon' is not one of processes, containers, simulation
          "own-node"     | "any"  | route: expected one of leader, own-node, not 'any'
          "image"        | "@class" | field cluster.image is missing
          "nodes" : 3    | "nodes" : 3, "@class" : "java.io.File" | unknown field cluster.@class
          "nodes" : 3    | "nodes" : 3, "nodes" : 5 | Duplicate Object property "nodes"
          "nodes" : 3    | "nodes" : "3"  | field cluster.nodes is missing or has the wrong type
          "nodes" : 3    | "nodes" : null | field cluster.nodes is missing or has the wrong type
          "no-op=false"  | null   | field cluster.settings.1 is missing
          "labrys-experiment" : 8 | "labrys-experiment" : 9, "new" : 1 | another version of Labrys
          "mixed"        | NaN    | experiment.json:17:
          "rate" : "0.5" | "rate" : "-1" | rate: expected a number from 0 to 1000000, not '-1'
          """)
  void reportsLocationOfError(String text, String other, String expectedError) throws IOException {
    Path file = folder.resolve("experiment.json");
    ExperimentFile.of(EXPERIMENT, false).write(file);
    Files.writeString(file, Files.readString(file).replace(text, other));

    assertThatThrownBy(() -> ExperimentFile.read(file).experiment(file))
        .isInstanceOf(MalformedRunException.class)
        .hasMessageContaining(expectedError)
        .hasMessageContaining("experiment.json");
  }

  @Test
  void doesNotWriteThroughSymbolicLink() throws IOException {
    Path file = folder.resolve("experiment.json");
    Path others = Files.writeString(folder.resolve("others"), "theirs");
    Files.createSymbolicLink(folder.resolve("experiment.json.half"), others);
    Files.createSymbolicLink(file, others);

    ExperimentFile.of(EXPERIMENT, false).write(file);

    assertThat(others).hasContent("theirs");
    assertThat(file).isRegularFile();
    assertThat(Files.isSymbolicLink(file)).isFalse();
  }

  @Test
  void quietPeriodIsPartOfLoad() {
    Experiment half = Samples.simulated("mixed", "kill", 1);

    assertThat(half.quietNanos()).isEqualTo(14_000_000_000L);
    assertThat(half.toBuilder().time(Duration.ofHours(1)).build().quietNanos())
        .isEqualTo(Duration.ofMinutes(59).toNanos());
  }

  @Test
  void systemFileIsReadOnceAndNotNeededToReadTheExperiment() throws IOException {
    Path system =
        Files.copy(Path.of("../../systems/consul/consul.yaml"), folder.resolve("mine.yaml"));
    Path file = folder.resolve("experiment.json");
    Experiment experiment =
        Experiment.builder(
                new ClusterPlan(system.toString(), Deployment.PROCESSES, 3, Settings.NONE))
            .build();
    Files.delete(system);

    ExperimentFile.of(experiment.toBuilder().seed(experiment.seed()).build(), false).write(file);

    assertThat(ExperimentFile.read(file).experiment(file)).isEqualTo(experiment);
  }
}
