package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.cluster.Client;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that unusual but harmless situations are not reported for a correct Raft.
final class FalseAlarmTest {
  private static final int RUNS = 2;
  private static final int MAX_SEEDS = 12;

  private static void assertNoViolation(String plan, String... settings) throws IOException {
    Experiment.NemesisPlan nemesis =
        new Experiment.NemesisPlan(Plan.parse(plan), Duration.ofSeconds(8));
    int tested = 0;
    for (int seed = 1; seed <= MAX_SEEDS && tested < RUNS; seed++) {
      Experiment sample = Samples.simulated("register", nemesis, seed, settings);
      Experiment.Load load =
          new Experiment.Load(
              "register",
              3,
              20,
              Duration.ofSeconds(16),
              Duration.ofMillis(500),
              Client.Routing.LEADER);
      RunResult runResult = SimulatedRun.inMemory(sample.toBuilder().load(load).build());
      assertThat(runResult.conclusion().status())
          .as("seed %d: %s", seed, runResult.conclusion())
          .isIn(Status.VALID, Status.VACUOUS);
      // These faults need not change the leader, which 'coverage' asks for.
      if (runResult.checkResults().stream()
          .allMatch(
              result -> result.status() == Status.VALID || result.checker().equals("coverage"))) {
        tested++;
      }
    }
    assertThat(tested).as("runs in which the fault took effect and writes resumed").isEqualTo(RUNS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "isolate:target=leader,direction=both",
        "isolate:target=leader,direction=inbound",
        "isolate:target=minority,direction=inbound",
        "isolate:target=minority,direction=outbound",
        "cut:links=n1<>n2"
      })
  void acceptsPermanentFaultThatLeavesMajority(String fault) throws IOException {
    assertNoViolation("plan: [{wait: 2s}]\nend: {at: 2s, permanent: '%s'}".formatted(fault));
  }

  @Test
  void acceptsIsolatedLeaderOfEarlierTerm() throws IOException {
    assertNoViolation("2s..7s isolate:target=leader", "check-quorum=false");
  }

  @Test
  void acceptsSlowNetwork() throws IOException {
    assertNoViolation("1s..7s latency:target=all,delay=60ms,jitter=40ms");
  }

  @Test
  void acceptsPauseOfAllNodes() throws IOException {
    assertNoViolation("2s..5s pause:target=all");
  }
}
