package dev.labrys.checker.run.crash;

import static dev.labrys.history.record.FaultEffect.CORRUPTS_DATA;
import static dev.labrys.history.record.FaultEffect.LOSES_DURABLE_DATA;
import static dev.labrys.history.record.FaultEffect.LOSES_UNSYNCED_DATA;
import static dev.labrys.history.record.FaultEffect.MAY_DEPOSE_LEADER;
import static dev.labrys.history.record.FaultEffect.STOPS_PROCESS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.RunScript;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.Timed;
import dev.labrys.history.record.UnexpectedExit;
import dev.labrys.history.record.node.RunawayLimit;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class CrashCheckTest {
  private static final String PANIC = "panic: index out of range\n\ngoroutine 1";

  private RunScript run = new RunScript();

  private List<String> verdicts() {
    return CrashCheck.check(run.events()).stream()
        .map(result -> result.checker() + " " + result.status())
        .toList();
  }

  private void logsCrash(String node) {
    run.record(new Entry.CrashLogged(node, "panic: lost entry", run.nanos()));
  }

  @Test
  void quotesTheLastLinesOfAChattyNode() {
    run.at(3).exit("n1", 1, "routine\n".repeat(100) + "the lease ends too early\n", 0);

    assertThat(CrashCheck.check(run.events()).getFirst().reason())
        .endsWith("its last output: routine the lease ends too early");
  }

  @Test
  void reportsPanicDuringPartition() {
    run.inject("n1", MAY_DEPOSE_LEADER);
    run.at(3).exit("n1", 2, PANIC, 0);

    assertThat(CrashCheck.check(run.events()))
        .extracting(CheckResult::reason)
        .containsExactly(
            "crash: 3.00 s after the start, n1 crashed with exit code 2; its last output: panic:"
                + " index out of range");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          137 | all is well                                              | INCONCLUSIVE
          143 | all is well                                              | INCONCLUSIVE
          0   | removed from the cluster                                 | INCONCLUSIVE
          1   | received signal; shutting down                           | INVALID
          1   | {"level":"fatal","msg":"address already in use"}         | INCONCLUSIVE
          1   | can't read entry 5                                       | INVALID
          139 | all is well                                              | INVALID
          134 | store.c:12: apply: Assertion `index > 0' failed.         | INVALID
          101 | thread 'main' panicked at src/log.rs:7:5:                | INVALID
          0   | {"level":"fatal","msg":"commit index is lost"}           | INVALID
          1   | ==7==ERROR: AddressSanitizer: heap-use-after-free        | INVALID
          """)
  void classifiesExitsByCodeAndOutput(int code, String output, Status status) {
    run.exit("n1", code, output, 0);

    assertThat(verdicts()).containsExactly("crash " + status);
    assertThat(CrashCheck.check(run.events()).getFirst().isAnomaly())
        .isEqualTo(status == Status.INCONCLUSIVE);
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void attributesAMemoryKillToTheHostOnlyIfThatWasOutOfMemory(boolean isHostExhausted) {
    if (isHostExhausted) {
      run.record(new Entry.HostExhausted("memory"));
    }
    run.record(new Entry.Exited("n1", new UnexpectedExit(OptionalInt.of(137), true, "")));

    assertThat(verdicts()).containsExactly("crash INCONCLUSIVE");
    assertThat(CrashCheck.check(run.events()).getFirst().reason()).contains("for lack of memory");
    assertThat(CrashCheck.check(run.events()).getFirst().isAnomaly()).isEqualTo(!isHostExhausted);
  }

  /// The fault lasts from 5 s to 6 s, and n1 exits.
  @ParameterizedTest
  @CsvSource({
    "FAILS_WRITES, n1, 7, excused VALID",
    "FAILS_WRITES, n1, 60, crash INVALID",
    "FAILS_WRITES, n2, 7, crash INVALID",
    "DELAYS_WRITES, n1, 6, crash INVALID",
    "LOSES_UNSYNCED_DATA, n1, 6, crash INVALID",
    "CORRUPTS_DATA, n1, 60, excused VALID",
    "CORRUPTS_DATA, n2, 7, crash INVALID",
    "LOSES_DURABLE_DATA, n2, 60, excused VALID",
    "STOPS_PROCESS, n1, 6, crash INVALID",
    "PAUSES_PROCESS, n1, 6, crash INVALID",
    "CHANGES_MEMBERSHIP, n1, 6, crash INVALID"
  })
  void excusesOnlyWhatFaultCanCause(FaultEffect effect, String target, int second, String verdict) {
    long fault = run.at(5).inject(target, effect);
    run.at(6).heal(fault);
    run.at(second).exit("n1", 2, PANIC, 0);

    assertThat(verdicts()).containsExactly(verdict);
  }

  /// The disk stalls from 5 s to 6 s, and n1 loses power meanwhile.
  @ParameterizedTest
  @CsvSource({"5.8, excused VALID", "6.2, crash INVALID"})
  void failingWritesExcuseOnlyAProcessThatRanDuringThem(double restart, String verdict) {
    long stall = run.at(5).inject("n1", FaultEffect.FAILS_WRITES);
    long outage = run.at(5.5).inject("n1", STOPS_PROCESS, FaultEffect.LOSES_UNSYNCED_DATA);
    run.at(Math.min(restart, 6)).heal(restart < 6 ? outage : stall);
    run.at(Math.max(restart, 6)).heal(restart < 6 ? stall : outage);
    run.at(7).exit("n1", 2, PANIC, 1);

    assertThat(verdicts()).containsExactly(verdict);
  }

  @Test
  void failingWritesDoNotExcuseTheSuccessorOfAProcessThatOutlivedThem() {
    long fault = run.at(5).inject("n1", FaultEffect.FAILS_WRITES);
    run.at(6).heal(fault);
    run.at(7).exit("n1", 2, "write failed", 0);
    run.at(8).exit("n1", 2, PANIC, 1);

    assertThat(verdicts()).containsExactlyInAnyOrder("excused VALID", "crash INVALID");
  }

  @Test
  void doesNotExcuseCrashBeforeFault() {
    run.at(4).exit("n1", 2, PANIC, 0);
    run.at(5).inject("n1", LOSES_DURABLE_DATA);

    assertThat(verdicts()).containsExactly("crash INVALID");
  }

  @Test
  void acceptsCleanShutdownOfRemovedNode() {
    run.inject("n1", FaultEffect.CHANGES_MEMBERSHIP);
    run.at(6).exit("n1", 0, "goodbye", 0);

    assertThat(verdicts()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  void reportsLoggedCrashAfterPowerLoss(String node) {
    run.heal(run.inject("n1", STOPS_PROCESS, LOSES_UNSYNCED_DATA));
    run.at(2);
    logsCrash(node);

    assertThat(verdicts()).containsExactly("crash INVALID");
  }

  @Test
  void excusesPowerLossOnlyOnItsTargetIfNotTolerated() {
    run = new RunScript(RunScript.setup(RunScript.NODES, "register", false, Map.of()));
    run.heal(run.inject("n1", STOPS_PROCESS, LOSES_UNSYNCED_DATA));
    logsCrash("n1");
    assertThat(verdicts()).containsExactly("excused VALID");

    logsCrash("n2");
    assertThat(verdicts()).containsExactly("crash INVALID", "excused VALID");
  }

  @Test
  void excusesDamagedNodeOnlyUntilItIsRepaired() {
    long damage = run.inject("n1", STOPS_PROCESS, CORRUPTS_DATA);
    run.at(1).change(damage, FaultPhase.HEALING, "");
    run.at(2).exit("n1", 1, "panic: checksum mismatch", 2);
    run.record(new Entry.Repaired("n1"));
    run.at(3).change(damage, FaultPhase.HEALED, "");
    run.follower("n1", 1);
    assertThat(verdicts()).containsExactly("excused VALID");

    run.at(4).exit("n1", 2, PANIC, 3);
    assertThat(verdicts()).containsExactly("crash INVALID", "excused VALID");
  }

  @Test
  void excusesDamageThatWaitedForAnEarlierRepair() {
    long first = run.inject("n1", STOPS_PROCESS, CORRUPTS_DATA);
    long second = run.at(1).injectWithoutDamage("n1", STOPS_PROCESS, CORRUPTS_DATA);
    run.at(2).record(new Entry.Repaired("n1"));
    run.heal(first);
    run.at(3).record(new Entry.Damaged("n1", CORRUPTS_DATA));
    run.change(second, FaultPhase.HEALING, "");
    run.at(4).exit("n1", 1, "panic: checksum mismatch", 2);
    run.record(new Entry.Repaired("n1"));
    run.at(5).change(second, FaultPhase.HEALED, "");
    run.follower("n1", 1);
    assertThat(verdicts()).containsExactly("excused VALID");

    run.at(6).exit("n1", 2, PANIC, 3);
    assertThat(verdicts()).containsExactly("crash INVALID", "excused VALID");
  }

  @Test
  void namesWhatDataLossHasExcused() {
    run.at(1).heal(run.inject("n2", STOPS_PROCESS, LOSES_DURABLE_DATA));
    run.at(9).record(new Entry.Panicked("n1", "tocommit is out of range"));

    assertThat(run.result("excused").reason())
        .contains("fault:target=n2 at 1.00 s", "n1 crashed: tocommit is out of range");
  }

  @Test
  void stalledDiskDoesNotExcuseASimulatedPanic() {
    RunScript script = RunScript.simulated(true);
    script.inject("n1", FaultEffect.FAILS_WRITES);
    script.at(1).record(new Entry.Panicked("n1", "index out of range"));

    assertThat(script.result("crash").status()).isEqualTo(Status.INVALID);
  }

  @Test
  void distinguishesExitsOfASimulatedProgramByTheirLastOutput() {
    String exit = "the program exited with code 1\twhile handling the input 'timer'";

    assertThat(
            Stream.of(exit, exit + ":\nstarted\nbad term 3", exit + ":\nstarted\nbad index 4")
                .map(reason ->
                    CrashCheck.violation(new Timed<>(0, new Entry.Panicked("n1", reason))).place()))
        .containsExactly("the program exited with code", "bad term", "bad index");
  }

  @ParameterizedTest
  @EnumSource(names = {"CORRUPTS_DATA", "LOSES_DURABLE_DATA", "LOSES_UNSYNCED_DATA"})
  void faultExcusesCrashOnlyIfItChangedFiles(FaultEffect effect) {
    run = RunScript.simulated(false);
    run.injectWithoutDamage("n1", STOPS_PROCESS, effect);
    run.record(new Entry.Damaged("n2", effect));
    run.record(new Entry.Panicked("n1", "index out of range"));
    assertThat(verdicts()).containsExactly("crash INVALID");

    run.record(new Entry.Damaged("n1", effect));
    assertThat(verdicts()).containsExactly("excused VALID");
  }

  @Test
  void powerLossExcusesCrashOnlyIfItsTriggerFired() {
    run = new RunScript(RunScript.setup(RunScript.NODES, "register", false, Map.of()));
    run.inject("n1", FaultEffect.MAY_RESTART_PROCESS, LOSES_UNSYNCED_DATA);
    logsCrash("n1");
    assertThat(verdicts()).containsExactly("crash INVALID");

    run.record(new Entry.TriggerFired("n1"));
    assertThat(verdicts()).containsExactly("excused VALID");
  }

  @ParameterizedTest
  @CsvSource({
    "java.lang.OutOfMemoryError: Java heap space, 1, limits INVALID",
    "java.lang.OutOfMemoryError: Java heap space, 18, crash INCONCLUSIVE",
    "panic: accept: too many open files, 1, limits INVALID",
    "panic: open wal: no space left on device, 1, limits INVALID",
    "fatal error: out of memory, 1, limits INVALID"
  })
  void blamesNodeForShortageUnlessHostStalled(String output, int stallSecond, String verdict) {
    run.stall(stallSecond, 1);
    run.at(20).exit("n1", 2, output, 0);
    run.finish();

    assertThat(verdicts()).containsExactly(verdict);
  }

  @Test
  void blamesNodeForShortageEvenIfItsContainerWasRestarted() {
    String output = "fatal error: out of memory";
    run.at(20)
        .record(new Entry.Exited("n1", new UnexpectedExit(OptionalInt.empty(), false, output, 0)));
    run.finish();

    assertThat(verdicts()).containsExactly("limits INVALID");
  }

  @ParameterizedTest
  @CsvSource({"INPUTS, LIVELOCK", "STEP_TIME, HANG", "TIMERS, RESOURCE_EXHAUSTION"})
  void reportsExceededLimit(RunawayLimit limit, Violation.Kind kind) {
    run.record(new Entry.LimitExceeded("n1", limit, "too much"));

    assertThat(run.result("limits").violation()).map(Violation::kind).contains(kind);
  }

  @ParameterizedTest
  @CsvSource({"1, limits INVALID", "19, crash INCONCLUSIVE"})
  void blamesHostForShortageOnlyIfItWasMeasuredThen(int second, String verdict) {
    run.at(second).record(new Entry.HostExhausted("memory"));
    run.at(20).exit("n1", 2, "fatal error: out of memory", 0);
    run.finish();

    assertThat(verdicts()).containsExactly(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "2, panic: close of closed channel, 1",
    "2, shutting down, 0",
    "2, read: resource temporarily unavailable, 0",
    "139, read: resource temporarily unavailable, 1",
    "139, bind: address already in use, 1",
    "137, FATAL is one of the log levels, 0"
  })
  void aShutdownMayFailButNotCrash(int code, String output, int crashes) {
    run.record(
        new Entry.Exited("n1", new UnexpectedExit(OptionalInt.of(code), false, output, 1, true)));

    assertThat(verdicts()).hasSize(crashes);
  }
}
