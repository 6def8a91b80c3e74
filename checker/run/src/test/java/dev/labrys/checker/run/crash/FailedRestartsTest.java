package dev.labrys.checker.run.crash;

import static dev.labrys.history.record.FaultEffect.FAILS_WRITES;
import static dev.labrys.history.record.FaultEffect.LOSES_DURABLE_DATA;
import static dev.labrys.history.record.FaultEffect.LOSES_UNSYNCED_DATA;
import static dev.labrys.history.record.FaultEffect.MAY_RESTART_PROCESS;
import static dev.labrys.history.record.FaultEffect.STOPS_PROCESS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.RunScript;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.FaultPhase;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FailedRestartsTest {
  private static final String EOF = "Exception in thread main java.io.EOFException: vote";

  private RunScript run = new RunScript();

  private void restartAfter(String node, FaultEffect... effects) {
    long fault = run.after(1).inject(node, effects);
    run.after(1).change(fault, FaultPhase.HEALING, "");
  }

  private void exits(int code, String output, long... starts) {
    for (long start : starts) {
      run.after(1).exit("n1", code, output, start);
    }
  }

  private List<Violation> violations() {
    return CheckResult.violations(CrashCheck.check(run.events()));
  }

  private List<Violation.Kind> kinds() {
    return violations().stream().map(Violation::kind).toList();
  }

  @Test
  void reportsTwoConsecutiveExitsAsOneViolation() {
    restartAfter("n1", STOPS_PROCESS);
    exits(1, EOF, 2, 3);
    run.record(new Entry.CrashLogged("n1", EOF, run.nanos()));

    assertThat(kinds()).containsExactly(Violation.Kind.FAILED_RESTART);
    assertThat(violations().getFirst().evidence())
        .contains("n1", "2 consecutive", "fault:target=n1", EOF);
  }

  @Test
  void datesTheViolationAtTheFirstStartThatFailed() {
    restartAfter("n1", STOPS_PROCESS);
    exits(1, EOF, 2);
    long firstNanos = run.nanos();
    restartAfter("n2", STOPS_PROCESS);
    exits(1, EOF, 3);

    assertThat(violations()).extracting(Violation::timeNanos).containsExactly(firstNanos);
  }

  @Test
  void givesTriggeredPowerLossTheSameIdentity() {
    run.inject("n1", MAY_RESTART_PROCESS, LOSES_UNSYNCED_DATA);
    run.after(1).record(new Entry.TriggerFired("n1"));
    exits(1, EOF, 2, 3);

    assertThat(kinds()).containsExactly(Violation.Kind.FAILED_RESTART);
  }

  @Test
  void reportsCrashThatPrecedesFailedStarts() {
    restartAfter("n1", STOPS_PROCESS);
    run.after(1).follower("n1", 1);
    exits(1, EOF, 2, 3, 4);

    assertThat(kinds()).containsExactly(Violation.Kind.FAILED_RESTART, Violation.Kind.CRASH);
  }

  @Test
  void exitDuringARestartIsCertainOnlyAfterTheNextStart() {
    restartAfter("n1", STOPS_PROCESS);
    exits(1, EOF, 2);
    assertThat(CrashCheck.certain(run.events())).isEmpty();

    exits(1, EOF, 3);
    assertThat(CrashCheck.certain(run.events()))
        .extracting(Violation::kind)
        .containsExactly(Violation.Kind.FAILED_RESTART);
  }

  @Test
  void exitDuringARestartIsACrashOnceTheNodeHasServed() {
    restartAfter("n1", STOPS_PROCESS);
    exits(1, EOF, 2);
    run.after(1).follower("n1", 1);

    assertThat(CrashCheck.certain(run.events()))
        .extracting(Violation::kind)
        .containsExactly(Violation.Kind.CRASH);
  }

  @Test
  void quotesTheLastJavaStackTrace() {
    String trace = "java.io.%s: %s\n\tat a.Log.%s(Log.java:1)\n";
    restartAfter("n1", STOPS_PROCESS);
    exits(
        1,
        trace.formatted("IOException", "harmless", "retry")
            + "starting\n"
            + trace.formatted("EOFException", "torn", "load"),
        2,
        3);

    assertThat(violations().getFirst().place()).isEqualTo("a.Log.load: EOFException torn");
    assertThat(violations().getFirst().evidence()).doesNotContain("harmless");
  }

  @Test
  void keepsEndOfLongTraceback() {
    restartAfter("n1", STOPS_PROCESS);
    exits(1, "Traceback (most recent call last):" + "\n  in load".repeat(99) + "\nEOFError", 2, 3);

    assertThat(violations().getFirst().evidence()).contains("Traceback", "EOFError");
  }

  @Test
  void excusesPowerLossThatSystemDoesNotTolerate() {
    run = new RunScript(RunScript.setup(RunScript.NODES, "register", false, Map.of()));
    restartAfter("n1", STOPS_PROCESS, LOSES_UNSYNCED_DATA);
    exits(1, EOF, 2, 3);

    assertThat(kinds()).isEmpty();
  }

  /// The start in between succeeded or timed out.
  @Test
  void reportsNonConsecutiveExitsAsCrashes() {
    restartAfter("n1", STOPS_PROCESS);
    exits(1, EOF, 2, 4);

    assertThat(kinds()).containsExactly(Violation.Kind.CRASH);
  }

  @ParameterizedTest
  @CsvSource({
    "1, Exception in thread main java.net.BindException: Address already in use",
    "1, panic: no space left on device",
    "137, starting",
    "127, store: not found",
    "0, removed from the cluster"
  })
  void ignoresExitsCausedByEnvironment(int code, String output) {
    restartAfter("n1", STOPS_PROCESS);
    exits(code, output, 2, 3);

    assertThat(kinds()).doesNotContain(Violation.Kind.FAILED_RESTART);
  }

  @Test
  void requiresFaultThatRestartedThatNode() {
    restartAfter("n2", STOPS_PROCESS);
    exits(1, EOF, 2, 3);

    assertThat(kinds()).containsExactly(Violation.Kind.CRASH);
  }

  @Test
  void excusesFailingWritesOnlyUntilShortlyAfterHealing() {
    long disk = run.inject("n1", FAILS_WRITES);
    restartAfter("n1", STOPS_PROCESS);
    exits(1, EOF, 2, 3);
    assertThat(kinds()).isEmpty();

    run.heal(disk);
    run.after(10);
    exits(1, EOF, 4, 5);
    assertThat(kinds()).containsExactly(Violation.Kind.FAILED_RESTART);
  }

  @Test
  void excusesExitsAfterLossOfDurableData() {
    run.heal(run.inject("n2", STOPS_PROCESS, LOSES_DURABLE_DATA));
    restartAfter("n1", STOPS_PROCESS);
    exits(1, EOF, 3, 4);

    assertThat(kinds()).isEmpty();
  }
}
