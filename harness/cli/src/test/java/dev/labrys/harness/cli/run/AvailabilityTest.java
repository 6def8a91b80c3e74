package dev.labrys.harness.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.fault.TimeRange;
import dev.labrys.nemesis.liveness.AvailabilityPlan;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// With this planted bug, three nodes can't commit unless all of them are up.
@Timeout(600)
final class AvailabilityTest {
  private static final String NEEDS_ALL = " --nodes 3 --set mutant=leader-omits-self-from-quorum";

  @TempDir private Path folder;

  @ParameterizedTest
  @Tag("gate")
  @ValueSource(
      strings = {
        "run --deploy simulation --rate 50",
        "hunt --runs 1 --scenario availability --no-shrink"
      })
  void aClusterThatNeedsEveryNodeFails(String command) {
    CommandLineResult result = labrys(command + NEEDS_ALL);

    assertThat(result.exitCode()).as(result.out()).isEqualTo(1);
    assertThat(result.out())
        .contains("were healthy and connected", "after the next fault had begun or ended");
  }

  @Test
  @Tag("night-clusters")
  void theFirstRunOfARealHuntFindsThat() {
    aClusterThatNeedsEveryNodeFails("hunt --runs 1 --deploy processes");
  }

  @Test
  @Tag("gate")
  void aSuiteFindsThatWhateverItsFaults() throws IOException {
    Files.writeString(
        folder.resolve("night.yaml"),
        """
        suite: night
        deploy: simulation
        time: 5s
        rate: 50
        canaries: no
        systems: [{system: labrys-raft, set: {mutant: leader-omits-self-from-quorum}}]
        workloads: [register]
        faults: ["latency:delay=20ms"]
        """);

    assertThat(labrys("suite run night.yaml").exitCode()).isEqualTo(1);
  }

  @Test
  @Tag("gate")
  void aShortRunStillInjectsEachKindOfFault() {
    CommandLineResult result =
        labrys(
            "run --deploy simulation --rate 50 -w register --time 2s --faults"
                + " kill:target=leader,pause,latency");

    assertThat(result.exitCode()).as(result.out()).isZero();
    assertThat(result.out()).contains("verified: 1 kill, 1 latency, 1 pause");
  }

  @Test
  @Tag("gate")
  void aPlanWhoseFaultIsNeverInjectedDoesNotPass() throws IOException {
    Files.writeString(
        folder.resolve("plan.txt"), "1s..4s kill:target=all\n2s..3s pause:target=leader\n");
    CommandLineResult result =
        labrys("run --deploy simulation --rate 50 -w register --time 12s --faults plan.txt");

    assertThat(result.exitCode()).as(result.out()).isEqualTo(3);
    assertThat(result.out()).contains("not tested: pause");
  }

  private CommandLineResult labrys(String line) {
    return CommandLineResult.in(folder, line.split(" ", -1));
  }

  /// Some servers notice a dead leader only by its closed connections, so a kill is not enough.
  @Test
  void theLeaderIsAlsoSilentForLongerThanTheBound() {
    Duration bound = Duration.ofSeconds(5);
    AvailabilityPlan plan = new AvailabilityPlan(0, Duration.ofMillis(500), bound, _ -> true);

    assertThat(List.of(plan.minorityLoss().orElseThrow(), plan.plan().steps().getLast()))
        .allMatch(step ->
            step.task()
                    instanceof Plan.Task.Inject(Fault fault, Plan.Length.Drawn(TimeRange length), _)
                && fault.kind() == FaultKind.PAUSE
                && length.minNanos() > bound.toNanos());
  }
}
