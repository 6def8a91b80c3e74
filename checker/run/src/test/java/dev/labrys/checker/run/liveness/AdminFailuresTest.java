package dev.labrys.checker.run.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.RunScript;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultDescription;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.NodeState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests admin requests that fail once a second.
final class AdminFailuresTest {
  private final RunScript run = new RunScript();
  private Entry.AdminOperation operation = Entry.AdminOperation.MEMBERSHIP_CHANGE;
  private boolean isServing = true;

  private void failFor(int seconds) {
    for (int second = 0; second < seconds; second++) {
      for (int tenth = 0; tenth < 10; tenth++) {
        run.beginWrite(1);
        run.after(0.1)
            .clients()
            .complete(1, isServing ? Outcome.ok(Value.nil()) : Outcome.failed());
      }
      request(Optional.of("not implemented"));
    }
  }

  private void request(Optional<String> error) {
    run.record(new Entry.AdminRequest(operation, List.of("n2"), run.nanos(), error));
  }

  private List<Violation> violations() {
    run.finish();
    return CheckResult.violations(run.results("admin"));
  }

  @ParameterizedTest
  @CsvSource({"MEMBERSHIP_CHANGE, CHANGES_MEMBERSHIP", "LEADERSHIP_TRANSFER, TRANSFERS_LEADERSHIP"})
  void reportsFailuresBeyondBound(Entry.AdminOperation failing, FaultEffect effect) {
    operation = failing;
    run.inject("n1", effect);
    failFor(8);

    assertThat(violations())
        .extracting(Violation::kind)
        .containsExactly(Violation.Kind.FAILED_ADMIN_OPERATION);
    assertThat(violations().getFirst().evidence()).contains(failing + " to n2", "not implemented");
  }

  @Test
  void restartsBoundAfterSuccess() {
    failFor(4);
    request(Optional.empty());
    failFor(4);

    assertThat(violations()).isEmpty();
  }

  @Test
  void startsBoundWhenOtherFaultsAreHealed() {
    long pause = run.inject("n3", FaultEffect.PAUSES_PROCESS);
    failFor(8);
    run.heal(pause);
    failFor(4);
    assertThat(violations()).isEmpty();

    failFor(4);
    assertThat(violations()).hasSize(1);
  }

  @Test
  void ignoresFailuresOnOverloadedHost() {
    failFor(20);
    for (int second = 0; second < 20; second++) {
      run.stall(second + 0.5, 0.25);
    }

    assertThat(violations()).isEmpty();
  }

  @Test
  void ignoresFailuresWhileRequestedNodeIsDown() {
    run.down("n2");
    failFor(8);

    assertThat(violations()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"n2, 1", "n3, 0"})
  void unresponsiveNodeDoesNotExcuseItsOwnFailedRemoval(String removed, int violations) {
    run.follower("n2", 1);
    run.begin(
        new FaultDescription(
            "remove",
            "remove",
            List.of(removed),
            List.of(),
            Set.of(FaultEffect.CHANGES_MEMBERSHIP),
            0));
    run.record(new Entry.Polled("n2", NodeState.RUNNING, Optional.empty()));
    failFor(8);

    assertThat(violations()).hasSize(violations);
  }

  @Test
  void leavesOutagesToRecoveryCheck() {
    failFor(2);
    isServing = false;
    failFor(8);

    assertThat(violations()).isEmpty();
  }

  @Test
  void doesNotCountTimeWithoutRequestsAsHealthy() {
    for (int second = 0; second < 8; second++) {
      run.after(1);
      request(Optional.of("there is no leader"));
    }
    failFor(2);

    assertThat(violations()).isEmpty();
  }
}
