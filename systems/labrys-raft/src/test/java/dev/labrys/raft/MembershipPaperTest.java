package dev.labrys.raft;

import static dev.labrys.raft.ServerUnderTest.N1;
import static dev.labrys.raft.ServerUnderTest.N2;
import static dev.labrys.raft.ServerUnderTest.N3;
import static dev.labrys.raft.ServerUnderTest.N4;
import static dev.labrys.raft.ServerUnderTest.N5;
import static dev.labrys.raft.ServerUnderTest.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.raft.Effect.Respond;
import dev.labrys.raft.Message.AppendEntries;
import dev.labrys.raft.Message.Campaign;
import dev.labrys.raft.Message.RequestVote;
import dev.labrys.raft.Response.RejectReason;
import dev.labrys.raft.Response.Rejected;
import dev.labrys.raft.Status.RoleName;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests membership changes: §6 of the paper and §4 of the thesis.
final class MembershipPaperTest {
  private static final Configuration OLD = Configuration.ofVoters(3);
  private static final Configuration NEW =
      new Configuration(List.of(N1, N4, N5), List.of(), List.of());
  private static final Configuration JOINT =
      new Configuration(NEW.voters(), OLD.voters(), List.of());

  /// Returns a leader of term 5 in the cluster n1, n2, n3 that has committed an entry of its term.
  private static ServerUnderTest leader() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 4, "1,4");
    List<Effect> beats = n1.win();
    n1.acceptLast(N2, beats);
    n1.acceptLast(N3, beats);
    List<Effect> effects = n1.propose("x");
    n1.acceptLast(N2, effects);
    n1.acceptLast(N3, effects);
    assertThat(n1.status().commitIndex()).isEqualTo(3);
    return n1;
  }

  private static List<Effect> change(ServerUnderTest n1, Configuration target) {
    return n1.handle(
        new Input.MembershipRequested(n1.nextRequest(), target.voters(), target.learners()));
  }

  private static Entry membership(long index, long term, Configuration configuration) {
    return new Entry(index, term, new Content.Membership(configuration));
  }

  /// Replicates the leader's whole log to `from`.
  private static void catchUp(ServerUnderTest n1, ServerId from) {
    List<Effect> effects = n1.advance(PLAIN.heartbeatNanos());
    AppendEntries beat = ServerUnderTest.messages(effects, from, AppendEntries.class).getLast();
    n1.receive(from, ServerUnderTest.accept(beat));
  }

  /// Returns a follower in term 5 whose log ends with these uncommitted configurations.
  private static ServerUnderTest follower(Configuration... memberships) {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 5, "1");
    for (int i = 0; i < memberships.length; i++) {
      LogPosition previous = n1.log().last();
      n1.receive(
          N2,
          new AppendEntries(5, previous, List.of(membership(i + 2, 5, memberships[i])), 1, i + 1));
    }
    return n1;
  }

  /// §6: the cluster first switches to joint consensus, of the old configuration and the new one.
  @Test
  void changeStartsWithJointConsensus() {
    ServerUnderTest n1 = leader();

    change(n1, NEW);

    assertThat(n1.log().at(4)).isEqualTo(membership(4, 5, JOINT));
    assertThat(n1.status().configuration()).isEqualTo(JOINT);
  }

  /// §6: a server uses the latest configuration in its log at once, committed or not.
  @Test
  void usesConfigurationOnceAppended() {
    ServerUnderTest n1 = follower(JOINT);

    assertThat(n1.status().commitIndex()).isEqualTo(1);
    assertThat(n1.status().configuration()).isEqualTo(JOINT);
    List<Effect> effects = n1.campaign();
    for (ServerId other : List.of(N2, N3, N4, N5)) {
      assertThat(ServerUnderTest.messages(effects, other, RequestVote.class)).hasSize(1);
    }
  }

  /// If a conflict truncates a configuration entry, the server falls back to the previous one.
  @Test
  void revertsTruncatedConfiguration() {
    ServerUnderTest n1 = follower(JOINT);

    n1.receive(N3, new AppendEntries(6, new LogPosition(1, 1), List.of(Logs.entry(2, 6)), 1, 1));

    assertThat(n1.status().configuration()).isEqualTo(OLD);
    n1.restart();
    assertThat(n1.status().configuration()).isEqualTo(OLD);
  }

  /// A persisted configuration is used after a restart.
  @Test
  void configurationSurvivesCrash() {
    ServerUnderTest n1 = follower(JOINT);

    n1.restart();

    assertThat(n1.status().configuration()).isEqualTo(JOINT);
  }

  /// §6: log entries are replicated to all servers in both configurations.
  @Test
  void replicatesToBothConfigurations() {
    ServerUnderTest n1 = leader();
    change(n1, NEW);

    List<Effect> effects = n1.advance(PLAIN.heartbeatNanos());

    for (ServerId other : List.of(N2, N3, N4, N5)) {
      assertThat(ServerUnderTest.messages(effects, other, AppendEntries.class)).isNotEmpty();
    }
  }

  /// §6: commitment requires separate majorities from both configurations.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // replicas besides n1 | committed
        "2     | false",
        "2,3   | false",
        "4     | false",
        "4,5   | false",
        "2,4   | true",
        "3,5   | true",
        "2,3,5 | true",
      })
  void commitRequiresBothMajorities(String others, boolean isCommitted) {
    ServerUnderTest n1 = leader();
    change(n1, NEW);

    for (String other : others.split(",", -1)) {
      catchUp(n1, new ServerId(Integer.parseInt(other)));
    }

    assertThat(n1.status().commitIndex() >= 4).isEqualTo(isCommitted);
  }

  /// §6: elections require separate majorities from both configurations.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2     | false",
        "2,3   | false",
        "4,5   | false",
        "2,4   | true",
        "3,5   | true",
        "2,3,4 | true",
      })
  void electionRequiresBothMajorities(String voters, boolean isElected) {
    ServerUnderTest n1 = follower(JOINT);
    n1.campaign();

    for (String voter : voters.split(",", -1)) {
      n1.receive(new ServerId(Integer.parseInt(voter)), ServerUnderTest.vote(6, true));
    }

    assertThat(n1.role()).isEqualTo(isElected ? RoleName.LEADER : RoleName.CANDIDATE);
  }

  /// §6: once the joint configuration is committed, the leader appends the new one.
  @Test
  void appendsNewConfigurationOnceJointIsCommitted() {
    ServerUnderTest n1 = leader();
    change(n1, NEW);

    catchUp(n1, N2);
    assertThat(n1.log().last().index()).isEqualTo(4);
    catchUp(n1, N4);

    assertThat(n1.log().at(5)).isEqualTo(membership(5, 5, NEW));
    assertThat(n1.status().configuration()).isEqualTo(NEW);
  }

  /// §6: the change is complete once the new configuration is committed under its own rules. The
  /// old one is then irrelevant.
  @Test
  void commitsNewConfigurationWithNewMajorityOnly() {
    ServerUnderTest n1 = leader();
    change(n1, NEW);
    catchUp(n1, N2);
    catchUp(n1, N4);

    List<Effect> effects = n1.advance(PLAIN.heartbeatNanos());
    assertThat(ServerUnderTest.messages(effects, N2)).isEmpty();
    effects = n1.acceptLast(N5, effects);
    List<Effect> done = n1.acceptLast(N5, effects);

    assertThat(n1.status().commitIndex()).isEqualTo(5);
    assertThat(done).contains(new Respond(new RequestId(2), new Response.Done()));
  }

  /// Thesis §4.3: a new leader that finds the joint configuration in its log completes the change.
  @Test
  void nextLeaderCompletesChange() {
    ServerUnderTest n1 = follower(JOINT);
    n1.win();
    catchUp(n1, N2);
    catchUp(n1, N4);
    n1.propose("x");

    catchUp(n1, N2);
    catchUp(n1, N4);

    assertThat(n1.status().configuration()).isEqualTo(NEW);
    assertThat(n1.log().at(4)).isEqualTo(membership(4, 6, NEW));
  }

  /// §6: a leader that is not in the new configuration does not count itself, and steps down once
  /// that configuration is committed.
  @Test
  void removedLeaderStepsDownAfterCommit() {
    ServerUnderTest n1 = leader();
    Configuration others = new Configuration(List.of(N2, N3), List.of(), List.of());
    change(n1, others);
    catchUp(n1, N2);
    catchUp(n1, N3);
    assertThat(n1.status().configuration()).isEqualTo(others);

    catchUp(n1, N2);
    assertThat(n1.role()).isEqualTo(RoleName.LEADER);
    assertThat(n1.status().commitIndex()).isEqualTo(4);
    catchUp(n1, N3);

    assertThat(n1.status().commitIndex()).isEqualTo(5);
    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
  }

  /// A server that knows that its removal is committed never campaigns again.
  @Test
  void removedServerDoesNotCampaign() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 5, "1");
    Configuration others = new Configuration(List.of(N2, N3), List.of(), List.of());
    n1.receive(
        N2, new AppendEntries(5, new LogPosition(1, 1), List.of(membership(2, 5, others)), 2, 1));

    List<Effect> effects = n1.advance(100 * PLAIN.electionMaxNanos());

    assertThat(effects).isEmpty();
    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
  }

  /// Thesis §4.2.2: a server that is not in its latest configuration still campaigns until that is
  /// committed, because it may be the only one with the entry. If n1 is being removed from n1 and
  /// n2, and n2 lacks the entry, n2 cannot get the vote of n1.
  @Test
  void campaignsUntilRemovalIsCommitted() {
    Configuration both = Configuration.ofVoters(2);
    Configuration other = new Configuration(List.of(N2), List.of(), List.of());
    Configuration joint = new Configuration(other.voters(), both.voters(), List.of());
    ServerUnderTest n1 =
        ServerUnderTest.of(
            PLAIN,
            new PersistentState(
                new HardState(5, N1),
                Snapshot.initial(both),
                List.of(membership(1, 5, joint), membership(2, 5, other))));

    List<Effect> effects = n1.campaign();
    assertThat(ServerUnderTest.messages(effects, N2))
        .containsExactly(new RequestVote(6, new LogPosition(2, 5), Campaign.ELECTION));
    assertThat(n1.role()).isEqualTo(RoleName.CANDIDATE);
    n1.receive(N2, ServerUnderTest.vote(6, true));
    assertThat(n1.role()).isEqualTo(RoleName.LEADER);
    catchUp(n1, N2);
    n1.propose("x");
    catchUp(n1, N2);

    assertThat(n1.status().commitIndex()).isEqualTo(3);
    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
    assertThat(n1.advance(100 * PLAIN.electionMaxNanos())).isEmpty();
  }

  /// A candidate does not count its own vote in a configuration that excludes it.
  @Test
  void removedServerDoesNotCountOwnVote() {
    Configuration joint = new Configuration(List.of(N2, N3), OLD.voters(), List.of());
    ServerUnderTest n1 = follower(joint, joint.afterChange());
    n1.campaign();

    n1.receive(N2, ServerUnderTest.vote(6, true));
    assertThat(n1.role()).isEqualTo(RoleName.CANDIDATE);
    n1.receive(N3, ServerUnderTest.vote(6, true));

    assertThat(n1.role()).isEqualTo(RoleName.LEADER);
  }

  /// Thesis §4.2.2: a candidate need not be in the voter's configuration, since the voter's log may
  /// be behind.
  @Test
  void grantsVoteToNonMember() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 5, "1");

    Message reply = n1.reply(N4, new RequestVote(6, new LogPosition(2, 5), Campaign.ELECTION));

    assertThat(reply).isEqualTo(ServerUnderTest.vote(6, true));
  }

  /// Thesis §4.2.2: a leader need not be in the follower's configuration. This is how a new server
  /// joins.
  @Test
  void newServerFollowsUnknownLeader() {
    ServerUnderTest n1 = ServerUnderTest.of(PLAIN, PersistentState.initial(Configuration.NONE));
    assertThat(n1.advance(10 * PLAIN.electionMaxNanos())).isEmpty();

    n1.receive(N2, new AppendEntries(5, LogPosition.ZERO, List.of(membership(1, 5, NEW)), 0, 1));

    assertThat(n1.status().configuration()).isEqualTo(NEW);
    assertThat(n1.status().leader()).isEqualTo(N2);
    assertThat(n1.timerInNanos()).isLessThanOrEqualTo(PLAIN.electionMaxNanos());
  }

  /// §6: new servers join as non-voting members, which receive entries but do not count toward
  /// majorities.
  @Test
  void learnerReceivesEntriesButIsNotCounted() {
    ServerUnderTest n1 = leader();
    Configuration learning = new Configuration(OLD.voters(), List.of(), List.of(N4, N5));
    change(n1, learning);
    assertThat(n1.log().at(4)).isEqualTo(membership(4, 5, learning));

    catchUp(n1, N4);
    catchUp(n1, N5);
    assertThat(n1.status().commitIndex()).isEqualTo(3);
    catchUp(n1, N2);

    assertThat(n1.status().commitIndex()).isEqualTo(4);
  }

  /// A learner does not campaign, and its vote does not count.
  @Test
  void learnerDoesNotCampaign() {
    ServerUnderTest n1 =
        ServerUnderTest.of(
            PLAIN,
            PersistentState.initial(new Configuration(List.of(N2, N3), List.of(), List.of(N1))));

    assertThat(n1.advance(100 * PLAIN.electionMaxNanos())).isEmpty();
    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
  }

  /// A leader does not know the committed configuration until it commits an entry of its term. An
  /// earlier change could overlap with one that it has not seen (Ongaro, 2015).
  @Test
  void newLeaderRejectsChangeBeforeFirstCommit() {
    ServerUnderTest n1 = ServerUnderTest.leader(PLAIN, 3, 4, "1,4");

    List<Effect> effects = change(n1, NEW);

    assertThat(effects)
        .containsExactly(new Respond(new RequestId(1), new Rejected(RejectReason.NOT_READY, N1)));
    assertThat(n1.terms()).isEqualTo("1,4");
  }

  @Test
  void rejectsConcurrentChange() {
    ServerUnderTest n1 = leader();
    change(n1, NEW);

    List<Effect> joint = change(n1, OLD);
    catchUp(n1, N2);
    catchUp(n1, N4);
    List<Effect> uncommitted = change(n1, OLD);

    assertThat(joint)
        .contains(new Respond(new RequestId(3), new Rejected(RejectReason.CHANGE_IN_PROGRESS, N1)));
    assertThat(uncommitted)
        .contains(new Respond(new RequestId(4), new Rejected(RejectReason.CHANGE_IN_PROGRESS, N1)));
  }

  /// A configuration must have voters, and no server may be both a voter and a learner.
  @Test
  void rejectsInvalidConfiguration() {
    ServerUnderTest n1 = leader();

    List<Effect> none =
        n1.handle(new Input.MembershipRequested(new RequestId(8), List.of(), List.of(N1)));
    List<Effect> both =
        n1.handle(new Input.MembershipRequested(new RequestId(9), List.of(N1, N2), List.of(N2)));

    assertThat(none)
        .containsExactly(new Respond(new RequestId(8), new Rejected(RejectReason.IMPOSSIBLE, N1)));
    assertThat(both)
        .containsExactly(new Respond(new RequestId(9), new Rejected(RejectReason.IMPOSSIBLE, N1)));
  }

  /// A leader that was deposed without knowing it must not confirm its configuration, so even a
  /// no-op change needs a quorum.
  @Test
  void noOpChangeWaitsForQuorum() {
    ServerUnderTest n1 = leader();
    Respond done = new Respond(new RequestId(2), new Response.Done());

    assertThat(change(n1, OLD)).doesNotContain(done);
    AppendEntries beat =
        ServerUnderTest.messages(n1.advance(PLAIN.heartbeatNanos()), N2, AppendEntries.class)
            .getLast();

    assertThat(n1.receive(N2, ServerUnderTest.accept(beat))).contains(done);
  }

  /// Replies from before a server was removed and added again say nothing about its current disk.
  @Test
  void ignoresRepliesFromEarlierMembership() {
    ServerUnderTest n1 = leader();
    Configuration learning = new Configuration(OLD.voters(), List.of(), List.of(N4));
    change(n1, learning);
    catchUp(n1, N2);
    List<Effect> old = n1.advance(PLAIN.heartbeatNanos());
    AppendEntries late = ServerUnderTest.messages(old, N4, AppendEntries.class).getLast();
    change(n1, OLD);
    catchUp(n1, N2);

    change(n1, new Configuration(List.of(N1, N4), List.of(), List.of()));
    catchUp(n1, N2);
    n1.receive(N4, ServerUnderTest.accept(late));

    assertThat(n1.status().commitIndex()).isEqualTo(5);
    assertThat(n1.status().configuration().isJoint()).isTrue();
  }

  /// The outcome of a pending change is indeterminate once the leader is deposed.
  @Test
  void pendingChangeFailsWhenLeaderStepsDown() {
    ServerUnderTest n1 = leader();
    change(n1, NEW);

    List<Effect> effects = n1.receive(N3, new AppendEntries(9, LogPosition.ZERO, List.of(), 0, 1));

    assertThat(effects)
        .contains(
            new Respond(
                new RequestId(2), new Rejected(RejectReason.LEADERSHIP_LOST, ServerId.NONE)));
  }

  /// §6: servers disregard RequestVote within the minimum election timeout of hearing from a
  /// leader, so that removed servers cannot disrupt the cluster.
  @Test
  void ignoresRequestVoteWhileLeaderIsActive() {
    RaftOptions options = PLAIN.with("check-quorum", "true");
    ServerUnderTest n1 = ServerUnderTest.follower(options, 3, 5, "1");
    n1.receive(N2, new AppendEntries(5, new LogPosition(1, 1), List.of(), 0, 1));
    RequestVote request = new RequestVote(9, new LogPosition(9, 5), Campaign.ELECTION);

    n1.advance(options.electionMinNanos() - 1);
    List<Effect> early = n1.receive(N4, request);
    assertThat(early).isEmpty();
    assertThat(n1.term()).isEqualTo(5);
    n1.advance(1);
    Message reply = n1.reply(N4, request);

    assertThat(reply).isEqualTo(ServerUnderTest.vote(9, true));
  }
}
