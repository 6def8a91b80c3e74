package dev.labrys.raft;

import static dev.labrys.raft.ServerUnderTest.N2;
import static dev.labrys.raft.ServerUnderTest.N3;
import static dev.labrys.raft.ServerUnderTest.N4;
import static dev.labrys.raft.ServerUnderTest.N5;
import static dev.labrys.raft.ServerUnderTest.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.raft.Effect.Apply;
import dev.labrys.raft.Effect.Persist;
import dev.labrys.raft.Effect.SendImmediately;
import dev.labrys.raft.Message.AppendAccepted;
import dev.labrys.raft.Message.AppendEntries;
import dev.labrys.raft.Message.AppendRejected;
import dev.labrys.raft.Message.Conflict;
import dev.labrys.raft.Response.RejectReason;
import dev.labrys.raft.Response.Rejected;
import dev.labrys.raft.Status.RoleName;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests §5.3 and §5.4 of the paper, and the leader rules of Figure 2.
final class LeaderPaperTest {

  private static Entry command(long index, long term, String command) {
    return new Entry(index, term, new Content.Command(Bytes.of(command)));
  }

  /// Returns a leader of term 5 whose followers are up to date, so that it does not probe.
  private static ServerUnderTest followedLeader(RaftOptions options, int servers) {
    ServerUnderTest n1 = ServerUnderTest.follower(options, servers, 4, "1,4");
    List<Effect> beats = n1.win();
    for (int other = 2; other <= servers; other++) {
      n1.acceptLast(new ServerId(other), beats);
    }
    return n1;
  }

  /// §5.3: the leader appends a command as an entry of its term, and sends it to all followers in
  /// parallel with the position of the previous entry.
  @Test
  void replicatesNewEntryToAllServers() {
    ServerUnderTest n1 = followedLeader(PLAIN, 5);

    List<Effect> effects = n1.propose("x");

    assertThat(n1.terms()).isEqualTo("1,4,5");
    for (ServerId other : List.of(N2, N3, N4, N5)) {
      assertThat(ServerUnderTest.messages(effects, other, AppendEntries.class))
          .singleElement()
          .satisfies(append -> assertThat(append.term()).isEqualTo(5))
          .satisfies(append -> assertThat(append.previous()).isEqualTo(new LogPosition(2, 4)))
          .satisfies(append -> assertThat(append.entries()).containsExactly(command(3, 5, "x")));
    }
  }

  /// Thesis §10.2.1: the leader may write to its disk in parallel with the followers.
  @Test
  void replicatesWithoutWaitingForOwnDisk() {
    ServerUnderTest n1 = followedLeader(PLAIN, 3);

    List<Effect> effects =
        n1.handleWithSlowDisk(new Input.Proposed(n1.nextRequest(), Bytes.of("x")));

    assertThat(ServerUnderTest.messages(effects, N2, AppendEntries.class)).hasSize(1);
    assertThat(effects).allMatch(SendImmediately.class::isInstance);
    assertThat(n1.stored().entries()).hasSize(2);
  }

  /// §5.3: an entry is committed once the leader that created it has replicated it on a majority.
  /// The leader applies it and returns the result to the client.
  @ParameterizedTest
  @CsvSource({"2,1", "3,1", "4,2", "5,2", "6,3", "7,3"})
  void appliesEntryReplicatedOnMajority(int servers, int othersNeeded) {
    ServerUnderTest n1 = followedLeader(PLAIN, servers);
    List<Effect> effects = n1.propose("x");

    for (int other = 1; other < othersNeeded; other++) {
      n1.acceptLast(new ServerId(1 + other), effects);
    }
    assertThat(n1.status().commitIndex()).isZero();
    List<Effect> commit = n1.acceptLast(new ServerId(1 + othersNeeded), effects);

    assertThat(n1.status().commitIndex()).isEqualTo(3);
    assertThat(commit).contains(new Apply(command(3, 5, "x"), new RequestId(1)));
  }

  /// A single server commits an entry only once it is persisted.
  @Test
  void singleServerCommitsPersistedEntries() {
    ServerUnderTest n1 = ServerUnderTest.leader(PLAIN, 1, 4, "1,4");

    List<Effect> before =
        n1.handleWithSlowDisk(new Input.Proposed(new RequestId(9), Bytes.of("x")));
    assertThat(n1.status().commitIndex()).isZero();
    List<Effect> after = n1.completeWrites();

    assertThat(before).isEmpty();
    assertThat(after.getFirst()).isInstanceOf(Persist.class);
    assertThat(after).contains(new Apply(command(3, 5, "x"), new RequestId(9)));
  }

