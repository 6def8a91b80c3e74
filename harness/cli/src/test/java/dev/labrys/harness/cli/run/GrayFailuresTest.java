package dev.labrys.harness.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.cli.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the verdicts on lasting faults and wrong clocks, each with a control that must fail.
@Timeout(900)
final class GrayFailuresTest {
  @TempDir private Path folder;

  private CommandLineResult labrys(String line, ExitCode expected) {
    CommandLineResult result = CommandLineResult.in(folder, line.split(" ", -1));
    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(expected.code());
    return result;
  }

  @Test
  @Tag("night-random")
  void labrysRaftKeepsItsPromises() {
    String table = labrys("survive --deploy simulation", ExitCode.SUCCESS).out();

    assertThat(table.lines().filter(row -> row.contains(" yes ")))
        .hasSize(8)
        .allMatch(row -> row.endsWith(" valid") && !row.contains(" all "));
  }

  @Test
  void outageWithoutAPromiseIsOnlyReportedUnlessItHasALimit() {
    String line = "survive --deploy simulation --set check-quorum=false --faults leader-deaf";

    assertThat(labrys(line, ExitCode.SUCCESS).out()).containsPattern("leader-deaf +no +all ");
    assertThat(labrys(line + " --max-outage 2s", ExitCode.VIOLATION).out())
        .contains("did not serve between");
  }

  @ParameterizedTest
  @CsvSource({
    "check-quorum=false, leader-deaf, no recovery",
    "check-quorum=false, leader-disk-stall, no recovery",
    "pre-vote=false, link-flaps, unstable leadership"
  })
  void findsABrokenPromise(String setting, String failure, String violation) throws IOException {
    Files.writeString(
        folder.resolve("claims.yaml"),
        "{extends: labrys-raft, name: claims, tolerates: [partial-partitions, stalled-disks]}");

    CommandLineResult result =
        labrys(
            "survive claims.yaml --deploy simulation --set %s --faults %s"
                .formatted(setting, failure),
            ExitCode.VIOLATION);

    assertThat(result.out()).contains(violation);
  }

  @Test
  void refusesAFailureThatTheClusterCannotHave() {
    assertThat(
            labrys("survive --deploy simulation --nodes 3 --faults bridge", ExitCode.UNAVAILABLE)
                .out())
        .contains("it needs 5 nodes");
  }

  /// The server runs unmodified: its clocks are changed from outside.
  @ParameterizedTest
  @Tag("night-clusters")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          reads=lease      | reads=index           | stall-timers:target=leader | isolate:target=leader | isolate:target=leader
          timer-clock=wall | timer-clock=monotonic | kill:target=leader | clock-jump:target=all,offset=-10m | kill:target=leader
          """)
  void serverThatTrustsItsClockFailsOnlyIfThatIsWrong(
      String broken, String correct, String first, String second, String loss) throws IOException {
    Files.writeString(
        folder.resolve("wrong.yaml"),
        "plan: [{at: 3s, fault: '%s', during: [{steps: [{wait: 200ms}, {fault: '%s', for: 8s}]}]}]"
            .formatted(first, second));
    Files.writeString(
        folder.resolve("right.yaml"), "plan: [{at: 3s, fault: '%s', for: 8s}]".formatted(loss));
    String run = "run --nodes 3 --workload register --rate 100 --set %s --faults ./%s.yaml";

    labrys(run.formatted(broken, "wrong"), ExitCode.VIOLATION);
    labrys(run.formatted(broken, "right"), ExitCode.SUCCESS);
    labrys(run.formatted(correct, "wrong"), ExitCode.SUCCESS);
  }
}
