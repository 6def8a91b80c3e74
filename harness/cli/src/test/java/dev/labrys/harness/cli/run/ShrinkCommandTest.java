package dev.labrys.harness.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.store.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class ShrinkCommandTest {
  /// Followers that read their own state return stale values without any fault.
  private static final String STALE =
      "run --nodes 3 --workload register:keys=1 --set reads=local --clients 6 --rate 200"
          + " --seed 1 --out failed --fail-fast --time 60s --faults faults.txt";

  @TempDir private Path folder;

  private CommandLineResult labrys(String command) {
    return CommandLineResult.in(folder, command.split(" "));
  }

  private RunFolder onlyRunIn(String parent) throws IOException {
    try (Stream<Path> runs = Files.list(folder.resolve(parent)).filter(RunFolder::isRunFolder)) {
      List<Path> all = runs.toList();
      assertThat(all).hasSize(1);
      return new RunFolder(all.getFirst());
    }
  }

  private RunFolder fail(String deployment, String faults) throws IOException {
    Files.writeString(folder.resolve("faults.txt"), faults);
    CommandLineResult run = labrys(STALE + " --deploy " + deployment);
    assertThat(run.exitCode()).as("%s", run).isEqualTo(1);
    return onlyRunIn("failed");
  }

  @Test
  void shrinksCommentedPlanToNoFaultsIfViolationPrecedesThem() throws IOException {
    RunFolder failed =
        fail(
            "simulation",
            """
            # A comment.
            plan:
              - wait: 30s
              - fault: kill:target=leader
                for: 1s
            """);

    CommandLineResult shrink = labrys("shrink " + failed.path());

    assertThat(shrink.exitCode()).as("%s", shrink).isZero();
    assertThat(shrink.err()).contains("faults 0");
    Experiment smallest = onlyRunIn("runs").readExperiment();
    assertThat(smallest.nemesis().isAny()).isFalse();
    assertThat(smallest.load().time()).isLessThan(Duration.ofSeconds(5));
  }

  @Test
  void limitThatAllowsNoRunIsInconclusive() throws IOException {
    RunFolder failed = fail("simulation", "30s..31s kill:target=leader\n");

    CommandLineResult shrink = labrys("shrink " + failed.path() + " --time 1ms");

    assertThat(shrink.exitCode()).as("%s", shrink).isEqualTo(4);
    assertThat(shrink.err()).contains("increase --time");
  }

  @Test
  @Tag("night-clusters")
  void huntTimeLimitAbortsRealRunsWithoutCountingThem() {
    long start = System.nanoTime();

    CommandLineResult hunt =
        labrys("hunt --deploy processes --nodes 1 --parallel 1 --seed 1 --time 2s");

    // Such a run is planned for more than half a minute.
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(20));
    assertThat(hunt.exitCode()).as("%s", hunt).isEqualTo(3);
    assertThat(hunt.out()).contains("in 0 runs");
    assertThat(hunt.err()).contains("increase --time");
  }
}