  /// Thesis §10.2.1: the leader's own replica counts only once it is persisted.
  @Test
  void countsOwnReplicaOncePersisted() {
    ServerUnderTest n1 = followedLeader(PLAIN, 3);
    List<Effect> effects =
        n1.handleWithSlowDisk(new Input.Proposed(new RequestId(9), Bytes.of("x")));
    AppendEntries append = ServerUnderTest.messages(effects, N2, AppendEntries.class).getLast();

    n1.handleWithSlowDisk(new Input.Received(N2, ServerUnderTest.accept(append)));
    assertThat(n1.status().commitIndex()).isZero();
    n1.completeWrites();

    assertThat(n1.status().commitIndex()).isEqualTo(3);
  }

  /// Thesis §10.2.1: a majority of followers commits an entry even before the leader has persisted
  /// it.
  @Test
  void commitsOnMajorityOfFollowers() {
    ServerUnderTest n1 = followedLeader(PLAIN, 3);
    List<Effect> effects =
        n1.handleWithSlowDisk(new Input.Proposed(new RequestId(9), Bytes.of("x")));

    for (ServerId other : List.of(N2, N3)) {
      AppendEntries append =
          ServerUnderTest.messages(effects, other, AppendEntries.class).getLast();
      n1.handleWithSlowDisk(new Input.Received(other, ServerUnderTest.accept(append)));
    }

    assertThat(n1.status().commitIndex()).isEqualTo(3);
  }

  /// §5.3: committing an entry commits all preceding ones, including those of previous leaders.
  /// They are applied in order.
  @Test
  void commitsAllPrecedingEntries() {
    ServerUnderTest n1 = followedLeader(PLAIN, 3);
    List<Effect> effects = n1.propose("x");

    List<Effect> commit = n1.acceptLast(N2, effects);

    assertThat(ServerUnderTest.only(commit, Apply.class))
        .extracting(apply -> apply.entry().index())
        .containsExactly(1L, 2L, 3L);
    assertThat(n1.executed()).containsExactly("a1", "b4", "x");
  }

  /// §5.4.2: only entries of the leader's current term are committed by counting replicas.
  @Test
  void doesNotCommitEarlierTermByCountingReplicas() {
    ServerUnderTest n1 = followedLeader(PLAIN, 3);

    assertThat(n1.status().commitIndex()).isZero();

    List<Effect> effects = n1.propose("x");
    n1.acceptLast(N2, effects);
    assertThat(n1.status().commitIndex()).isEqualTo(3);
  }

  /// §5.3: the leader includes its commit index in every AppendEntries, including heartbeats.
  @Test
  void sendsCommitIndex() {
    ServerUnderTest n1 = followedLeader(PLAIN, 3);
    n1.acceptLast(N2, n1.propose("x"));

    List<Effect> beats = n1.advance(PLAIN.heartbeatNanos());
    List<Effect> appends = n1.propose("y");

    for (List<Effect> effects : List.of(beats, appends)) {
      assertThat(ServerUnderTest.messages(effects, N2, AppendEntries.class).getLast().commitIndex())
          .isEqualTo(3);
    }
  }

  /// §5.3: the leader retries indefinitely, even after it has answered the client, until all
  /// followers store all entries.
  @Test
  void retriesUntilAllFollowersCatchUp() {
    ServerUnderTest n1 = followedLeader(PLAIN, 3);
    n1.acceptLast(N2, n1.propose("x"));
    assertThat(n1.executed()).contains("x");

    n1.advance(50 * PLAIN.heartbeatNanos());
    List<Effect> beat = n1.advance(PLAIN.heartbeatNanos());
    AppendEntries last = ServerUnderTest.messages(beat, N3, AppendEntries.class).getLast();
    List<Effect> retry =
        n1.receive(
            N3,
            new AppendRejected(5, last.round(), last.previous().index(), new Conflict(0, 3, 2)));

    assertThat(ServerUnderTest.messages(retry, N3, AppendEntries.class).getLast().entries())
        .containsExactly(command(3, 5, "x"));
  }

