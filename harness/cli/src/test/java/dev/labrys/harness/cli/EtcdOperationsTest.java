package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the workloads of etcd's own operations, with a correct gateway and with their canaries.
@Tag("night-systems")
@Timeout(600)
final class EtcdOperationsTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"list-append", "revision", "watch", "lease"})
  void isValidWhileTheStoreIsCompactedAndDefragmented(String workload) throws IOException {
    CommandLineResult result = run(workload);

    assertThat(result.exitCode()).as(result.toString()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"list-append, unguarded-commit", "watch, ignored-deletes"})
  void detectsCanary(String workload, String canary) throws IOException {
    CommandLineResult result = run(workload + " --set canary=" + canary);

    assertThat(result.out()).as(result.err()).containsPattern("invalid +[a-z ]*" + workload);
  }

  private CommandLineResult run(String workload) throws IOException {
    Files.writeString(
        folder.resolve("plan.yaml"),
        """
        plan:
          - {when: operations=200, fault: "command:name=compact,target=n1"}
          - {when: operations=200, fault: "command:name=defragment,target=n1"}
          - {when: operations=200, wait: 100ms}
        end: {quiet: until-recovered}
        """);
    String line =
        "run etcd --nodes 1 --rate 600 --seed 1 --faults plan.yaml --time 3m --recovery 60s"
            + " --client-timeout 10s --workload ";
    return CommandLineResult.in(folder, (line + workload).split(" ", -1));
  }
}
