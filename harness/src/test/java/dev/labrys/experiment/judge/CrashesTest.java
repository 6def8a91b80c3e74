package dev.labrys.experiment.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.finding.Finding;
import dev.labrys.experiment.events.Notes;
import dev.labrys.experiment.events.RunEvents;
import dev.labrys.history.Value;
import dev.labrys.history.io.Recorder;
import dev.labrys.nemesis.Fault;
import dev.labrys.nemesis.Incident;
import dev.labrys.record.UnexpectedExit;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What is made of nodes that end without being told to.
final class CrashesTest {
  private static final long SECOND = 1_000_000_000L;
  private static final String PANIC = "listening\npanic: index out of range\n\ngoroutine 1";

  private final AtomicLong clock = new AtomicLong();
  private final Recorder recorder = Recorder.inMemory(clock::get);

  private List<Finding> findings() {
    return new Crashes(RunEvents.of(recorder.history())).findings();
  }

  private void exits(int code, String output) {
    Notes.exited(recorder, "n1", new UnexpectedExit(OptionalInt.of(code), false, output));
  }

  private void happened(Incident.Phase phase, String fault) {
    new Incident(clock.get(), 1, phase, Fault.parse(fault), "").record(recorder, Value.nil());
  }

  @Test
  void aPanicDuringAPartitionIsAViolation() {
    happened(Incident.Phase.BEGINS, "isolate:target=n1,direction=both");
    clock.set(3 * SECOND);
    exits(2, PANIC);

    assertThat(findings())
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.status()).isEqualTo(Status.INVALID);
          assertThat(finding.reason())
              .isEqualTo(
                  "crash: 3.00 s after the start, n1 crashed with exit code 2, and no fault"
                      + " explains it; its last output: panic: index out of range goroutine 1");
        });
  }

  /// Each as it ends a process that nothing was done to.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          137 | all is well                                              | INCONCLUSIVE
          143 | all is well                                              | INCONCLUSIVE
          0   | removed from the cluster                                 | INCONCLUSIVE
          1   | received signal; shutting down                           | INCONCLUSIVE
          1   | panic: open wal: no space left on device                 | INCONCLUSIVE
          3   | Terminating due to java.lang.OutOfMemoryError: Java heap | INCONCLUSIVE
          1   | {"level":"fatal","msg":"address already in use"}         | INCONCLUSIVE
          1   | can't read entry 5                                       | INVALID
          139 | all is well                                              | INVALID
          134 | store.c:12: apply: Assertion `index > 0' failed.         | INVALID
          101 | thread 'main' panicked at src/log.rs:7:5:                | INVALID
          0   | {"level":"fatal","msg":"commit index is lost"}           | INVALID
          1   | ==7==ERROR: AddressSanitizer: heap-use-after-free        | INVALID
          """)
  void exitCodesAndOutputDistinguishCrashesFromOtherExits(int code, String output, Status status) {
    exits(code, output);

    assertThat(findings()).extracting(Finding::status).containsExactly(status);
  }

  @Test
  void aShortageOfMemoryIsTheMachinesDoing() {
    Notes.exited(recorder, "n1", new UnexpectedExit(OptionalInt.of(137), true, ""));

    assertThat(findings())
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.status()).isEqualTo(Status.INCONCLUSIVE);
          assertThat(finding.reason()).contains("for lack of memory");
        });
  }

  /// A fault from 5 s to 6 s, and a node that panics, or ends in good order.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          disk-full:target=n1             | 7  | 2 | true
          disk-full:target=n1             | 4  | 2 | false
          disk-full:target=n1             | 60 | 2 | false
          disk-full:target=n2             | 7  | 2 | false
          power-loss:target=n1            | 6  | 2 | true
          wipe:target=n2                  | 60 | 2 | true
          kill:target=n1                  | 6  | 2 | false
          pause:target=n1                 | 6  | 2 | false
          remove:target=n1                | 6  | 2 | false
          remove:target=n1                | 6  | 0 | true
          """)
  void onlyWhatTakesSomethingFromANodeExplainsItsEnd(
      String fault, long exitSecond, int code, boolean isExplained) {
    for (long second = 4; second <= 60; second++) {
      clock.set(second * SECOND);
      if (second == 5) {
        happened(Incident.Phase.BEGINS, fault);
      }
      if (second == 6) {
        happened(Incident.Phase.HEALED, fault);
      }
      if (second == exitSecond) {
        exits(code, code == 0 ? "goodbye" : PANIC);
      }
    }

    assertThat(findings().isEmpty()).isEqualTo(isExplained);
  }
}
