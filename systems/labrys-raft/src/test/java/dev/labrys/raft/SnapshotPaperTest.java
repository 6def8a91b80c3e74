package dev.labrys.raft;

import static dev.labrys.raft.ServerUnderTest.N2;
import static dev.labrys.raft.ServerUnderTest.N3;
import static dev.labrys.raft.ServerUnderTest.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.raft.Effect.Apply;
import dev.labrys.raft.Effect.Persist;
import dev.labrys.raft.Effect.Restore;
import dev.labrys.raft.Effect.SaveSnapshot;
import dev.labrys.raft.Effect.TakeSnapshot;
import dev.labrys.raft.Message.AppendAccepted;
import dev.labrys.raft.Message.AppendEntries;
import dev.labrys.raft.Message.AppendRejected;
import dev.labrys.raft.Message.Conflict;
import dev.labrys.raft.Message.InstallSnapshot;
import dev.labrys.raft.Message.SnapshotReply;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests snapshots: §7 and Figure 13 of the paper.
final class SnapshotPaperTest {
  private static final Configuration THREE = Configuration.ofVoters(3);
  private static final RaftOptions CHUNKED = PLAIN.with("snapshot-chunk", "4");

  private static InstallSnapshot chunk(LogPosition last, int offset, String chunk, int size) {
    return new InstallSnapshot(5, last, THREE, offset, Bytes.of(chunk), size, 7);
  }

  private static Snapshot snapshot(LogPosition last, String state) {
    return new Snapshot(last, THREE, Bytes.of(state));
  }

