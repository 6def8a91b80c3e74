package dev.labrys.checker.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.FaultPhase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HarnessCheckTest {
  @ParameterizedTest
  @CsvSource({
    "STOPS_PROCESS, 50, VALID",
    "STOPS_PROCESS, 90, INCONCLUSIVE",
    "PAUSES_PROCESS, 10, VALID",
    "PAUSES_PROCESS, 50, INCONCLUSIVE"
  })
  void startTimeoutAppliesOnlyWhileANodeMayBeStarting(
      FaultEffect effect, int seconds, Status expected) {
    RunScript run = new RunScript();
    run.record(new Entry.StartTimeout(60 * RunScript.SECOND));
    long fault = run.inject("n1", effect);
    run.change(fault, FaultPhase.HEALING, "");
    run.after(seconds).change(fault, FaultPhase.HEALED, "");
    run.finish();

    assertThat(run.result("harness").status()).isEqualTo(expected);
  }

  @Test
  void aStalledHostDoesNotExplainAMalfunction() {
    RunScript run = new RunScript();
    run.stall(0, 10);
    run.change(run.inject("n1"), FaultPhase.FAILED, "timed out");
    run.at(10).record(new Entry.Malfunction("n1 answered 'ok ok' to 'status'"));
    run.finish();

    assertThat(run.result("harness").isAnomaly()).isTrue();
  }

  @Test
  void faultThatNeedsNoHealingIsNotSlow() {
    RunScript run = new RunScript();
    run.change(run.inject("n1", FaultEffect.INSTANTANEOUS), FaultPhase.HEALED, "");
    run.finish();

    assertThat(run.result("harness").status()).isEqualTo(Status.VALID);
  }
}
