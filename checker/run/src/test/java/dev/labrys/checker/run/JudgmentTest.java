package dev.labrys.checker.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Conclusion;
import dev.labrys.checker.result.Violation;
import dev.labrys.history.Value;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultDescription;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.RunHistory;
import dev.labrys.history.record.Setup;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class JudgmentTest {
  private final RunScript run = new RunScript();

  /// Records a failover under load, and a quiet period.
  private void recordValidRun() {
    run.leader("n1", 1);
    run.serveUntil(5);
    long fault = run.inject("n1", FaultEffect.MAY_DEPOSE_LEADER);
    run.leader("n2", 2);
    run.serveUntil(8);
    run.heal(fault);
    run.phase(Entry.Phase.QUIET);
    run.serveUntil(15);
    run.audit();
    run.finish();
  }

  private String reason(String checker, Status expected) {
    CheckResult result = run.result(checker);
    assertThat(result.status()).as(result.reason()).isEqualTo(expected);
    return result.reason();
  }

  @Test
  void acceptsValidRun() {
    recordValidRun();

    assertThat(run.check().checkResults())
        .extracting(CheckResult::status)
        .containsOnly(Status.VALID);
  }

  @ParameterizedTest
  @CsvSource({
    "NEEDED, 0, VALID",
    "BYPASSED, 0, INCONCLUSIVE",
    "BYPASSED_BY_NODE, 0, INCONCLUSIVE",
    "IMPOSSIBLE, 0, VACUOUS",
    "UNDECIDED, 0, INCONCLUSIVE",
    "UNDECIDED, 59, VACUOUS"
  })
  void passesOnlyIfWritesNeedTheLinks(Entry.LinkTest result, int stalledSeconds, Status expected) {
    recordValidRun();
    run.stall(run.nanos() / 1e9, stalledSeconds);
    run.after(60).record(new Entry.LinksTested(result));

    assertThat(run.result("faults").status()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"n2 n3 n4 n5, true, VALID", "n3 n4 n5, true, VACUOUS", "n2 n3 n4 n5, false, VACUOUS"})
  void restartedLeaderMayStayOnlyIfItIsTheSoleVoter(
      String demoted, boolean isInTime, Status expected) {
    run.leader("n1", 1);
    run.serveUntil(5);
    List<String> nodes = List.of(demoted.split(" ", -1));
    Set<FaultEffect> effects = Set.of(FaultEffect.CHANGES_MEMBERSHIP, FaultEffect.MAKES_LEARNER);
    long demotion = run.begin(new FaultDescription("d", "d", nodes, List.of(), effects, 0));
    if (isInTime) {
      run.change(demotion, FaultPhase.IN_FORCE, "");
    }
    run.heal(run.inject("n1", FaultEffect.MAY_DEPOSE_LEADER, FaultEffect.STOPS_PROCESS));
    if (!isInTime) {
      run.after(1).change(demotion, FaultPhase.IN_FORCE, "");
    }
    run.serveUntil(15);
    run.audit();
    run.finish();

    assertThat(run.result("coverage").status()).isEqualTo(expected);
  }

  @Test
  void isInconclusiveAfterDeviation() {
    recordValidRun();
    run.record(new Entry.Deviation("the run was stopped early"));

    assertThat(run.check().conclusion())
        .isEqualTo(
            new Conclusion(Status.INCONCLUSIVE, List.of("harness: the run was stopped early")));
  }

  @Test
  void reportsFailedAdapterFirst() {
    run.record(new Entry.AdapterFailed("it hung"));
    run.finish();

    assertThat(run.check().conclusion().reasons())
        .hasSizeGreaterThan(1)
        .first()
        .isEqualTo("harness: it hung");
  }

  @Test
  void isInconclusiveIfCutShort() {
    run.serveUntil(5);

    reason("harness", Status.INCONCLUSIVE);
    reason("liveness", Status.INCONCLUSIVE);
    reason("host", Status.INCONCLUSIVE);
    run.record(new Entry.HostMonitored(4 * RunScript.SECOND, 3_000_000));
    assertThat(reason("host", Status.VALID))
        .contains("longest stall 3 ms", "for the first 4.00 s of 5.00 s");
  }

  @Test
  void isInconclusiveIfFaultFailed() {
    run.change(run.inject("n1"), FaultPhase.FAILED, "no such proxy");
    run.finish();

    assertThat(reason("harness", Status.INCONCLUSIVE)).contains("no such proxy");
  }

  @ParameterizedTest
  @EnumSource(names = {"IN_FORCE", "HEALED"})
  void isInconclusiveIfFaultWasSlow(FaultPhase late) {
    long fault = run.begin(new FaultDescription("slow", "slow", List.of(), List.of(), Set.of(), 0));
    for (FaultPhase phase : List.of(FaultPhase.IN_FORCE, FaultPhase.HEALING, FaultPhase.HEALED)) {
      run.after(phase == late ? 25 : 1).change(fault, phase, "");
    }
    run.finish();

    assertThat(reason("harness", Status.INCONCLUSIVE)).contains("took longer than 20.00 s");
  }

  @ParameterizedTest
  @CsvSource({
    "CHANGES_MEMBERSHIP, MAY_DEPOSE_LEADER, 19, VALID",
    "CHANGES_MEMBERSHIP, MAY_DEPOSE_LEADER, 21, INCONCLUSIVE",
    "CHANGES_MEMBERSHIP, CHANGES_MEMBERSHIP, 19, INCONCLUSIVE",
    "PAUSES_PROCESS, MAY_DEPOSE_LEADER, 19, INCONCLUSIVE"
  })
  void letsOnlyMembershipChangeWaitForOtherFaults(
      FaultEffect effect, FaultEffect otherEffect, int secondsAfterOther, Status status) {
    long fault = run.inject("n1", effect);
    long other = run.inject("n2", otherEffect);
    run.change(fault, FaultPhase.HEALING, "");
    run.after(10).heal(other);
    run.after(secondsAfterOther).change(fault, FaultPhase.HEALED, "");
    run.finish();

    reason("harness", status);
  }

  @Test
  void isVacuousIfNoOperationOverlapsFault() {
    run.heal(run.inject("n1"));
    run.at(2).serveUntil(10);

    assertThat(reason("coverage", Status.VACUOUS)).contains("overlapped");
  }

  @ParameterizedTest
  @CsvSource({"MAY_DEPOSE_LEADER, VACUOUS", "DELAYS_WRITES, VALID"})
  void requiresLeaderChangeOnlyIfFaultShouldCauseOne(FaultEffect effect, Status status) {
    run.leader("n1", 1);
    run.inject("n1", effect);
    run.serveUntil(10);

    reason("coverage", status);
  }

  @Test
  void isVacuousIfOnlyReadsSucceed() {
    run.phase(Entry.Phase.QUIET);
    for (int i = 0; i < 100; i++) {
      run.after(0.1).beginWrite(1);
      run.clients().fail(1);
      run.clients().invoke(1, "read", Value.nil(), Value.nil());
      run.clients().ok(1, Value.nil());
    }
    run.finish();

    reason("coverage", Status.VACUOUS);
    reason("liveness", Status.VACUOUS);
  }

  @ParameterizedTest
  @CsvSource({"1, a single node proves little", "2, two nodes have no minority", "3, []"})
  void remarksOnClustersWithoutMinority(int nodes, String remark) {
    RunScript small =
        new RunScript(
            RunScript.setup(RunScript.NODES.subList(0, nodes), "register", true, Map.of()));

    assertThat(small.check().remarks().toString()).contains(remark);
  }

  /// Records a lost write, two leaders of one term, and a crash.
  private void recordViolations() {
    run.serveUntil(1);
    run.leader("n1", 1);
    run.leader("n2", 1);
    run.exit("n3", 2, "panic: index out of range", 0);
    run.phase(Entry.Phase.FINAL_READS);
    run.clients().invoke(1, "read", Value.nil(), Value.nil());
    run.clients().ok(1, Value.nil());
  }

  private static List<String> violations(Judgment check) {
    return CheckResult.violations(check.checkResults()).stream().map(Violation::title).toList();
  }

  @Test
  void keepsViolationsWhateverElseFails() {
    run.writeWithMalformedReply(9, false);
    run.change(run.inject("n1"), FaultPhase.FAILED, "no such proxy");
    run.stall(0, 1);
    run.exit("n4", 137, "", 0);
    recordViolations();
    run.record(new Entry.AdapterFailed("it sent an invalid line"));
    run.record(new Entry.Deviation("the run did not end by its deadline"));

    assertThat(violations(run.check())).containsExactly("lost write", "Election Safety", "crash");
  }

  @Test
  void checkThatThrowsIsInconclusive() {
    Judgment.NamedCheck broken =
        new Judgment.NamedCheck("broken", _ -> List.of(List.<CheckResult>of().getFirst()));

    assertThat(broken.apply(run.recorder().toRecord()))
        .singleElement()
        .satisfies(result -> {
          assertThat(result.isAnomaly()).isTrue();
          assertThat(result.reason()).contains("NoSuchElementException, at JudgmentTest.java");
        });
  }

  @Test
  void malformedReplyOfOneModelHidesNoViolationOfAnother() {
    Setup one = RunScript.setup(RunScript.NODES, "counter", true, Map.of());
    RunScript mixed =
        new RunScript(
            new Setup(
                one.nodes(),
                List.of(
                    one.checks().getFirst(),
                    new Setup.ModelCheck("register", "linearizable-by-key")),
                List.of(),
                one.recoveryNanos(),
                one.electionNanos(),
                one.faultSource(),
                Map.of(),
                true,
                List.of(),
                false));
    for (String model : List.of("counter", "register")) {
      mixed
          .clients()
          .invoke(
              1,
              "read",
              Value.of(model),
              Value.nil(),
              new Value.MapOf(Map.of(RunHistory.MODEL, Value.of(model))));
      mixed.clients().ok(1, Value.of("never written"));
    }

    assertThat(mixed.check().conclusion().status()).isEqualTo(Status.INVALID);
    assertThat(mixed.result("replies").isAnomaly()).isTrue();
  }

  @Test
  void mismatchedReplyDiscreditsOnlyTheHistory() {
    run.writeWithMalformedReply(9, true);
    recordViolations();

    assertThat(violations(run.check())).containsExactly("Election Safety", "crash");
  }

  @Test
  void isInconclusiveAfterUnreadableReply() {
    run.writeWithMalformedReply(9, false);
    recordValidRun();

    assertThat(run.check().conclusion().status()).isEqualTo(Status.INCONCLUSIVE);
  }

  @Test
  void reportsLostWriteIfSearchGivesUp() {
    recordViolations();

    Judgment check =
        Judgment.of(
            run.recorder().toRecord(),
            Optional.empty(),
            Map.of(),
            SearchBudget.standard().withTimeout(Duration.ofNanos(1)));

    assertThat(check.checkResults()).extracting(CheckResult::status).contains(Status.UNKNOWN);
    assertThat(violations(check)).contains("lost write");
  }
}
