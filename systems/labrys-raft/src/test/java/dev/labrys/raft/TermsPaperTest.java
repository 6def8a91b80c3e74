package dev.labrys.raft;

import static dev.labrys.raft.ServerUnderTest.N1;
import static dev.labrys.raft.ServerUnderTest.N2;
import static dev.labrys.raft.ServerUnderTest.N3;
import static dev.labrys.raft.ServerUnderTest.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.raft.Effect.Persist;
import dev.labrys.raft.Message.AppendAccepted;
import dev.labrys.raft.Message.AppendEntries;
import dev.labrys.raft.Message.AppendRejected;
import dev.labrys.raft.Message.Campaign;
import dev.labrys.raft.Message.Conflict;
import dev.labrys.raft.Message.InstallSnapshot;
import dev.labrys.raft.Message.ReadIndex;
import dev.labrys.raft.Message.ReadIndexReply;
import dev.labrys.raft.Message.RequestVote;
import dev.labrys.raft.Message.SnapshotReply;
import dev.labrys.raft.Message.TimeoutNow;
import dev.labrys.raft.Message.VoteReply;
import dev.labrys.raft.Status.RoleName;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests the handling of terms: §5.1 of the paper.
final class TermsPaperTest {

  /// One message of each kind in `term`.
  private static List<Message> every(long term) {
    return List.of(
        new RequestVote(term, new LogPosition(9, 9), Campaign.ELECTION),
        new VoteReply(term, term, Campaign.ELECTION, false),
        new AppendEntries(term, LogPosition.ZERO, List.of(), 0, 1),
        new AppendAccepted(term, 1, 0),
        new AppendRejected(term, 1, 5, new Conflict(0, 1, 0)),
        new InstallSnapshot(
            term, new LogPosition(3, 1), Configuration.ofVoters(3), 0, Bytes.of("a"), 2, 1),
        new SnapshotReply(term, new LogPosition(3, 1), 1, 1),
        new TimeoutNow(term),
        new ReadIndex(term, 1),
        new ReadIndexReply(term, 1, 0));
  }

  private static Stream<Message> laterMessages() {
    return every(7).stream();
  }

  /// Returns every kind of request, with an earlier term.
  private static Stream<Message> earlierRequests() {
    return every(2).stream().filter(message -> !isReply(message));
  }

  private static boolean isReply(Message message) {
    return message instanceof Message.VoteReply
        || message instanceof Message.AppendAccepted
        || message instanceof Message.AppendRejected
        || message instanceof Message.SnapshotReply
        || message instanceof Message.ReadIndexReply;
  }

  private static Stream<Message> earlierReplies() {
    return every(2).stream().filter(TermsPaperTest::isReply);
  }

  /// §5.1: a server that sees a later term updates its own.
  @ParameterizedTest
  @MethodSource("laterMessages")
  void followerAdoptsLaterTerm(Message message) {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 4, "1,4");

    n1.receive(N2, message);

