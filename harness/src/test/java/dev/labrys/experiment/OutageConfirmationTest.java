package dev.labrys.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.experiment.events.Notes;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.spec.Faults;
import dev.labrys.history.io.Recorder;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/// Runs of 20 s, in which the leader can't hear the others from 2 s on, on a host that stalls.
final class OutageConfirmationTest {
  private static final String PLAN =
      """
      plan:
        - wait: 2s
      end:
        at: 2s
        stays: isolate:target=leader,direction=inbound
      """;

  /// Returns the length of a run in seconds, if the host stalls for its first `stalledSeconds`.
  private static long length(boolean recovers, int stalledSeconds) throws IOException {
    RunContext context =
        new RunContext(
            Samples.simulated(
                "register",
                new Experiment.NemesisPlan(
                    Faults.parse(PLAN, Duration.ofSeconds(1)), Duration.ofSeconds(5)),
                1,
                "check-quorum=" + recovers));
    context
        .stalls()
        .add(new Notes.Note.Stalled(0, Duration.ofSeconds(stalledSeconds).toNanos(), ""));
    AtomicLong endNanos = new AtomicLong();
    new SimulatedRun(context)
        .perform(clock -> Recorder.to(event -> endNanos.set(event.time()), clock), _ -> {});
    return Duration.ofNanos(endNanos.get()).toSeconds();
  }

  @Test
  void aRunContinuesUntilItsOutageHasBeenObservedWithoutStalls() throws IOException {
    assertThat(length(false, 40) - length(false, 0)).isBetween(20L, 30L);
  }

  @Test
  void theExtensionIsLimited() throws IOException {
    assertThat(length(false, 1_000) - length(false, 0)).isBetween(55L, 65L);
  }

  @Test
  void aClusterThatHasRecoveredIsNotObservedLonger() throws IOException {
    assertThat(length(true, 40)).isEqualTo(length(true, 0));
  }
}
