package dev.labrys.raft;

import static dev.labrys.raft.ServerUnderTest.N1;
import static dev.labrys.raft.ServerUnderTest.N2;
import static dev.labrys.raft.ServerUnderTest.N3;
import static dev.labrys.raft.ServerUnderTest.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.raft.Effect.Query;
import dev.labrys.raft.Effect.Respond;
import dev.labrys.raft.Message.AppendAccepted;
import dev.labrys.raft.Message.AppendEntries;
import dev.labrys.raft.Message.Campaign;
import dev.labrys.raft.Message.ReadIndex;
import dev.labrys.raft.Message.ReadIndexReply;
import dev.labrys.raft.Message.RequestVote;
import dev.labrys.raft.Response.RejectReason;
import dev.labrys.raft.Response.Rejected;
import dev.labrys.raft.Status.RoleName;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests linearizable and stale reads: §8 of the paper and §6.4 of the thesis.
final class ReadsTest {
  private static final RaftOptions INDEX = RaftOptions.DEFAULTS.with("pre-vote", "false");
  private static final RaftOptions LEASE = INDEX.with("reads", "lease");
  private static final long LEASE_NANOS = LEASE.electionMinNanos() / 1_000 * LEASE.leasePermille();

  private static Query query(long request, String text) {
    return new Query(new RequestId(request), Bytes.of(text));
  }

  /// Returns a leader of term 5 with the log 1,4,5, which is committed.
  private static ServerUnderTest leader(RaftOptions options, int servers) {
    ServerUnderTest n1 = ServerUnderTest.follower(options, servers, 4, "1,4");
    List<Effect> beats = n1.win();
    for (int other = 2; other <= servers; other++) {
      n1.acceptLast(new ServerId(other), beats);
    }
    assertThat(n1.status().commitIndex()).isEqualTo(3);
    return n1;
  }

  /// Returns a follower of n2 in term 5 with the log 1,4,5, of which `committed` entries are
  /// committed.
  private static ServerUnderTest follower(RaftOptions options, long committed) {
    ServerUnderTest n1 = ServerUnderTest.follower(options, 3, 5, "1,4,5");
    n1.receive(N2, new AppendEntries(5, new LogPosition(3, 5), List.of(), committed, 1));
    return n1;
  }

  /// §8: a leader exchanges heartbeats with a majority before it answers a read.
  @Test
  void readWaitsForHeartbeatQuorum() {
    ServerUnderTest n1 = leader(INDEX, 5);

    List<Effect> effects = n1.read("q");
    assertThat(ServerUnderTest.only(effects, Query.class)).isEmpty();
    assertThat(ServerUnderTest.messages(effects, N2, AppendEntries.class)).hasSize(1);
    assertThat(n1.acceptLast(N2, effects)).isEmpty();
    List<Effect> answer = n1.acceptLast(N3, effects);

    assertThat(answer).containsExactly(query(1, "q"));
  }

  /// Only replies to heartbeats that were sent after the read arrived prove current leadership.
  @Test
  void replyToEarlierHeartbeatDoesNotConfirmRead() {
    ServerUnderTest n1 = leader(INDEX, 3);
    List<Effect> early = n1.advance(INDEX.heartbeatNanos());

    List<Effect> effects = n1.read("q");
    n1.acceptLast(N2, early);
    List<Effect> old = n1.acceptLast(N3, early);
    List<Effect> answer = n1.acceptLast(N3, effects);

    assertThat(old).isEmpty();
    assertThat(answer).containsExactly(query(1, "q"));
  }

  /// Round numbers restart in each term, and the same server may be elected twice.
  @Test
  void rejectionFromEarlierTermDoesNotConfirmRead() {
    ServerUnderTest n1 = leader(INDEX, 3);
    long round = ServerUnderTest.messages(n1.read("q"), N2, AppendEntries.class).getFirst().round();
    List<Effect> refusal =
        follower(INDEX, 3).receive(N2, new AppendEntries(4, LogPosition.ZERO, List.of(), 0, round));

    List<Effect> effects =
        n1.receive(
            N2, ServerUnderTest.messages(refusal, N2, Message.AppendRejected.class).getFirst());

    assertThat(ServerUnderTest.only(effects, Query.class)).isEmpty();
  }

