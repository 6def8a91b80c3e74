package dev.labrys.checker.run.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.RunScript;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunHistory;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConsistencyCheckTest {
  /// Records consecutive operations: `FUNCTION KEY INPUT OUTPUT`, separated by commas. An output of
  /// `!` is a failure, `?` an unknown outcome, and `|` begins the final reads.
  private static RunScript record(String model, String operations) {
    RunScript run = new RunScript(RunScript.setup(RunScript.NODES, model, true, Map.of()));
    run.inject("n1");
    int process = 0;
    for (String operation : operations.split(", *")) {
      String[] words = operation.split(" ");
      if (operation.equals("|")) {
        run.after(1).phase(Entry.Phase.FINAL_READS);
        continue;
      }
      Value.MapOf node = new Value.MapOf(Map.of(RunHistory.NODE, Value.of("n" + ++process)));
      run.after(1).clients().invoke(process, words[0], value(words[1]), value(words[2]), node);
      run.after(1)
          .clients()
          .complete(
              process,
              switch (words[3]) {
                case "!" -> Outcome.failed();
                case "?" -> Outcome.unknown();
                default -> Outcome.ok(value(words[3]));
              });
    }
    return run;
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
          kv-append; append 1 1 -, append 1 2 -, |, read 1 - [2                     ; LOST_WRITE
          kv-append; append 1 1 -, append 1 2 -, |, read 1 - [21                    ; INCONSISTENT_HISTORY
          counter ; add 1 3 -, add 1 4 -, |, read 1 - 3                            ; LOST_WRITE
          counter ; add 1 3 -, |, read 1 - 6                                       ; INCONSISTENT_HISTORY
          """)
  void classifiesViolations(String model, String operations, String kinds) {
    assertThat(CheckResult.violations(record(model, operations).check().checkResults()))
        .extracting(violation -> violation.kind().name())
        .containsExactly(kinds.split(" "));
  }

  @Test
  void reportsTheEarliestContradictionOfAnyKey() {
    String early = "write 2 1 -, write 2 2 -, read 2 - 1";
    String late = "write 1 1 -, write 1 2 -, write 1 3 -, write 1 4 -, read 1 - 1";

    assertThat(
            CheckResult.violations(record("register", early + ", " + late).check().checkResults()))
        .singleElement()
        .satisfies(violation -> assertThat(violation.evidence()).startsWith("key 2: "));
  }

  @Test
  void namesLatestLostWriteOfRegister() {
    RunScript run = record("register", "write 1 1 -, write 1 2 -, |, read 1 - -");

    assertThat(run.check().checkResults().getFirst().reason())
        .startsWith("lost write: key 1: write 2 was acknowledged");
  }

  @Test
  void namesNodeOfStaleRead() {
    assertThat(
            record("register", "write - 1 -, write - 2 -, read - - 1")
                .check()
                .checkResults()
                .getFirst()
                .reason())
        .isEqualTo("stale read: 1 was read through n3 at 6.00 s, after 2 had been written");
  }

  @ParameterizedTest
  @CsvSource({"9,VACUOUS", "10,VALID"})
  void requiresTenSuccesses(int successes, Status status) {
    String operations =
        "write 1 1 -, " + "read 1 - 1, ".repeat(successes - 1) + "write 1 2 !, ".repeat(100);

    assertThat(record("register", operations).result("coverage").status()).isEqualTo(status);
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
  void isVacuousUnlessWriteWasReadBack(String model, String round, String cause) {
    CheckResult result = record(model, (round + ", ").repeat(20)).result("coverage");

    assertThat(result.status()).isEqualTo(Status.VACUOUS);
    assertThat(result.cause()).isEqualTo(cause);
  }
}