    assertThat(n1.term()).isEqualTo(7);
    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
    assertThat(n1.stored().state().term()).isEqualTo(7);
  }

  /// §5.1: a candidate that discovers a later term immediately reverts to follower.
  @ParameterizedTest
  @MethodSource("laterMessages")
  void candidateRevertsToFollowerInLaterTerm(Message message) {
    ServerUnderTest n1 = ServerUnderTest.candidate(PLAIN, 3, 4, "1,4");

    n1.receive(N2, message);

    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
    assertThat(n1.term()).isEqualTo(7);
  }

  /// §5.1: a leader that discovers a later term immediately reverts to follower.
  @ParameterizedTest
  @MethodSource("laterMessages")
  void leaderRevertsToFollowerInLaterTerm(Message message) {
    ServerUnderTest n1 = ServerUnderTest.leader(PLAIN, 3, 4, "1,4");

    n1.receive(N2, message);

    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
    assertThat(n1.term()).isEqualTo(7);
  }

  /// §5.1: a request with a stale term is rejected. Any reply carries the current term (Figure 2),
  /// so that the sender can update itself.
  @ParameterizedTest
  @MethodSource("earlierRequests")
  void rejectsRequestWithStaleTerm(Message message) {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 4, "1,4");
    Status before = n1.status();
    PersistentState storedBefore = n1.stored();
    long timer = n1.timerInNanos();

    List<Effect> effects = n1.receive(N2, message);

    assertThat(n1.status()).isEqualTo(before);
    assertThat(n1.stored()).isEqualTo(storedBefore);
    assertThat(n1.timerInNanos()).isEqualTo(timer);
    assertThat(ServerUnderTest.messages(effects, N2)).allMatch(reply -> reply.term() == 4);
    assertThat(ServerUnderTest.messages(effects, N2))
        .doesNotHaveAnyElementsOfTypes(AppendAccepted.class)
        .noneMatch(reply -> reply instanceof VoteReply vote && vote.isGranted());
  }

  /// Figure 2, RequestVote 1 and AppendEntries 1; Figure 13, 1: reply immediately if the term is
  /// stale.
  @Test
  void repliesToStaleRequestWithCurrentTerm() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 4, "1,4");

    assertThat(n1.reply(N2, every(2).get(0)))
        .isEqualTo(new VoteReply(4, 2, Campaign.ELECTION, false));
    assertThat(n1.reply(N2, every(2).get(2)).term()).isEqualTo(4);
    assertThat(n1.reply(N2, every(2).get(5)).term()).isEqualTo(4);
  }

  @ParameterizedTest
  @MethodSource("earlierReplies")
  void leaderIgnoresRepliesWithStaleTerm(Message message) {
    ServerUnderTest n1 = ServerUnderTest.leader(PLAIN, 3, 4, "1,4");
    n1.propose("x");
    Status before = n1.status();

    List<Effect> effects = n1.receive(N2, message);

    assertThat(effects).isEmpty();
    assertThat(n1.status()).isEqualTo(before);
  }

  @ParameterizedTest
  @MethodSource("earlierReplies")
  void candidateIgnoresRepliesWithStaleTerm(Message message) {
    ServerUnderTest n1 = ServerUnderTest.candidate(PLAIN, 3, 4, "1,4");
    Status before = n1.status();

    List<Effect> effects = n1.receive(N2, message);

    assertThat(effects).isEmpty();
    assertThat(n1.status()).isEqualTo(before);
  }

  /// Figure 2, persistent state: the term is on stable storage before the server replies.
  @ParameterizedTest
  @MethodSource("laterMessages")
  void persistsTermBeforeSendingMessages(Message message) {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 4, "1,4");

    List<Effect> before = n1.handleWithSlowDisk(new Input.Received(N2, message));
    List<Effect> after = n1.completeWrites();

    assertThat(ServerUnderTest.messages(before, N2)).isEmpty();
    assertThat(after.getFirst()).isInstanceOf(Persist.class);
    assertThat(((Persist) after.getFirst()).state().term()).isEqualTo(7);
  }

  /// Figure 2: a vote applies to one term.
  @Test
  void resetsVoteInLaterTerm() {
    ServerUnderTest n1 = ServerUnderTest.candidate(PLAIN, 3, 4, "1,4");
    assertThat(n1.status().votedFor()).isEqualTo(N1);

    n1.receive(N3, new AppendEntries(6, LogPosition.ZERO, List.of(), 0, 1));

    assertThat(n1.stored().state()).isEqualTo(new HardState(6, ServerId.NONE));
  }

  /// §5.1: terms increase monotonically, even across restarts.
  @Test
  void termSurvivesCrash() {
    ServerUnderTest n1 = ServerUnderTest.candidate(PLAIN, 3, 4, "1,4");

    n1.restart();

    assertThat(n1.status().term()).isEqualTo(5);
    assertThat(n1.status().votedFor()).isEqualTo(N1);
    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
  }
}
