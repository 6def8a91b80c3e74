package dev.labrys.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cli.terminal.CommandLineResult;
import dev.labrys.cluster.Deployment;
import dev.labrys.system.file.BugFolder;
import dev.labrys.system.file.SystemUnderTest;
import dev.labrys.system.file.Systems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks that each simulated system still shows one of its bugs. `docs/findings/verify` checks all
/// of them.
@Tag("full")
@Timeout(600)
final class KnownBugsTest {
  @TempDir private Path folder;

  static Stream<String> systems() {
    return Systems.all().stream()
        .filter(system ->
            system.fastestDeployment() == Deployment.SIMULATION && !system.bugs().isEmpty())
        .map(SystemUnderTest::name)
        .filter(name -> name.matches(System.getProperty("systems", ".*")));
  }

  @ParameterizedTest
  @MethodSource("systems")
  void regressionTestShowsItsBug(String system) {
    BugFolder bug =
        Systems.named(system).bugs().stream()
            .filter(each -> Files.exists(regressionTest(each)))
            .findFirst()
            .orElseThrow(() -> new AssertionError(system + " has no regression test"));

    CommandLineResult replay =
        CommandLineResult.in(folder, "replay", regressionTest(bug).toString(), "--trust");

    assertThat(replay.exitCode()).as(replay.toString()).isOne();
    assertThat(replay.out())
        .contains(bug.hasFix() ? "(known bug %s)".formatted(bug.name()) : bug.report());
    assertThat(replay.err()).doesNotContain("does not apply");
  }

  private static Path regressionTest(BugFolder bug) {
    return Path.of("..", bug.report()).resolveSibling("regression.json").toAbsolutePath();
  }
}
