package dev.labrys.checker.run.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.RunScript;
import dev.labrys.record.Entry;
import dev.labrys.record.FaultDescription;
import dev.labrys.record.FaultEffect;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    run.after(0.01).phase(Entry.Phase.FINAL_READS);
    return new LeaderStability(run.events()).check().stream().toList();
  }

  @Test
  void reportsSustainedChurn() {
    lead(20, 0.5);

    assertThat(check().getFirst().reason())
        .contains("lost 10 times between 5.01 s and 10.01 s", "longest tenure was 0.50 s");
  }

  @ParameterizedTest
  @CsvSource({"4, 0", "5, 1"})
  void toleratesOccasionalElections(int count, int violations) {
    run.at(5);
    lead(count, 1);

    assertThat(check()).hasSize(violations);
  }

  @ParameterizedTest
  @CsvSource({"1.2, 1", "1.3, 0"})
  void toleratesChurnThatEndsWithStableLeader(double seconds, int violations) {
    lead(20, 0.5);
    lead(1, seconds);

    assertThat(check()).hasSize(violations);
  }

  @ParameterizedTest
  @CsvSource({
    "PAUSES_PROCESS, 0, 9, 0",
    "PAUSES_PROCESS, 0, 10, 1",
    "DELAYS_WRITES, 1, 10, 0",
    "CUTS_OFF_CLIENTS, 0, 0, 1"
  })
  void requiresWholeBoundAfterTheLastEffectOfFault(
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
    lead(20, 0.5);
    run.heal(fault);
    lead(laterTenures, 0.5);

    assertThat(check()).hasSize(violations);
  }

  @Test
  void laterFaultDoesNotExcuseChurn() {
    lead(20, 0.5);
    run.heal(run.inject("n1", FaultEffect.STOPS_PROCESS));
    lead(1, 10);

    assertThat(check()).hasSize(1);
  }

  @Test
  void countsEachTermOnce() {
    termIncrement = 0;
    lead(20, 0.5);

    assertThat(check()).isEmpty();
  }

  @Test
  void skipsRealClusters() {
    run = new RunScript();
    lead(20, 0.5);

    assertThat(check()).isEmpty();
  }
}
