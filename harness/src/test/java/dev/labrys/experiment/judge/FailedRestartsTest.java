package dev.labrys.experiment.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.finding.Violation;
import dev.labrys.cluster.Hazard;
import dev.labrys.experiment.Samples;
import dev.labrys.experiment.events.Notes;
import dev.labrys.experiment.events.RunEvents;
import dev.labrys.history.History;
import dev.labrys.history.Value;
import dev.labrys.history.io.Recorder;
import dev.labrys.nemesis.Fault;
import dev.labrys.nemesis.Incident;
import dev.labrys.nemesis.Incident.Phase;
import dev.labrys.record.UnexpectedExit;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Nodes that exit again and again after a fault.
final class FailedRestartsTest {
  private static final long SECOND = 1_000_000_000L;
  private static final String EOF = "Exception in thread main java.io.EOFException: vote";
  private static final String POWER_LOSS = "power-loss:target=n1";
  private static final String DISK_FULL = "disk-full:target=n1";

  private final AtomicLong clock = new AtomicLong();
  private final Recorder recorder = Recorder.inMemory(clock::get);

  private void happens(int entry, String fault, Phase... phases) {
    for (Phase phase : phases) {
      new Incident(clock.addAndGet(SECOND), entry, phase, Fault.parse(fault), "")
          .record(recorder, Value.nil());
    }
  }

  private void restartsAfter(String fault) {
    happens(1, fault, Phase.BEGINS, Phase.IN_FORCE, Phase.HEALING);
  }

  private void exits(int code, String output, long... starts) {
    for (long start : starts) {
      clock.addAndGet(SECOND);
      Notes.exited(recorder, "n1", new UnexpectedExit(OptionalInt.of(code), false, output, start));
    }
  }

  private List<Violation> violations() {
    Notes.began(recorder, Notes.Phase.OVER);
    History history = recorder.history();
    return new Findings(Samples.simulated("register", "kill", 1), history, RunEvents.of(history))
        .all().stream()
            .filter(each -> each.checker().equals("restart"))
            .flatMap(each -> each.violation().stream())
            .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {POWER_LOSS, "kill:target=n1", "stop:target=n1"})
  void twoConsecutiveExitsAreAViolationWithTheLastOutput(String fault) {
    restartsAfter(fault);
    exits(1, EOF, 2, 3);
    happens(1, fault, Phase.FAILED);

    assertThat(violations())
        .singleElement()
        .satisfies(violation -> {
          assertThat(violation.kind()).isEqualTo(Violation.Kind.FAILED_RESTART);
          assertThat(violation.evidence()).contains("n1", "2 consecutive", fault, EOF);
        });
  }

  @Test
  void theEvidenceKeepsTheEndOfALongTraceback() {
    restartsAfter(POWER_LOSS);
    exits(1, "Traceback (most recent call last):" + "\n  in load".repeat(99) + "\nEOFError", 2, 3);

    assertThat(violations().getFirst().evidence()).contains("Traceback", "EOFError");
  }

  @ParameterizedTest
  @CsvSource({"power-loss, POWER_LOSS, 0", "power-loss, KILL, 0", "kill, POWER_LOSS, 1"})
  void onlyFaultsThatTheSystemHasToTolerateCount(String fault, Hazard excluded, int count) {
    Notes.notTolerated(recorder, excluded);
    restartsAfter(fault + ":target=n1");
    exits(1, EOF, 2, 3);

    assertThat(violations()).hasSize(count);
  }

  /// The start in between succeeded, or timed out.
  @Test
  void exitsOfStartsThatAreNotConsecutiveAreNoViolation() {
    restartsAfter(POWER_LOSS);
    exits(1, EOF, 2, 4);

    assertThat(violations()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "1, Exception in thread main java.net.BindException: Address already in use",
    "1, panic: no space left on device",
    "137, starting",
    "127, store: not found",
    "0, removed from the cluster"
  })
  void exitsThatTheEnvironmentCausedAreNoViolation(int code, String output) {
    restartsAfter(POWER_LOSS);
    exits(code, output, 2, 3);

    assertThat(violations()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"wipe:target=n1", DISK_FULL, "power-loss:target=n2"})
  void exitsAfterOtherFaultsAreNotJudgedHere(String fault) {
    restartsAfter(fault);
    exits(1, EOF, 2, 3);

    assertThat(violations()).isEmpty();
  }

  @Test
  void aDiskFaultExcusesExitsOnlyWhileItIsInForce() {
    happens(0, DISK_FULL, Phase.BEGINS, Phase.IN_FORCE);
    restartsAfter(POWER_LOSS);
    exits(1, EOF, 2, 3);
    assertThat(violations()).isEmpty();

    happens(0, DISK_FULL, Phase.HEALING);
    exits(1, EOF, 4, 5, 6);
    happens(0, DISK_FULL, Phase.FAILED);

    assertThat(violations()).hasSize(1);
  }

  @Test
  void earlierDataLossExcusesAllLaterExits() {
    happens(0, "wipe:target=n1", Phase.BEGINS, Phase.HEALING, Phase.HEALED);
    restartsAfter(POWER_LOSS);
    exits(1, EOF, 3, 4);

    assertThat(violations()).isEmpty();
  }
}
