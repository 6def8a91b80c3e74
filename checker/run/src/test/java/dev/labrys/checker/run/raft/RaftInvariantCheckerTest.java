package dev.labrys.checker.run.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.history.record.node.ViolationException;
import dev.labrys.sdk.node.Feature;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// See [EventScript] for the syntax of the scripts.
final class RaftInvariantCheckerTest {
  /// n1 leads term 1 with the vote of n2.
  static final String ELECTED = "2: follower 1 1 0; grant 1 1\n1: leader 1 1 0\n";

  /// n1 has stored entry 1, whose hash is 7.
  static final String APPENDED = ELECTED + "1: entry 1 1 7; durable 1 1\n";

  static final String REPLICATED = APPENDED + "2: entry 1 1 7; durable 1 1; ack 1 1 1\n";
  static final String COMMITTED = REPLICATED + "1: leader 1 1 1\n";

  /// n1 also leads term 2, and entry 1 is not committed yet.
  static final String REELECTED = REPLICATED + "2: follower 2 1 0; grant 1 2\n1: leader 2 1 0\n";

  /// n3 leads term 2 with a different entry 1.
  static final String REPLACED =
      APPENDED + "2: follower 2 3 0; grant 3 2\n3: leader 2 3 0; entry 1 2 8\n";

  /// n1, whose vote is not observable, votes for n3 after it has requested votes itself.
  static final String GAVE_UP = "1: candidate 1 -1 0; request-vote 2 1; grant 3 1\n";

  /// n1, the sole voter, has committed entry 1 before its sync.
  private static final String COMMITTED_IN_MEMORY =
      "1: voters 1\n1: leader 1 1 0; entry 1 1 7; leader 1 1 1\n";

  /// A script whose last line violates an invariant.
  ///
  /// @param evidence a part of the expected evidence
  record Violation(Invariant invariant, String evidence, String script) {}

  static List<Violation> membershipViolations() {
    return List.of(
        new Violation(
            Invariant.CURRENT_VOTERS,
            "has the voters [1, 2]",
            APPENDED + "1: config 1 1 2\n1: candidate 2 1 0"),
        new Violation(
            Invariant.CURRENT_VOTERS,
            "the initial configuration",
            REPLACED
                + "1: config 1 1 2; voters 1 2\n"
                + "1: follower 2 0 0; entry 1 2 8\n"
                + "1: candidate 3 1 0"),
        new Violation(
            Invariant.CURRENT_VOTERS,
            "has the voters [1, 2]",
            REPLICATED + "1: config 1; voters 1 2\n1: candidate 2 1 0\n2: candidate 2 2 0"),
        new Violation(
            Invariant.MEMBERSHIP_OVERLAP,
            "need not overlap",
            APPENDED + "1: config 1 1 2\n1: entry 2 1 8; config 2 1"),
        new Violation(
            Invariant.MEMBERSHIP_OVERLAP,
            "was committed",
            APPENDED + "1: config 1\n1: entry 2 1 8; config 2"),
        new Violation(
            Invariant.LOG_DURABILITY,
            "removed it",
            COMMITTED
                + "1: entry 2 1 8\n"
                + "2: entry 2 1 8; durable 2 1; ack 1 1 2\n"
                + "2: snapshot-offered 1 1 1 1; snapshot 1 1; truncate 2"));
  }

