package dev.labrys.checker.run.raft;

import static dev.labrys.checker.run.raft.RaftInvariantCheckerTest.APPENDED;
import static dev.labrys.checker.run.raft.RaftInvariantCheckerTest.COMMITTED;
import static dev.labrys.checker.run.raft.RaftInvariantCheckerTest.ELECTED;
import static dev.labrys.checker.run.raft.RaftInvariantCheckerTest.GAVE_UP;
import static dev.labrys.checker.run.raft.RaftInvariantCheckerTest.REELECTED;
import static dev.labrys.checker.run.raft.RaftInvariantCheckerTest.REPLACED;
import static dev.labrys.checker.run.raft.RaftInvariantCheckerTest.REPLICATED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.history.record.node.ViolationException;
import dev.labrys.sdk.node.Feature;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the weaker rules that hold where an invariant is relaxed, each with a script that breaks
/// it and a similar one that does not. See [EventScript] for the syntax.
final class RelaxedInvariantsTest {
  private static final Cluster DEFAULT = new Cluster(EventScript::new);

  /// n2 has entry 1 only in memory.
  private static final String UNSYNCED = APPENDED + "2: entry 1 1 7\n";

  @Test
  void voterMayIgnoreAnUnsyncedEntryOnlyIfItNeverAcknowledgesIt() {
    String script =
        UNSYNCED + "2: vote-requested 3 2 %s; follower 2 3 0; grant 3 2\n2: durable 1 1; %s";

    DEFAULT.rejects(
        script.formatted("0 0", "ack 1 1 1"),
        Invariant.VOTE_GRANTING,
        "and then acknowledged entry 1 (term 1) in term 1");
    DEFAULT.accepts(script.formatted("0 0", "reject 1 2"));
    DEFAULT.accepts(script.formatted("1 1", "ack 1 1 1"));
  }

  @Test
  void lateAcknowledgmentConflictsOnlyWithAVoteThatMayHaveCounted() {
    String vote = "2: vote-requested 3 2 0 0; follower 2 3 0; grant 3 2\n";
    String elected = "3: leader 2 3 0\n";
    String ack = "2: durable 1 1; ack 1 1 1";

    DEFAULT.rejects(UNSYNCED + vote + elected + ack, Invariant.VOTE_GRANTING, "acknowledged");
    DEFAULT.accepts(UNSYNCED + "1: follower 2 3 0; grant 3 2\n" + elected + vote + ack);
  }

  @Test
  void lateAcknowledgmentIsComparedWithTheCandidatesBestRequest() {
    DEFAULT.accepts(
        UNSYNCED
            + """
            2: vote-requested 3 2 0 0; vote-requested 3 2 1 1; follower 2 3 0; grant 3 2
            2: durable 1 1; ack 1 1 1
            """);
  }

  @Test
  void queuedVoteRequestIsJudgedByWhatWasAcknowledgedSinceItArrived() {
    String script =
        APPENDED
            + """
            2: vote-requested 3 3 %s
            2: entry 1 1 7; durable 1 1; ack 1 1 1
            %s2: follower 3 3 0; grant 3 3
            """;
    String replaced =
        "1: follower 2 3 0; grant 3 2\n3: leader 2 3 0\n2: follower 2 0 0; truncate 1\n";

    DEFAULT.rejects(script.formatted("0 0", ""), Invariant.VOTE_GRANTING, "voted in term 3");
    DEFAULT.accepts(script.formatted("1 1", ""));
    DEFAULT.accepts(script.formatted("0 0", replaced));
  }

  @Test
  void lateAcknowledgmentNeedsTheEntryToBeStored() {
    String script = UNSYNCED + "2: follower 2 0 0; %sack 1 1 1";

    DEFAULT.rejects(script.formatted(""), Invariant.LOG_DURABILITY, "has stored only");
    DEFAULT.accepts(script.formatted("durable 1 1; "));
  }

  @Test
  void lateAcknowledgmentSaysNothingAboutAnEntryThatWasReplacedSince() {
    String replaced =
        UNSYNCED
            + """
            2: durable 1 1
            1: follower 2 3 0; grant 3 2
            3: leader 2 3 0; entry 1 2 8
            2: follower 2 0 0; entry 1 2 8
            """;

    DEFAULT.accepts(replaced + "2: ack 1 1 1");
    DEFAULT.accepts(replaced + "2: follower 3 0 0; entry 1 1 7; ack 1 1 1");
  }

