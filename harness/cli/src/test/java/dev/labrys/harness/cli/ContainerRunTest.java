package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.container.ContainerLeftovers;
import dev.labrys.cluster.container.Engine;
import dev.labrys.cluster.host.RunsToClean;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests complete runs in containers.
@Tag("night-clusters")
@Timeout(600)
@ResourceLock("container engine")
final class ContainerRunTest {
  /// No fault depends on finding the leader, and killing all nodes forces an election.
  private static final String PLAN =
      """
      plan:
        - {when: operations=100, fault: "isolate:target=n1,direction=both", for: 2s}
        - {when: operations=50, fault: "pause:target=n2", for: 1s}
        - {when: operations=50, fault: "kill:target=all", for: 1s}
      end: {quiet: until-recovered}
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"labrys-raft, kv", "etcd, cas-register"})
  void correctSystemIsValidAndLeavesNothingBehind(String system, String workload)
      throws IOException {
    Files.writeString(folder.resolve("plan.yaml"), PLAN);
    String line =
        "run %s --workload %s --deploy containers --nodes 3 --seed 8".formatted(system, workload)
            + " --faults plan.yaml --rate 50 --time 3m --recovery 60s --out runs";

    CommandLineResult result = CommandLineResult.in(folder, line.split(" ", -1));

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    assertThat(result.out()).containsPattern("faults +verified: 1 isolate, 1 kill, 1 pause");
    try (Stream<Path> files = Files.walk(folder.resolve("runs"))) {
      assertThat(files.filter(file -> file.toString().matches(".*/n\\d\\.log")))
          .hasSize(3)
          .allSatisfy(log -> assertThat(log).isNotEmptyFile());
    }
    assertThat(new ContainerLeftovers(Engine.find()).find(RunsToClean.ALL)).isEmpty();
  }
}