  @Test
  void duplicateReplyIsNotMajority() {
    ServerUnderTest n1 = leader(INDEX, 5);
    List<Effect> effects = n1.read("q");

    n1.acceptLast(N2, effects);

    assertThat(n1.acceptLast(N2, effects)).isEmpty();
  }

  /// Reads that arrive during a confirmation round share the next round.
  @Test
  void batchesReadConfirmations() {
    ServerUnderTest n1 = leader(INDEX, 3);
    List<Effect> first = n1.read("q1");

    assertThat(n1.read("q2")).isEmpty();
    assertThat(n1.read("q3")).isEmpty();
    List<Effect> second = n1.acceptLast(N2, first);
    List<Effect> rest = n1.acceptLast(N2, second);

    assertThat(second).contains(query(1, "q1")).doesNotContain(query(2, "q2"));
    assertThat(rest).containsExactly(query(2, "q2"), query(3, "q3"));
  }

  /// A single server needs no confirmation of its leadership.
  @Test
  void singleServerReadsImmediately() {
    ServerUnderTest n1 = ServerUnderTest.leader(INDEX, 1, 4, "1,4");

    assertThat(n1.read("q")).contains(query(1, "q"));
  }

  /// Thesis §6.4: a new leader does not know the commit index until it commits an entry of its
  /// term.
  @Test
  void newLeaderDefersReadsUntilFirstCommit() {
    ServerUnderTest n1 = ServerUnderTest.follower(INDEX, 3, 4, "1,4");
    List<Effect> beats = n1.win();
    n1.read("q");

    List<Effect> commit = n1.acceptLast(N2, beats);
    assertThat(n1.status().commitIndex()).isEqualTo(3);
    assertThat(ServerUnderTest.only(commit, Query.class)).isEmpty();
    List<Effect> answer = n1.acceptLast(N2, commit);

    assertThat(answer).contains(query(1, "q"));
    assertThat(n1.executed()).containsExactly("a1", "b4");
  }

  /// A read reflects every entry that was committed when it arrived.
  @Test
  void readReflectsEarlierCommits() {
    ServerUnderTest n1 = leader(INDEX, 3);
    List<Effect> entries = n1.propose("x");
    n1.acceptLast(N2, entries);

    n1.acceptLast(N3, n1.read("q"));

    assertThat(n1.executed()).containsExactly("a1", "b4", "x");
  }

  /// A deposed leader never serves an unconfirmed read.
  @Test
  void deposedLeaderServesNoReads() {
    ServerUnderTest n1 = leader(INDEX, 3);
    n1.read("q");

    List<Effect> effects = n1.receive(N3, new AppendEntries(9, LogPosition.ZERO, List.of(), 0, 1));

    assertThat(effects)
        .contains(
            new Respond(new RequestId(1), new Rejected(RejectReason.NOT_LEADER, ServerId.NONE)));
    assertThat(ServerUnderTest.only(effects, Query.class)).isEmpty();
  }

  @Test
  void rejectsTooManyReads() {
    ServerUnderTest n1 = leader(INDEX.with("waiting-requests", "2"), 3);
    n1.read("q1");
    n1.read("q2");

    assertThat(n1.read("q3"))
        .containsExactly(new Respond(new RequestId(3), new Rejected(RejectReason.BUSY, N1)));
  }

  /// Thesis §6.4.1: while a majority has promised not to elect another leader, reads need no
  /// heartbeats.
  @Test
  void leaseHolderReadsImmediately() {
    ServerUnderTest n1 = leader(LEASE, 3);

    assertThat(n1.read("q")).containsExactly(query(1, "q"));
  }

