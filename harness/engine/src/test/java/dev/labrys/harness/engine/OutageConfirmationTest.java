package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Runs of 20 s, in which the leader can't hear the others from 2 s on, on a host that stalls.
final class OutageConfirmationTest {
  private static final String PLAN =
      """
      plan:
        - wait: 2s
      end:
        at: 2s
        permanent: isolate:target=leader,direction=inbound
      """;

  /// Returns the length of a run in seconds, if the host stalls for its first `stalledSeconds`.
  private static long length(boolean recovers, int stalledSeconds) throws IOException {
    RunContext context =
        new RunContext(
            Samples.simulated(
                "register",
                new Experiment.NemesisPlan(
                    Plan.parse(PLAN, Duration.ofSeconds(1)), Duration.ofSeconds(5)),
                1,
                "check-quorum=" + recovers));
    SimulatedRun.Recording stalled =
        (setup, clock) -> {
          RunRecorder recorder = RunRecorder.inMemory(setup, clock);
          recorder.record(
              new Entry.HostStalled(0, Duration.ofSeconds(stalledSeconds).toNanos(), ""));
          return recorder;
        };
    return Duration.ofNanos(
            new SimulatedRun(context, Samples.DRIVERS.of(context.experiment().cluster()))
                .perform(stalled, _ -> {})
                .recorder()
                .events()
                .endNanos())
        .toSeconds();
  }

  @Test
  void runContinuesUntilItsOutageHasBeenObservedWithoutStalls() throws IOException {
    assertThat(length(false, 40) - length(false, 0)).isBetween(30L, 40L);
  }

  @Test
  void extensionIsLimited() throws IOException {
    assertThat(length(false, 1_000) - length(false, 0)).isBetween(80L, 90L);
  }

  @Test
  void clusterThatHasRecoveredIsNotObservedLonger() throws IOException {
    assertThat(length(true, 40)).isEqualTo(length(true, 0));
  }
}
