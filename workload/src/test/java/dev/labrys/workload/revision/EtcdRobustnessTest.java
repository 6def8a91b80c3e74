package dev.labrys.workload.revision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.result.Violation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import org.junit.jupiter.api.Test;

/// Feeds the checks the symptoms of the bugs in the track record of etcd's robustness tests
/// (tests/robustness/README.md in its repository). Of its 17 bugs, etcd#14571 is missing, because
/// no workload changes permissions.
final class EtcdRobustnessTest {
  private final StoreScript store =
      new StoreScript("watch")
          .update("a=1", 2, "")
          .update("a=2 b=3", 3, "a=1@2")
          .update("-b", 4, "b=3@3");

  /// etcd#13766: the member stays one revision behind the others.
  @Test
  void memberSkipsEntryAfterCrashUnderLoad() {
    store.update("c=4", 5, "").update("a=5", 5, "a=2@3");

    assertThat(store.findings()).containsExactly("revision conflict");
  }

  /// etcd#14370.
  @Test
  void singleNodeLosesAcknowledgedWrite() {
    store.update("a=4", 5, "a=2@3").finalRead(4, "a=2@3");

    assertThat(store.findings()).containsExactly("lost write", "stale read");
  }

  /// etcd#14685.
  @Test
  void memberRepeatsEntryAfterCrashDuringDefragmentation() {
    store.update("a=4", 5, "a=2@3").read(6, "a=4@6");

    assertThat(store.findings()).containsExactly("revision conflict");
  }

  /// etcd#15220.
  @Test
  void progressOvertakesEvents() {
    store.open(2).events("a=1@2").progress(4).events("a=2@3 b=3@3 -b@4");

    assertThat(store.findings()).containsExactly("missed event: bookmarkable watch");
  }

  /// etcd#15271.
  @Test
  void watchTravelsBackAfterPartition() {
    store.open(4).events("-b@4").events("a=2@3 b=3@3");

    assertThat(store.findings()).containsExactly("unordered event: ordered watch");
  }

  /// etcd#17247.
  @Test
  void eventIsDuplicated() {
    store.open(2).events("a=1@2 a=1@2");

    assertThat(store.findings()).containsExactly("unordered event: unique watch");
  }

  /// etcd#17529.
  @Test
  void starvedStreamLosesEvents() {
    store.open(2).events("a=1@2").compact(4).events("-b@4");

    assertThat(store.findings()).containsExactly("missed event: reliable watch");
  }

  /// etcd#17780: the compaction has removed the tombstone that held the last revision.
  @Test
  void revisionDecreasesAfterCrashDuringCompaction() {
    store.call("compact", Value.of(4), Outcome.unknown()).update("c=4", 4, "");

    assertThat(store.findings()).containsExactly("revision conflict");
  }

  /// etcd#18055.
  @Test
  void memberPanicsOnSecondSnapshot() {
    store.run.exit("n2", 2, "panic: failed to open snapshot backend", 1);

    assertThat(store.run.result("crash").violation())
        .map(Violation::kind)
        .contains(Violation.Kind.CRASH);
  }

  /// etcd#18089.
  @Test
  void compactionOnDeletionDropsItsEvent() {
    store.open(3).events("a=2@3 b=3@3").compact(4).update("c=4", 5, "").events("c=4@5");

    assertThat(store.findings()).containsExactly("missed event: reliable watch");
  }

  /// etcd#18667.
  @Test
  void transactionWithCompactedReadFailsOnOneMemberOnly() {
    store.compact(4).update("c=4 a@2", Outcome.failed()).read(5, "a=2@3 c=4@5");

    assertThat(store.findings()).containsExactly("aborted read");
  }

  /// etcd#19179.
  @Test
  void watchFromCompactedRevisionMissesDeletion() {
    store.compact(4).update("c=4", 5, "").open(4).events("c=4@5");

    assertThat(store.findings()).containsExactly("missed event: resumable watch");
  }

  /// etcd#20221, the first of two bugs.
  @Test
  void futureWatchGetsOldProgress() {
    store.open(9).progress(4);

    assertThat(store.findings()).containsExactly("unordered event: bookmarkable watch");
  }

  /// etcd#20221, the second.
  @Test
  void futureWatchGetsOldEvents() {
    store.open(9).events("-b@4");

    assertThat(store.findings()).containsExactly("unordered event: ordered watch");
  }

  /// etcd#20271.
  @Test
  void memberPanicsOnDamagedDatabasePage() {
    store.run.exit(
        "n2", 2, "panic: assertion failed: Page expected to be: 5, but self identifies as 0", 1);

    assertThat(store.run.result("crash").violation())
        .map(Violation::kind)
        .contains(Violation.Kind.CRASH);
  }

  /// etcd#20418.
  @Test
  void pausedMemberServesStaleRead() {
    store.read(3, "a=2@3 b=3@3");

    assertThat(store.findings()).containsExactly("stale read");
  }
}