  @Test
  void acknowledgedEntryStaysUntilALaterTermHasALeader() {
    String restart = "2: follower 2 0 0; crash\n2: follower 2 0 0";
    String removal = "2: candidate 2 2 0; truncate 1";
    String successor = "1: follower 2 3 0; grant 3 2\n3: leader 2 3 0\n";

    DEFAULT.rejects(REPLICATED + restart, Invariant.LOG_DURABILITY, "before any later term had");
    DEFAULT.rejects(REPLICATED + removal, Invariant.LOG_DURABILITY, "before any later term had");
    DEFAULT.accepts(REPLICATED + successor + "2: follower 2 0 0; truncate 1");
    with(Feature.STATE, Feature.LOG, Feature.DURABLE, Feature.MESSAGES, Feature.UNORDERED)
        .accepts("2: follower 1 0 0; entry 1 1 7; durable 1 1; ack 1 1 1\n" + restart);
  }

  @Test
  void followerMayAcknowledgeFromMemoryOnlyACommittedSnapshot() {
    String script = COMMITTED + "3: %s; follower 1 0 %d; ack 1 1 1";

    DEFAULT.rejects(script.formatted("snapshot 1 1", 0), Invariant.LOG_DURABILITY, "stored only");
    DEFAULT.rejects(script.formatted("entry 1 1 7", 1), Invariant.LOG_DURABILITY, "stored only");
    DEFAULT.accepts(script.formatted("snapshot 1 1", 1) + "\n3: crash\n3: follower 1 0 0");
  }

  @Test
  void nodeThatStoresEntriesBeforeTheirTermKeepsTheCommittedOnes() {
    String script =
        COMMITTED
            + """
            1: entry 2 1 8; durable 2 1
            2: entry 2 1 8; durable 2 1; ack 1 1 2
            3: entry 1 1 7; durable 1 1
            1: follower 2 3 1; grant 3 2
            3: leader 2 3 0; entry 2 2 9
            2: crash
            """;

    DEFAULT.rejects(
        script + "2: entry 1 2 9; follower 1 1 0",
        Invariant.LOG_DURABILITY,
        "entry 1, which is committed");
    DEFAULT.accepts(script + "2: entry 1 1 7; entry 2 2 9; follower 1 1 0");
  }

  @Test
  void recoveringNodeCountsAsAReplicaOnlyOfWhatItHadStored() {
    String script = UNSYNCED + "2: %scrash\n2: voters 1 2 3\n1: leader 1 1 1";

    DEFAULT.rejects(script.formatted(""), Invariant.COMMITMENT, "stored only on [n1]");
    DEFAULT.accepts(script.formatted("durable 1 1; "));
  }

  @Test
  void leaderWithoutDurableEventsKeepsAnEntryWhoseCommitNeededItsCopy() {
    Cluster cluster = with(Feature.STATE, Feature.LOG, Feature.MESSAGES);
    String script =
        ELECTED + "1: entry 1 1 7\n2: entry 1 1 7\n%s1: leader 1 1 1; crash\n1: follower 1 1 0";

    cluster.rejects(script.formatted(""), Invariant.LOG_DURABILITY, "restarted without it");
    cluster.accepts(script.formatted("3: entry 1 1 7\n"));
  }

  @Test
  void resumedLeaderHasTheEntriesThatItHasReplicated() {
    String script = ELECTED + "1: entry 1 1 7\n%s1: crash\n1: %sleader 1 1 0";
    String copy = "2: entry 1 1 7\n";

    DEFAULT.rejects(script.formatted(copy, ""), Invariant.LEADER_APPEND_ONLY, "has replicated");
    DEFAULT.accepts(script.formatted(copy, "entry 1 1 7; "));
    DEFAULT.accepts(script.formatted("", ""));
  }

  @Test
  void resumedLeaderHasTheEntriesThatItHasCommitted() {
    Cluster cluster = with(Feature.STATE, Feature.LOG);
    String script =
        "1: voters 1\n1: leader 1 1 0; entry 1 1 7; leader 1 1 1; crash\n1: %sleader 1 1 0";

    cluster.rejects(script.formatted(""), Invariant.LEADER_COMPLETENESS, "committed entry 1");
    cluster.accepts(script.formatted("entry 1 1 7; "));
  }

