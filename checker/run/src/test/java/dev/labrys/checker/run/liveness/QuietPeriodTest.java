package dev.labrys.checker.run.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.run.RunScript;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.Entry;
import org.junit.jupiter.api.Test;

/// Tests a load of 30 s whose quiet period lasts at least 6 s.
final class QuietPeriodTest {
  private final RunScript run = new RunScript();
  private final QuietPeriod quiet =
      new QuietPeriod(run.events(), 30 * RunScript.SECOND, 6 * RunScript.SECOND);

  private void startAt(double second) {
    run.recorder().listen(quiet::accept);
    run.at(second).phase(Entry.Phase.QUIET);
  }

  private void succeeds(String function, double second) {
    quiet.completed(
        run.at(second).nanos(), "register", function, Value.nil(), Outcome.ok(Value.nil()));
  }

  private double endSeconds() {
    return quiet.endNanos() / 1e9;
  }

  @Test
  void endsAsPlannedIfServing() {
    startAt(24);
    succeeds("write", 29.9);

    assertThat(endSeconds()).isEqualTo(30);
  }

  @Test
  void keepsItsLengthIfItStartsLate() {
    startAt(28);
    succeeds("write", 33.9);

    assertThat(endSeconds()).isEqualTo(34);
  }

  @Test
  void outlastsRecoveryBoundIfNotServing() {
    succeeds("write", 24.4);
    startAt(24.5);

    assertThat(endSeconds()).isEqualTo(30.5);
  }

  @Test
  void outlastsRecoveryBoundAfterSecondOutage() {
    startAt(24);
    succeeds("write", 26);
    succeeds("read", 31);
    assertThat(endSeconds()).isEqualTo(32);

    succeeds("write", 31.5);
    assertThat(endSeconds()).isEqualTo(30);
  }

  @Test
  void isUndecidedUntilOutageHasBeenObservedWithoutStalls() {
    startAt(24);
    run.stall(24, 10);
    run.at(35).record(new Entry.HostMonitored(run.nanos(), 0));
    assertThat(quiet.isUndecided(run.nanos())).isTrue();

    run.at(40).record(new Entry.HostMonitored(run.nanos(), 0));
    assertThat(quiet.isUndecided(run.nanos())).isFalse();
  }
}
