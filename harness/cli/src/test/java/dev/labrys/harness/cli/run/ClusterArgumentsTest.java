package dev.labrys.harness.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.ClusterSelection;
import dev.labrys.harness.engine.spec.LinkPlan;
import dev.labrys.harness.suite.Suite;
import dev.labrys.harness.systemfile.SystemUnderTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class ClusterArgumentsTest {
  @Test
  void everyOptionIsAFieldOfTheSelection() {
    Stream<String> options =
        new CommandLine(new ClusterArguments())
            .getCommandSpec().options().stream().map(option -> option.longestName().substring(2));

    assertThat(Stream.concat(Stream.of("system"), options))
        .containsExactlyInAnyOrderElementsOf(ClusterSelection.FIELDS);
  }

  @Test
  void suiteSelectsTheSameClustersAsOptions() throws IOException {
    Suite suite =
        Suite.parse(
            Path.of("/suite.yaml"),
            """
            suite: s
            availability: no
            canaries: no
            faults: [kill]
            systems:
              - {system: labrys-raft, deploy: simulation, nodes: 4, set: {reads: log}}
              - {system: labrys-raft, image: "java:25", links: kernel}
            """);

    assertThat(suite.cells())
        .extracting(cell -> cell.cluster())
        .containsExactly(
            plan("--deploy=simulation", "--nodes=4", "--set=reads=log"),
            plan("--image=java:25", "--links=kernel"))
        .containsExactly(
            new ClusterPlan("labrys-raft", Deployment.SIMULATION, 4, Settings.of("reads=log")),
            new ClusterPlan(
                "labrys-raft",
                Deployment.CONTAINERS,
                3,
                Settings.NONE,
                new LinkPlan.Kernel(),
                "java:25"));
  }

  private static ClusterPlan plan(String... arguments) throws IOException {
    return CommandLine.populateCommand(new ClusterArguments(), arguments)
        .selection(null, Path.of("/"))
        .plan(SystemUnderTest::defaultDeployment, 3);
  }
}