  /// Thesis §6.4.1: a lease starts when the heartbeat is sent, not when it is acknowledged, and
  /// allows for clock drift.
  @Test
  void leaseExpiresBeforeFollowersMayVote() {
    ServerUnderTest n1 = ServerUnderTest.follower(LEASE, 3, 4, "1,4");
    List<Effect> beats = n1.win();
    long sent = n1.nowNanos();
    n1.advance(50 * ServerUnderTest.MILLI);
    n1.acceptLast(N2, beats);

    n1.advance(sent + LEASE_NANOS - 1 - n1.nowNanos());
    List<Effect> early = n1.read("q1");
    n1.advance(1);
    List<Effect> late = n1.read("q2");

    assertThat(early).containsExactly(query(1, "q1"));
    assertThat(ServerUnderTest.only(late, Query.class)).isEmpty();
  }

  /// A lease requires a majority.
  @Test
  void oneOfFourAcknowledgmentsGrantsNoLease() {
    ServerUnderTest n1 = ServerUnderTest.follower(LEASE, 5, 4, "1,4");
    List<Effect> beats = n1.win();
    n1.acceptLast(N2, beats);
    n1.acceptLast(N3, beats);
    n1.advance(LEASE_NANOS - 10 * ServerUnderTest.MILLI);
    List<Effect> next = n1.advance(LEASE.heartbeatNanos());
    if (!next.isEmpty()) {
      n1.acceptLast(N2, next);
    }
    n1.advance(10 * ServerUnderTest.MILLI);

    assertThat(ServerUnderTest.only(n1.read("q"), Query.class)).isEmpty();
  }

  /// Even with a lease, a new leader does not know the commit index.
  @Test
  void newLeaseHolderWaitsForFirstCommit() {
    ServerUnderTest n1 = ServerUnderTest.follower(LEASE, 3, 4, "1,4");
    n1.win();

    assertThat(ServerUnderTest.only(n1.read("q"), Query.class)).isEmpty();
  }

  /// A leadership transfer releases the voters from their promises.
  @Test
  void transferRevokesLease() {
    ServerUnderTest n1 = leader(LEASE, 3);
    n1.handle(new Input.TransferRequested(n1.nextRequest(), N3));

    assertThat(ServerUnderTest.only(n1.read("q"), Query.class)).isEmpty();
  }

  /// The lease stays revoked after a failed transfer, because TimeoutNow may still be in flight.
  @Test
  void failedTransferDoesNotRestoreLease() {
    ServerUnderTest n1 = leader(LEASE, 3);
    n1.handle(new Input.TransferRequested(n1.nextRequest(), N3));
    for (int beat = 0; beat < 10; beat++) {
      List<Effect> beats = n1.advance(LEASE.heartbeatNanos());
      n1.acceptLast(N2, beats);
      n1.acceptLast(N3, beats);
    }

    assertThat(n1.role()).isEqualTo(RoleName.LEADER);
    assertThat(ServerUnderTest.only(n1.read("q"), Query.class)).isEmpty();
  }

  /// A restarted server honors any lease that it may have granted before the crash.
  @Test
  void restartedFollowerHonorsLease() {
    ServerUnderTest n1 = follower(LEASE, 3);
    RequestVote request = new RequestVote(6, new LogPosition(9, 5), Campaign.ELECTION);

    n1.restart();
    List<Effect> early = n1.receive(N3, request);
    n1.advance(LEASE.electionMinNanos());
    Message later = n1.reply(N3, request);

    assertThat(early).isEmpty();
    assertThat(later).isEqualTo(ServerUnderTest.vote(6, true));
  }

  /// reads=log: a read is appended to the log like a command.
  @Test
  void logReadAppendsEntry() {
    ServerUnderTest n1 = ServerUnderTest.leader(PLAIN, 3, 4, "1,4");
    n1.acceptLast(N2, n1.advance(PLAIN.heartbeatNanos()));

    List<Effect> effects = n1.read("q");
    assertThat(ServerUnderTest.only(effects, Query.class)).isEmpty();
    List<Effect> commit = n1.acceptLast(N2, effects);

    assertThat(commit).endsWith(query(1, "q"));
    assertThat(n1.terms()).isEqualTo("1,4,5");
  }

