package dev.labrys.experiment.judge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.Status;
import dev.labrys.checker.finding.Finding;
import dev.labrys.checker.finding.Violation;
import dev.labrys.experiment.spec.MalformedRunException;
import dev.labrys.history.Value;
import dev.labrys.history.io.Recorder;
import dev.labrys.report.RunReport;
import dev.labrys.workload.OperationRecorder;
import dev.labrys.workload.Workloads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each part of a history is judged by itself.
final class RunHistoryTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"9,VACUOUS", "10,VALID"})
  void aPartWithHardlyAnySuccessIsNoPass(int successes, Status status) throws IOException {
    Path file = folder.resolve("history.jsonl");
    AtomicLong clock = new AtomicLong();
    try (Recorder recorder = Recorder.toFile(file, clock::incrementAndGet, _ -> {})) {
      for (int i = 1; i < successes; i++) {
        recorder.invoke(1, "write", Value.nil(), Value.of(-i));
        recorder.ok(1, Value.nil());
      }
      recorder.invoke(1, "read", Value.nil(), Value.nil());
      recorder.ok(1, Value.of(1 - successes));
      for (int i = 0; i < 100; i++) {
        recorder.invoke(1, "write", Value.nil(), Value.of(i));
        recorder.fail(1);
      }
    }

    List<Finding> findings =
        RunHistory.read(file, Workloads.named("register"))
            .check(SearchBudget.standard(), RunReport.NEVER);

    assertThat(findings).extracting(Finding::status).containsExactly(status);
  }

  @Test
  void aStaleReadIsReportedWithItsNode() throws IOException {
    Path file = folder.resolve("history.jsonl");
    AtomicLong clock = new AtomicLong();
    try (Recorder recorder = Recorder.toFile(file, clock::incrementAndGet, _ -> {})) {
      for (int value = 1; value <= 2; value++) {
        recorder.invoke(value, "write", Value.nil(), Value.of(value), through("n" + value));
        recorder.ok(value, Value.nil());
      }
      recorder.invoke(3, "read", Value.nil(), Value.nil(), through("n3"));
      recorder.ok(3, Value.of(1));
    }

    List<Finding> findings =
        RunHistory.read(file, Workloads.named("register"))
            .check(SearchBudget.standard(), RunReport.NEVER);

    assertThat(findings)
        .extracting(Finding::reason)
        .containsExactly("stale read: 1 was read through n3 at 0.00 s, after 2 had been written");
  }

  private static Value.MapOf through(String node) {
    return new Value.MapOf(Map.of(OperationRecorder.NODE, Value.of(node)));
  }

  @Test
  void aRunnerThatWasKilledBeforeAnythingHappenedHasNoHistory() {
    assertThatThrownBy(
            () -> RunHistory.read(folder.resolve("history.jsonl"), Workloads.named("register")))
        .isInstanceOf(MalformedRunException.class)
        .hasMessageContaining("killed before the clients started");
  }

  /// Judges operations that follow each other: `FUNCTION KEY INPUT OUTPUT`, separated by commas. An
  /// output of `!` is a failure, `?` an unknown outcome, and `|` begins the final reads.
  private List<Finding> judge(String workload, String operations) throws IOException {
    Path file = folder.resolve("history.jsonl");
    AtomicLong clock = new AtomicLong();
    long closing = RunReport.NEVER;
    try (Recorder recorder = Recorder.toFile(file, clock::incrementAndGet, _ -> {})) {
      int process = 0;
      for (String operation : operations.split(", *")) {
        String[] words = operation.split(" ");
        if (operation.equals("|")) {
          closing = clock.incrementAndGet();
          continue;
        }
        recorder.invoke(++process, words[0], value(words[1]), value(words[2]));
        switch (words[3]) {
          case "!" -> recorder.fail(process);
          case "?" -> recorder.unknown(process);
          default -> recorder.ok(process, value(words[3]));
        }
      }
    }
    return RunHistory.read(file, Workloads.named(workload)).check(SearchBudget.standard(), closing);
  }

  private static Value value(String word) {
    if (word.startsWith("[")) {
      return new Value.Sequence(
          word.substring(1).chars().mapToObj(digit -> (Value) Value.of(digit - '0')).toList());
    }
    return word.equals("-") ? Value.nil() : Value.of(Long.parseLong(word));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          register; write 1 1 -, write 1 2 -, |, read 1 - 1, read 1 - 1            ; LOST_WRITE
          register; write 1 1 -, read 1 - -, |, read 1 - -                         ; LOST_WRITE
          register; write 1 1 -, write 1 2 -, |, read 1 - 2, read 1 - 1            ; STALE_READ
          register; write 1 1 -, write 1 2 -, read 1 - 1, write 1 3 -, |, read 1 - 3; STALE_READ
          register; write 1 1 -, read 1 - -, write 1 2 ?, |, read 1 - 2            ; STALE_READ
          register; write 1 1 -, write 1 2 -, read 1 - 1                           ; STALE_READ
          register; write 1 1 -, |, read 1 - 7                                     ; INCONSISTENT_HISTORY
          register; write 1 1 -, read 1 - -, write 2 2 -, |, read 1 - 1, read 2 - -; LOST_WRITE STALE_READ
          append  ; append 1 1 -, append 1 2 -, |, read 1 - [2                     ; LOST_WRITE
          append  ; append 1 1 -, append 1 2 -, |, read 1 - [21                    ; INCONSISTENT_HISTORY
          counter ; add 1 3 -, add 1 4 -, |, read 1 - 3                            ; LOST_WRITE
          counter ; add 1 3 -, |, read 1 - 6                                       ; INCONSISTENT_HISTORY
          """)
  void aViolationIsNamedForWhatHappened(String workload, String operations, String kinds)
      throws IOException {
    List<Violation> violations = Finding.violations(judge(workload, operations));

    assertThat(violations)
        .extracting(violation -> violation.kind().name())
        .containsExactly(kinds.split(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          register; write 1 1 !, read 1 - -  ; no write succeeded
          register; write 1 1 ?, read 1 - -  ; no write succeeded
          register; write 1 1 -, read 2 - -  ; no write was read back
          queue   ; enqueue 1 1 !, dequeue 1 - -; no write succeeded
          """)
  void aHistoryWithoutAWriteThatWasReadBackIsNoPass(String workload, String round, String cause)
      throws IOException {
    List<Finding> findings = judge(workload, (round + ", ").repeat(20));

    assertThat(findings)
        .extracting(Finding::status, Finding::cause)
        .containsExactly(tuple(Status.VACUOUS, cause));
  }
}