  @Test
  void termsNeverDecreaseAlongALog() {
    DEFAULT.rejects(
        REPLACED + "1: follower 2 0 0; entry 1 2 8\n1: entry 2 1 9",
        Invariant.LOG_MATCHING,
        "after an entry of the later term 2");
    with(Feature.STATE, Feature.LOG, Feature.UNORDERED)
        .rejects("1: entry 1 2 8; entry 2 1 9", Invariant.LOG_MATCHING, "later term 2");
    DEFAULT.accepts(REPLACED + "1: entry 2 1 9");
  }

  @Test
  void formerLeaderMaySendOnlyFromTheLogOfItsTerm() {
    String deposed = REPLACED + "1: follower 2 0 0; entry 1 2 8\n";

    DEFAULT.rejects(
        deposed + "1: append-request 2 1 1 2", Invariant.LOG_MATCHING, "follow entry 1 (term 2)");
    DEFAULT.accepts(deposed + "1: append-request 2 1 1 1");
  }

  @Test
  void candidateThatForgetsItsTermMayNotCountVotesForALongerLog() {
    String script =
        REPLICATED
            + """
            3: entry 1 1 7; candidate 2 -1 0; request-vote 2 2
            2: vote-requested 3 2 1 1; follower 2 3 0; grant 3 2
            3: crash
            3: %sfollower 1 -1 0
            3: candidate 2 -1 0
            %s3: %sleader 2 -1 0
            """;
    String otherVote = "1: follower 2 3 0; grant 3 2\n";

    DEFAULT.rejects(script.formatted("", "", ""), Invariant.VOTE_GRANTING, "votes of [n2]");
    DEFAULT.rejects(
        script.formatted("", "", "entry 1 2 8; "), Invariant.VOTE_GRANTING, "votes of [n2]");
    DEFAULT.accepts(script.formatted("entry 1 1 7; ", "", ""));
    DEFAULT.accepts(script.formatted("", otherVote, ""));
  }

  @Test
  void candidateThatGivesUpVotesForOnlyOneOtherNode() {
    DEFAULT.rejects(GAVE_UP + "1: grant 2 1", Invariant.VOTE_DURABILITY, "both n3 and n2");
    DEFAULT.accepts(GAVE_UP + "1: grant 3 1");
  }

  @Test
  void flexibleCommitNeedsHalfOfBothSetsOfAJointConfiguration() {
    Cluster cluster = with(Feature.STATE, Feature.LOG, Feature.DURABLE, Feature.FLEXIBLE);
    String script = "1: leader 1 1 0; entry 1 1 7; durable 1 1\n%s1: joint-voters %s\n";
    String copy = "2: entry 1 1 7; durable 1 1\n";
    String commit = "1: leader 1 1 1";

    cluster.rejects(script.formatted("", "1") + commit, Invariant.COMMITMENT, "joint voters");
    cluster.rejects(script.formatted(copy, "3") + commit, Invariant.COMMITMENT, "joint voters");
    cluster.accepts(script.formatted(copy, "1 3") + commit);
  }

  @Test
  void flexibleCommitMustIntersectTheMajoritiesOfThePreviousConfiguration() {
    Set<Feature> features =
        Set.of(Feature.STATE, Feature.LOG, Feature.CONFIG_AT_APPEND, Feature.FLEXIBLE);
    Cluster cluster = new Cluster(() -> new EventScript(features, Waivers.NONE, 3, 4));
    String script =
        """
        1: leader 1 1 0; entry 1 1 7; config 1 1 2 3 4; voters 1 2 3 4
        1: entry 2 1 8
        4: entry 1 1 7; entry 2 1 8
        %s1: leader 1 1 2\
        """;

    cluster.rejects(script.formatted(""), Invariant.MEMBERSHIP_OVERLAP, "can still be elected");
    // The change itself is on a majority, so the entry after it needs only half of the voters.
    cluster.accepts(script.formatted("2: entry 1 1 7\n"));
  }

