package dev.labrys.checker.run.liveness;

import static org.assertj.core.api.Assertions.assertThat;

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

/// The election timeout is one second.
final class LeaderStabilityTest {
  private RunScript run = RunScript.simulated(true);
  private long term;
  private int termIncrement = 1;

  /// Records `count` consecutive tenures of the given length.
  private void lead(int count, double seconds) {
    for (int i = 0; i < count; i++) {
      term += termIncrement;
      run.record(new Entry.RoleChanged("n1", true, term));
      run.after(seconds).record(new Entry.RoleChanged("n1", false, term));
    }
  }

  private List<CheckResult> check() {
    run.after(0.01).finish();
    return new LeaderStability(run.events()).check().stream().toList();
  }

  @Test
  void laterFaultOrStableLeaderDoesNotExcuseChurn() {
    lead(20, 1);
    run.heal(run.inject("n1", FaultEffect.STOPS_PROCESS));
    lead(1, 10);

    assertThat(check().getFirst().reason())
        .contains("lost 10 times between 0.00 s and 10.00 s", "longest tenure was 1.00 s");
  }

  @ParameterizedTest
  @CsvSource({"5, 3, 0", "6, 3, 1", "6, 4, 0", "19, 0.5, 0", "20, 0.5, 1"})
  void requiresManyShortTenuresOverLongTime(int count, double seconds, int violations) {
    lead(count, seconds);

    assertThat(check()).hasSize(violations);
  }

  @Test
  void stableLeaderResetsTheCount() {
    lead(5, 3);
    lead(1, 4);
    lead(5, 3);

    assertThat(check()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "PAUSES_PROCESS, 0, 9, 0",
    "PAUSES_PROCESS, 0, 10, 1",
    "DELAYS_WRITES, 1, 10, 0",
    "STOPS_PROCESS, 0, 0, 1",
    "CUTS_OFF_CLIENTS, 0, 0, 1"
  })
  void faultExcusesChurnUntilItsLastEffect(
      FaultEffect effect, int delaySeconds, int laterTenures, int violations) {
    long fault =
        run.inject(
            new FaultDescription(
                "fault",
                "fault",
                List.of("n2"),
                List.of(),
                Set.of(effect),
                delaySeconds * RunScript.SECOND));
    lead(20, 1);
    run.heal(fault);
    lead(laterTenures, 1);

    assertThat(check()).hasSize(violations);
  }

  @ParameterizedTest
  @CsvSource({
    "CHANGES_MEMBERSHIP, FAILED, 0",
    "CHANGES_MEMBERSHIP, HEALING, 1",
    "PAUSES_PROCESS, FAILED, 1"
  })
  void onlyFailedMembershipChangeOutlastsItsHealing(
      FaultEffect effect, FaultPhase phase, int violations) {
    long fault = run.inject("n1", effect);
    run.change(fault, phase, "");
    run.change(fault, FaultPhase.HEALED, "");
    lead(20, 1);

    assertThat(check()).hasSize(violations);
  }

  @Test
  void killAndRestartEachResetTheCount() {
    lead(5, 3);
    long fault = run.inject("n2", FaultEffect.STOPS_PROCESS);
    lead(5, 3);
    run.heal(fault);
    lead(5, 3);

    assertThat(check()).isEmpty();
  }

  @Test
  void ignoresTransfersDuringTheAudit() {
    run.phase(Entry.Phase.FINAL_READS);
    lead(20, 1);

    assertThat(check()).isEmpty();
  }

  @Test
  void countsEachTermOnce() {
    termIncrement = 0;
    lead(20, 1);

    assertThat(check()).isEmpty();
  }

  @Test
  void skipsRealClusters() {
    run = new RunScript();
    lead(20, 1);

    assertThat(check()).isEmpty();
  }
}