  static List<Violation> clusterViolations() {
    return List.of(
        new Violation(
            Invariant.LOG_MATCHING,
            "an entry of a later term",
            REPLACED + "1: follower 1 1 0; entry 1 2 8; durable 1 2; ack 2 1 1"),
        new Violation(Invariant.ELECTION_SAFETY, "both led term 1", ELECTED + "3: leader 1 3 0"),
        new Violation(
            Invariant.ELECTION_SAFETY,
            "its own vote went to n3",
            GAVE_UP + "2: follower 1 1 0; grant 1 1\n1: leader 1 -1 0"),
        new Violation(Invariant.ELECTION_SAFETY, "not a majority", "1: leader 1 1 0"),
        new Violation(
            Invariant.ELECTION_SAFETY, "joint voters", "1: joint-voters 1\n1: leader 1 1 0"),
        new Violation(Invariant.ELECTION_SAFETY, "was not elected", ELECTED + "2: heartbeat 3 1"),
        new Violation(Invariant.LEADER_APPEND_ONLY, "removed entry 1", APPENDED + "1: truncate 1"),
        new Violation(Invariant.LOG_MATCHING, "different contents", APPENDED + "2: entry 1 1 8"),
        new Violation(Invariant.LOG_MATCHING, "no leader created", ELECTED + "2: entry 1 1 7"),
        new Violation(Invariant.LOG_MATCHING, "appended entry 2", ELECTED + "1: entry 2 1 7"),
        new Violation(
            Invariant.LOG_MATCHING,
            "follows an entry of term",
            REPLACED + "3: entry 2 2 9\n1: follower 2 0 0; entry 2 2 9"),
        new Violation(
            Invariant.LEADER_COMPLETENESS,
            "without the committed entry 1",
            COMMITTED + "2: follower 2 3 0; grant 3 2\n3: leader 2 3 0"),
        new Violation(
            Invariant.STATE_MACHINE_SAFETY,
            "differs from the committed",
            COMMITTED + "2: follower 1 1 1; apply 1 8"),
        new Violation(
            Invariant.STATE_MACHINE_SAFETY, "no leader has committed", APPENDED + "1: apply 1 7"),
        new Violation(
            Invariant.STATE_MACHINE_SAFETY,
            "differ after entry 1",
            COMMITTED + "1: digest 1 5\n2: digest 1 6"),
        new Violation(
            Invariant.STATE_MACHINE_SAFETY,
            "n1 and n1 (earlier) differ",
            COMMITTED + "1: digest 1 5\n1: digest 1 6"),
        new Violation(
            Invariant.STATE_MACHINE_SAFETY, "has a snapshot at", COMMITTED + "3: snapshot 1 2"),
        new Violation(
            Invariant.COMMITMENT,
            "not on a majority",
            APPENDED + "2: entry 1 1 7\n1: leader 1 1 1"),
        new Violation(Invariant.COMMITMENT, "does not lead", REPLICATED + "2: follower 1 1 1"),
        new Violation(Invariant.COMMITMENT, "its log ends", COMMITTED + "3: follower 1 0 1"),
        new Violation(
            Invariant.OWN_TERM_COMMITMENT, "counting its replicas", REELECTED + "1: leader 2 1 1"),
        new Violation(
            Invariant.CONFIRMED_COMMITMENT,
            "only [n1] had confirmed it",
            REPLICATED
                + "1: receive 2; entry 2 1 8; durable 2 1\n"
                + "2: entry 2 1 8; durable 2 1; ack 1 1 2\n1: leader 1 1 2"));
  }

  static List<Violation> nodeAndClientViolations() {
    return List.of(
        new Violation(Invariant.MONOTONE_COMMIT_INDEX, "back to 0", COMMITTED + "1: leader 1 1 0"),
        new Violation(Invariant.MONOTONE_TERM, "back to term 0", ELECTED + "2: follower 0 0 0"),
        new Violation(
            Invariant.MONOTONE_TERM,
            "restarted in term 0",
            ELECTED + "1: heartbeat 2 1; crash\n1: follower 0 0 0"),
        new Violation(Invariant.VOTE_DURABILITY, "both n1 and n3", ELECTED + "2: grant 3 1"),
        new Violation(
            Invariant.VOTE_DURABILITY,
            "restarted with no vote",
            ELECTED + "2: crash\n2: follower 1 0 0"),
        new Violation(
            Invariant.VOTE_GRANTING,
            "voted in term 2 for n3",
            REPLICATED + "2: vote-requested 3 2 0 0; follower 2 3 0; grant 3 2"),
        new Violation(
            Invariant.LOG_DURABILITY, "has stored only", APPENDED + "2: entry 1 1 7; ack 1 1 1"),
        new Violation(
            Invariant.LOG_DURABILITY,
            "restarted without it",
            REPLICATED + "2: crash\n2: follower 1 1 0"),
        new Violation(
            Invariant.LOG_DURABILITY,
            "which is committed",
            COMMITTED + "2: follower 2 0 0; truncate 1"),
        new Violation(
            Invariant.APPLY_ORDER, "after entry 1", COMMITTED + "1: apply 1 7; apply 1 7"),
        new Violation(
            Invariant.APPLY_ORDER, "restored a snapshot", COMMITTED + "1: apply 1 7; restore 0"),
        new Violation(
            Invariant.LINEARIZABLE_READS, "served a read", COMMITTED + "2: request 5; read 5"),
        new Violation(Invariant.EXACTLY_ONCE, "already executed", "1: execute 4 1; execute 4 2"));
  }

