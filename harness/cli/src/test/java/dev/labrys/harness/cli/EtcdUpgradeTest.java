package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Upgrades etcd from 3.6 to 3.7, with faults while the versions are mixed.
@Tag("night-systems")
@Timeout(900)
final class EtcdUpgradeTest {
  private static final String PLAN =
      """
      plan:
        - {when: operations=30, fault: "upgrade:target=n1"}
        - when: operations=30
          fault: isolate:target=leader,direction=both
          during: [{when: election, within: 30s, wait: 100ms}, {when: operations=30, within: 30s, wait: 500ms}]
        - {when: operations=30, fault: "kill:target=n1", for: 1s}
        - {when: operations=30, fault: "upgrade:target=all"}
      end: {quiet: until-recovered}
      """;

  @TempDir private Path folder;

  @Test
  void rollingUpgradeIsValid() throws IOException {
    CommandLineResult result = upgrade(PLAN, " --nodes 3 --workload register");

    assertThat(result.exitCode()).as(result.toString()).isZero();
    assertThat(result.out()).contains("3.6.18", "3.7.5", "3 upgrade", "1 isolate", "1 kill");
  }

  /// It has one node, because peers might restore the data.
  @Test
  void detectsAnUpgradeThatLeavesTheDataBehind() throws IOException {
    String plan =
        """
        plan: [{when: operations=30, fault: "upgrade:target=n1"}]
        end: {quiet: until-recovered}
        """;

    CommandLineResult result =
        upgrade(plan, " --nodes 1 --workload append --set flags=--data-dir={data}/{version}");

    assertThat(result.exitCode()).as(result.toString()).isOne();
    assertThat(result.out())
        .containsPattern("invalid +linearizable")
        .contains("n1 changed to 3.7.5");
  }

  @Test
  void rejectsAPlanWithoutAnUpgrade() throws IOException {
    CommandLineResult result = upgrade("plan: [{at: 1s, fault: 'kill:target=n1', for: 1s}]", "");

    assertThat(result.exitCode()).as(result.toString()).isEqualTo(64);
    assertThat(result.err()).contains("no node would change its version");
  }

  private CommandLineResult upgrade(String plan, String options) throws IOException {
    Files.writeString(folder.resolve("plan.yaml"), plan);
    String line =
        "run etcd --set version=3.6.18 --set upgrade-to=3.7.5 --set election-timeout=500"
            + " --rate 50 --seed 1 --faults plan.yaml --time 3m"
            + " --recovery 60s";
    return CommandLineResult.in(folder, (line + options).split(" ", -1));
  }
}
