package dev.labrys.workload.revision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.run.consistency.LostWriteFinder;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RevisionCheckTest {
  private final StoreScript store = new StoreScript("revision").update("a=1", 2, "");

  @Test
  void acceptsGapsAndPastReads() {
    store
        .update("a=2 b=3", 7, "a=1@2")
        .update("-b a@5", 8, "b=3@7 a=1@2")
        .update("-b", 8, "")
        .compact(7)
        .readAt(7, 9, "a=2@7 b=3@7")
        .finalRead(9, "a=2@7");

    assertThat(store.findings()).isEmpty();
  }

  @Test
  void unknownUpdateMayCommitLate() {
    store.update("-a b=2", Outcome.unknown()).read(2, "a=1@2").finalRead(3, "b=2@3");

    assertThat(store.findings()).isEmpty();
  }

  @Test
  void unknownUpdateIsAtomic() {
    store.update("a=2 b=3", Outcome.unknown()).read(3, "a=1@2 b=3@3");

    assertThat(store.findings()).containsExactly("inconsistent history");
  }

  @Test
  void unknownUpdateCommitsOnce() {
    store.update("a=2", Outcome.unknown()).read(3, "a=2@3").read(4, "a=2@4");

    assertThat(store.findings()).containsExactly("revision conflict");
  }

  @Test
  void unknownDeletionExplainsMissingKey() {
    store.update("-a", Outcome.unknown()).update("a=2", 3, "a=1@2").read(4, "").finalRead(5, "");

    assertThat(store.findings()).isEmpty();
  }

  @Test
  void unknownDeletionExplainsOnlyOneDisappearance() {
    store.update("-a", Outcome.unknown()).update("a=2", 4, "").read(5, "");

    assertThat(store.findings()).containsExactly("inconsistent history");
  }

  @Test
  void unknownDeletionExplainsNothingBeforeItsCall() {
    store.read(3, "").update("-a", Outcome.unknown());

    assertThat(store.findings()).containsExactly("inconsistent history");
  }

  @Test
  void unknownDeletionNeedsItsOwnRevision() {
    store.update("-a", Outcome.unknown()).read(2, "");

    assertThat(store.findings()).containsExactly("inconsistent history");
  }

  @Test
  void deletedKeyStaysDeleted() {
    store.update("-a", Outcome.unknown()).read(3, "").read(4, "a=1@2");

    assertThat(store.findings()).containsExactly("inconsistent history");
  }

  @Test
  void concurrentUpdatesHaveDifferentRevisions() {
    int pending = store.begin("update", StoreScript.request("b=2"));
    store.update("c=3", 3, "").end(pending, StoreScript.reply(3, true, ""));

    assertThat(store.findings()).containsExactly("revision conflict");
  }

  @Test
  void concurrentReadMayBeOlder() {
    int pending = store.begin("read", Value.nil());
    store.update("b=2", 3, "").end(pending, StoreScript.reply(2, true, "a=1@2"));

    assertThat(store.findings()).isEmpty();
  }

  @Test
  void rejectsSuccessDespiteFalseCondition() {
    store.updateIf(0, "a=2", StoreScript.reply(3, true, "a=1@2"));

    assertThat(store.findings()).containsExactly("inconsistent history");
  }

  @Test
  void rejectsRefusalDespiteTrueCondition() {
    store.updateIf(2, "a=2", StoreScript.reply(2, false, "a=1@2"));

    assertThat(store.findings()).containsExactly("inconsistent history");
  }

  @Test
  void refusedUpdateHasNoEffect() {
    store.updateIf(0, "a=2", StoreScript.reply(2, false, "a=1@2")).read(3, "a=2@3");

    assertThat(store.findings()).containsExactly("aborted read");
  }

  @Test
  void pastReadIgnoresLaterWrites() {
    store.update("a=2", 3, "a=1@2").update("b=3 a@2", 4, "a=2@3");

    assertThat(store.findings()).containsExactly("inconsistent history");
  }

  @Test
  void compactedRevisionIsRefused() {
    store.update("a=2", 3, "a=1@2").compact(3).readAt(2, 3, "a=1@2");

    assertThat(store.findings()).containsExactly("inconsistent history");
  }

  @Test
  void rejectsValueThatNoClientWrote() {
    store.read(3, "a=1@2 z=9@3");

    assertThat(store.findings()).containsExactly("inconsistent history");
  }

  @Test
  void findsDataThatWasRemoved() {
    store.finalRead(3, "");

    assertThat(store.findings()).containsExactly("lost write", "inconsistent history");
  }

  @Test
  void replyOfWrongShapeIsInconclusive() {
    store.call("read", Value.nil(), Outcome.ok(Value.of(5)));

    assertThat(store.run.result("replies").status()).isEqualTo(Status.INCONCLUSIVE);
  }

  @Test
  void countsEveryLostWrite() {
    store.update("a=2", 3, "a=1@2").update("b=3", 4, "").finalRead(2, "a=1@2");

    assertThat(LostWriteFinder.of(store.run.recorder().toRecord(), List.of(store.result())))
        .hasEntrySatisfying("", lost -> assertThat(lost).hasSize(2));
  }
}