  static List<Violation> readAndSyncViolations() {
    String requested = ELECTED + "1: request 5\n";
    return List.of(
        new Violation(Invariant.READ_QUORUM, "only [n1] confirmed n1", requested + "1: read 5"),
        new Violation(
            Invariant.READ_QUORUM,
            "only [n1]",
            ELECTED + "2: ack 1 1 0\n1: request 5; receive 2; read 5"),
        new Violation(Invariant.READ_QUORUM, "only [n1]", requested + "2: ack 1 1 0\n1: read 5"),
        new Violation(
            Invariant.READ_QUORUM,
            "only [n1]",
            requested + "2: follower 2 0 0; ack 1 2 0\n1: receive 2; read 5"),
        new Violation(
            Invariant.READ_QUORUM,
            "not a majority of the voters [2, 3]",
            ELECTED + "1: voters 2 3; heartbeat 2 1; request 5\n1: read 5"),
        new Violation(
            Invariant.READ_QUORUM,
            "no node has led",
            ELECTED + "1: crash\n2: ack 1 1 0; request 5; read 5"),
        new Violation(
            Invariant.COMMITMENT,
            "applied entry 1, which the sole voter",
            COMMITTED_IN_MEMORY + "1: apply 1 7"),
        new Violation(
            Invariant.LEADER_COMPLETENESS,
            "which n1 committed in term 1",
            COMMITTED_IN_MEMORY + "2: follower 2 3 0; grant 3 2\n3: leader 2 3 0\n1: durable 1 1"),
        new Violation(
            Invariant.COMMITMENT,
            "not yet stored",
            COMMITTED_IN_MEMORY + "2: entry 1 1 7; follower 1 0 1"),
        new Violation(
            Invariant.LOG_DURABILITY,
            "restarted without",
            COMMITTED_IN_MEMORY + "1: durable 1 1; crash\n1: follower 1 1 0"),
        new Violation(
            Invariant.LOG_DURABILITY,
            "in the same term",
            REPLICATED + "2: crash\n2: follower 1 1 0"));
  }

  static List<Named<String>> legalReadsAndSyncs() {
    String confirmed = ELECTED + "1: request 5\n2: ack 1 1 0\n";
    return List.of(
        Named.of(
            "a read that the previous voters confirm",
            confirmed + "1: voters 1 3\n1: receive 2; read 5"),
        Named.of(
            "a confirmed read after a step-down",
            confirmed + "1: receive 2; follower 2 0 0\n1: read 5"),
        Named.of("a read on a sole voter", "1: voters 1\n1: leader 1 1 0\n1: request 5; read 5"),
        Named.of(
            "a commit in memory that is applied after its sync",
            COMMITTED_IN_MEMORY + "1: durable 1 1; apply 1 7"),
        Named.of(
            "a commit in memory that is lost",
            COMMITTED_IN_MEMORY
                + "1: crash\n1: voters 1; follower 1 1 0\n1: leader 2 1 0; entry 1 2 8"),
        Named.of(
            "a crash between the writes of a later leader's entries and of its term",
            REPLICATED
                + "1: follower 2 3 0; grant 3 2\n3: leader 2 3 0; entry 1 2 8\n"
                + "2: entry 1 2 8; follower 2 0 0; crash\n2: entry 1 2 8; follower 1 1 0"));
  }

