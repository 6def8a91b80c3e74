package dev.labrys.raft;

import static dev.labrys.raft.ServerUnderTest.N1;
import static dev.labrys.raft.ServerUnderTest.N2;
import static dev.labrys.raft.ServerUnderTest.N3;
import static dev.labrys.raft.ServerUnderTest.N4;
import static dev.labrys.raft.ServerUnderTest.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.raft.Message.AppendAccepted;
import dev.labrys.raft.Message.AppendEntries;
import dev.labrys.raft.Message.Campaign;
import dev.labrys.raft.Message.RequestVote;
import dev.labrys.raft.Message.VoteReply;
import dev.labrys.raft.Status.RoleName;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests Pre-Vote (thesis §9.6): a server checks that it could win before it increments its term.
final class PreVoteTest {
  private static final RaftOptions OPTIONS = PLAIN.with("pre-vote", "true");

  private static RequestVote question(long term, long index, long lastTerm) {
    return new RequestVote(term, new LogPosition(index, lastTerm), Campaign.PRE_VOTE);
  }

  private static VoteReply answer(long term, long asked, boolean isGranted) {
    return new VoteReply(term, asked, Campaign.PRE_VOTE, isGranted);
  }

  @Test
  void requestsPreVoteWithoutIncrementingTerm() {
    ServerUnderTest n1 = ServerUnderTest.follower(OPTIONS, 3, 4, "1,4");

    List<Effect> effects = n1.campaign();

    assertThat(n1.role()).isEqualTo(RoleName.PRE_CANDIDATE);
    assertThat(effects)
        .containsExactly(
            new Effect.Send(N2, question(5, 2, 4)), new Effect.Send(N3, question(5, 2, 4)));
    assertThat(n1.stored().state()).isEqualTo(new HardState(4, ServerId.NONE));
  }

  @Test
  void startsElectionAfterWinningPreVote() {
    ServerUnderTest n1 = ServerUnderTest.follower(OPTIONS, 5, 4, "1,4");
    n1.campaign();

    n1.receive(N2, answer(4, 5, true));
    n1.receive(N2, answer(4, 5, true));
    n1.receive(N3, answer(4, 5, false));
    assertThat(n1.role()).isEqualTo(RoleName.PRE_CANDIDATE);
    List<Effect> effects = n1.receive(N4, answer(4, 5, true));

    assertThat(n1.role()).isEqualTo(RoleName.CANDIDATE);
    assertThat(n1.stored().state()).isEqualTo(new HardState(5, N1));
    assertThat(ServerUnderTest.messages(effects, N2))
        .containsExactly(new RequestVote(5, new LogPosition(2, 4), Campaign.ELECTION));
  }

  /// A server that grants a pre-vote may not have seen the pre-candidate's term yet.
  @Test
  void countsGrantFromEarlierTerm() {
    ServerUnderTest n1 = ServerUnderTest.follower(OPTIONS, 3, 4, "1,4");
    n1.campaign();

    n1.receive(N2, answer(2, 5, true));

    assertThat(n1.role()).isEqualTo(RoleName.CANDIDATE);
  }

  /// A grant applies only to the term that it was requested for.
  @Test
  void ignoresGrantForOtherTerm() {
    ServerUnderTest n1 = ServerUnderTest.follower(OPTIONS, 3, 4, "1,4");
    n1.campaign();

    n1.receive(N2, answer(3, 4, true));
    n1.receive(N3, answer(4, 6, true));

    assertThat(n1.role()).isEqualTo(RoleName.PRE_CANDIDATE);
  }

  @Test
  void doesNotCountPreVoteAsVote() {
    ServerUnderTest n1 = ServerUnderTest.follower(OPTIONS, 5, 4, "1,4");
    n1.campaign();
    n1.receive(N2, answer(4, 5, true));
    n1.receive(N3, answer(4, 5, true));
    assertThat(n1.role()).isEqualTo(RoleName.CANDIDATE);

    n1.receive(N2, answer(4, 5, true));
    n1.receive(N3, answer(4, 5, true));
    n1.receive(N4, answer(5, 6, true));

    assertThat(n1.role()).isEqualTo(RoleName.CANDIDATE);
    assertThat(n1.term()).isEqualTo(5);
  }

  /// A late grant must not make a leader campaign again, which would depose it.
  @Test
  void leaderIgnoresLateGrant() {
    ServerUnderTest n1 = ServerUnderTest.leader(OPTIONS, 3, 4, "1,4");
    Status before = n1.status();

    assertThat(n1.receive(N3, answer(4, 5, true))).isEmpty();
    assertThat(n1.receive(N3, answer(5, 6, true))).isEmpty();

    assertThat(n1.status()).isEqualTo(before);
  }

  @Test
  void followerIgnoresLateGrant() {
    ServerUnderTest n1 = ServerUnderTest.follower(OPTIONS, 3, 4, "1,4");
    n1.campaign();
    n1.receive(N2, new AppendEntries(4, new LogPosition(2, 4), List.of(), 0, 1));
    Status before = n1.status();

    List<Effect> effects = n1.receive(N3, answer(4, 5, true));

    assertThat(effects).isEmpty();
    assertThat(n1.status()).isEqualTo(before);
  }