  /// §5.3: a new leader initializes each next index to just after its last entry.
  @Test
  void initializesNextIndexToEndOfLog() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 4, "1,4");

    List<Effect> beats = n1.win();

    assertThat(ServerUnderTest.messages(beats, N2, AppendEntries.class))
        .singleElement()
        .satisfies(beat -> assertThat(beat.previous()).isEqualTo(new LogPosition(2, 4)));
  }

  /// Figure 2, volatile state on leaders: the next index is only a guess, and the match index
  /// starts at 0.
  @Test
  void doesNotCommitByNextIndex() {
    ServerUnderTest n1 = ServerUnderTest.leader(PLAIN, 3, 4, "1,4");

    n1.propose("x");
    n1.receive(N2, new AppendAccepted(5, 1, 2));

    assertThat(n1.status().commitIndex()).isZero();
  }

  /// §5.3: after a rejection, the leader backs up by a whole term: to just after its own last entry
  /// of the conflicting term if it has one, otherwise to the follower's first entry of that term,
  /// or to the end of the follower's log.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // leader's log before its term | conflict: term, first, last | next attempt
        "4,4,4     | 0 | 3 | 2 | 2", // the follower's log is too short
        "4,6,6,6   | 4 | 1 | 4 | 1", // the leader has that term
        "4,4,6,6,6 | 4 | 1 | 5 | 2",
        "4,6,6,6   | 5 | 2 | 4 | 1", // the leader lacks that term
        "4,6,6,6   | 2 | 1 | 4 | 0",
        "6,6,6     | 1 | 1 | 3 | 0",
      })
  void backsUpByWholeTerm(String log, long term, long first, long last, long previous) {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 7, log);
    n1.win();
    List<Effect> effects = n1.advance(PLAIN.heartbeatNanos());
    AppendEntries probe = ServerUnderTest.messages(effects, N2, AppendEntries.class).getLast();
    n1.propose("x");

    List<Effect> retry =
        n1.receive(
            N2,
            new AppendRejected(
                8, probe.round(), probe.previous().index(), new Conflict(term, first, last)));

    assertThat(
            ServerUnderTest.messages(retry, N2, AppendEntries.class).getFirst().previous().index())
        .isEqualTo(previous);
  }

  /// Figure 3, Leader Append-Only: a leader never overwrites or deletes entries in its log.
  @Test
  void onlyAppendsToOwnLog() {
    ServerUnderTest n1 = ServerUnderTest.leader(PLAIN, 3, 4, "1,4");
    List<Entry> before = n1.stored().entries();

    n1.propose("x");
    n1.propose("y");
    n1.receive(N2, new AppendRejected(5, 1, 2, new Conflict(3, 1, 9)));

    assertThat(n1.stored().entries()).startsWith(before.toArray(new Entry[0]));
    assertThat(n1.terms()).isEqualTo("1,4,5,5");
  }

  /// §5.2: a term has one leader, so a message from a second one cannot be from this cluster.
  @Test
  void isNotOverwrittenInOwnTerm() {
    ServerUnderTest n1 = ServerUnderTest.leader(PLAIN, 3, 4, "1,4");

    n1.receive(N2, new AppendEntries(5, LogPosition.ZERO, List.of(Logs.entry(1, 3)), 1, 1));

    assertThat(n1.role()).isEqualTo(RoleName.LEADER);
    assertThat(n1.terms()).isEqualTo("1,4");
  }

  /// Figure 8: in (d), a server with an entry of term 3 may overwrite an entry of term 2 that is on
  /// a majority, so in (c) the leader of term 4 must not consider it committed. Once an entry of
  /// its own term is on a majority, as in (e), both are committed.
  @Test
  void commitsSafelyInFigure8() {
    ServerUnderTest s1 = ServerUnderTest.follower(PLAIN, 5, 3, "1,2");
    List<Effect> beats = s1.win();
    assertThat(s1.term()).isEqualTo(4);
    AppendEntries probe = ServerUnderTest.messages(beats, N3, AppendEntries.class).getLast();
    List<Effect> sent =
        s1.receive(N3, new AppendRejected(4, probe.round(), 2, new Conflict(0, 2, 1)));

    // (c): the entry of term 2 is replicated on s1, s2 and s3.
    s1.acceptLast(N3, sent);
    s1.acceptLast(N2, beats);
    assertThat(s1.status().commitIndex()).isZero();

    // (e): the entry of term 4 is on a majority.
    List<Effect> own = s1.propose("x");
    s1.acceptLast(N2, own);
    assertThat(s1.status().commitIndex()).isZero();
    s1.acceptLast(N3, own);
    assertThat(s1.status().commitIndex()).isEqualTo(3);
  }

  /// §5.3: a single slow follower does not affect performance.
  @Test
  void silentFollowerDoesNotBlockCommits() {
    ServerUnderTest n1 = followedLeader(PLAIN, 3);

    for (int command = 0; command < 1_000; command++) {
      n1.acceptLast(N2, n1.propose("x"));
    }

    assertThat(n1.status().commitIndex()).isEqualTo(1_002);
  }

  /// A leader that steps down reports uncommitted requests as indeterminate, since they may still
  /// be committed.
  @Test
  void pendingRequestsFailWhenTheLeaderStepsDown() {
    ServerUnderTest n1 = followedLeader(PLAIN, 3);
    n1.propose("x");

    List<Effect> effects = n1.receive(N3, new AppendEntries(9, LogPosition.ZERO, List.of(), 0, 1));

    assertThat(ServerUnderTest.only(effects, Effect.Respond.class))
        .containsExactly(
            new Effect.Respond(
                new RequestId(1), new Rejected(RejectReason.LEADERSHIP_LOST, ServerId.NONE)));
    assertThat(RejectReason.LEADERSHIP_LOST.isDefinite()).isFalse();
  }

  /// If another leader replaces the entry of a request, the request does not get the result of the
  /// new entry.
  @Test
  void doesNotAnswerRequestWithResultOfOtherEntry() {
    ServerUnderTest n1 = followedLeader(PLAIN, 3);
    n1.propose("x");
    n1.receive(N3, new AppendEntries(9, new LogPosition(2, 4), List.of(command(3, 9, "y")), 0, 1));

    List<Effect> effects =
        n1.receive(N3, new AppendEntries(9, new LogPosition(3, 9), List.of(), 3, 2));

    assertThat(ServerUnderTest.only(effects, Apply.class))
        .contains(new Apply(command(3, 9, "y"), RequestId.NONE));
    assertThat(n1.executed()).containsExactly("a1", "b4", "y");
  }

  /// §8: a server that is not the leader rejects clients, and names the most recent leader that it
  /// knows.
  @Test
  void followerRedirectsToLeader() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 4, "1,4");

    List<Effect> early = n1.propose("x");
    n1.receive(N3, new AppendEntries(4, LogPosition.ZERO, List.of(), 0, 1));
    List<Effect> later = n1.propose("x");

    assertThat(Stream.concat(early.stream(), later.stream()))
        .containsExactly(
            new Effect.Respond(
                new RequestId(1), new Rejected(RejectReason.NOT_LEADER, ServerId.NONE)),
            new Effect.Respond(new RequestId(2), new Rejected(RejectReason.NOT_LEADER, N3)));
    assertThat(RejectReason.NOT_LEADER.isDefinite()).isTrue();
  }

  /// §8: a leader starts its term with a no-op entry, which commits the entries of previous
  /// leaders.
  @Test
  void startsTermWithNoOp() {
    ServerUnderTest n1 = ServerUnderTest.follower(RaftOptions.DEFAULTS, 3, 4, "1,4");

    List<Effect> effects = n1.win();
    List<Effect> commit = n1.acceptLast(N2, effects);

    assertThat(n1.log().at(3)).isEqualTo(new Entry(3, 5, new Content.Noop()));
    assertThat(n1.status().commitIndex()).isEqualTo(3);
    assertThat(ServerUnderTest.only(commit, Apply.class)).hasSize(3);
    assertThat(n1.executed()).containsExactly("a1", "b4");
  }

  /// Without the no-op, entries of previous leaders stay uncommitted until a client writes.
  @Test
  void sendsNoEntriesWithoutNoOp() {
    ServerUnderTest n1 = ServerUnderTest.leader(PLAIN, 3, 4, "1,4");

    assertThat(n1.terms()).isEqualTo("1,4");
  }
}