  static List<Named<String>> legalReplication() {
    return List.of(
        Named.of(
            "a commit with a majority, applied and read",
            COMMITTED + "1: request 5\n2: ack 1 1 0\n1: receive 2; apply 1 7; read 5"),
        Named.of(
            "a read that arrived before the commit",
            REPLICATED
                + "3: request 5; follower 1 0 0; ack 1 1 0\n1: receive 3; leader 1 1 1\n3: read 5"),
        Named.of(
            "a deposed leader that has not noticed", REPLACED + "1: entry 2 1 6; heartbeat 2 1"),
        Named.of(
            "a leader that truncates its log and steps down in one step",
            REPLACED + "1: entry 1 2 8; follower 2 0 0"),
        Named.of(
            "an acknowledged entry that a later leader replaces",
            REPLICATED
                + "3: follower 1 0 0\n"
                + "2: follower 2 3 0; grant 3 2\n"
                + "3: leader 2 3 0; entry 1 2 8\n"
                + "2: entry 1 2 8"),
        Named.of(
            "an earlier entry that is committed through a current one",
            REELECTED
                + "1: entry 2 2 8; durable 2 2\n2: entry 2 2 8; durable 2 2\n1: leader 2 1 2"),
        Named.of(
            "an earlier entry that all voters store",
            REELECTED + "3: entry 1 1 7; durable 1 1\n1: leader 2 1 1"),
        Named.of(
            "a commit before the leader has synced",
            ELECTED
                + "1: entry 1 1 7\n"
                + "2: entry 1 1 7; durable 1 1\n"
                + "3: entry 1 1 7; durable 1 1\n"
                + "1: leader 1 1 1"));
  }

  static List<Named<String>> legalRecoveryAndElections() {
    return List.of(
        Named.of(
            "a restart that resets the commit index and applies again",
            COMMITTED
                + "1: apply 1 7; crash\n"
                + "1: entry 1 1 7; follower 1 1 0\n"
                + "1: follower 1 1 1; apply 1 7"),
        Named.of(
            "counting a replica that has restarted and not yet reported its log",
            REPLICATED + "2: crash\n2: voters 1 2 3\n1: leader 1 1 1"),
        Named.of(
            "losing an entry that was never acknowledged",
            APPENDED + "2: entry 1 1 7; crash\n2: follower 1 1 0"),
        Named.of(
            "losing a term and vote that were never sent",
            "2: follower 3 1 0; crash\n2: follower 0 0 0"),
        Named.of(
            "a late sync of entries that a snapshot has replaced",
            REPLACED
                + "3: entry 2 2 9; durable 2 2\n"
                + "2: entry 1 2 8; entry 2 2 9; durable 2 2; ack 3 2 2\n3: leader 2 3 2\n"
                + "1: follower 2 0 0; snapshot 2 2; durable 1 1; crash\n"
                + "1: entry 1 1 7; follower 1 1 0"),
        Named.of("a candidate that gives up", GAVE_UP + "3: leader 1 3 0"),
        Named.of(
            "a candidate that forgets its term",
            "1: candidate 1 -1 0; request-vote 2 1; crash\n1: follower 0 -1 0"),
        Named.of(
            "a repeated vote, and pre-votes for several candidates",
            ELECTED + "2: grant 1 1; grant-prevote 1 2; grant-prevote 3 2"),
        Named.of(
            "a vote that ignores entries that are not durable",
            APPENDED + "2: entry 1 1 7\n2: vote-requested 3 2 0 0; follower 2 3 0; grant 3 2"),
        Named.of(
            "a snapshot that replaces a log",
            COMMITTED + "3: snapshot 1 1; follower 1 0 1; restore 1; ack 1 1 1"),
        Named.of(
            "a sole voter that elects itself",
            "1: voters 1\n1: leader 1 1 0; entry 1 1 7; durable 1 1; leader 1 1 1"),
        Named.of(
            "bootstrap entries that count as committed",
            "1: entry 1 1 7; follower 1 0 1; apply 1 7\n2: entry 1 1 7; follower 1 0 1"),
        Named.of(
            "every node executing a command at the same index", "1: execute 4 1\n2: execute 4 1"));
  }

  @ParameterizedTest
  @MethodSource({
    "clusterViolations",
    "membershipViolations",
    "nodeAndClientViolations",
    "readAndSyncViolations"
  })
  void detectsViolationInStepThatCausesIt(Violation violation) {
    int lastLine = violation.script().lastIndexOf('\n') + 1;
    EventScript events = new EventScript();
    events.play(violation.script().substring(0, lastLine));

    assertThatThrownBy(() -> events.play(violation.script().substring(lastLine)))
        .isInstanceOfSatisfying(
            ViolationException.class,
            e -> assertThat(e.property()).isEqualTo(violation.invariant().title()))
        .hasMessageContaining(violation.evidence());
  }

