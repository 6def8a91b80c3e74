package dev.labrys.checker.run.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Conclusion;
import dev.labrys.checker.run.RunScript;
import dev.labrys.history.record.AuditStep;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.NodeStatus;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests audits that are cut short, or that a fault disturbs.
final class AuditCheckTest {
  private final RunScript run = new RunScript();

  private Status verdict() {
    run.finish();
    return Conclusion.of(AuditCheck.check(run.recorder().toRecord())).status();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void isInconclusiveIfRunEndsDuringAudit(int steps) {
    List.<Runnable>of(
            () -> run.phase(Entry.Phase.FINAL_READS),
            () -> run.audited(AuditStep.CLUSTER, "", 0, 1, 0),
            () -> run.phase(Entry.Phase.REPLICA_AUDIT),
            () -> RunScript.NODES.forEach(node -> run.audited(AuditStep.PROBE, node, 0, 1, 0)))
        .subList(0, steps)
        .forEach(Runnable::run);

    assertThat(verdict()).isEqualTo(Status.INCONCLUSIVE);
  }

  @ParameterizedTest
  @CsvSource({"7, HEALED, INVALID", "1, HEALED, INCONCLUSIVE", "7, FAILED, INCONCLUSIVE"})
  void finalReadsMustSucceedWithinBoundOfHealing(int seconds, FaultPhase end, Status status) {
    run.write();
    run.change(run.inject("n1"), end, "");
    run.phase(Entry.Phase.FINAL_READS);
    run.after(seconds).audited(AuditStep.CLUSTER, "", seconds, 0, 3);

    assertThat(verdict()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({"false, INVALID", "true, INCONCLUSIVE"})
  void followerThatMissedQuietPeriodIsNotStuck(boolean isPermanent, Status status) {
    run.phase(Entry.Phase.QUIET);
    long fault = run.inject("n1");
    run.after(isPermanent ? 5 : 0).heal(fault);
    run.after(isPermanent ? 0 : 1).audit();
    run.after(10).audited(AuditStep.PROBE, "n1", 10, 0, 1);

    assertThat(verdict()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({"2, VALID", "3, INCONCLUSIVE"})
  void onlyAMinorityMayLackAStateMachine(int witnesses, Status status) {
    run.phase(Entry.Phase.FINAL_READS);
    run.audited(AuditStep.CLUSTER, "", 0, 1, 0);
    run.phase(Entry.Phase.REPLICA_AUDIT);
    RunScript.NODES.stream().limit(witnesses).map(Entry.ReplicaAbsent::new).forEach(run::record);
    RunScript.NODES.stream()
        .skip(witnesses)
        .forEach(node -> run.audited(AuditStep.PROBE, node, 0, 1, 0));
    run.record(new Entry.AuditEnded());

    assertThat(verdict()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({"n2, INVALID", "n1, INCONCLUSIVE"})
  void nodeThatStaysDownExcusesOnlyItself(String stopped, Status status) {
    run.phase(Entry.Phase.QUIET);
    long fault = run.inject(stopped, FaultEffect.STOPS_PROCESS);
    run.after(5).heal(fault);
    run.audit();
    run.after(10).audited(AuditStep.PROBE, "n1", 10, 0, 1);

    assertThat(verdict()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({
    "n1, n1, INCONCLUSIVE",
    "n1, n2, INCONCLUSIVE",
    "n1, n3, INVALID",
    "n1, n4, INCONCLUSIVE",
    "n2, n3, INCONCLUSIVE"
  })
  void backlogOfOneFollowerDoesNotExcuseAnother(String stuck, String slow, Status status) {
    RunScript script = RunScript.simulated(true);
    script.follower("n1", 1);
    script.leader("n2", 1);
    script.follower("n3", 1);
    script.after(1).audit();
    for (int second = 1; second < 10; second++) {
      script.after(1).record(new Entry.SucceededLate(slow));
    }
    script.after(1).audited(AuditStep.PROBE, stuck, 10, 0, 1);
    script.finish();

    assertThat(Conclusion.of(AuditCheck.check(script.recorder().toRecord())).status())
        .isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({"1, INVALID", "19, INCONCLUSIVE"})
  void malformedRepliesExcuseStuckReplicaOnlyWhileTheyLast(int seconds, Status status) {
    run.after(1).audit();
    for (int second = 1; second <= seconds; second++) {
      run.at(second).writeWithMalformedReply(second, false);
    }
    run.at(20).audited(AuditStep.PROBE, "n1", 20, 0, 1);

    assertThat(verdict()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({
    "true, 9, 10, true",
    "false, 9, 10, false",
    "true, 8, 10, false",
    "true, 9, 1, false"
  })
  void simulatedTransferToCurrentNodeMustSucceed(
      boolean isSimulated, long applied, int seconds, boolean isViolated) {
    RunScript script = isSimulated ? RunScript.simulated(true) : run;
    for (String node : RunScript.NODES) {
      script.status(
          node,
          new NodeStatus(
              node.equals("n1"),
              1,
              new NodeStatus.Log(9, 9, 0, node.equals("n2") ? applied : 9, 1)));
    }
    script.audit();
    script.audited(AuditStep.LEADER, "n1", 0, 1, 0);
    script.after(seconds).audited(AuditStep.TRANSFER, "n2", seconds, 0, 1);
    script.finish();

    assertThat(CheckResult.violations(AuditCheck.check(script.recorder().toRecord())))
        .hasSize(isViolated ? 1 : 0);
  }
}