  @Test
  void flexibleCommitMustIntersectTheMajoritiesOfAChangeThatTheLeaderHasNotSeen() {
    Set<Feature> features =
        Set.of(Feature.STATE, Feature.LOG, Feature.CONFIG_AT_APPEND, Feature.FLEXIBLE);
    Cluster cluster = new Cluster(() -> new EventScript(features, Waivers.NONE, 4, 5));
    String script =
        """
        4: leader 1 4 0; entry 1 1 7; config 1 1 2 3 4 5; voters 1 2 3 4 5
        2: leader 2 2 0; entry 1 2 8
        1: entry 1 2 8
        %s2: leader 2 2 1\
        """;

    cluster.rejects(script.formatted(""), Invariant.MEMBERSHIP_OVERLAP, "n4 lacks it");
    cluster.accepts(script.formatted("3: entry 1 2 8\n"));
  }

  @Test
  void leaderCountsOnlyAcknowledgmentsOfItsTerm() {
    Cluster cluster = new Cluster(EventScript::new);
    String script =
        APPENDED
            + """
            2: entry 1 1 7; durable 1 1; ack 1 1 1
            1: receive 2
            2: follower 2 1 0; grant 1 2
            1: leader 2 1 0; entry 2 2 8; durable 2 2
            2: entry 2 2 8; durable 2 2; ack 1 2 2
            1: %sleader 2 1 2\
            """;

    cluster.rejects(
        script.formatted(""), Invariant.CONFIRMED_COMMITMENT, "only [n1] had confirmed it");
    cluster.accepts(script.formatted("receive 2; "));
  }

  @Test
  void readIndexMustCoverWhatAnotherNodeHasCommitted() {
    Cluster cluster = with(Feature.STATE, Feature.LOG, Feature.APPLY);
    String script =
        """
        1: leader 1 1 0; entry 1 1 7
        2: entry 1 1 7
        1: leader 1 1 1
        2: request 5
        2: follower 1 1 1; apply 1 7; read 5 %d\
        """;

    cluster.rejects(script.formatted(0), Invariant.LINEARIZABLE_READS, "with the read index 0");
    cluster.accepts(script.formatted(1));
  }

  @Test
  void learnersCountForNoQuorum() {
    Cluster cluster = new Cluster(() -> new EventScript(allFeatures(), Waivers.NONE, 3, 4));
    String vote = "%d: follower 1 1 0; grant 1 1\n1: leader 1 1 0";
    String copy = APPENDED + "%d: entry 1 1 7; durable 1 1; ack 1 1 1\n1: leader 1 1 1";
    String read = ELECTED + "1: request 5\n%1$d: ack 1 1 0\n1: receive %1$d; read 5";

    cluster.rejects(vote.formatted(4), Invariant.ELECTION_SAFETY, "not a majority");
    cluster.rejects(copy.formatted(4), Invariant.COMMITMENT, "not on a majority");
    cluster.rejects(read.formatted(4), Invariant.READ_QUORUM, "not a majority");
    List.of(vote, copy, read).forEach(script -> cluster.accepts(script.formatted(3)));
  }

  @ParameterizedTest
  @EnumSource(names = {"CONFIG_AT_COMMIT", "CONFIG_AT_APPLY"})
  void nodeAdoptsAConfigurationThatTakesEffectLate(Feature point) {
    Cluster cluster = with(Feature.STATE, Feature.LOG, Feature.APPLY, point);
    String script =
        """
        1: leader 1 1 0; entry 1 1 7; config 1 1 2
        2: entry 1 1 7
        1: leader 1 1 1; apply 1 7%s
        1: entry 2 1 8
        2: entry 2 1 8
        1: leader 1 1 2; apply 2 8
        """;

    cluster.rejects(script.formatted(""), Invariant.CURRENT_VOTERS, "n1 has applied entry 2");
    cluster.accepts(script.formatted("; voters 1 2"));
  }

  @Test
  void configurationsOfTheLargestClustersOverlapToo() {
    Set<Feature> features = Set.of(Feature.STATE, Feature.LOG, Feature.CONFIG_AT_APPEND);
    Cluster cluster = new Cluster(() -> new EventScript(features, Waivers.NONE, 3, 15));
    String script = "1: leader 1 1 0\n1: entry 1 1 7; config 1 1 2 3 ";

    cluster.rejects(script + "14 15", Invariant.MEMBERSHIP_OVERLAP, "need not overlap");
    cluster.accepts(script + "15");
  }

