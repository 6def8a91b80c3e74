package dev.labrys.raft;

import static dev.labrys.raft.ServerUnderTest.MILLI;
import static dev.labrys.raft.ServerUnderTest.N1;
import static dev.labrys.raft.ServerUnderTest.N2;
import static dev.labrys.raft.ServerUnderTest.N3;
import static dev.labrys.raft.ServerUnderTest.N4;
import static dev.labrys.raft.ServerUnderTest.N5;
import static dev.labrys.raft.ServerUnderTest.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.raft.Effect.Persist;
import dev.labrys.raft.Message.AppendAccepted;
import dev.labrys.raft.Message.AppendEntries;
import dev.labrys.raft.Message.Campaign;
import dev.labrys.raft.Message.InstallSnapshot;
import dev.labrys.raft.Message.RequestVote;
import dev.labrys.raft.Message.VoteReply;
import dev.labrys.raft.Status.RoleName;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests §5.2 and §5.4.1 of the paper, and the election rules of Figure 2.
final class ElectionPaperTest {

  /// §5.2: every server starts as a follower.
  @Test
  void startsAsFollower() {
    ServerUnderTest n1 = ServerUnderTest.fresh(PLAIN, 3);

    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
    assertThat(n1.term()).isZero();
    assertThat(n1.status().leader()).isEqualTo(ServerId.NONE);
  }