  /// A server grants a pre-vote if it has not heard from a leader for the minimum election timeout,
  /// and its log is not more up-to-date. Its current vote is irrelevant, since the request is for a
  /// later term.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // requested term | last entry of the pre-candidate | granted
        "5 | 2 | 4 | true",
        "9 | 2 | 4 | true",
        "5 | 9 | 4 | true",
        "5 | 1 | 5 | true",
        "5 | 1 | 4 | false",
        "5 | 9 | 1 | false",
        "4 | 2 | 4 | false",
        "3 | 9 | 9 | false",
      })
  void preVoteReplyPredictsVote(long term, long index, long lastTerm, boolean isGranted) {
    ServerUnderTest n1 = ServerUnderTest.follower(OPTIONS, 3, 4, "1,4");
    PersistentState before = n1.stored();
    long timer = n1.timerInNanos();

    List<Effect> effects = n1.receive(N2, question(term, index, lastTerm));

    assertThat(effects).containsExactly(new Effect.Send(N2, answer(4, term, isGranted)));
    assertThat(n1.stored()).isEqualTo(before);
    assertThat(n1.timerInNanos()).isEqualTo(timer);
  }

  @Test
  void followerWithLeaderDeniesPreVote() {
    ServerUnderTest n1 = ServerUnderTest.follower(OPTIONS, 3, 4, "1,4");
    n1.receive(N3, new AppendEntries(4, new LogPosition(2, 4), List.of(), 0, 1));

    n1.advance(OPTIONS.electionMinNanos() - 1);
    Message early = n1.reply(N2, question(5, 9, 4));
    n1.advance(1);
    Message later = n1.reply(N2, question(5, 9, 4));

    assertThat(early).isEqualTo(answer(4, 5, false));
    assertThat(later).isEqualTo(answer(4, 5, true));
  }

  @Test
  void leaderDeniesPreVote() {
    ServerUnderTest n1 = ServerUnderTest.leader(OPTIONS, 3, 4, "1,4");

    assertThat(n1.reply(N2, question(9, 9, 9))).isEqualTo(answer(5, 9, false));
    assertThat(n1.role()).isEqualTo(RoleName.LEADER);
  }

  /// A pre-candidate adopts the term of a rejection. Otherwise, a server with a newer log and one
  /// with a later term would reject each other forever.
  @Test
  void adoptsLaterTermFromRejection() {
    ServerUnderTest n1 = ServerUnderTest.follower(OPTIONS, 3, 4, "1,4");
    n1.campaign();

    n1.receive(N2, answer(7, 5, false));

    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
    assertThat(n1.stored().state()).isEqualTo(new HardState(7, ServerId.NONE));
  }

  /// A pre-candidate may still vote for another server in its current term.
  @Test
  void preCandidateMayVote() {
    ServerUnderTest n1 = ServerUnderTest.follower(OPTIONS, 3, 4, "1,4");
    n1.campaign();

    Message reply = n1.reply(N2, new RequestVote(5, new LogPosition(2, 4), Campaign.ELECTION));

    assertThat(reply).isEqualTo(ServerUnderTest.vote(5, true));
    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
  }

  @Test
  void preCandidateFollowsNewLeader() {
    ServerUnderTest n1 = ServerUnderTest.follower(OPTIONS, 3, 4, "1,4");
    n1.campaign();

    Message reply = n1.reply(N2, new AppendEntries(4, new LogPosition(2, 4), List.of(), 0, 1));

    assertThat(reply).isEqualTo(new AppendAccepted(4, 1, 2));
    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
  }

  /// A server that gets no replies keeps retrying without incrementing its term.
  @Test
  void partitionedServerKeepsItsTerm() {
    ServerUnderTest n1 = ServerUnderTest.follower(OPTIONS, 3, 4, "1,4");

    List<Effect> effects = n1.advance(20 * OPTIONS.electionMaxNanos());

    assertThat(n1.term()).isEqualTo(4);
    assertThat(ServerUnderTest.messages(effects, N2))
        .hasSizeGreaterThan(19)
        .containsOnly(question(5, 2, 4));
  }

  /// A candidate that times out runs another pre-vote before it campaigns again.
  @Test
  void candidateRepeatsPreVoteAfterTimeout() {
    ServerUnderTest n1 = ServerUnderTest.follower(OPTIONS, 3, 4, "1,4");
    n1.campaign();
    n1.receive(N2, answer(4, 5, true));
    assertThat(n1.role()).isEqualTo(RoleName.CANDIDATE);

    List<Effect> effects = n1.advanceUntil(status -> status.role() != RoleName.CANDIDATE);

    assertThat(n1.role()).isEqualTo(RoleName.PRE_CANDIDATE);
    assertThat(ServerUnderTest.messages(effects, N2)).containsExactly(question(6, 2, 4));
    assertThat(n1.term()).isEqualTo(5);
  }

  @Test
  void singleServerSkipsPreVote() {
    ServerUnderTest n1 = ServerUnderTest.fresh(OPTIONS, 1);

    n1.advance(OPTIONS.electionMaxNanos());

    assertThat(n1.role()).isEqualTo(RoleName.LEADER);
  }
}