  @Test
  void appliedEntryIsCommittedEvenIfTheCommitIndexIsUnknown() {
    Cluster cluster = with(Feature.STATE, Feature.LOG, Feature.APPLY);
    String script = "1: leader 1 1 -1; entry 1 1 7\n%s\n3: leader 2 3 -1";

    cluster.rejects(
        script.formatted("1: apply 1 7"), Invariant.LEADER_COMPLETENESS, "committed entry 1");
    cluster.accepts(script.formatted("3: entry 1 1 7\n1: apply 1 7"));
    cluster.accepts(script.formatted("2: entry 1 1 7"));
  }

  @Test
  void nodeWithoutLogEventsRestoresOnlyACommittedSnapshot() {
    Cluster cluster = with(Feature.STATE, Feature.APPLY);
    String elected = "1: leader 1 1 0\n";

    cluster.rejects(elected + "2: restore 5", Invariant.STATE_MACHINE_SAFETY, "restored");
    cluster.accepts(elected + "1: leader 1 1 5\n2: restore 5");
    cluster.accepts("1: restore 5\n" + elected + "2: restore 5");
  }

  @Test
  void successorDoesNotConfirmARead() {
    String script =
        ELECTED
            + """
            1: request 5
            2: follower 2 3 0; grant 3 2
            3: %s
            1: follower 2 0 0
            1: receive 3; read 5
            """;

    DEFAULT.rejects(
        script.formatted("leader 2 3 0; heartbeat 1 2"), Invariant.READ_QUORUM, "confirmed");
    DEFAULT.accepts(script.formatted("follower 2 3 0; ack 1 1 0"));
  }

  @Test
  void messageWithoutSummaryConfirmsAReadOnlyIfItsSenderWasStillInTheTerm() {
    String left = "2: follower 2 0 0\n";
    String request = "1: request 5\n";
    String read = "2: send 1\n1: receive 2; read 5";
    String restart = "2: crash\n2: follower 1 1 0\n";

    DEFAULT.rejects(
        ELECTED + left + "1: heartbeat 3 1\n" + request + read, Invariant.READ_QUORUM, "[n1]");
    DEFAULT.accepts(ELECTED + request + left + read);
    DEFAULT.accepts(ELECTED + left + "1: heartbeat 3 1\n" + request + restart + read);
  }

  @Test
  void leaseReadReflectsEarlierCommits() {
    Cluster cluster = with(Feature.STATE, Feature.LOG, Feature.DURABLE, Feature.APPLY);
    String script =
        """
        1: leader 1 1 0; entry 1 1 7; durable 1 1
        2: entry 1 1 7; durable 1 1
        1: leader 1 1 1
        1: request 5; %sread 5
        """;

    cluster.rejects(script.formatted(""), Invariant.LINEARIZABLE_READS, "served a read");
    cluster.accepts(script.formatted("apply 1 7; "));
  }

  @Test
  void guaranteesOfFigure3HoldWhateverIsWaived() {
    Waivers all = new Waivers(EnumSet.copyOf(Waivers.OPTIONAL));
    Cluster cluster = new Cluster(() -> new EventScript(allFeatures(), all));
    String successor = "2: vote-requested 3 3 0 0; follower 3 3 0; grant 3 3\n3: leader 3 3 0";

    for (String commit : List.of(APPENDED + "1: leader 1 1 1\n", REELECTED + "1: leader 2 1 1\n")) {
      cluster.rejects(commit + successor, Invariant.LEADER_COMPLETENESS, "committed entry 1");
    }
    cluster.accepts(REPLICATED + successor);
  }

  private static Set<Feature> allFeatures() {
    return EnumSet.complementOf(EnumSet.of(Feature.FLEXIBLE, Feature.UNORDERED));
  }

  private static Cluster with(Feature... features) {
    return new Cluster(() -> new EventScript(Set.of(features)));
  }

  /// Plays each script on new nodes.
  private record Cluster(Supplier<EventScript> start) {
    void accepts(String script) {
      assertThatCode(() -> start.get().play(script)).as(script).doesNotThrowAnyException();
    }

    /// Asserts that the last step of a script, and no earlier one, violates an invariant.
    void rejects(String script, Invariant invariant, String evidence) {
      List<String> steps = script.lines().toList();
      EventScript events = start.get();
      steps.subList(0, steps.size() - 1).forEach(events::play);

      assertThatThrownBy(() -> events.play(steps.getLast()), "%s", script)
          .isInstanceOfSatisfying(
              ViolationException.class, e -> assertThat(e.property()).isEqualTo(invariant.title()))
          .hasMessageContaining(evidence);
    }
  }
}
