package dev.labrys.experiment.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.finding.Violation;
import dev.labrys.experiment.events.Notes;
import dev.labrys.experiment.events.Notes.Note.Observed;
import dev.labrys.experiment.events.Notes.ObservedState;
import dev.labrys.experiment.events.RunEvents;
import dev.labrys.history.Value;
import dev.labrys.history.io.Recorder;
import dev.labrys.nemesis.Fault;
import dev.labrys.nemesis.Incident;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Reports of nodes that violate Raft, and some that only seem to.
final class StatusCheckTest {
  private static final long SECOND = 1_000_000_000L;

  private final AtomicLong clock = new AtomicLong();
  private final Recorder recorder = Recorder.inMemory(clock::get);

  private void tells(int second, String node, ObservedState state, long term, long committed) {
    clock.set(second * SECOND);
    Notes.seen(recorder, node, new Observed(node, state, term, committed));
  }

  private void leads(int second, String node, long term) {
    tells(second, node, ObservedState.LEADS, term, -1);
  }

  private void follows(int second, String node, long term) {
    tells(second, node, ObservedState.FOLLOWS, term, -1);
  }

  private void fault(int from, int to, String fault) {
    happened(from, Incident.Phase.BEGINS, fault);
    happened(to, Incident.Phase.HEALED, fault);
  }

  private void happened(int second, Incident.Phase phase, String fault) {
    clock.set(second * SECOND);
    new Incident(clock.get(), 1, phase, Fault.parse(fault), "")
        .record(recorder, Value.sequence(Value.of("n1")));
  }

  private List<String> violations() {
    return new StatusCheck(RunEvents.of(recorder.history()))
        .violations().stream().map(Violation::evidence).toList();
  }

  @Test
  void aTermHasOneLeader() {
    leads(1, "n1", 4);
    leads(2, "n3", 4);

    assertThat(violations())
        .containsExactly("n1 and n3 both claimed to lead term 4: n1 from 1.00 s, n3 from 2.00 s");
  }

  @Test
  void leadersOfDifferentTermsMayMeet() {
    leads(1, "n1", 4);
    leads(2, "n3", 5);
    leads(3, "n1", 6);
    leads(4, "n1", 6);

    assertThat(violations()).isEmpty();
  }

  @Test
  void aNodeThatForgotItsVoteMayElectTwice() {
    leads(1, "n1", 4);
    fault(2, 3, "wipe:target=n2");
    leads(4, "n3", 4);

    assertThat(violations()).isEmpty();
  }

  @Test
  void theTermOfANodeNeverGoesBack() {
    follows(1, "n1", 7);
    follows(2, "n2", 5);
    follows(3, "n1", 6);

    assertThat(violations())
        .containsExactly("n1 went back from term 7 to term 6, 3.00 s after the start");
  }

  @Test
  void aRestartIsNoExcuseForAForgottenTerm() {
    follows(1, "n1", 7);
    fault(5, 6, "kill:target=n1");
    follows(7, "n1", 1);

    assertThat(violations())
        .containsExactly(
            "n1 went back from term 7 to term 1, 7.00 s after the start, following a restart");
  }

  @Test
  void aNodeMayReportATermBeforePersistingIt() {
    follows(1, "n1", 6);
    follows(5, "n1", 7);
    tells(6, "n1", ObservedState.DOWN, 0, -1);
    follows(7, "n1", 6);

    assertThat(violations()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"wipe:target=n1", "disk-stall:target=n1+n2"})
  void aDiskThatDoesNotKeepTheTermIsAnExcuse(String fault) {
    follows(1, "n1", 7);
    fault(2, 6, fault);
    tells(6, "n1", ObservedState.DOWN, 0, -1);
    follows(7, "n1", 1);

    assertThat(violations()).isEmpty();
  }

  @Test
  void aRemovalThatTookEffectTooLateIsAnExcuse() {
    follows(1, "n1", 7);
    happened(2, Incident.Phase.BEGINS, "remove:target=n1");
    follows(3, "n1", 1);
    happened(4, Incident.Phase.MISSED, "remove:target=n1");
    happened(5, Incident.Phase.HEALED, "remove:target=n1");

    assertThat(violations()).isEmpty();
  }

  @Test
  void theCommitIndexMustNotDecrease() {
    tells(1, "n1", ObservedState.FOLLOWS, 2, 120);
    tells(2, "n1", ObservedState.FOLLOWS, 2, 80);

    assertThat(violations())
        .containsExactly(
            "n1 reported commit index 120, and then, 2.00 s after the start, commit index 80");
  }

  @Test
  void aNodeMayLearnAnewWhatIsCommitted() {
    tells(1, "n1", ObservedState.FOLLOWS, 2, 120);
    fault(5, 6, "kill:target=n1");
    tells(7, "n1", ObservedState.FOLLOWS, 2, 0);

    assertThat(violations()).isEmpty();
  }
}
