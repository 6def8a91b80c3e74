package dev.labrys.checker.run.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.isolation.Level;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.RunScript;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FailureReason;
import dev.labrys.history.record.RunHistory;
import dev.labrys.history.record.Setup;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class LevelsOfRunsTest {
  @ParameterizedTest
  @EnumSource(names = {"READ_COMMITTED", "SNAPSHOT_ISOLATION", "STRONG_SESSION_SERIALIZABLE"})
  void lostAppendFailsAtALevelThatPermitsIt(Level level) {
    RunScript run = appends(level);
    run.phase(Entry.Phase.FINAL_READS);
    read(run, Value.of(2));

    assertThat(run.check().checkResults())
        .filteredOn(CheckResult.Leveled.class::isInstance)
        .extracting(CheckResult::status)
        .containsExactly(Status.VALID);
    assertThat(kinds(run)).containsExactly(Violation.Kind.LOST_WRITE);
    assertThat(CheckResult.violations(run.check().checkResults()).getFirst().evidence())
        .startsWith("a transaction's write of 1 to key 0 was acknowledged")
        .endsWith("does not reflect it, and neither does any final read");
  }

  /// The first read may be stale, but the second has an append that began after the lost one.
  @Test
  void lostAppendIsProvenByTheFirstReadThatCannotMerelyBeStale() {
    RunScript run = appends(Level.SNAPSHOT_ISOLATION);
    read(run);
    read(run.after(1), Value.of(2));
    long secondReadNanos = run.nanos();
    run.after(5).phase(Entry.Phase.FINAL_READS);
    read(run, Value.of(2));

    assertThat(CheckResult.violations(run.check().checkResults()))
        .singleElement()
        .extracting(Violation::timeNanos)
        .isEqualTo(secondReadNanos);
  }

  @ParameterizedTest
  @EnumSource(names = {"READ_COMMITTED", "SERIALIZABLE", "STRICT_SERIALIZABLE"})
  void staleReadDuringTheLoadFailsOnlyInRealTime(Level level) {
    RunScript run = appends(level);
    read(run, Value.of(1));
    run.after(1).phase(Entry.Phase.FINAL_READS);
    read(run, Value.of(1), Value.of(2));

    assertThat(kinds(run)).hasSize(level == Level.STRICT_SERIALIZABLE ? 1 : 0);
  }

  /// A process reads both elements through n1, perhaps fails once, and then reads only the first.
  @ParameterizedTest
  @CsvSource({
    "n1, , n1, true",
    "n1, , n2, false",
    "n1, ABORTED, n1, true",
    "n1, UNSPECIFIED, n1, false",
    "'', UNSPECIFIED, '', true"
  })
  void sessionLastsAsLongAsItsConnection(
      String first, @Nullable FailureReason failure, String second, boolean isViolation) {
    RunScript run = appends(Level.STRONG_SESSION_SERIALIZABLE);
    read(run, first, FailureReason.UNSPECIFIED, ok(Value.of(1), Value.of(2)));
    if (failure != null) {
      read(run, first, failure, Outcome.failed());
    }
    read(run, second, FailureReason.UNSPECIFIED, ok(Value.of(1)));

    assertThat(kinds(run)).hasSize(isViolation ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"n1, true", "n2, false"})
  void redirectEndsASession(String assigned, boolean isViolation) {
    RunScript run = appends(Level.STRONG_SESSION_SERIALIZABLE);
    for (Outcome outcome : List.of(ok(Value.of(1), Value.of(2)), ok(Value.of(1)))) {
      run.after(1).clients().invoke(9, "txn", Value.nil(), step("r", Value.nil()), at(assigned));
      run.after(1).clients().complete(9, outcome, at("n1"));
    }

    assertThat(kinds(run)).hasSize(isViolation ? 1 : 0);
  }

  private static Value.MapOf at(String node) {
    return new Value.MapOf(Map.of(RunHistory.NODE, Value.of(node)));
  }

  @Test
  void finalReadsBelongToNoSession() {
    RunScript run = appends(Level.STRONG_SESSION_SERIALIZABLE);
    read(run, Value.of(1), Value.of(2));
    run.after(1).phase(Entry.Phase.FINAL_READS);
    read(run, Value.of(1));
    read(run, Value.of(1), Value.of(2));

    assertThat(kinds(run)).isEmpty();
  }

  /// Returns a run in which 1 and then 2 have been appended to a list.
  private static RunScript appends(Level level) {
    RunScript run =
        new RunScript(
            new Setup(
                RunScript.NODES,
                List.of(new Setup.ModelCheck("list-append", level.toString())),
                List.of(),
                5 * RunScript.SECOND,
                RunScript.SECOND,
                Setup.FaultSource.NONE,
                Map.of(),
                true,
                List.of(),
                false));
    for (int element = 1; element <= 2; element++) {
      Value steps = step("append", Value.of(element));
      run.after(1).clients().invoke(element, "txn", Value.nil(), steps);
      run.after(1).clients().ok(element, steps);
    }
    return run.after(1);
  }

  private static void read(RunScript run, Value... elements) {
    read(run, "", FailureReason.UNSPECIFIED, ok(elements));
  }

  private static void read(RunScript run, String node, FailureReason reason, Outcome outcome) {
    Map<Value, Value> extras =
        Map.of(RunHistory.NODE, Value.of(node), RunHistory.REASON, Value.of(reason.name()));
    run.after(1).clients().invoke(9, "txn", Value.nil(), step("r", Value.nil()));
    run.after(1).clients().complete(9, outcome, new Value.MapOf(extras));
  }

  private static Outcome ok(Value... elements) {
    return Outcome.ok(step("r", Value.sequence(elements)));
  }

  private static Value step(String function, Value argument) {
    return Value.sequence(Value.sequence(Value.keyword(function), Value.of(0), argument));
  }

  private static List<Violation.Kind> kinds(RunScript run) {
    return CheckResult.violations(run.check().checkResults()).stream()
        .map(Violation::kind)
        .toList();
  }
}