  @Test
  void onlyFlexibleQuorumsCommitWithHalfOfTheVoters() {
    String half = APPENDED + "1: voters 1 2\n1: leader 1 1 1";
    String minority = APPENDED + "1: leader 1 1 1";
    Set<Feature> flexible = EnumSet.complementOf(EnumSet.of(Feature.UNORDERED));

    assertThatCode(() -> new EventScript(flexible).play(half)).doesNotThrowAnyException();
    assertThatThrownBy(() -> new EventScript(flexible).play(minority))
        .hasMessageContaining("stored only on [n1]");
    assertThatThrownBy(() -> new EventScript().play(half))
        .hasMessageContaining("stored only on [n1]");
  }

  @Test
  void aLeaderMayLagByOnlyOneCommittedConfiguration() {
    Set<Feature> atApply = Set.of(Feature.STATE, Feature.LOG, Feature.CONFIG_AT_APPLY);
    String one = "1: leader 1 1 0; entry 1 1 7; config 1\n2: entry 1 1 7\n1: leader 1 1 1\n";
    String two = one + "1: entry 2 1 8; config 2\n2: entry 2 1 8\n1: leader 1 1 2\n";

    assertThatCode(() -> new EventScript(atApply).play(one + "2: leader 2 2 1"))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> new EventScript(atApply).play(two + "2: leader 2 2 1"))
        .hasMessageContaining("elected under the initial configuration");
  }

  @Test
  void aFollowerMayLagBehindItsConfigurationOnlyUntilItAppliesALaterEntry() {
    String behind =
        APPENDED
            + """
            1: config 1 1 2; voters 1 2
            2: entry 1 1 7; durable 1 1; ack 1 1 1
            1: leader 1 1 1
            2: follower 1 1 1; apply 1 7
            1: entry 2 1 8; durable 2 1
            2: entry 2 1 8; durable 2 1; ack 1 1 2
            1: leader 1 1 2
            """;
    String apply = "2: follower 1 1 2; apply 2 8";
    String inOneBatch = behind.replace("; apply 1 7", "") + "2: apply 1 7\n" + apply;

    assertThatCode(() -> new EventScript().play(behind + "2: voters 1 2\n" + apply))
        .doesNotThrowAnyException();
    assertThatCode(() -> new EventScript().play(inOneBatch)).doesNotThrowAnyException();
    assertThatThrownBy(() -> new EventScript().play(behind + apply))
        .hasMessageContaining("n2 has applied entry 2 and continues with the voters [1, 2, 3]");
  }

  @ParameterizedTest
  @CsvSource({
    "CONFIG_AT_APPEND, 4, 0, 1 2 3, true",
    "CONFIG_AT_APPEND, 4, 0, 1 2 3 4 5, true",
    "CONFIG_AT_APPEND, 4, 1, 1 2 3, false",
    "CONFIG_AT_APPEND, 4, 0, 1 2 3 4, false",
    "CONFIG_AT_APPEND, 3, 0, 1 2, false",
    "CONFIG_AT_APPEND, 3, 0, 1 2 3 4, false",
    "CONFIG_AT_APPEND, 2, 0, 1, false",
    "CONFIG_AT_APPLY, 4, 0, 1 2 3, false"
  })
  void aChangeBeforeTheFirstCommitMustOverlapThoseOfEarlierLeaders(
      Feature point, int voters, int commitIndex, String next, boolean isViolation) {
    EventScript script =
        new EventScript(Set.of(Feature.STATE, Feature.LOG, point), Waivers.NONE, voters, 5);
    script.play(
        "2: leader 1 2 0\n"
            + "1: leader 2 1 0; entry 1 2 7\n"
            + "2: follower 2 1 0; entry 1 2 7\n"
            + "3: follower 2 1 0; entry 1 2 7\n"
            + "1: leader 2 1 "
            + commitIndex);
    String change = "1: entry 2 2 8; config 2 " + next;

    if (isViolation) {
      assertThatThrownBy(() -> script.play(change))
          .hasMessageContaining("before it had committed an entry of its term");
    } else {
      assertThatCode(() -> script.play(change)).doesNotThrowAnyException();
    }
  }

  @Test
  void comparesOnlyTheMajoritiesOfConfigurationsThatWereReportedInFull() {
    Set<Feature> features = Set.of(Feature.STATE, Feature.LOG, Feature.CONFIG_AT_APPEND);
    String script =
        "1: leader 1 1 0; entry 1 1 7; config 1%s; voters 1 2\n"
            + "2: entry 1 1 7\n"
            + "1: leader 1 1 1\n"
            + "1: leader 2 1 1\n"
            + "1: entry 2 2 8; config 2 3";

    assertThatCode(() -> new EventScript(features).play(script.formatted("")))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> new EventScript(features).play(script.formatted(" 1 2")))
        .hasMessageContaining("need not overlap");
  }

  @Test
  void aNewLeaderMayRestateAnInheritedConfiguration() {
    EventScript script =
        new EventScript(
            Set.of(Feature.STATE, Feature.LOG, Feature.CONFIG_AT_APPEND), Waivers.NONE, 4, 4);
    script.play("1: leader 1 1 0; entry 1 1 7; config 1 1 2 3\n2: entry 1 1 7; voters 1 2 3");

    assertThatCode(() -> script.play("2: leader 2 2 0; entry 2 2 8; config 2 1 2 3"))
        .doesNotThrowAnyException();
  }

  @Test
  void judgesRecoveredCommitIndexByTheVotersAtTheCrash() {
    String restart = "1: crash\n1: entry 1 1 7; voters 1 2 3; follower 1 1 1";

    assertThatCode(() -> new EventScript().play(APPENDED + "1: voters 1\n" + restart))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> new EventScript().play(APPENDED + restart))
        .hasMessageContaining("not on a majority");
  }

  @Test
  void doesNotRecountTheVotesOfAResumedTerm() {
    String restart = ELECTED + "1: voters 1 3\n1: crash\n1: voters 1 3; ";

    assertThatCode(() -> new EventScript().play(restart + "leader 1 1 0"))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> new EventScript().play(restart + "leader 2 1 0"))
        .hasMessageContaining("not a majority");
  }

  @Test
  void allowsTruncationOnlyForASnapshotThatSupersedesTheLog() {
    String behind =
        COMMITTED
            + "1: entry 2 1 8; durable 2 1\n3: entry 1 1 7; entry 2 1 8; durable 2 1\n"
            + "1: leader 1 1 2\n2: snapshot-offered 1 1 %d 1\n2: truncate 1\n2: snapshot 2 1";

    assertThatCode(() -> new EventScript().play(behind.formatted(2))).doesNotThrowAnyException();
    assertThatThrownBy(() -> new EventScript().play(behind.formatted(1)))
        .hasMessageContaining("Log Durability");
  }

  @Test
  void syncOfAReplacedEntryCoversItsPredecessorsButNotItsReplacement() {
    String synced =
        APPENDED
            + """
            1: entry 2 1 8
            2: entry 1 1 7; entry 2 1 8
            3: entry 1 1 7; durable 1 1; candidate 2 3 0
            2: follower 2 3 0; grant 3 2
            3: leader 2 3 0; entry 2 2 9
            2: entry 2 2 9; durable 2 1
            """;

    assertThatCode(() -> new EventScript().play(synced + "2: ack 3 2 1"))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> new EventScript().play(synced + "2: ack 3 2 2"))
        .hasMessageContaining("has stored only the entries up to 1");
  }

  @Test
  void allowsTheLossOfUnsyncedSnapshotsButNotOfTheEntriesBeforeThem() {
    String crashed =
        COMMITTED
            + """
            1: entry 2 1 8; entry 3 1 9; durable 3 1
            3: entry 1 1 7; entry 2 1 8; entry 3 1 9; durable 3 1
            1: leader 1 1 3
            2: snapshot-offered 1 1 2 1; snapshot 2 1
            2: snapshot-offered 1 1 3 1; snapshot 3 1
            2: crash
            """;

    assertThatCode(() -> new EventScript().play(crashed + "2: entry 1 1 7; follower 1 1 0"))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> new EventScript().play(crashed + "2: follower 1 1 0"))
        .hasMessageContaining("acknowledged entry 1 (term 1)");
  }

  @Test
  void allowsAnotherLeaderInATermThatASoleVoterLedOnlyInMemory() {
    assertThatCode(() -> leadAgain("crash", "follower 0 0 0", "grant 2 1"))
        .doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({
    "crash, follower 1 0 0, grant 2 1, both led term 1",
    "crash, entry 1 1 7; follower 0 0 0, grant 2 1, both led term 1",
    "heartbeat 2 1; crash, follower 0 0 0, grant 2 1, sent messages in term 1",
    "durable 1 1; leader 1 1 1; crash, follower 0 0 0, grant 2 1, which is committed",
    "crash, follower 0 0 0, grant-prevote 2 1, not a majority"
  })
  void aLostTermExcusesNothingElse(String crash, String recovery, String vote, String evidence) {
    assertThatThrownBy(() -> leadAgain(crash, recovery, vote)).hasMessageContaining(evidence);
  }

  private static void leadAgain(String crash, String recovery, String vote) {
    String script =
        """
        1: voters 1
        1: leader 1 1 0; entry 1 1 7; %s
        1: %s
        1: follower 1 2 0; %s
        2: leader 1 2 0; entry 1 1 8
        """;
    new EventScript().play(script.formatted(crash, recovery, vote));
  }

  @Test
  void termMayBeLostIfItHasOnlyRejectedAnEarlierLeader() {
    new EventScript().play(APPENDED + "3: candidate 2 3 0; reject 1 2; crash\n3: follower 0 0 0");
  }

  @ParameterizedTest
  @CsvSource({"reject 1 1", "ack 1 1 0"})
  void termMustSurviveAnyResponseToItsLeader(String response) {
    String script =
        APPENDED + "3: follower 1 0 0; %s; crash\n3: follower 0 0 0".formatted(response);

    assertThatThrownBy(() -> new EventScript().play(script))
        .hasMessageContaining("sent messages in term 1");
  }

  @Test
  void judgesAQueuedVoteRequestByTheTruncatedLog() {
    voteAfter("truncate 1");
  }

  @ParameterizedTest
  @CsvSource({"truncate 2", "follower 3 3 0; follower 4 0 0; truncate 1"})
  void partialOrLaterTruncationDoesNotExcuseAVote(String events) {
    assertThatThrownBy(() -> voteAfter(events)).hasMessageContaining("voted in term 3 for n3");
  }

  @Test
  void unsyncedSnapshotDoesNotExcuseAVote() {
    String script =
        """
        1: entry 2 1 8; durable 2 1
        3: follower 1 0 0; entry 1 1 7; entry 2 1 8; durable 2 1; ack 1 1 2
        1: leader 1 1 2
        2: vote-requested 3 2 0 0; snapshot 2 1; grant 3 2
        """;

    assertThatThrownBy(() -> new EventScript().play(REPLICATED + script))
        .hasMessageContaining("voted in term 2 for n3");
  }

  private static void voteAfter(String events) {
    String script =
        """
        1: entry 2 1 8
        2: entry 1 1 7; entry 2 1 8; durable 2 1; follower 2 0 0
        2: vote-requested 3 3 0 0
        2: %s; grant 3 3
        """;
    new EventScript().play(APPENDED + script.formatted(events));
  }

  @Test
  void judgesARemovalByTheTermOfItsAcknowledgment() {
    // n1 commits entry 1 in term 3, without n2. Then n2 gets another entry 1 from term 2.
    String script =
        REPLICATED
            + "2: follower 2 3 0; grant 3 2\n3: leader 2 3 0; entry 1 2 8\n"
            + "3: follower 3 1 0; grant 1 3\n1: leader 3 1 0; entry 2 3 9; durable 2 3\n"
            + "3: entry 1 1 7; entry 2 3 9; durable 2 3\n1: leader 3 1 2\n"
            + "2: entry 1 2 8; durable 1 2; ";

    assertThatCode(() -> new EventScript().play(script + "ack 3 2 1; follower 3 0 0"))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> new EventScript().play(script + "follower 3 0 0; ack 3 2 1"))
        .hasMessageContaining("which is committed, and removed it");
    assertThatThrownBy(() -> new EventScript().play(script + "ack 3 2 0; follower 3 0 0"))
        .hasMessageContaining("which is committed, and removed it");
  }

  @Test
  void everyInvariantHasAViolation() {
    assertThat(
            Stream.of(
                    clusterViolations(),
                    membershipViolations(),
                    nodeAndClientViolations(),
                    readAndSyncViolations())
                .flatMap(List::stream))
        .extracting(Violation::invariant)
        .contains(Invariant.values());
  }

  @ParameterizedTest
  @MethodSource({"legalReplication", "legalRecoveryAndElections", "legalReadsAndSyncs"})
  void legalBehaviorIsNotFlagged(String script) {
    assertThatCode(() -> new EventScript().play(script)).doesNotThrowAnyException();
  }

  @Test
  void allowsAChangeInTheStepThatCommitsThePreviousOne() {
    assertThatCode(() ->
            new EventScript()
                .play(
                    REPLICATED
                        + "1: config 1 1 2; voters 1 2\n1: entry 2 1 8; config 2 1; leader 1 1 1"))
        .doesNotThrowAnyException();
  }

  @Test
  void forgetsAConfigurationThatAResumedLeaderHasLost() {
    assertThatCode(() ->
            new EventScript()
                .play(
                    ELECTED
                        + "1: entry 1 1 7; config 1 1 2\n"
                        + "1: crash\n"
                        + "1: leader 1 1 0\n"
                        + "1: entry 1 1 8\n"
                        + "1: candidate 2 1 0"))
        .doesNotThrowAnyException();
  }

  @Test
  void allowsLeaseReadsUnlessReadIndexIsDeclared() {
    Set<Feature> features = EnumSet.complementOf(EnumSet.of(Feature.READ_INDEX, Feature.UNORDERED));

    assertThatCode(() -> new EventScript(features).play(ELECTED + "1: request 5; read 5"))
        .doesNotThrowAnyException();
  }

  @Test
  void checksVotesWithoutOtherStatesOrMessages() {
    EventScript script = new EventScript(EnumSet.of(Feature.VOTES, Feature.UNORDERED));
    script.play("2: grant 1 1; crash\n2: follower 1 1 0; crash");

    assertThatThrownBy(() -> script.play("2: follower 0 0 0"))
        .hasMessageContaining("n2 voted for n1 in term 1, but restarted in term 0");
  }

  @Test
  void oneOfTwoVotersRulesOutASuccessor() {
    assertThatCode(() ->
            new EventScript().play(ELECTED + "1: voters 1 2; heartbeat 2 1; request 5\n1: read 5"))
        .doesNotThrowAnyException();
  }

  @Test
  void candidateMayReportItsFirstEntryBeforeItsVictory() {
    String created = ELECTED + "3: candidate 2 3 0\n2: follower 2 3 0; grant 3 2\n3: entry 1 2 7\n";

    assertThatCode(() -> new EventScript().play(created + "3: leader 2 3 0"))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> new EventScript().play(created + "3: follower 3 0 0"))
        .hasMessageContaining("no leader created");
  }

  @Test
  void waiverExcusesOnlyItsOwnInvariant() {
    EventScript script =
        new EventScript(
            EnumSet.complementOf(EnumSet.of(Feature.FLEXIBLE, Feature.UNORDERED)),
            Waivers.parse(List.of("own-term-commitment")));

    script.play(REELECTED + "1: leader 2 1 1");

    assertThatThrownBy(() -> script.play("1: entry 2 2 8; durable 2 2; leader 2 1 2"))
        .hasMessageContaining("not on a majority");
    assertThatThrownBy(() -> Waivers.parse(List.of("election-safety")))
        .hasMessageContaining("can't be waived");
  }

  @Test
  void reelectedLeaderMayCompleteACommitOnlyIfItWasAcknowledgedInTime() {
    String receipt = "1: receive 2\n";
    String deposed = "1: follower 2 0 0\n";
    String commit = "2: follower 3 1 0; grant 1 3\n1: leader 3 1 0\n1: leader 3 1 1";

    assertThatCode(() -> new EventScript().play(REPLICATED + receipt + deposed + commit))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> new EventScript().play(REPLICATED + deposed + receipt + commit))
        .hasMessageContaining("counting its replicas");
  }

  @Test
  void deposedLeaderMayOnlyCompleteACommitThatWasDue() {
    String deposed = "1: follower 2 0 0\n";
    String commit = "1: follower 2 0 1";

    assertThatCode(() -> new EventScript().play(REPLICATED + deposed + commit))
        .doesNotThrowAnyException();
    assertThatThrownBy(() ->
            new EventScript().play(APPENDED + deposed + "2: entry 1 1 7; durable 1 1\n" + commit))
        .hasMessageContaining("does not lead");
    String reelected = "2: follower 3 1 0; grant 1 3\n1: leader 3 1 0\n";
    assertThatThrownBy(
            () -> new EventScript().play(REPLICATED + deposed + reelected + "1: leader 3 1 1"))
        .hasMessageContaining("counting its replicas");
  }
}