  /// reads=local: any server answers immediately from its own state.
  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void anyServerServesLocalRead(int servers) {
    ServerUnderTest n1 = ServerUnderTest.follower(INDEX.with("reads", "local"), servers, 4, "1,4");

    assertThat(n1.read("q")).containsExactly(query(1, "q"));
  }

  /// Thesis §6.4: a follower requests a read index from the leader, and answers once it has applied
  /// that index.
  @Test
  void followerReadWaitsForReadIndex() {
    ServerUnderTest n1 = follower(INDEX, 1);
    List<Effect> question = n1.read("q");
    long number = ServerUnderTest.messages(question, N2, ReadIndex.class).getFirst().read();

    List<Effect> early = n1.receive(N2, new ReadIndexReply(5, number, 3));
    List<Effect> commit =
        n1.receive(N2, new AppendEntries(5, new LogPosition(3, 5), List.of(), 3, 2));

    assertThat(ServerUnderTest.only(early, Query.class)).isEmpty();
    assertThat(commit).contains(query(1, "q"));
    assertThat(n1.executed()).containsExactly("a1", "b4", "c5");
  }

  @Test
  void upToDateFollowerReadsImmediately() {
    ServerUnderTest n1 = follower(INDEX, 3);
    long number = ServerUnderTest.messages(n1.read("q"), N2, ReadIndex.class).getFirst().read();

    assertThat(n1.receive(N2, new ReadIndexReply(5, number, 2))).containsExactly(query(1, "q"));
  }

  /// A read index is only valid for the request that it answers.
  @Test
  void ignoresReplyToOtherReadIndexRequest() {
    ServerUnderTest n1 = follower(INDEX, 3);
    long first = ServerUnderTest.messages(n1.read("q1"), N2, ReadIndex.class).getFirst().read();
    n1.receive(N2, new ReadIndexReply(5, first, 3));
    long second = ServerUnderTest.messages(n1.read("q2"), N2, ReadIndex.class).getFirst().read();

    List<Effect> again = n1.receive(N2, new ReadIndexReply(5, first, 3));
    List<Effect> invalid = n1.receive(N2, new ReadIndexReply(5, second + 1, 3));
    List<Effect> earlier = n1.receive(N2, new ReadIndexReply(4, second, 3));

    assertThat(second).isNotEqualTo(first);
    assertThat(again).isEmpty();
    assertThat(invalid).isEmpty();
    assertThat(earlier).isEmpty();
  }

  /// Requests from before a crash are not confused with current ones.
  @Test
  void ignoresReadIndexRequestedBeforeCrash() {
    ServerUnderTest n1 = follower(INDEX, 3);
    n1.advance(ServerUnderTest.MILLI);
    long first = ServerUnderTest.messages(n1.read("q1"), N2, ReadIndex.class).getFirst().read();
    n1.restart();
    n1.advance(ServerUnderTest.MILLI);
    n1.receive(N2, new AppendEntries(5, new LogPosition(3, 5), List.of(), 3, 2));

    long second = ServerUnderTest.messages(n1.read("q2"), N2, ReadIndex.class).getFirst().read();

    assertThat(second).isNotEqualTo(first);
  }

  @Test
  void followerReadFailsWithoutReadIndex() {
    ServerUnderTest n1 = follower(INDEX, 3);
    long number = ServerUnderTest.messages(n1.read("q"), N2, ReadIndex.class).getFirst().read();

    assertThat(n1.receive(N2, new ReadIndexReply(5, number, ReadIndexReply.REFUSED)))
        .containsExactly(new Respond(new RequestId(1), new Rejected(RejectReason.NOT_READY, N2)));
  }

  /// A lost request times out, even on a server that never campaigns.
  @Test
  void unansweredReadTimesOut() {
    ServerUnderTest n1 =
        ServerUnderTest.of(
            INDEX,
            PersistentState.initial(new Configuration(List.of(N2, N3), List.of(), List.of(N1))));
    n1.receive(N2, new AppendEntries(5, LogPosition.ZERO, List.of(), 0, 1));
    n1.read("q");

    List<Effect> effects = n1.advance(INDEX.electionMaxNanos());

    assertThat(effects)
        .containsExactly(new Respond(new RequestId(1), new Rejected(RejectReason.NOT_READY, N2)));
    assertThat(n1.advance(100 * INDEX.electionMaxNanos())).isEmpty();
  }

