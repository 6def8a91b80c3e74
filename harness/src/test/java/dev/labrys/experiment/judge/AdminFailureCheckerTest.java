package dev.labrys.experiment.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.finding.Violation;
import dev.labrys.experiment.Samples;
import dev.labrys.experiment.events.Notes;
import dev.labrys.experiment.events.RunEvents;
import dev.labrys.history.History;
import dev.labrys.history.Value;
import dev.labrys.history.io.Recorder;
import dev.labrys.nemesis.AdminAttempt;
import dev.labrys.nemesis.Fault;
import dev.labrys.nemesis.Incident;
import dev.labrys.nemesis.Incident.Phase;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Admin requests that fail once a second, with a recovery bound of five seconds.
final class AdminFailureCheckerTest {
  private static final long SECOND = 1_000_000_000L;

  private final AtomicLong clock = new AtomicLong();
  private final Recorder recorder = Recorder.inMemory(clock::get);
  private AdminAttempt.Kind kind = AdminAttempt.Kind.MEMBERSHIP_CHANGE;
  private boolean isServing = true;

  private void failsFor(int seconds) {
    for (int second = 0; second < seconds; second++) {
      for (int tenth = 0; tenth < 10; tenth++) {
        recorder.invoke(1, "write", Value.nil(), Value.of(clock.get()));
        clock.addAndGet(SECOND / 10);
        if (isServing) {
          recorder.ok(1, Value.nil());
        } else {
          recorder.fail(1);
        }
      }
      attempt(Optional.of("not implemented"));
    }
  }

  private void attempt(Optional<String> error) {
    new AdminAttempt(kind, List.of("n2"), clock.get(), clock.get(), error).record(recorder);
  }

  private void happens(Phase phase, String fault) {
    new Incident(clock.get(), 1, phase, Fault.parse(fault), "").record(recorder, Value.nil());
  }

  private List<Violation> violations() {
    Notes.began(recorder, Notes.Phase.OVER);
    History history = recorder.history();
    return new Findings(Samples.simulated("register", "kill", 1), history, RunEvents.of(history))
        .all().stream()
            .filter(each -> each.checker().equals("admin"))
            .flatMap(each -> each.violation().stream())
            .toList();
  }

  @ParameterizedTest
  @EnumSource
  void failingBeyondTheBoundIsAViolation(AdminAttempt.Kind failing) {
    kind = failing;
    happens(
        Phase.BEGINS,
        kind == AdminAttempt.Kind.MEMBERSHIP_CHANGE ? "remove:target=n1" : "transfer:target=n2");
    failsFor(8);

    assertThat(violations())
        .singleElement()
        .satisfies(violation -> {
          assertThat(violation.kind()).isEqualTo(Violation.Kind.FAILED_ADMIN_OPERATION);
          assertThat(violation.evidence()).contains(failing + " to n2", "not implemented");
        });
  }

  @Test
  void aSuccessRestartsTheBound() {
    failsFor(4);
    attempt(Optional.empty());
    failsFor(4);

    assertThat(violations()).isEmpty();
  }

  @Test
  void theBoundBeginsWhenOtherFaultsAreHealed() {
    happens(Phase.BEGINS, "pause:target=n3");
    failsFor(8);
    happens(Phase.HEALED, "pause:target=n3");
    failsFor(4);
    assertThat(violations()).isEmpty();

    failsFor(4);

    assertThat(violations()).hasSize(1);
  }

  @Test
  void anOverloadedMachineIsNotTheSystemsFault() {
    failsFor(20);
    for (int second = 0; second < 20; second++) {
      Notes.stalled(
          recorder, new Notes.Note.Stalled(second * SECOND + SECOND / 2, SECOND / 4, "busy"));
    }

    assertThat(violations()).isEmpty();
  }

  @Test
  void aRequestedNodeThatIsDownExplainsTheFailures() {
    Notes.seen(recorder, "n2", new Notes.Note.Observed("n2", Notes.ObservedState.DOWN));
    failsFor(8);

    assertThat(violations()).isEmpty();
  }

  @Test
  void anOutageIsLeftToTheRecoveryCheck() {
    failsFor(2);
    isServing = false;
    failsFor(8);

    assertThat(violations()).isEmpty();
  }
}
