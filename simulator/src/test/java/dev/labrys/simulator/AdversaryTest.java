package dev.labrys.simulator;

import static dev.labrys.simulator.ScriptedSystem.MILLI;
import static dev.labrys.simulator.ScriptedSystem.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Tactic;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class AdversaryTest {
  private final ScriptedSystem system = new ScriptedSystem(1, Feature.STATE, Feature.MEMBERS);

  private void use(Tactic.Kind... kinds) {
    system.cluster.setTactics(
        Stream.of(kinds).map(kind -> new Tactic(kind, SECOND, 1_000_000)).toList());
  }

  private void send(int from, int to, Summary.Kind kind, long term, String text) {
    system.emit(
        from, new Output.Send(to, ScriptedSystem.bytes(text), new Summary(kind, term, 0, 0, true)));
    system.run(2 * MILLI);
  }

  @Test
  void dropsTheAppendsOfADeposedLeaderUntilItIsHealed() {
    use(Tactic.Kind.SHORT_TERMS);
    send(1, 2, Summary.Kind.APPEND_REQUEST, 1, "early");
    system.run(2 * SECOND);
    send(1, 2, Summary.Kind.APPEND_REQUEST, 1, "deposed");
    send(3, 2, Summary.Kind.APPEND_REQUEST, 2, "successor");
    use();
    send(1, 2, Summary.Kind.APPEND_REQUEST, 1, "healed");

    assertThat(system.messages()).containsExactly("early", "successor", "healed");
  }

  @Test
  void holdsAReplyUntilItsReceiverIsElected() {
    use(Tactic.Kind.HELD_REPLIES);
    send(2, 1, Summary.Kind.APPEND_RESPONSE, 1, "ack");
    assertThat(system.messages()).isEmpty();

    system.emit(1, new Event.State(3, 1, Event.Role.LEADER, 0));
    system.run(2 * MILLI);

    assertThat(system.messages()).containsExactly("ack");
  }

  @Test
  void keepsALeaderFromADivergedFollowerUntilItCommits() {
    use(Tactic.Kind.LATE_FOLLOWERS);
    system.emit(2, new Event.Entry(1, 1, 0));
    system.emit(1, new Event.Entry(1, 2, 0), new Event.State(2, 1, Event.Role.LEADER, 0));
    send(1, 2, Summary.Kind.APPEND_REQUEST, 2, "early");
    system.emit(1, new Event.State(2, 1, Event.Role.LEADER, 1));
    send(1, 2, Summary.Kind.APPEND_REQUEST, 2, "late");

    assertThat(system.messages()).containsExactly("late");
  }

  @Test
  void keepsALeaderFromAnnouncingItsFirstCommit() {
    use(Tactic.Kind.HIDDEN_COMMITS);
    system.emit(1, new Event.Entry(1, 2, 0), new Event.State(2, 1, Event.Role.LEADER, 0));
    send(1, 2, Summary.Kind.APPEND_REQUEST, 2, "entry");
    system.emit(1, new Event.State(2, 1, Event.Role.LEADER, 1));
    send(1, 2, Summary.Kind.APPEND_REQUEST, 2, "commit");

    assertThat(system.messages()).containsExactly("entry");
  }

  @Test
  void repeatsTheLastAppendOfALeaderThatIsElectedAgain() {
    use(Tactic.Kind.OLD_APPENDS);
    send(1, 2, Summary.Kind.APPEND_REQUEST, 1, "first");
    send(1, 2, Summary.Kind.APPEND_REQUEST, 1, "last");
    send(3, 2, Summary.Kind.APPEND_REQUEST, 2, "other");
    send(1, 2, Summary.Kind.APPEND_REQUEST, 3, "new");

    assertThat(system.messages()).containsExactly("first", "last", "other", "last", "new");
  }

  @Test
  void deliversAHeldSnapshotRightBeforeTheNextEntries() {
    use(Tactic.Kind.SLOW_SNAPSHOTS);
    // Some snapshots are dropped.
    for (int i = 0; i < 3; i++) {
      send(1, 2, Summary.Kind.SNAPSHOT_REQUEST, 1, "snapshot");
    }
    send(1, 2, Summary.Kind.APPEND_REQUEST, 1, "heartbeat");
    system.emit(
        1,
        new Output.Send(
            2,
            ScriptedSystem.bytes("entries"),
            new Summary(Summary.Kind.APPEND_REQUEST, 1, 9, 1, false)));
    system.run(2 * MILLI);

    assertThat(system.messages()).startsWith("heartbeat").endsWith("snapshot", "entries");
  }

  @Test
  void holdsASnapshotUntilItsReceiverHasLaterEntries() {
    use(Tactic.Kind.LATE_REQUESTS);
    send(1, 2, Summary.Kind.SNAPSHOT_REQUEST, 1, "snapshot");
    system.run(SECOND);
    assertThat(system.messages()).isEmpty();
    for (int index = 1; index < 10; index++) {
      system.emit(
          2,
          new Output.Send(
              1,
              ScriptedSystem.bytes("ack"),
              new Summary(Summary.Kind.APPEND_RESPONSE, 1, index, 0, true)));
    }
    system.run(2 * MILLI);

    assertThat(system.messages()).containsOnlyOnce("snapshot");
  }

  @Test
  void letsOnlyADeposedLeaderReachAStaleFollower() {
    system.emit(1, new Event.State(1, 1, Event.Role.LEADER, 0));
    system.emit(2, new Event.State(1, 1, Event.Role.FOLLOWER, 0));
    use(Tactic.Kind.SHORT_TERMS, Tactic.Kind.STALE_FOLLOWERS);
    send(1, 2, Summary.Kind.APPEND_REQUEST, 1, "early");
    system.run(1_300 * MILLI);
    send(1, 2, Summary.Kind.APPEND_REQUEST, 1, "still leading");
    send(3, 2, Summary.Kind.APPEND_REQUEST, 2, "successor");
    system.emit(1, new Event.State(2, 0, Event.Role.FOLLOWER, 0));
    send(1, 2, Summary.Kind.APPEND_REQUEST, 1, "stepped down");

    assertThat(system.messages()).containsExactly("early", "stepped down");
  }

  @Test
  void withholdsTheRetryOfALostChangeUntilItsLeaderIsBack() throws IOException {
    system.emit(1, new Event.State(1, 1, Event.Role.LEADER, 0));
    use(Tactic.Kind.LOST_CHANGES);
    SortedSet<NodeId> voters = new TreeSet<>(List.of(NodeId.numbered(1), NodeId.numbered(2)));
    system.cluster.members(voters, new TreeSet<>());
    system.run(SECOND);
    send(1, 2, Summary.Kind.APPEND_REQUEST, 1, "cut off");
    system.run(2 * SECOND);
    send(1, 2, Summary.Kind.APPEND_REQUEST, 1, "back");
    system.cluster.members(voters, new TreeSet<>());
    assertThat(system.messages()).containsExactly("back");
    assertThat(system.received(Input.SetMembers.class)).hasSize(1);

    use();
    system.cluster.members(voters, new TreeSet<>());

    assertThat(system.received(Input.SetMembers.class)).hasSize(2);
  }

  @Test
  void restartsAVoterOnlyInAContestedTerm() {
    List<NodeId> restarted = new ArrayList<>();
    system.cluster.onTriggeredCrash(restarted::add);
    use(Tactic.Kind.VOTER_RESTARTS);
    send(1, 2, Summary.Kind.VOTE_REQUEST, 1, "");
    send(2, 1, Summary.Kind.VOTE_RESPONSE, 1, "");
    assertThat(restarted).isEmpty();

    send(3, 2, Summary.Kind.VOTE_REQUEST, 1, "");
    send(2, 1, Summary.Kind.VOTE_RESPONSE, 1, "");

    assertThat(restarted).containsExactly(NodeId.numbered(2));
    assertThat(system.received(Input.Start.class)).hasSize(4);
  }

  @Test
  void healingRestoresClocksAndDeliversWhatWasHeld() {
    use(Tactic.Kind.CHOSEN_CANDIDATES);
    send(1, 2, Summary.Kind.APPEND_REQUEST, 1, "append");
    assertThat(secondOnTheLeadersClock()).isGreaterThan(SECOND);
    use(Tactic.Kind.CHOSEN_CANDIDATES, Tactic.Kind.HELD_REPLIES);
    send(2, 1, Summary.Kind.APPEND_RESPONSE, 1, "ack");

    use();
    system.run(2 * MILLI);

    assertThat(system.messages()).containsExactly("append", "ack");
    assertThat(secondOnTheLeadersClock()).isEqualTo(SECOND);
  }

  private long secondOnTheLeadersClock() {
    long before = system.node(1).clock().nowNanos();
    system.run(SECOND);
    return system.node(1).clock().nowNanos() - before;
  }

  @Test
  void sendsARequestOnlyToALeaderThatIsAboutToStepDown() {
    system.emit(1, new Event.State(1, 1, Event.Role.LEADER, 0));
    use(Tactic.Kind.RACING_REQUESTS, Tactic.Kind.REQUESTS);
    send(2, 1, Summary.Kind.VOTE_REQUEST, 1, "same term");
    send(2, 3, Summary.Kind.VOTE_REQUEST, 2, "follower");
    assertThat(system.received(Input.Request.class)).isEmpty();

    send(2, 1, Summary.Kind.VOTE_REQUEST, 2, "later term");

    assertThat(system.received(Input.Request.class)).hasSize(1);
  }
}
