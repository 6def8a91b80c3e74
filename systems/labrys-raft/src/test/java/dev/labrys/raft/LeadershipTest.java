package dev.labrys.raft;

import static dev.labrys.raft.ServerUnderTest.N1;
import static dev.labrys.raft.ServerUnderTest.N2;
import static dev.labrys.raft.ServerUnderTest.N3;
import static dev.labrys.raft.ServerUnderTest.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.raft.Effect.Respond;
import dev.labrys.raft.Message.AppendEntries;
import dev.labrys.raft.Message.Campaign;
import dev.labrys.raft.Message.RequestVote;
import dev.labrys.raft.Message.TimeoutNow;
import dev.labrys.raft.Response.Done;
import dev.labrys.raft.Response.RejectReason;
import dev.labrys.raft.Response.Rejected;
import dev.labrys.raft.Status.RoleName;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests CheckQuorum (thesis §6.2) and leadership transfer (thesis §3.10).
final class LeadershipTest {
  private static final RaftOptions CHECKED = PLAIN.with("check-quorum", "true");

  /// Returns a leader of term 5 whose log, 1,4, is replicated on all servers.
  private static ServerUnderTest leader(RaftOptions options, int servers) {
    ServerUnderTest n1 = ServerUnderTest.follower(options, servers, 4, "1,4");
    List<Effect> beats = n1.win();
    for (int other = 2; other <= servers; other++) {
      n1.acceptLast(new ServerId(other), beats);
    }
    return n1;
  }

  private static List<Effect> transfer(ServerUnderTest n1, ServerId target) {
    return n1.handle(new Input.TransferRequested(n1.nextRequest(), target));
  }

  /// Thesis §6.2: a leader steps down if an election timeout elapses without replies from a
  /// majority.
  @Test
  void stepsDownWithoutQuorum() {
    ServerUnderTest n1 = leader(CHECKED, 3);
    n1.propose("x");

    List<Effect> effects = n1.advance(CHECKED.electionMinNanos() + CHECKED.heartbeatNanos());

    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
    assertThat(n1.term()).isEqualTo(5);
    assertThat(effects)
        .contains(
            new Respond(
                new RequestId(1), new Rejected(RejectReason.LEADERSHIP_LOST, ServerId.NONE)));
  }

  /// One of four followers is not a majority, however often it replies.
  @Test
  void stepsDownIfOnlyMinorityReplies() {
    ServerUnderTest n1 = leader(CHECKED, 5);

    for (int beat = 0; beat < 6 && n1.role() == RoleName.LEADER; beat++) {
      List<Effect> beats = n1.advance(CHECKED.heartbeatNanos());
      if (n1.role() == RoleName.LEADER) {
        n1.acceptLast(N2, beats);
      }
    }

    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
  }

  @Test
  void staysLeaderIfMajorityReplies() {
    ServerUnderTest n1 = leader(CHECKED, 5);

    for (int beat = 0; beat < 100; beat++) {
      List<Effect> beats = n1.advance(CHECKED.heartbeatNanos());
      n1.acceptLast(N2, beats);
      n1.acceptLast(N3, beats);
    }

    assertThat(n1.role()).isEqualTo(RoleName.LEADER);
  }

  @Test
  void singleServerStaysLeader() {
    ServerUnderTest n1 = ServerUnderTest.leader(CHECKED, 1, 4, "1,4");

    n1.advance(100 * CHECKED.electionMaxNanos());

    assertThat(n1.role()).isEqualTo(RoleName.LEADER);
  }

  /// Replies to old heartbeats do not prove that a follower is still reachable.
  @Test
  void staleRepliesDoNotCountTowardQuorum() {
    ServerUnderTest n1 = leader(CHECKED, 3);

    n1.advance(CHECKED.electionMinNanos() + CHECKED.heartbeatNanos());
    n1.receive(N2, new Message.AppendAccepted(5, 1, 2));

    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
  }

  @Test
  void staysLeaderWithoutCheckQuorum() {
    ServerUnderTest n1 = leader(PLAIN, 3);

    n1.advance(100 * PLAIN.electionMaxNanos());

    assertThat(n1.role()).isEqualTo(RoleName.LEADER);
  }