  /// §5.2: after an election timeout without communication, a follower increments its term, becomes
  /// a candidate, votes for itself, and requests votes in parallel.
  @Test
  void followerStartsElectionAfterTimeout() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 4, "1,4");

    List<Effect> effects = n1.campaign();

    assertThat(n1.role()).isEqualTo(RoleName.CANDIDATE);
    assertThat(n1.stored().state()).isEqualTo(new HardState(5, N1));
    RequestVote request = new RequestVote(5, new LogPosition(2, 4), Campaign.ELECTION);
    assertThat(ServerUnderTest.messages(effects, N2)).containsExactly(request);
    assertThat(ServerUnderTest.messages(effects, N3)).containsExactly(request);
    assertThat(ServerUnderTest.messages(effects, N1)).isEmpty();
  }

  /// §5.2: nothing happens before the election timeout elapses.
  @Test
  void followerWaitsForMinimumElectionTimeout() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 4, "1,4");

    n1.advance(PLAIN.electionMinNanos() - 1);

    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
    assertThat(n1.term()).isEqualTo(4);
  }

  /// §5.2: a server remains a follower as long as it receives valid RPCs from a leader.
  @Test
  void heartbeatsPreventElection() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 4, "1,4");

    for (int beat = 0; beat < 20; beat++) {
      n1.advance(PLAIN.electionMinNanos() - 1);
      n1.receive(N2, new AppendEntries(4, LogPosition.ZERO, List.of(), 0, beat));
    }

    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
    assertThat(n1.term()).isEqualTo(4);
    assertThat(n1.status().leader()).isEqualTo(N2);
  }

  /// §5.2: a server remains a follower as long as it receives valid RPCs from candidates.
  @Test
  void grantingVoteResetsElectionTimer() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 4, "1,4");

    for (int term = 5; term < 15; term++) {
      n1.advance(PLAIN.electionMinNanos() - 1);
      n1.receive(N2, new RequestVote(term, new LogPosition(2, 4), Campaign.ELECTION));
    }

    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
    assertThat(n1.term()).isEqualTo(14);
  }

  /// Figure 2, followers: only a granted vote resets the election timer, so that a candidate that
  /// cannot win does not keep others from campaigning.
  @Test
  void rejectingVoteDoesNotResetElectionTimer() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 4, "1,4");
    long timer = n1.timerInNanos();

    n1.advance(10 * MILLI);
    n1.receive(N2, new RequestVote(5, new LogPosition(9, 3), Campaign.ELECTION));

    assertThat(n1.timerInNanos()).isEqualTo(timer - 10 * MILLI);
  }

  /// Figure 2, followers: only the leader of the current term resets the election timer.
  @Test
  void staleLeaderDoesNotResetElectionTimer() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 4, "1,4");
    long timer = n1.timerInNanos();

    n1.advance(10 * MILLI);
    n1.receive(N2, new AppendEntries(3, LogPosition.ZERO, List.of(), 0, 1));

    assertThat(n1.timerInNanos()).isEqualTo(timer - 10 * MILLI);
  }

  /// §5.2: a candidate wins with the votes of a majority of the full cluster for the same term.
  @ParameterizedTest
  @CsvSource({"2,1", "3,1", "4,2", "5,2", "6,3", "7,3"})
  void majorityElectsLeader(int servers, int othersNeeded) {
    ServerUnderTest n1 = ServerUnderTest.candidate(PLAIN, servers, 4, "1,4");

    for (int other = 1; other < othersNeeded; other++) {
      n1.receive(new ServerId(1 + other), ServerUnderTest.vote(5, true));
    }
    assertThat(n1.role()).isEqualTo(RoleName.CANDIDATE);
    n1.receive(new ServerId(1 + othersNeeded), ServerUnderTest.vote(5, true));

    assertThat(n1.role()).isEqualTo(RoleName.LEADER);
    assertThat(n1.term()).isEqualTo(5);
    assertThat(n1.status().leader()).isEqualTo(N1);
  }

  /// A single server is its own majority, but only once its vote is persisted.
  @Test
  void singleServerElectsItself() {
    ServerUnderTest n1 = ServerUnderTest.fresh(PLAIN, 1);

    n1.campaign();

    assertThat(n1.role()).isEqualTo(RoleName.LEADER);
    assertThat(n1.stored().state()).isEqualTo(new HardState(1, N1));
  }

  @Test
  void rejectedVotesDoNotCount() {
    ServerUnderTest n1 = ServerUnderTest.candidate(PLAIN, 3, 4, "1,4");

    n1.receive(N2, ServerUnderTest.vote(5, false));
    n1.receive(N3, ServerUnderTest.vote(5, false));

    assertThat(n1.role()).isEqualTo(RoleName.CANDIDATE);
  }

  /// §5.2: each server has one vote, even if its reply is repeated or duplicated.
  @Test
  void countsEachVoterOnce() {
    ServerUnderTest n1 = ServerUnderTest.candidate(PLAIN, 5, 4, "1,4");

    n1.receive(N2, ServerUnderTest.vote(5, true));
    n1.receive(N2, ServerUnderTest.vote(5, true));

    assertThat(n1.role()).isEqualTo(RoleName.CANDIDATE);
  }

  /// §5.2: a vote counts only for the election in which it was granted, even if the reply carries a
  /// later term.
  @Test
  void ignoresVotesFromEarlierElection() {
    ServerUnderTest n1 = ServerUnderTest.candidate(PLAIN, 3, 4, "1,4");
    n1.campaign();
    assertThat(n1.term()).isEqualTo(6);

    n1.receive(N2, new VoteReply(5, 5, Campaign.ELECTION, true));
    n1.receive(N3, new VoteReply(6, 5, Campaign.ELECTION, true));

    assertThat(n1.role()).isEqualTo(RoleName.CANDIDATE);
  }

  /// A vote that arrives after the candidate has become a follower in the same term has no effect.
  @Test
  void formerCandidateIgnoresVotes() {
    ServerUnderTest n1 = ServerUnderTest.candidate(PLAIN, 3, 4, "1,4");
    n1.receive(N2, new AppendEntries(5, LogPosition.ZERO, List.of(), 0, 1));

    n1.receive(N3, ServerUnderTest.vote(5, true));

    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
    assertThat(n1.status().leader()).isEqualTo(N2);
  }

  @Test
  void votesOfNonMembersDoNotCount() {
    ServerUnderTest n1 = ServerUnderTest.candidate(PLAIN, 3, 4, "1,4");

    n1.receive(N4, ServerUnderTest.vote(5, true));
    n1.receive(N5, ServerUnderTest.vote(5, true));

    assertThat(n1.role()).isEqualTo(RoleName.CANDIDATE);
  }

  /// §5.2: a server votes for at most one candidate per term, on a first-come-first-served basis.
  @Test
  void votesForFirstCandidate() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 4, "1,4");
    RequestVote request = new RequestVote(5, new LogPosition(2, 4), Campaign.ELECTION);

    Message first = n1.reply(N2, request);
    Message second = n1.reply(N3, request);

    assertThat(first).isEqualTo(ServerUnderTest.vote(5, true));
    assertThat(second).isEqualTo(ServerUnderTest.vote(5, false));
    assertThat(n1.stored().state()).isEqualTo(new HardState(5, N2));
  }

  /// Figure 2, RequestVote 2: a vote is granted again to the same candidate, because the first
  /// reply may have been lost (§5.5).
  @Test
  void regrantsVoteToSameCandidate() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 4, "1,4");
    RequestVote request = new RequestVote(5, new LogPosition(2, 4), Campaign.ELECTION);
    n1.receive(N2, request);

    assertThat(n1.reply(N2, request)).isEqualTo(ServerUnderTest.vote(5, true));
  }

  /// Figure 2, persistent state: a vote is on stable storage before the server replies.
  @Test
  void persistsVoteBeforeGrantingIt() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 4, "1,4");
    RequestVote request = new RequestVote(5, new LogPosition(2, 4), Campaign.ELECTION);

    List<Effect> before = n1.handleWithSlowDisk(new Input.Received(N2, request));
    List<Effect> after = n1.completeWrites();

    assertThat(ServerUnderTest.messages(before, N2)).isEmpty();
    assertThat(after)
        .startsWith(
            new Persist(new HardState(5, N2), List.of()),
            new Effect.Send(N2, ServerUnderTest.vote(5, true)));
  }

  /// Figure 2: a vote survives a crash, so a server never votes twice in a term.
  @Test
  void voteSurvivesCrash() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 4, "1,4");
    RequestVote request = new RequestVote(5, new LogPosition(2, 4), Campaign.ELECTION);
    n1.receive(N2, request);

    n1.restart();

    assertThat(n1.reply(N3, request)).isEqualTo(ServerUnderTest.vote(5, false));
    assertThat(n1.reply(N2, request)).isEqualTo(ServerUnderTest.vote(5, true));
  }

  /// A candidate's own vote counts only once it is durable, and only then may it request votes.
  @Test
  void candidatePersistsOwnVoteBeforeRequestingVotes() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 4, "1,4");

    List<Effect> effects = n1.campaign();

    assertThat(effects.getFirst()).isEqualTo(new Persist(new HardState(5, N1), List.of()));
    assertThat(effects).anyMatch(Effect.Send.class::isInstance);
  }

  /// §5.2: a new leader sends heartbeats to all servers to prevent new elections.
  @Test
  void newLeaderSendsHeartbeatsImmediately() {
    ServerUnderTest n1 = ServerUnderTest.candidate(PLAIN, 5, 4, "1,4");
    n1.receive(N2, ServerUnderTest.vote(5, true));

    List<Effect> effects = n1.receive(N3, ServerUnderTest.vote(5, true));

    for (ServerId other : List.of(N2, N3, N4, N5)) {
      assertThat(ServerUnderTest.messages(effects, other, AppendEntries.class))
          .singleElement()
          .satisfies(beat -> assertThat(beat.term()).isEqualTo(5))
          .satisfies(beat -> assertThat(beat.previous()).isEqualTo(new LogPosition(2, 4)))
          .satisfies(beat -> assertThat(beat.entries()).isEmpty());
    }
  }

  /// §5.2: leaders send periodic heartbeats (AppendEntries without entries) to maintain their
  /// authority.
  @Test
  void leaderSendsHeartbeatsPeriodically() {
    ServerUnderTest n1 = ServerUnderTest.leader(PLAIN, 3, 4, "1,4");

    List<Effect> effects = n1.advance(10 * PLAIN.heartbeatNanos());

    for (ServerId other : List.of(N2, N3)) {
      assertThat(ServerUnderTest.messages(effects, other, AppendEntries.class)).hasSize(10);
    }
  }

  /// §5.2: a candidate that hears from a leader with at least its own term reverts to follower.
  @ParameterizedTest
  @CsvSource({"5", "6"})
  void candidateRecognizesLeader(long term) {
    ServerUnderTest n1 = ServerUnderTest.candidate(PLAIN, 3, 4, "1,4");

    Message reply = n1.reply(N2, new AppendEntries(term, new LogPosition(2, 4), List.of(), 0, 1));

    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
    assertThat(n1.term()).isEqualTo(term);
    assertThat(n1.status().leader()).isEqualTo(N2);
    assertThat(reply).isEqualTo(new AppendAccepted(term, 1, 2));
  }

  /// InstallSnapshot also establishes a leader's authority.
  @Test
  void candidateRecognizesLeaderFromSnapshot() {
    ServerUnderTest n1 = ServerUnderTest.candidate(PLAIN, 3, 4, "1,4");

    n1.receive(
        N2,
        new InstallSnapshot(
            5, new LogPosition(7, 4), Configuration.ofVoters(3), 0, Bytes.of("a"), 2, 1));

    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
    assertThat(n1.status().leader()).isEqualTo(N2);
  }

  /// §5.2: a candidate rejects a leader of an earlier term, and remains a candidate.
  @Test
  void candidateRejectsStaleLeader() {
    ServerUnderTest n1 = ServerUnderTest.candidate(PLAIN, 3, 4, "1,4");

    Message reply = n1.reply(N2, new AppendEntries(4, LogPosition.ZERO, List.of(), 0, 1));

    assertThat(n1.role()).isEqualTo(RoleName.CANDIDATE);
    assertThat(reply.term()).isEqualTo(5);
    assertThat(reply).isNotInstanceOf(AppendAccepted.class);
  }

  /// §5.2: after a split vote, each candidate times out and starts an election in a new term.
  @Test
  void candidateRetriesAfterSplitVote() {
    ServerUnderTest n1 = ServerUnderTest.candidate(PLAIN, 3, 4, "1,4");

    List<Effect> effects = n1.campaign();

    assertThat(n1.role()).isEqualTo(RoleName.CANDIDATE);
    assertThat(n1.stored().state()).isEqualTo(new HardState(6, N1));
    assertThat(ServerUnderTest.messages(effects, N2))
        .containsExactly(new RequestVote(6, new LogPosition(2, 4), Campaign.ELECTION));
  }

  /// §5.2: the timeout is chosen randomly for each election, so that split votes are rare and
  /// resolved quickly.
  @Test
  void randomizesEachElectionTimeout() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 4, "1,4");
    TreeSet<Long> waits = new TreeSet<>();

    for (int election = 0; election < 100; election++) {
      waits.add(n1.timerInNanos());
      n1.campaign();
    }

    assertThat(waits).hasSizeGreaterThan(95);
    assertThat(waits.first()).isGreaterThanOrEqualTo(PLAIN.electionMinNanos());
    assertThat(waits.last()).isLessThanOrEqualTo(PLAIN.electionMaxNanos());
    assertThat(waits.last() - waits.first())
        .isGreaterThan((PLAIN.electionMaxNanos() - PLAIN.electionMinNanos()) * 8 / 10);
  }

  /// §5.4.1: a voter denies its vote if its own log is more up-to-date. The log with the later last
  /// term is more up-to-date; if the terms are equal, the longer one is.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // voter's log | index and term of the candidate's last entry | granted
        "1,1   | 2 | 1 | true",
        "1,1   | 1 | 2 | true",
        "1,1   | 2 | 2 | true",
        "1     | 2 | 1 | true",
        "1,1   | 1 | 1 | false",
        "1,2   | 1 | 1 | false",
        "1,1,2 | 2 | 2 | false",
        "2     | 2 | 1 | false",
        "1     | 9 | 1 | true",
        "2     | 9 | 1 | false",
        "1,1,1 | 1 | 2 | true",
        "''    | 0 | 0 | true",
        "1     | 0 | 0 | false",
      })
  void grantsVoteOnlyToUpToDateCandidate(String mine, long index, long term, boolean isGranted) {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 2, mine);
    RequestVote request = new RequestVote(3, new LogPosition(index, term), Campaign.ELECTION);

    assertThat(n1.reply(N2, request)).isEqualTo(ServerUnderTest.vote(3, isGranted));
  }

  /// After a rejection, the vote is still available to another candidate in the same term.
  @Test
  void rejectionDoesNotConsumeVote() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 4, "1,4");

    n1.receive(N2, new RequestVote(5, new LogPosition(1, 1), Campaign.ELECTION));
    Message reply = n1.reply(N3, new RequestVote(5, new LogPosition(2, 4), Campaign.ELECTION));

    assertThat(reply).isEqualTo(ServerUnderTest.vote(5, true));
  }

  /// §5.2: candidates and leaders have voted for themselves, so they grant no other vote in the
  /// term.
  @Test
  void candidateDoesNotVoteForOthers() {
    ServerUnderTest candidate = ServerUnderTest.candidate(PLAIN, 3, 4, "1,4");
    ServerUnderTest leader = ServerUnderTest.leader(PLAIN, 3, 4, "1,4");
    RequestVote request = new RequestVote(5, new LogPosition(9, 4), Campaign.ELECTION);

    assertThat(candidate.reply(N2, request)).isEqualTo(ServerUnderTest.vote(5, false));
    assertThat(leader.reply(N2, request)).isEqualTo(ServerUnderTest.vote(5, false));
    assertThat(candidate.role()).isEqualTo(RoleName.CANDIDATE);
    assertThat(leader.role()).isEqualTo(RoleName.LEADER);
  }

  @Test
  void leaderIgnoresLateVotes() {
    ServerUnderTest n1 = ServerUnderTest.leader(PLAIN, 5, 4, "1,4");
    Status before = n1.status();

    List<Effect> effects = n1.receive(N5, ServerUnderTest.vote(5, true));

    assertThat(effects).isEmpty();
    assertThat(n1.status()).isEqualTo(before);
  }

  @Test
  void ignoresEarlyTimer() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 4, "1,4");

    List<Effect> effects = n1.handle(new Input.TimerFired());

    assertThat(effects).isEmpty();
    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
  }
}
