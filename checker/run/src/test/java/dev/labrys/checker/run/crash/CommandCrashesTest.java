package dev.labrys.checker.run.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.RunScript;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultDescription;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.FaultPhase;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CommandCrashesTest {
  private final RunScript run = new RunScript();

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          failpoint, true,  n1, 2,  2,   panic: failpoint,   VALID
          failpoint, false, n1, 2,  2,   panic: failpoint,   VALID
          failpoint, true,  n1, 2,  2,   panic: nil pointer, INVALID
          failpoint, true,  n2, 2,  2,   panic: failpoint,   INVALID
          failpoint, true,  n1, 20, 2,   panic: failpoint,   INVALID
          '',        true,  n1, 2,  137, serving,            VALID
          '',        false, n1, 2,  137, serving,            INCONCLUSIVE
          '',        true,  n1, 2,  2,   panic: nil pointer, INVALID
          """)
  void excusesOnlyTheDeclaredExit(
      String message,
      boolean succeeds,
      String node,
      int seconds,
      int code,
      String output,
      Status expected) {
    long fault = command(FaultEffect.MAY_CRASH, succeeds);
    if (!message.isEmpty()) {
      run.record(new Entry.CrashArmed(fault, message));
    }
    run.at(2).heal(fault);
    run.at(seconds).exit(node, code, output, 1);

    assertThat(CrashCheck.check(run.events()))
        .extracting(CheckResult::status)
        .containsExactly(expected);
  }

  @Test
  void nodeMustRestartAfterAFailpoint() {
    long fault = command(FaultEffect.MAY_CRASH, true);
    run.record(new Entry.CrashArmed(fault, "failpoint"));
    assertThat(run.result("faults").status()).isEqualTo(Status.VACUOUS);
    run.at(2).exit("n1", 2, "panic: failpoint", 1);
    run.at(3).change(fault, FaultPhase.HEALING, "");
    run.at(4).exit("n1", 2, "panic: bad snapshot", 2);
    run.at(5).exit("n1", 2, "panic: bad snapshot", 3);

    assertThat(run.result("faults").reason()).isEqualTo("verified: 1 command");
    assertThat(run.result("restart").reason())
        .contains("2 consecutive starts after command", "bad snapshot");
  }

  @Test
  void failedCommandIsNoFaultAndNoExcuse() {
    run.heal(command(FaultEffect.FAILS_WRITES, false));
    run.at(2).exit("n1", 2, "panic: write failed", 1);

    assertThat(run.result("crash").status()).isEqualTo(Status.INVALID);
    assertThat(run.result("faults").reason()).contains("no fault was injected", "refused");
  }

  private long command(FaultEffect effect, boolean succeeds) {
    long fault =
        run.at(1)
            .begin(
                new FaultDescription(
                    "command",
                    "command",
                    List.of("n1"),
                    List.of(),
                    Set.of(FaultEffect.RUNS_COMMAND, effect),
                    0));
    run.change(
        fault, succeeds ? FaultPhase.IN_FORCE : FaultPhase.MISSED, succeeds ? "" : "refused");
    return fault;
  }
}