  /// §6: within the minimum election timeout of hearing from a leader, a server neither updates its
  /// term nor grants its vote. A leader always hears from itself.
  @Test
  void activeLeaderIsNotDeposedByRequestVote() {
    ServerUnderTest n1 = leader(CHECKED, 3);

    List<Effect> effects =
        n1.receive(N3, new RequestVote(9, new LogPosition(9, 9), Campaign.ELECTION));

    assertThat(effects).isEmpty();
    assertThat(n1.role()).isEqualTo(RoleName.LEADER);
    assertThat(n1.term()).isEqualTo(5);
  }

  /// A server with a later term must be able to rejoin, so its reply deposes the leader.
  @Test
  void stepsDownOnReplyWithLaterTerm() {
    ServerUnderTest n1 = leader(CHECKED, 3);

    n1.receive(N3, new Message.AppendRejected(9, 3, 2, new Message.Conflict(0, 3, 2)));

    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
    assertThat(n1.term()).isEqualTo(9);
  }

  /// Thesis §3.10: the leader sends TimeoutNow immediately if the target's log is up to date.
  @Test
  void sendsTimeoutNowToUpToDateTarget() {
    ServerUnderTest n1 = leader(PLAIN, 3);

    List<Effect> effects = transfer(n1, N3);

    assertThat(effects).containsExactly(new Effect.Send(N3, new TimeoutNow(5)));
  }

  /// Thesis §3.10: the target is brought up to date first.
  @Test
  void catchesUpTargetBeforeTransfer() {
    ServerUnderTest n1 = leader(PLAIN, 3);
    List<Effect> entries = n1.propose("x");

    List<Effect> early = transfer(n1, N3);
    n1.acceptLast(N2, entries);
    List<Effect> later = n1.acceptLast(N3, entries);

    assertThat(ServerUnderTest.messages(early, N3, TimeoutNow.class)).isEmpty();
    assertThat(ServerUnderTest.messages(later, N3, TimeoutNow.class)).hasSize(1);
  }

  /// Thesis §3.10: the leader stops accepting client requests during a transfer.
  @Test
  void rejectsCommandsDuringTransfer() {
    ServerUnderTest n1 = leader(PLAIN, 3);
    transfer(n1, N3);

    List<Effect> effects = n1.propose("x");

    assertThat(effects)
        .containsExactly(
            new Respond(new RequestId(2), new Rejected(RejectReason.TRANSFERRING, N1)));
    assertThat(n1.terms()).isEqualTo("1,4");
  }

  @Test
  void transferSucceedsWhenTargetCampaigns() {
    ServerUnderTest n1 = leader(CHECKED, 3);
    transfer(n1, N3);

    List<Effect> effects =
        n1.receive(N3, new RequestVote(6, new LogPosition(2, 4), Campaign.TRANSFER));

    assertThat(effects).contains(new Respond(new RequestId(1), new Done()));
    assertThat(ServerUnderTest.messages(effects, N3))
        .containsExactly(new Message.VoteReply(6, 6, Campaign.TRANSFER, true));
    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
  }

  @Test
  void transferFailsIfAnotherServerTakesOver() {
    ServerUnderTest n1 = leader(PLAIN, 3);
    transfer(n1, N3);

    List<Effect> effects = n1.receive(N2, new AppendEntries(9, LogPosition.ZERO, List.of(), 0, 1));

    assertThat(effects)
        .contains(
            new Respond(
                new RequestId(1), new Rejected(RejectReason.LEADERSHIP_LOST, ServerId.NONE)));
  }

  /// Lost messages are resent. After an election timeout, the leader aborts the transfer.
  @Test
  void stalledTransferTimesOut() {
    ServerUnderTest n1 = leader(PLAIN, 3);
    transfer(n1, N3);

    List<Effect> effects = n1.advance(PLAIN.electionMaxNanos() + PLAIN.heartbeatNanos());
    List<Effect> command = n1.propose("x");

    assertThat(ServerUnderTest.messages(effects, N3, TimeoutNow.class)).hasSizeGreaterThan(3);
    assertThat(effects)
        .contains(new Respond(new RequestId(1), new Rejected(RejectReason.TRANSFER_FAILED, N1)));
    assertThat(ServerUnderTest.messages(command, N2, AppendEntries.class)).hasSize(1);
  }