  @Test
  void followerWithoutLeaderRejectsReads() {
    ServerUnderTest n1 = ServerUnderTest.follower(INDEX, 3, 4, "1,4");

    assertThat(n1.read("q"))
        .containsExactly(
            new Respond(new RequestId(1), new Rejected(RejectReason.NOT_LEADER, ServerId.NONE)));
  }

  @Test
  void pendingReadsFailWhenTheLeaderIsLost() {
    ServerUnderTest n1 = follower(INDEX, 3);
    n1.read("q");

    List<Effect> effects = n1.receive(N3, new AppendEntries(9, LogPosition.ZERO, List.of(), 0, 1));

    assertThat(effects)
        .contains(
            new Respond(new RequestId(1), new Rejected(RejectReason.NOT_LEADER, ServerId.NONE)));
  }

  /// A leader answers followers under the same conditions as clients.
  @Test
  void leaderConfirmsQuorumBeforeSendingReadIndex() {
    ServerUnderTest n1 = leader(INDEX, 3);

    List<Effect> question = n1.receive(N2, new ReadIndex(5, 77));
    assertThat(ServerUnderTest.messages(question, N2, ReadIndexReply.class)).isEmpty();
    List<Effect> answer = n1.acceptLast(N3, question);

    assertThat(ServerUnderTest.messages(answer, N2)).containsExactly(new ReadIndexReply(5, 77, 3));
  }

  /// Like any message, a request with a later term deposes the leader. One with an earlier term is
  /// rejected.
  @Test
  void rejectsReadIndexRequestFromEarlierTerm() {
    ServerUnderTest n1 = leader(INDEX, 3);

    assertThat(n1.reply(N2, new ReadIndex(4, 77)))
        .isEqualTo(new ReadIndexReply(5, 77, ReadIndexReply.REFUSED));
  }

  @Test
  void followerDoesNotServeReadIndex() {
    ServerUnderTest n1 = follower(INDEX, 3);

    List<Effect> effects = n1.receive(N3, new ReadIndex(5, 77));

    assertThat(effects)
        .allMatch(effect ->
            effect.equals(new Effect.Send(N3, new ReadIndexReply(5, 77, ReadIndexReply.REFUSED))));
  }

  /// During joint consensus, a read needs majorities of both configurations.
  @Test
  void jointConsensusReadRequiresBothMajorities() {
    ServerUnderTest n1 = leader(INDEX, 3);
    List<ServerId> others = List.of(N1, new ServerId(4), new ServerId(5));
    n1.handle(new Input.MembershipRequested(n1.nextRequest(), others, List.of()));
    List<Effect> effects = n1.read("q");

    n1.acceptLast(N2, effects);
    List<Effect> old = n1.acceptLast(N3, effects);
    AppendEntries toNew =
        ServerUnderTest.messages(effects, new ServerId(4), AppendEntries.class).getLast();
    List<Effect> both =
        n1.receive(
            new ServerId(4),
            new Message.AppendRejected(
                5, toNew.round(), toNew.previous().index(), new Message.Conflict(0, 1, 0)));

    assertThat(ServerUnderTest.only(old, Query.class)).isEmpty();
    assertThat(both).contains(query(2, "q"));
  }

  /// A rejection also confirms leadership, since its sender has not seen a later term.
  @Test
  void rejectionConfirmsLeadership() {
    ServerUnderTest n1 = leader(INDEX, 3);
    List<Effect> effects = n1.read("q");
    AppendEntries beat = ServerUnderTest.messages(effects, N2, AppendEntries.class).getLast();

    List<Effect> answer =
        n1.receive(
            N2, new Message.AppendRejected(5, beat.round(), 3, new Message.Conflict(0, 2, 1)));

    assertThat(answer).contains(query(1, "q"));
    assertThat(n1.receive(N3, new AppendAccepted(5, beat.round(), 3))).isEmpty();
  }
}
