package dev.labrys.raft;

import static dev.labrys.raft.ServerUnderTest.N1;
import static dev.labrys.raft.ServerUnderTest.N2;
import static dev.labrys.raft.ServerUnderTest.N3;
import static dev.labrys.raft.ServerUnderTest.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.raft.Effect.Respond;
import dev.labrys.raft.Message.AppendAccepted;
import dev.labrys.raft.Message.AppendEntries;
import dev.labrys.raft.Message.AppendRejected;
import dev.labrys.raft.Message.Conflict;
import dev.labrys.raft.Response.RejectReason;
import dev.labrys.raft.Response.Rejected;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests flow control, and the handling of delayed, duplicated and reordered replies (thesis
/// §10.2).
final class FlowTest {

  /// Returns a leader of term 5 with the log 1,4, which is replicated on n2 and n3.
  private static ServerUnderTest leader(RaftOptions options) {
    ServerUnderTest n1 = ServerUnderTest.follower(options, 3, 4, "1,4");
    List<Effect> beats = n1.win();
    n1.acceptLast(N2, beats);
    n1.acceptLast(N3, beats);
    return n1;
  }

  private static List<AppendEntries> appends(List<Effect> effects, ServerId to) {
    return ServerUnderTest.messages(effects, to, AppendEntries.class);
  }

  /// The leader sends one message at a time until it knows where the logs diverge.
  @Test
  void leaderProbesWithOneMessage() {
    ServerUnderTest n1 = ServerUnderTest.leader(PLAIN, 3, 4, "1,4");

    assertThat(appends(n1.propose("x"), N2)).isEmpty();
    assertThat(appends(n1.propose("y"), N2)).isEmpty();
    List<Effect> answer = n1.receive(N2, new AppendAccepted(5, 1, 2));

    assertThat(appends(answer, N2))
        .singleElement()
        .satisfies(append -> assertThat(append.entries()).hasSize(2));
  }

  /// After probing, the leader sends without waiting for replies, up to a limit.
  @Test
  void leaderPipelinesUpToLimit() {
    ServerUnderTest n1 = leader(PLAIN.with("pipeline", "2"));

    assertThat(appends(n1.propose("a"), N2)).hasSize(1);
    List<Effect> second = n1.propose("b");
    assertThat(appends(second, N2)).hasSize(1);
    assertThat(appends(n1.propose("c"), N2)).isEmpty();
    assertThat(appends(n1.propose("d"), N2)).isEmpty();
    List<Effect> answer = n1.acceptLast(N2, second);

    assertThat(appends(answer, N2))
        .singleElement()
        .satisfies(append -> assertThat(append.entries()).hasSize(2));
  }

  /// Commands that arrive together share one message and one write.
  @Test
  void batchesConcurrentCommands() {
    ServerUnderTest n1 = leader(PLAIN);

    List<Effect> effects =
        n1.handle(
            new Input.Batch(
                List.of(
                    new Input.Proposed(n1.nextRequest(), Bytes.of("a")),
                    new Input.Proposed(n1.nextRequest(), Bytes.of("b")),
                    new Input.Proposed(n1.nextRequest(), Bytes.of("c")))));

    assertThat(appends(effects, N2))
        .singleElement()
        .satisfies(append -> assertThat(append.entries()).hasSize(3));
    assertThat(ServerUnderTest.only(effects, Effect.Persist.class))
        .singleElement()
        .satisfies(write -> assertThat(write.entries()).hasSize(3));
  }

  /// A leader that learns of a commit and of its successor in the same batch answers the client
  /// first.
  @Test
  void answersCommittedRequestBeforeSteppingDown() {
    ServerUnderTest n1 = leader(PLAIN);
    RequestId request = n1.nextRequest();
    List<Effect> sent = n1.handle(new Input.Proposed(request, Bytes.of("a")));
    AppendEntries append = appends(sent, N2).getFirst();

    List<Effect> effects =
        n1.handle(
            new Input.Batch(
                List.of(
                    new Input.Received(
                        N2, new AppendAccepted(5, append.round(), append.lastIndex())),
                    new Input.Received(
                        N3, new AppendAccepted(5, append.round(), append.lastIndex())),
                    new Input.Received(
                        N3, new AppendEntries(6, new LogPosition(9, 6), List.of(), 0, 1)))));

    assertThat(ServerUnderTest.only(effects, Effect.Apply.class))
        .extracting(Effect.Apply::request)
        .contains(request);
    assertThat(ServerUnderTest.only(effects, Respond.class)).isEmpty();
  }

  /// A reply to a later message also acknowledges the earlier ones.
  @Test
  void laterReplyCoversEarlierOnes() {
    ServerUnderTest n1 = leader(PLAIN);
    n1.propose("a");
    n1.propose("b");
    List<Effect> third = n1.propose("c");

    n1.acceptLast(N2, third);

    assertThat(n1.status().commitIndex()).isEqualTo(5);
  }

  @Test
  void reorderedReplyDoesNotUndoProgress() {
    ServerUnderTest n1 = leader(PLAIN);
    List<Effect> first = n1.propose("a");
    List<Effect> second = n1.propose("b");
    n1.acceptLast(N2, second);

    List<Effect> effects = n1.acceptLast(N2, first);
    List<Effect> third = n1.propose("c");

    assertThat(effects).isEmpty();
    assertThat(appends(third, N2).getLast().previous().index()).isEqualTo(4);
    assertThat(n1.status().commitIndex()).isEqualTo(4);
  }

  /// A duplicate reply counts as one replica, not two.
  @Test
  void countsDuplicateReplyOnce() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 5, 4, "1,4");
    List<Effect> beats = n1.win();
    for (int other = 2; other <= 5; other++) {
      n1.acceptLast(new ServerId(other), beats);
    }
    List<Effect> effects = n1.propose("x");

    n1.acceptLast(N2, effects);
    n1.acceptLast(N2, effects);

    assertThat(n1.status().commitIndex()).isZero();
  }

  /// The match index comes from the reply, not from the current length of the leader's log.
  @Test
  void replyAcknowledgesOnlyEntriesSent() {
    ServerUnderTest n1 = leader(PLAIN);
    List<Effect> first = n1.propose("a");
    n1.propose("b");

    n1.acceptLast(N2, first);

    assertThat(n1.status().commitIndex()).isEqualTo(3);
  }

  /// A delayed rejection of entries that have since been accepted has no effect.
  @Test
  void ignoresStaleRejection() {
    ServerUnderTest n1 = leader(PLAIN);
    List<Effect> effects = n1.propose("a");
    AppendEntries append = appends(effects, N2).getLast();
    n1.acceptLast(N2, effects);

    List<Effect> late =
        n1.receive(N2, new AppendRejected(5, append.round(), 2, new Conflict(0, 1, 0)));
    List<Effect> next = n1.propose("b");

    assertThat(late).isEmpty();
    assertThat(appends(next, N2).getLast().previous().index()).isEqualTo(3);
  }

  /// Whatever a rejection says, the next index neither falls below the match index nor advances.
  @Test
  void rejectionNeverBacksUpPastMatchIndex() {
    ServerUnderTest n1 = leader(PLAIN);
    n1.acceptLast(N2, n1.propose("a"));
    List<Effect> effects = n1.propose("b");
    AppendEntries append = appends(n1.propose("c"), N2).getLast();
    assertThat(effects).isNotEmpty();

    List<Effect> back =
        n1.receive(N2, new AppendRejected(5, append.round(), 4, new Conflict(9, 1, 99)));

    assertThat(appends(back, N2).getFirst().previous().index()).isBetween(3L, 4L);
  }

  /// If one pipelined message is lost, the rest are rejected. The leader backs up only once.
  @Test
  void resendsLostMessageOnce() {
    ServerUnderTest n1 = leader(PLAIN);
    n1.propose("lost");
    AppendEntries second = appends(n1.propose("b"), N2).getLast();
    AppendEntries third = appends(n1.propose("c"), N2).getLast();

    List<Effect> back =
        n1.receive(N2, new AppendRejected(5, second.round(), 3, new Conflict(0, 3, 2)));
    List<Effect> again =
        n1.receive(N2, new AppendRejected(5, third.round(), 4, new Conflict(0, 3, 2)));

    assertThat(appends(back, N2))
        .singleElement()
        .satisfies(append -> assertThat(append.previous().index()).isEqualTo(2))
        .satisfies(append -> assertThat(append.entries()).hasSize(3));
    assertThat(again).isEmpty();
  }

  @Test
  void ignoresReplyToUnsentMessage() {
    ServerUnderTest n1 = leader(PLAIN);
    n1.propose("x");
    Status before = n1.status();

    List<Effect> accepted = n1.receive(N2, new AppendAccepted(5, 1_000, 3));
    List<Effect> stranger = n1.receive(new ServerId(9), new AppendAccepted(5, 1, 3));

    assertThat(accepted).isEmpty();
    assertThat(stranger).isEmpty();
    assertThat(n1.status()).isEqualTo(before);
  }

  /// Entries also serve as a heartbeat.
  @Test
  void sendsNoHeartbeatAlongWithEntries() {
    ServerUnderTest n1 = leader(PLAIN);

    List<Effect> effects = n1.propose("x");

    assertThat(appends(effects, N2)).hasSize(1);
  }

  @Test
  void limitsEntriesPerMessage() {
    ServerUnderTest n1 = ServerUnderTest.leader(PLAIN.with("batch-entries", "2"), 3, 4, "1,4");
    for (String command : List.of("a", "b", "c", "d", "e")) {
      n1.propose(command);
    }

    List<Effect> effects = n1.receive(N2, new AppendAccepted(5, 1, 2));

    assertThat(appends(effects, N2))
        .extracting(append -> append.entries().size())
        .containsExactly(2, 2, 1);
  }

  /// Only a single entry may exceed the byte limit.
  @Test
  void limitsBytesPerMessage() {
    ServerUnderTest n1 = ServerUnderTest.leader(PLAIN.with("batch-bytes", "4"), 3, 4, "1,4");
    for (String command : List.of("12", "34", "5", "678901", "2")) {
      n1.propose(command);
    }

    List<Effect> effects = n1.receive(N2, new AppendAccepted(5, 1, 2));

    assertThat(appends(effects, N2))
        .extracting(append -> append.entries().size())
        .containsExactly(2, 1, 1, 1);
  }

  /// Requests beyond the limit are rejected without side effects.
  @Test
  void rejectsTooManyCommands() {
    ServerUnderTest n1 = leader(PLAIN.with("waiting-requests", "2"));
    n1.propose("a");
    List<Effect> second = n1.propose("b");

    List<Effect> effects = n1.propose("c");
    n1.acceptLast(N2, second);
    List<Effect> later = n1.propose("d");

    assertThat(effects)
        .containsExactly(new Respond(new RequestId(3), new Rejected(RejectReason.BUSY, N1)));
    assertThat(RejectReason.BUSY.isDefinite()).isTrue();
    assertThat(appends(later, N2)).hasSize(1);
    assertThat(n1.executed()).containsExactly("a1", "b4", "a", "b");
  }
}
