package dev.labrys.experiment.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.finding.Finding;
import dev.labrys.experiment.Samples;
import dev.labrys.experiment.events.Notes;
import dev.labrys.experiment.events.RunEvents;
import dev.labrys.history.History;
import dev.labrys.history.Value;
import dev.labrys.history.io.Recorder;
import dev.labrys.nemesis.Fault;
import dev.labrys.nemesis.Incident;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A cluster that does not serve within 5 s after the faults is invalid, but not for what its
/// machine did.
final class RecoveryTest {
  private static final long MILLI = 1_000_000L;
  private static final long SECOND = 1_000 * MILLI;

  private final AtomicLong clock = new AtomicLong();
  private final Recorder recorder = Recorder.inMemory(clock::get);

  private void succeedsAt(double second) {
    clock.set(Math.round(second * SECOND));
    recorder.invoke(1, "write", Value.nil(), Value.of(clock.get()));
    recorder.ok(1, Value.nil());
  }

  /// Calm begins at 1 s.
  private void quiet() {
    Notes.began(recorder, Notes.Phase.LOAD);
    succeedsAt(1);
    Notes.began(recorder, Notes.Phase.QUIET);
  }

  private void asks() {
    recorder.invoke(2, "write", Value.nil(), Value.of("in vain"));
  }

  private void stalls(double fromSecond, long millis) {
    Notes.stalled(
        recorder,
        new Notes.Note.Stalled(Math.round(fromSecond * SECOND), millis * MILLI, "CPU contention"));
  }

  private Finding recovery() {
    Notes.began(recorder, Notes.Phase.CLOSING);
    return judged();
  }

  private Finding judged() {
    Notes.began(recorder, Notes.Phase.OVER);
    History history = recorder.history();
    return new Findings(
            Samples.simulated("register", "partition", 1), history, RunEvents.of(history))
        .all().stream().filter(each -> each.checker().equals("recovery")).findFirst().orElseThrow();
  }

  /// A single client alternates between writes and reads, each of which takes a second.
  @ParameterizedTest
  @CsvSource({"false,INVALID", "true,VALID"})
  void readsInterruptAnOutageOfWritesOnlyIfTheySucceed(boolean doReadsSucceed, Status expected) {
    quiet();
    for (int round = 0; round < 5; round++) {
      asks();
      clock.addAndGet(SECOND);
      recorder.fail(2);
      recorder.invoke(2, "read", Value.nil(), Value.nil());
      clock.addAndGet(SECOND);
      if (doReadsSucceed) {
        recorder.ok(2, Value.nil());
      } else {
        recorder.fail(2);
      }
    }
    succeedsAt(11);

    assertThat(recovery().status()).isEqualTo(expected);
  }

  /// Of a correct Raft on a starved machine: 37 stalls within 11 s, none of half a second.
  @Test
  void manyShortStallsExcuseASlowRecovery() {
    quiet();
    asks();
    for (int i = 0; i < 37; i++) {
      stalls(1 + i * 0.3, 120);
    }
    succeedsAt(12.79);

    assertThat(recovery().status()).isEqualTo(Status.INCONCLUSIVE);
    assertThat(recovery().reason()).contains("11.79 s", "the host was stalled for 4.");
  }

  /// Whatever the machine did before or afterwards, the cluster had 5 s to itself.
  @ParameterizedTest
  @CsvSource({"1, 3000, INVALID", "10, 3000, INVALID", "5, 4000, INCONCLUSIVE"})
  void aClusterThatHadItsTimeIsNotExcused(double from, long millis, Status status) {
    quiet();
    asks();
    stalls(from, millis);
    clock.set(13 * SECOND);

    assertThat(recovery().status()).isEqualTo(status);
  }

  @Test
  void aLapseIsJudgedAfterOneThatTheMachineExcuses() {
    quiet();
    asks();
    stalls(2, 4_000);
    succeedsAt(8);
    recorder.invoke(3, "write", Value.nil(), Value.of("in vain, too"));
    succeedsAt(14);

    assertThat(recovery().status()).isEqualTo(Status.INVALID);
    assertThat(recovery().reason()).contains("but then no write succeeded for 6.00 s");
  }

  /// A client that asked a dead node for a while says nothing about the time after it.
  @Test
  void aPauseWithoutRequestsIsNoOutage() {
    quiet();
    recorder.invoke(3, "write", Value.nil(), Value.of("to a dead node"));
    succeedsAt(1.5);
    clock.set(2 * SECOND);
    recorder.fail(3);
    succeedsAt(12);

    assertThat(recovery().status()).isEqualTo(Status.VALID);
  }

  /// A lock that another holds is refused at once. Where nobody leads, clients give up in the end.
  @Test
  void aLockThatIsNotGivenForWantOfALeaderIsAnOutage() {
    quiet();
    for (int second = 1; second < 13; second += 2) {
      recorder.invoke(3, "acquire", Value.nil(), Value.of("me"));
      clock.addAndGet(2 * SECOND);
      recorder.fail(3);
    }

    assertThat(recovery().status()).isEqualTo(Status.INVALID);
  }

  /// A node whose disk was unmounted by somebody is not started again. What failed and was healed
  /// nevertheless excuses nothing.
  @ParameterizedTest
  @CsvSource({"FAILED, INCONCLUSIVE", "HEALED, INVALID"})
  void anUnhealedFaultExcusesAnOutage(Incident.Phase end, Status status) {
    happened(Incident.Phase.BEGINS, "");
    happened(Incident.Phase.FAILED, "n1: its disk is gone");
    happened(Incident.Phase.HEALING, "");
    happened(end, "n1: its disk is gone");
    quiet();
    asks();
    clock.set(13 * SECOND);

    assertThat(recovery().status()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({"LEADS, INCONCLUSIVE", "FOLLOWS, INVALID"})
  void anUnhealedRemovalDoesNotExcuseAMissingLeader(Notes.ObservedState state, Status status) {
    Notes.seen(recorder, "n2", new Notes.Note.Observed("n2", Notes.ObservedState.LEADS, 1, 0));
    happened("remove", Incident.Phase.BEGINS, "");
    happened("remove", Incident.Phase.IN_FORCE, "");
    Notes.seen(recorder, "n2", new Notes.Note.Observed("n2", state, 2, 0));
    happened("remove", Incident.Phase.HEALING, "");
    happened("remove", Incident.Phase.FAILED, "timed out");
    quiet();
    asks();
    clock.set(13 * SECOND);

    assertThat(recovery().status()).isEqualTo(status);
  }

  private void happened(Incident.Phase phase, String detail) {
    happened("power-loss", phase, detail);
  }

  private void happened(String kind, Incident.Phase phase, String detail) {
    new Incident(clock.get(), 1, phase, Fault.parse(kind + ":target=n1"), detail)
        .record(recorder, Value.sequence(Value.of("n1")));
  }

  /// One that stops with the load is not seen to, as nobody writes any more.
  @Test
  void aClusterThatIsSilentInTheEndIsNoPass() {
    quiet();
    succeedsAt(2);
    clock.addAndGet(MILLI);
    Notes.began(recorder, Notes.Phase.CLOSING);
    recorder.invoke(3, "read", Value.nil(), Value.nil());
    clock.addAndGet(SECOND);
    recorder.unknown(3);

    assertThat(judged().status()).isEqualTo(Status.INCONCLUSIVE);
  }
}
