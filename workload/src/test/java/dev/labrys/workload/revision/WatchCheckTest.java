package dev.labrys.workload.revision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WatchCheckTest {
  private final StoreScript store =
      new StoreScript("watch")
          .update("a=1", 2, "")
          .update("a=2 b=3", 3, "a=1@2")
          .update("-b", 4, "b=3@3");

  @Test
  void acceptsLaggingAndResumedWatches() {
    store.open(2).events("a=1@2").progress(2).open(3).events("b=3@3 a=2@3<a=1@2 -b@4").progress(9);

    assertThat(store.findings()).isEmpty();
  }

  @Test
  void watchOfOneKeyOmitsOthers() {
    store.open(Value.of(2), Value.of("b"), 4).events("b=3@3 -b@4");

    assertThat(store.findings()).isEmpty();
  }

  @Test
  void watchOfOneKeyGetsNoOthers() {
    store.open(Value.of(2), Value.of("b"), 4).events("a=1@2");

    assertThat(store.findings()).containsExactly("incorrect event: filtered watch");
  }

  @Test
  void watchFromPresentMayStartEarly() {
    store.open(Value.nil(), Value.nil(), 4).events("-b@4");

    assertThat(store.findings()).isEmpty();
  }

  @Test
  void watchFromPresentMustNotStartLate() {
    store.open(Value.nil(), Value.nil(), 2).events("-b@4");

    assertThat(store.findings()).containsExactly("missed event: resumable watch");
  }

  @Test
  void revisionIsNotSplit() {
    store.open(3).events("a=2@3").events("b=3@3");

    assertThat(store.findings()).containsExactly("missed event: atomic watch");
  }

  @Test
  void eventsOfOneResponseAreOrdered() {
    store.open(2).events("a=2@3 b=3@3 a=1@2");

    assertThat(store.findings()).containsExactly("unordered event: ordered watch");
  }

  @Test
  void lostPollEndsTheWatch() {
    store.open(2).poll(Outcome.unknown()).events("-b@4");

    assertThat(store.findings()).isEmpty();
  }

  @Test
  void compactionEndsWatchThatIsBehind() {
    store.open(2).response("compacted", Value.of(3));

    assertThat(store.findings()).isEmpty();
  }

  @Test
  void compactionKeepsItsOwnRevision() {
    store.open(3).response("compacted", Value.of(3));

    assertThat(store.findings()).containsExactly("missed event: resumable watch");
  }

  @Test
  void unknownDeletionNeedNotBeDelivered() {
    store
        .update("-a", Outcome.unknown())
        .update("-b c=4", Outcome.unknown())
        .open(5)
        .events("c=4@5")
        .progress(9);

    assertThat(store.findings()).isEmpty();
  }

  @Test
  void unknownDeletionThatOneWatchSawIsOwedToAll() {
    store.update("-a", Outcome.unknown()).open(5).events("-a@5").open(5).progress(5);

    assertThat(store.findings()).containsExactly("missed event: bookmarkable watch");
  }

  @Test
  void rejectsDeletionThatNoClientMade() {
    store.open(5).events("-b@5");

    assertThat(store.findings()).containsExactly("incorrect event");
  }

  @Test
  void rejectsWrongPreviousValue() {
    store.update("a=4", 5, "a=2@3").open(5).events("a=4@5<a=1@2");

    assertThat(store.findings()).containsExactly("incorrect event");
  }

  @Test
  void previousValueIsRequiredWhileItIsReadable() {
    store.open(4).events("-b@4").readAt(3, 4, "a=2@3 b=3@3");

    assertThat(store.findings()).containsExactly("incomplete event");
  }

  @Test
  void incompleteEventDoesNotHideAMissedOne() {
    store.open(4).events("-b@4").readAt(3, 4, "a=2@3 b=3@3").open(4).progress(4);

    assertThat(store.findings())
        .containsExactlyInAnyOrder("incomplete event", "missed event: bookmarkable watch");
  }

  @Test
  void previousValueMayHaveBeenCompacted() {
    store.readAt(3, 4, "a=2@3 b=3@3").open(4).events("-b@4").readAt(4, 4, "a=2@3");

    assertThat(store.findings()).isEmpty();
  }

  @Test
  void runWithoutEventsIsVacuous() {
    assertThat(store.open(5).progress(4).result().status()).isEqualTo(Status.VACUOUS);
  }

  @Test
  void namesTheMissedChange() {
    assertThat(store.open(4).progress(4).result().reason())
        .isEqualTo(
            "missed event: key 0: the poll at 0.50 s reported progress up to revision 4 to watch 1"
                + " without the deletion of b in revision 4, although the open at 0.40 s started"
                + " watch 1 on all keys from revision 4, and the update at 0.30 s committed the"
                + " deletion of b in revision 4");
  }

  @ParameterizedTest
  @CsvSource({"a=1@2, 1, VACUOUS", "a=1@2, 8, VALID", "a=1@2 a=2@3 b=3@3 -b@4, 1, VALID"})
  void silenceIsVacuousIfEventsAreOwedLongAfterTheFaults(
      String events, int healedSeconds, Status expected) {
    store.open(2).events(events);
    long fault = store.run.inject("n1");
    store.run.at(healedSeconds).heal(fault);
    store.run.at(10);
    store.poll(Outcome.ok(Value.sequence())).run.finish();

    assertThat(store.result().status()).isEqualTo(expected);
  }
}
