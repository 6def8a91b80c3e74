package dev.labrys.checker.run.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.RunScript;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.RunHistory;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests runs whose quiet period starts at 1 s.
final class RecoveryTest {
  private final RunScript run = new RunScript();

  private void startQuietPeriod() {
    run.write();
    run.at(1).phase(Entry.Phase.QUIET);
  }

  /// Starts the quiet period with a write that is never answered.
  private void startOutage() {
    startQuietPeriod();
    run.beginWrite(2);
  }

  private String verdict(Status expected) {
    return result(expected).reason();
  }

  private CheckResult result(Status expected) {
    run.phase(Entry.Phase.FINAL_READS);
    run.finish();
    CheckResult result = Liveness.check(run.recorder().toRecord()).getFirst();
    assertThat(result.status()).as(result.reason()).isEqualTo(expected);
    return result;
  }

  @Test
  void reportsPermanentOutage() {
    startOutage();
    run.at(20);

    assertThat(verdict(Status.INVALID)).contains("no write succeeded after 1.00 s");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "steady, 5, 19, 2, INCONCLUSIVE",
    "beginning after the bound, 7, 19, 1, INVALID",
    "ending early, 2, 17, 1, INVALID",
    "occasional, 4, 19, 3, INVALID"
  })
  void onlySteadyLateRepliesSuggestBacklog(
      String name, int first, int last, int interval, Status expected) {
    startOutage();
    for (int second = first; second <= last; second += interval) {
      run.at(second).record(new Entry.SucceededLate("n1"));
    }
    run.at(20);

    verdict(expected);
  }

  @Test
  void reportsSlowRecovery() {
    startOutage();
    run.at(8).serveUntil(12);

    assertThat(verdict(Status.INVALID)).contains("7.00 s", "the bound is 5.00 s");
  }

  @Test
  void reportsSecondOutage() {
    startOutage();
    run.serveUntil(2);
    run.at(20);

    assertThat(verdict(Status.INVALID)).contains("but then no write succeeded");
  }

  @Test
  void isInconclusiveIfLoadEndsWithinBound() {
    startOutage();
    run.at(2);

    verdict(Status.INCONCLUSIVE);
  }

  @Test
  void isInconclusiveWithoutRequests() {
    startQuietPeriod();
    run.at(20);

    assertThat(verdict(Status.INCONCLUSIVE)).contains("clients sent no writes");
  }

  @ParameterizedTest
  @CsvSource({
    "false, false, INVALID",
    "false, true, INVALID",
    "true, false, INCONCLUSIVE",
    "true, true, VALID"
  })
  void failingReadsAloneShowAnOutage(
      boolean doReadsSucceed, boolean endsWithWrite, Status expected) {
    startQuietPeriod();
    for (int read = 0; read < 10; read++) {
      run.clients().invoke(2, "read", Value.nil(), Value.nil());
      run.after(1)
          .clients()
          .complete(2, doReadsSucceed ? Outcome.ok(Value.nil()) : Outcome.failed());
    }
    if (endsWithWrite) {
      run.write();
    }

    verdict(expected);
  }

  /// A single client alternates between writes and reads, each of which takes a second.
  @ParameterizedTest
  @CsvSource({"false,INVALID", "true,VACUOUS"})
  void onlySuccessfulReadsInterruptOutageOfWrites(boolean doReadsSucceed, Status expected) {
    startQuietPeriod();
    run.write();
    for (int round = 0; round < 5; round++) {
      run.beginWrite(2);
      run.after(1).clients().fail(2);
      run.clients().invoke(2, "read", Value.nil(), Value.nil());
      run.after(1)
          .clients()
          .complete(2, doReadsSucceed ? Outcome.ok(Value.nil()) : Outcome.failed());
    }
    run.at(11).write();

    verdict(expected);
  }

  @ParameterizedTest
  @CsvSource({"1, VALID", "4, VACUOUS"})
  void runThatEndsWithSporadicFailedWritesDoesNotPass(int failures, Status expected) {
    startQuietPeriod();
    run.write();
    for (int write = 0; write < failures; write++) {
      run.after(2).beginWrite(2);
      run.clients().fail(2);
    }
    run.at(10);

    verdict(expected);
  }

  @ParameterizedTest
  @CsvSource({"1, VALID", "4, VACUOUS"})
  void runWithSporadicFailedReadsDoesNotPass(int failures, Status expected) {
    run.serveUntil(1);
    startQuietPeriod();
    for (int read = 0; read < failures; read++) {
      run.write();
      run.after(2).clients().invoke(2, "read", Value.nil(), Value.nil());
      run.clients().fail(2);
    }
    run.at(12).write();

    verdict(expected);
  }

  @ParameterizedTest
  @CsvSource({"n3, true, VALID", "n3, false, VACUOUS", "n2, true, VACUOUS"})
  void sporadicFailureIsExcusedOnlyAtNodeThatStaysDown(
      String node, boolean doWritesResume, Status expected) {
    run.inject("n3", FaultEffect.STOPS_PROCESS);
    startQuietPeriod();
    run.write();
    Value.MapOf extras = new Value.MapOf(Map.of(RunHistory.NODE, Value.of(node)));
    run.at(6).clients().invoke(2, "write", Value.nil(), Value.of(-1), extras);
    run.clients().fail(2);
    run.at(10);
    if (doWritesResume) {
      run.write();
    }

    verdict(expected);
  }

  /// This was seen with a correct Raft on a starved machine.
  @Test
  void manyShortStallsExcuseSlowRecovery() {
    startOutage();
    for (int i = 0; i < 37; i++) {
      run.stall(1 + i * 0.3, 0.12);
    }
    run.at(12.79).write();

    assertThat(verdict(Status.INCONCLUSIVE)).contains("11.79 s", "the host was stalled for 4.");
  }

  @ParameterizedTest
  @CsvSource({"0, 1, INVALID", "1, 3, INVALID", "10, 3, INVALID", "5, 4, INCONCLUSIVE"})
  void stallsExcuseOnlyIfNoBoundWasStallFree(double from, double seconds, Status status) {
    startOutage();
    run.stall(from, seconds);
    run.at(13);

    verdict(status);
  }

  @Test
  void reportsOutageAfterExcusedOne() {
    startOutage();
    run.stall(2, 4);
    run.at(8).write();
    run.at(14).write();

    assertThat(verdict(Status.INVALID)).contains("but then no write succeeded for 6.00 s");
  }

  @Test
  void ignoresTimeWithoutRequests() {
    startOutage();
    run.at(1.5).write();
    run.at(2).clients().fail(2);
    run.at(12).write();

    assertThat(verdict(Status.VALID)).contains("no fault to recover from");
  }

  /// A held lock is refused at once, whereas a client that finds no leader fails slowly.
  @ParameterizedTest
  @CsvSource({"0, VALID", "2, INVALID"})
  void countsOnlySlowLockFailuresAsOutage(double failureSeconds, Status status) {
    startQuietPeriod();
    for (int second = 1; second < 13; second += 2) {
      run.at(second).clients().invoke(3, "acquire", Value.nil(), Value.of("me"));
      run.after(failureSeconds).clients().fail(3);
    }
    run.at(13).write();

    verdict(status);
  }

  @ParameterizedTest
  @CsvSource({"FAILED, INCONCLUSIVE", "HEALED, INVALID"})
  void onlyUnhealedFaultExcusesOutage(FaultPhase end, Status status) {
    long fault = run.inject("n1", FaultEffect.STOPS_PROCESS);
    run.change(fault, FaultPhase.FAILED, "its disk is gone");
    run.change(fault, FaultPhase.HEALING, "");
    run.change(fault, end, "its disk is gone");
    startOutage();
    run.at(13);

    verdict(status);
  }

  @ParameterizedTest
  @CsvSource({"true, INCONCLUSIVE", "false, INVALID"})
  void unhealedRemovalDoesNotExcuseMissingLeader(boolean hasLeader, Status status) {
    run.leader("n2", 1);
    long removal = run.inject("n1", FaultEffect.CHANGES_MEMBERSHIP);
    run.status("n2", new NodeStatus(hasLeader, 2, 0));
    run.change(removal, FaultPhase.HEALING, "");
    run.change(removal, FaultPhase.FAILED, "timed out");
    startOutage();
    run.at(13);

    verdict(status);
  }

  @Test
  void judgesKilledRunOnlyAsFarAsHostWasMonitored() {
    startOutage();
    run.at(20).leader("n1", 3);
    assertThat(run.result("recovery").status()).isEqualTo(Status.INCONCLUSIVE);
    assertThat(run.result("recovery").reason()).contains("the host was not monitored");

    run.record(new Entry.HostMonitored(19 * RunScript.SECOND, 0));
    assertThat(run.result("recovery").status()).isEqualTo(Status.INVALID);
  }

  @Test
  void doesNotSayThatAPermanentFaultWasHealed() {
    RunScript script = new RunScript();
    script.inject("n1", FaultEffect.STOPS_PROCESS);
    script.at(1).phase(Entry.Phase.QUIET);
    script.serveUntil(3);

    assertThat(script.result("recovery").reason()).contains("only n1 remained faulty");
  }

  @ParameterizedTest
  @CsvSource({"3, INVALID", "19, INCONCLUSIVE"})
  void malformedRepliesExplainOutageOnlyWhileTheyLast(int lastSecond, Status expected) {
    startOutage();
    for (int second = 3; second <= lastSecond; second++) {
      run.at(second).writeWithMalformedReply(second, false);
    }
    run.at(20);

    verdict(expected);
  }

  @ParameterizedTest
  @CsvSource({"0, 1, true", "5, 4, false"})
  void outageWithUnhealedFaultIsAnomalyUnlessHostStalled(
      double from, double seconds, boolean isAnomaly) {
    run.change(run.inject("n1", FaultEffect.CHANGES_MEMBERSHIP), FaultPhase.FAILED, "not a member");
    startOutage();
    run.stall(from, seconds);
    run.at(13);

    assertThat(result(Status.INCONCLUSIVE).isAnomaly()).isEqualTo(isAnomaly);
  }

  @Test
  void reportsReadsThatFailWhileWritesSucceed() {
    run.serveUntil(1);
    startQuietPeriod();
    for (int round = 0; round < 70; round++) {
      run.clients().invoke(2, "read", Value.nil(), Value.nil());
      run.after(0.1).clients().fail(2);
      run.write();
    }

    assertThat(verdict(Status.INVALID)).contains("no read succeeded");
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "3, 0"})
  void writesThatFailAtOnceShowAnOutageUnlessTheyAreSparse(int gapSeconds, int outages) {
    startQuietPeriod();
    for (int write = 0; write < 20; write++) {
      run.beginWrite(2);
      run.clients().fail(2);
      run.after(gapSeconds);
    }
    run.finish();
    Availability writes =
        Availability.of(run.recorder().toRecord().history().whole())
            .forWrites(Duration.ofSeconds(2).toNanos());

    assertThat(writes.outages(0, Duration.ofMinutes(1).toNanos())).hasSize(outages);
  }
}
