package dev.labrys.checker.run.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.run.RunScript;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultDescription;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.Tolerance;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UnansweredRequestsTest {
  @ParameterizedTest
  @CsvSource({"1, 2, 1", "1, 6, 0", "6, 2, 0", "5, 5, 1"})
  void reportsRequestThatWasPendingForWholeBoundWithoutFaults(
      int arrivalSecond, int healingSecond, int violations) {
    RunScript run = RunScript.simulated(true);
    long fault = run.inject("n2", FaultEffect.PAUSES_PROCESS);
    run.at(healingSecond).heal(fault);
    run.phase(Entry.Phase.QUIET);
    run.serveUntil(10);
    run.audit();
    run.record(new Entry.Unanswered("n2", "put a 1", arrivalSecond * RunScript.SECOND));
    run.finish();

    assertThat(run.results("liveness").stream().filter(each -> each.violation().isPresent()))
        .hasSize(violations)
        .allMatch(result -> result.reason().contains("n2 received 'put a 1'"));
  }

  @ParameterizedTest
  @CsvSource({
    "CUTS_OFF_CLIENTS, n2, 20, 1",
    "PAUSES_PROCESS, n1, 20, 0",
    "RETIRES_NODE, n2, 1, 0",
    "RETIRES_NODE, n1, 1, 1"
  })
  void lateReplyIsExcusedOnlyByFaultsOfNodesOrByRetirement(
      FaultEffect effect, String target, int healingSecond, int violations) {
    RunScript run = RunScript.promising(Tolerance.IDLE_PERIODS, Tolerance.MEMBERSHIP_CHANGES);
    long fault =
        run.inject(
            new FaultDescription(
                "fault",
                "fault",
                List.of(target),
                effect == FaultEffect.CUTS_OFF_CLIENTS ? List.of("clients>" + target) : List.of(),
                effect == FaultEffect.RETIRES_NODE
                    ? Set.of(effect, FaultEffect.CHANGES_MEMBERSHIP)
                    : Set.of(effect),
                0));
    run.at(healingSecond).heal(fault);
    run.at(20).record(new Entry.Unanswered("n2", "get a", RunScript.SECOND));
    run.at(21).heal(run.inject("n3", FaultEffect.PAUSES_PROCESS));
    run.phase(Entry.Phase.QUIET);
    run.serveUntil(30);
    run.audit();
    run.finish();

    assertThat(run.results("liveness").stream().filter(each -> each.violation().isPresent()))
        .hasSize(violations);
  }

  @Test
  void sporadicFailedWritesDoNotExcusePendingRequest() {
    RunScript run = RunScript.simulated(true);
    run.phase(Entry.Phase.QUIET);
    run.serveUntil(2);
    run.at(9).beginWrite(2);
    run.clients().fail(2);
    run.at(10).audit();
    run.record(new Entry.Unanswered("n2", "get a", RunScript.SECOND));
    run.finish();

    assertThat(run.results("liveness").stream().filter(each -> each.violation().isPresent()))
        .hasSize(1);
  }

  @Test
  void damagedFileDoesNotExcuseRequestThatOutlastsTheAudit() {
    RunScript run = RunScript.simulated(true);
    long fault = run.inject("n1", FaultEffect.CORRUPTS_DATA);
    run.record(new Entry.Damaged("n1", FaultEffect.CORRUPTS_DATA));
    run.at(2).heal(fault);
    run.phase(Entry.Phase.QUIET);
    run.serveUntil(10);
    run.audit();
    run.at(20).record(new Entry.Unanswered("n2", "get a", RunScript.SECOND));
    run.finish();

    assertThat(run.results("liveness").stream().filter(each -> each.violation().isPresent()))
        .hasSize(1);
  }
}