  @Test
  void allowsOneTransferAtATime() {
    ServerUnderTest n1 = leader(PLAIN, 3);
    transfer(n1, N3);

    assertThat(transfer(n1, N2))
        .containsExactly(
            new Respond(new RequestId(2), new Rejected(RejectReason.TRANSFERRING, N1)));
  }

  @Test
  void transfersOnlyToVoters() {
    ServerUnderTest n1 = leader(PLAIN, 3);

    assertThat(transfer(n1, new ServerId(7)))
        .containsExactly(new Respond(new RequestId(1), new Rejected(RejectReason.IMPOSSIBLE, N1)));
    assertThat(transfer(n1, N1)).containsExactly(new Respond(new RequestId(2), new Done()));
  }

  /// Thesis §3.10: the target campaigns immediately and flags its requests, so that voters that
  /// still hear from the leader do not reject them (§4.2.3).
  @Test
  void timeoutNowStartsAnElectionImmediately() {
    RaftOptions options = CHECKED.with("pre-vote", "true");
    ServerUnderTest n1 = ServerUnderTest.follower(options, 3, 5, "1,4");
    n1.receive(N2, new AppendEntries(5, new LogPosition(2, 4), List.of(), 0, 1));

    List<Effect> effects = n1.receive(N2, new TimeoutNow(5));

    assertThat(n1.role()).isEqualTo(RoleName.CANDIDATE);
    assertThat(ServerUnderTest.messages(effects, N3))
        .containsExactly(new RequestVote(6, new LogPosition(2, 4), Campaign.TRANSFER));
  }

  @Test
  void followerVotesForTransferTarget() {
    ServerUnderTest n1 = ServerUnderTest.follower(CHECKED, 3, 5, "1,4");
    n1.receive(N2, new AppendEntries(5, new LogPosition(2, 4), List.of(), 0, 1));

    Message reply = n1.reply(N3, new RequestVote(6, new LogPosition(2, 4), Campaign.TRANSFER));

    assertThat(reply).isEqualTo(new Message.VoteReply(6, 6, Campaign.TRANSFER, true));
  }

  /// TimeoutNow is ignored unless it is from the leader of the current term.
  @Test
  void onlyTheLeaderMaySendTimeoutNow() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 5, "1,4");
    n1.receive(N2, new AppendEntries(5, new LogPosition(2, 4), List.of(), 0, 1));

    List<Effect> old = n1.receive(N2, new TimeoutNow(4));
    List<Effect> stranger = n1.receive(N3, new TimeoutNow(5));

    assertThat(old).isEmpty();
    assertThat(stranger).isEmpty();
    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
    assertThat(n1.term()).isEqualTo(5);
  }

  /// A duplicate TimeoutNow does not start a second election.
  @Test
  void candidateIgnoresTimeoutNow() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 5, "1,4");
    n1.receive(N2, new AppendEntries(5, new LogPosition(2, 4), List.of(), 0, 1));
    n1.receive(N2, new TimeoutNow(5));

    List<Effect> effects = n1.receive(N2, new TimeoutNow(5));

    assertThat(effects).isEmpty();
    assertThat(n1.term()).isEqualTo(6);
  }

  /// Thesis §3.10: the target must have persisted the whole log; entries that are only in its
  /// memory do not count.
  @Test
  void sendsNoTimeoutNowToLaggingTarget() {
    ServerUnderTest n1 = leader(PLAIN, 3);
    List<Effect> entries = n1.propose("x");
    AppendEntries append = ServerUnderTest.messages(entries, N3, AppendEntries.class).getLast();
    ServerUnderTest n3 = ServerUnderTest.follower(PLAIN, 3, 5, "1,4");

    List<Effect> before = n3.handleWithSlowDisk(new Input.Received(N2, append));

    assertThat(ServerUnderTest.messages(before, N2)).isEmpty();
  }
}