  /// A follower of n2 in term 5 with this log, of which `committed` entries are committed.
  private static ServerUnderTest follower(String terms, long committed) {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 5, terms);
    List<Entry> entries = Logs.ofTerms(terms);
    LogPosition last = entries.isEmpty() ? LogPosition.ZERO : entries.getLast().position();
    n1.receive(N2, new AppendEntries(5, last, List.of(), committed, 1));
    return n1;
  }

  /// Makes n1, a leader of term 5, compact three of its four entries and learn that n2 has none.
  /// Returns the resulting effects.
  private static List<Effect> snapshotTo(ServerUnderTest n1) {
    List<Effect> beats = n1.win();
    n1.acceptLast(N3, beats);
    n1.acceptLast(N3, n1.propose("x"));
    n1.handle(new Input.SnapshotTaken(3, Bytes.of("0123456789")));
    AppendEntries probe = ServerUnderTest.messages(beats, N2, AppendEntries.class).getLast();
    return n1.receive(
        N2, new AppendRejected(5, probe.round(), probe.previous().index(), new Conflict(0, 1, 0)));
  }

  private static InstallSnapshot lastChunk(List<Effect> effects) {
    return ServerUnderTest.messages(effects, N2, InstallSnapshot.class).getLast();
  }

  private static SnapshotReply arrived(InstallSnapshot chunk, int nextOffset) {
    return new SnapshotReply(chunk.term(), chunk.last(), nextOffset, chunk.round());
  }

  /// §7: each server snapshots its committed entries independently. The snapshot replaces them, and
  /// records the last included position and the configuration.
  @Test
  void snapshotReplacesLogPrefix() {
    ServerUnderTest n1 = follower("1,1,4,5", 3);

    List<Effect> effects = n1.handle(new Input.SnapshotTaken(2, Bytes.of("a1,b1")));

    assertThat(effects).containsExactly(new SaveSnapshot(snapshot(new LogPosition(2, 1), "a1,b1")));
    assertThat(n1.log().snapshot()).isEqualTo(new LogPosition(2, 1));
    assertThat(n1.terms()).isEqualTo("4,5");
    assertThat(n1.stored().entries()).hasSize(2);
  }

  /// §7: a snapshot covers only committed and applied entries.
  @Test
  void rejectsSnapshotOfUnappliedEntries() {
    ServerUnderTest n1 = follower("1,1,4,5", 3);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> n1.handle(new Input.SnapshotTaken(4, Bytes.of("?"))));
  }

  @Test
  void ignoresOlderSnapshot() {
    ServerUnderTest n1 = follower("1,1,4,5", 3);
    n1.handle(new Input.SnapshotTaken(3, Bytes.of("a1,b1,c4")));

    List<Effect> effects = n1.handle(new Input.SnapshotTaken(2, Bytes.of("a1,b1")));

    assertThat(effects).isEmpty();
    assertThat(n1.log().snapshot()).isEqualTo(new LogPosition(3, 4));
  }

  /// §7: a snapshot is requested once when the log reaches a fixed size, and not again until it is
  /// taken.
  @Test
  void requestsSnapshotWhenLogIsLong() {
    ServerUnderTest n1 = ServerUnderTest.leader(PLAIN.with("snapshot-entries", "3"), 1, 4, "");
    assertThat(ServerUnderTest.only(n1.propose("a"), TakeSnapshot.class)).isEmpty();
    assertThat(ServerUnderTest.only(n1.propose("b"), TakeSnapshot.class)).isEmpty();

    assertThat(ServerUnderTest.only(n1.propose("c"), TakeSnapshot.class)).hasSize(1);
    assertThat(ServerUnderTest.only(n1.propose("d"), TakeSnapshot.class)).isEmpty();
    n1.handle(new Input.SnapshotTaken(4, Bytes.of("a,b,c,d")));

    assertThat(ServerUnderTest.only(n1.propose("e"), TakeSnapshot.class)).isEmpty();
    assertThat(ServerUnderTest.only(n1.propose("f"), TakeSnapshot.class)).isEmpty();
    assertThat(ServerUnderTest.only(n1.propose("g"), TakeSnapshot.class)).hasSize(1);
  }

  /// §7: the last included index and term are kept for the consistency check of the first entry
  /// after the snapshot.
  @Test
  void checksConsistencyAtSnapshotBoundary() {
    ServerUnderTest n1 = follower("1,1,4,5", 3);
    n1.handle(new Input.SnapshotTaken(3, Bytes.of("a1,b1,c4")));

    Message right = n1.reply(N2, new AppendEntries(5, new LogPosition(3, 4), List.of(), 3, 2));
    n1.restart();
    Message again = n1.reply(N2, new AppendEntries(5, new LogPosition(3, 4), List.of(), 3, 3));

    assertThat(right).isEqualTo(new AppendAccepted(5, 2, 3));
    assertThat(again).isEqualTo(new AppendAccepted(5, 3, 3));
  }

  /// Compacted entries are committed, so they match the leader's. They are skipped, and the rest
  /// are appended.
  @Test
  void skipsEntriesCoveredBySnapshot() {
    ServerUnderTest n1 = follower("1,1,4", 3);
    n1.handle(new Input.SnapshotTaken(3, Bytes.of("a1,b1,c4")));

    Message reply =
        n1.reply(
            N2,
            new AppendEntries(
                5, new LogPosition(1, 1), Logs.ofTerms("1,1,4,5").subList(1, 4), 3, 2));

    assertThat(reply).isEqualTo(new AppendAccepted(5, 2, 4));
    assertThat(n1.terms()).isEqualTo("5");
    assertThat(n1.log().snapshot()).isEqualTo(new LogPosition(3, 4));
  }

  /// §7: a restarted server restores its state machine and its commit index from the snapshot.
  @Test
  void restartsFromSnapshot() {
    ServerUnderTest n1 = follower("1,1,4,5", 3);
    n1.handle(new Input.SnapshotTaken(2, Bytes.of("a1,b1")));

    List<Effect> effects = n1.restart();

    assertThat(effects).containsExactly(new Restore(snapshot(new LogPosition(2, 1), "a1,b1")));
    assertThat(n1.executed()).containsExactly("a1", "b1");
    assertThat(n1.status().commitIndex()).isEqualTo(2);
    assertThat(n1.status().lastApplied()).isEqualTo(2);
    assertThat(n1.terms()).isEqualTo("4,5");
    n1.receive(N2, new AppendEntries(5, new LogPosition(4, 5), List.of(), 4, 2));
    assertThat(n1.executed()).containsExactly("a1", "b1", "c4", "d5");
  }

  /// §7: the leader sends its snapshot if it has discarded the next entry that a follower needs.
  /// Figure 13: it is sent in chunks with offsets.
  @Test
  void sendsSnapshotForCompactedEntries() {
    ServerUnderTest n1 = ServerUnderTest.follower(CHUNKED, 3, 4, "1,1,4");

    List<Effect> effects = snapshotTo(n1);

    assertThat(ServerUnderTest.messages(effects, N2))
        .containsExactly(
            new InstallSnapshot(
                5,
                new LogPosition(3, 4),
                THREE,
                0,
                Bytes.of("0123"),
                10,
                lastChunk(effects).round()));
  }

  /// Figure 13: the leader sends each chunk once the previous one is acknowledged, and then resumes
  /// replication.
  @Test
  void sendsChunksInOrderAndThenEntries() {
    ServerUnderTest n1 = ServerUnderTest.follower(CHUNKED, 3, 4, "1,1,4");
    InstallSnapshot first = lastChunk(snapshotTo(n1));

    InstallSnapshot second = lastChunk(n1.receive(N2, arrived(first, 4)));
    InstallSnapshot third = lastChunk(n1.receive(N2, arrived(second, 8)));
    List<Effect> effects = n1.receive(N2, arrived(third, 10));

    assertThat(second.offset()).isEqualTo(4);
    assertThat(second.chunk()).isEqualTo(Bytes.of("4567"));
    assertThat(third.offset()).isEqualTo(8);
    assertThat(third.chunk()).isEqualTo(Bytes.of("89"));
    assertThat(ServerUnderTest.messages(effects, N2, AppendEntries.class))
        .singleElement()
        .satisfies(append -> assertThat(append.previous()).isEqualTo(new LogPosition(3, 4)))
        .satisfies(append -> assertThat(append.entries()).hasSize(1));
  }

  /// A chunk or its reply may be lost, so chunks are resent. They also serve as heartbeats.
  @Test
  void resendsLostChunk() {
    ServerUnderTest n1 = ServerUnderTest.follower(CHUNKED, 3, 4, "1,1,4");
    InstallSnapshot first = lastChunk(snapshotTo(n1));

    InstallSnapshot again = lastChunk(n1.advance(CHUNKED.heartbeatNanos()));

    assertThat(again.chunk()).isEqualTo(first.chunk());
    assertThat(again.round()).isGreaterThan(first.round());
  }

  /// If replies take longer than the heartbeat interval, every chunk is resent before it is
  /// acknowledged. The reply must still count.
  @Test
  void transfersSnapshotDespiteSlowReplies() {
    ServerUnderTest n1 = ServerUnderTest.follower(CHUNKED, 3, 4, "1,1,4");
    InstallSnapshot chunk = lastChunk(snapshotTo(n1));

    for (int arrived = 4; arrived <= 8; arrived += 4) {
      n1.advance(CHUNKED.heartbeatNanos());
      List<Effect> effects = n1.receive(N2, arrived(chunk, arrived));
      assertThat(ServerUnderTest.messages(effects, N2)).hasSize(1);
      chunk = lastChunk(effects);
      assertThat(chunk.offset()).isEqualTo(arrived);
    }
    n1.advance(CHUNKED.heartbeatNanos());
    List<Effect> effects = n1.receive(N2, arrived(chunk, 10));

    assertThat(ServerUnderTest.messages(effects, N2, AppendEntries.class)).hasSize(1);
  }

  /// A duplicate or stale reply does not cause a chunk to be sent twice.
  @Test
  void staleReplySendsNothing() {
    ServerUnderTest n1 = ServerUnderTest.follower(CHUNKED, 3, 4, "1,1,4");
    InstallSnapshot first = lastChunk(snapshotTo(n1));
    InstallSnapshot again = lastChunk(n1.advance(CHUNKED.heartbeatNanos()));
    n1.receive(N2, arrived(first, 4));

    List<Effect> repeated = n1.receive(N2, arrived(again, 4));
    List<Effect> twice = n1.receive(N2, arrived(first, 4));

    assertThat(repeated).isEmpty();
    assertThat(twice).isEmpty();
  }

  /// A follower that crashed has lost its chunks, and reports its offset.
  @Test
  void resumesTransferAtFollowerOffset() {
    ServerUnderTest n1 = ServerUnderTest.follower(CHUNKED, 3, 4, "1,1,4");
    InstallSnapshot first = lastChunk(snapshotTo(n1));
    InstallSnapshot second = lastChunk(n1.receive(N2, arrived(first, 4)));

    InstallSnapshot next = lastChunk(n1.receive(N2, arrived(second, 0)));

    assertThat(next.offset()).isZero();
  }

  /// An installed snapshot counts as a replica of its entries.
  @Test
  void resumesCommittingAfterSnapshot() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 4, "1,1,4");
    InstallSnapshot whole = lastChunk(snapshotTo(n1));
    List<Effect> effects = n1.receive(N2, arrived(whole, 10));

    n1.acceptLast(N2, effects);
    assertThat(n1.status().commitIndex()).isEqualTo(4);
    n1.acceptLast(N2, n1.propose("y"));

    assertThat(n1.status().commitIndex()).isEqualTo(5);
  }

  /// Figure 13, 2 to 4: the first chunk starts a new snapshot, and each one is written at its
  /// offset and acknowledged. 5 and 8: after the last one, the snapshot is persisted and then the
  /// state machine is reset.
  @Test
  void followerAssemblesChunks() {
    ServerUnderTest n1 = follower("1", 1);
    LogPosition last = new LogPosition(7, 4);

    Message one = n1.reply(N2, chunk(last, 0, "ab", 5));
    Message two = n1.reply(N2, chunk(last, 2, "cd", 5));
    List<Effect> effects = n1.receive(N2, chunk(last, 4, "e", 5));

    assertThat(one).isEqualTo(new SnapshotReply(5, last, 2, 7));
    assertThat(two).isEqualTo(new SnapshotReply(5, last, 4, 7));
    assertThat(effects)
        .containsExactly(
            new SaveSnapshot(snapshot(last, "abcde")),
            new Restore(snapshot(last, "abcde")),
            new Effect.Send(N2, new SnapshotReply(5, last, 5, 7)));
    assertThat(n1.stored().snapshot()).isEqualTo(snapshot(last, "abcde"));
    assertThat(n1.status().commitIndex()).isEqualTo(7);
    assertThat(n1.status().lastApplied()).isEqualTo(7);
  }

  @Test
  void installsEmptySnapshot() {
    ServerUnderTest n1 = follower("1", 1);
    LogPosition last = new LogPosition(7, 4);

    Message reply = n1.reply(N2, chunk(last, 0, "", 0));

    assertThat(reply).isEqualTo(new SnapshotReply(5, last, 0, 7));
    assertThat(n1.log().snapshot()).isEqualTo(last);
  }

  /// Each chunk is accepted once, at its offset.
  @Test
  void toleratesDuplicateAndReorderedChunks() {
    ServerUnderTest n1 = follower("1", 1);
    LogPosition last = new LogPosition(7, 4);

    assertThat(n1.reply(N2, chunk(last, 2, "cd", 5))).isEqualTo(new SnapshotReply(5, last, 0, 7));
    n1.receive(N2, chunk(last, 0, "ab", 5));
    assertThat(n1.reply(N2, chunk(last, 0, "ab", 5))).isEqualTo(new SnapshotReply(5, last, 2, 7));
    assertThat(n1.reply(N2, chunk(last, 4, "e", 5))).isEqualTo(new SnapshotReply(5, last, 2, 7));
    n1.receive(N2, chunk(last, 2, "cd", 5));
    n1.receive(N2, chunk(last, 4, "e", 5));

    assertThat(n1.stored().snapshot().state()).isEqualTo(Bytes.of("abcde"));
  }

  /// Figure 13, 5: a different snapshot discards a partial one.
  @Test
  void newSnapshotDiscardsPartialOne() {
    ServerUnderTest n1 = follower("1", 1);
    LogPosition newer = new LogPosition(9, 5);
    n1.receive(N2, chunk(new LogPosition(7, 4), 0, "ab", 4));

    n1.receive(N2, chunk(newer, 0, "wx", 4));
    n1.receive(N2, chunk(newer, 2, "yz", 4));

    assertThat(n1.stored().snapshot()).isEqualTo(snapshot(newer, "wxyz"));
  }

  /// §7, Figure 13, 7: the follower discards its entire log if it lacks the snapshot's last entry,
  /// or has a conflicting one.
  @ParameterizedTest
  @ValueSource(strings = {"", "1", "1,1,2,2", "1,1,2,2,2,2", "3,3,3"})
  void discardsLogWithoutLastIncludedEntry(String terms) {
    ServerUnderTest n1 = follower(terms, 0);
    LogPosition last = new LogPosition(4, 4);

    n1.receive(N2, chunk(last, 0, "abcd", 4));

    assertThat(n1.log().last()).isEqualTo(last);
    assertThat(n1.terms()).isEmpty();
    assertThat(n1.stored().entries()).isEmpty();
    assertThat(n1.executed()).containsExactly("abcd");
  }

  /// §7, Figure 13, 6: if the snapshot describes a prefix of the log, the entries after it must be
  /// retained. Otherwise, acknowledged entries could be lost.
  @Test
  void entriesAfterTheSnapshotAreRetained() {
    ServerUnderTest n1 = follower("1,1,4,4,5,5", 0);
    LogPosition last = new LogPosition(4, 4);

    n1.receive(N2, chunk(last, 0, "abcd", 4));

    assertThat(n1.log().snapshot()).isEqualTo(last);
    assertThat(n1.terms()).isEqualTo("5,5");
    assertThat(n1.stored().entries()).isEqualTo(Logs.ofTerms("1,1,4,4,5,5").subList(4, 6));
    assertThat(n1.executed()).containsExactly("abcd");
    assertThat(n1.status().commitIndex()).isEqualTo(4);
  }

  /// A delayed or redundant snapshot must not roll back the state machine.
  @Test
  void ignoresSnapshotOfAppliedEntries() {
    ServerUnderTest n1 = follower("1,1,4,4,5,5", 5);
    List<String> before = n1.executed();

    List<Effect> effects = n1.receive(N2, chunk(new LogPosition(4, 4), 0, "ab", 4));

    assertThat(effects)
        .containsExactly(new Effect.Send(N2, new SnapshotReply(5, new LogPosition(4, 4), 4, 7)));
    assertThat(n1.executed()).isEqualTo(before);
    assertThat(n1.terms()).isEqualTo("1,1,4,4,5,5");
  }

  /// A duplicate of the last chunk is acknowledged again, since the first reply may have been lost.
  @Test
  void acknowledgesDuplicateLastChunk() {
    ServerUnderTest n1 = follower("1", 1);
    LogPosition last = new LogPosition(7, 4);
    n1.receive(N2, chunk(last, 0, "ab", 2));

    assertThat(n1.receive(N2, chunk(last, 0, "ab", 2)))
        .containsExactly(new Effect.Send(N2, new SnapshotReply(5, last, 2, 7)));
  }

  @Test
  void persistsSnapshotBeforeAcknowledging() {
    ServerUnderTest n1 = follower("1", 1);
    LogPosition last = new LogPosition(7, 4);

    List<Effect> before = n1.handleWithSlowDisk(new Input.Received(N2, chunk(last, 0, "ab", 2)));
    n1.restart();

    assertThat(before).isEmpty();
    assertThat(n1.log().last()).isEqualTo(new LogPosition(1, 1));
  }

  /// §7: a snapshot includes the configuration as of its last entry, not a later, uncommitted one.
  @Test
  void snapshotHasConfigurationAsOfLastEntry() {
    ServerUnderTest n1 = follower("1,1", 2);
    Configuration joint =
        new Configuration(Configuration.ofVoters(2).voters(), THREE.voters(), List.of());
    Entry change = new Entry(3, 5, new Content.Membership(joint));
    n1.receive(N2, new AppendEntries(5, new LogPosition(2, 1), List.of(change), 2, 2));
    assertThat(n1.status().configuration()).isEqualTo(joint);

    n1.handle(new Input.SnapshotTaken(2, Bytes.of("a1,b1")));

    assertThat(n1.stored().snapshot().configuration()).isEqualTo(THREE);
    n1.restart();
    assertThat(n1.status().configuration()).isEqualTo(joint);
  }

  /// Figure 13, 8: the configuration is loaded from the snapshot.
  @Test
  void followerLoadsConfigurationFromSnapshot() {
    ServerUnderTest n1 = follower("1", 1);
    Configuration five = Configuration.ofVoters(5);

    n1.receive(N2, new InstallSnapshot(5, new LogPosition(7, 4), five, 0, Bytes.of("ab"), 2, 7));

    assertThat(n1.status().configuration()).isEqualTo(five);
    assertThat(n1.stored().snapshot().configuration()).isEqualTo(five);
  }

  /// A configuration entry is discarded along with the log that a snapshot replaces.
  @Test
  void forgetsDiscardedConfiguration() {
    ServerUnderTest n1 = follower("1", 1);
    Configuration two = Configuration.ofVoters(2);
    Entry change = new Entry(2, 3, new Content.Membership(two));
    n1.receive(N2, new AppendEntries(5, new LogPosition(1, 1), List.of(change), 1, 2));

    n1.receive(N2, chunk(new LogPosition(2, 4), 0, "ab", 2));

    assertThat(n1.status().configuration()).isEqualTo(THREE);
  }

  @Test
  void appendsEntriesAfterSnapshot() {
    ServerUnderTest n1 = follower("1", 1);
    LogPosition last = new LogPosition(7, 4);
    n1.receive(N2, chunk(last, 0, "ab", 2));

    List<Effect> effects =
        n1.receive(N2, new AppendEntries(5, last, List.of(Logs.entry(8, 5)), 8, 8));

    assertThat(effects)
        .containsExactly(
            new Persist(new HardState(5, ServerId.NONE), List.of(Logs.entry(8, 5))),
            new Effect.Send(N2, new AppendAccepted(5, 8, 8)),
            new Apply(Logs.entry(8, 5), RequestId.NONE));
    n1.restart();
    assertThat(n1.log().last()).isEqualTo(new LogPosition(8, 5));
  }
}
