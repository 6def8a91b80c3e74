package dev.labrys.raft;

import static dev.labrys.raft.ServerUnderTest.N2;
import static dev.labrys.raft.ServerUnderTest.N3;
import static dev.labrys.raft.ServerUnderTest.N4;
import static dev.labrys.raft.ServerUnderTest.N5;
import static dev.labrys.raft.ServerUnderTest.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.raft.Effect.Apply;
import dev.labrys.raft.Effect.Persist;
import dev.labrys.raft.Message.AppendAccepted;
import dev.labrys.raft.Message.AppendEntries;
import dev.labrys.raft.Message.AppendRejected;
import dev.labrys.raft.Message.Conflict;
import dev.labrys.raft.Status.RoleName;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests §5.3 of the paper, and the follower's replication rules of Figure 2.
final class ReplicationPaperTest {

  private static AppendEntries append(
      long term, LogPosition previous, String terms, long commitIndex) {
    return new AppendEntries(term, previous, after(previous.index(), terms), commitIndex, 7);
  }

  /// Entries after `index`, one for each of `terms`.
  private static List<Entry> after(long index, String terms) {
    List<Entry> entries = new ArrayList<>();
    if (!terms.isEmpty()) {
      for (String term : terms.split(",", -1)) {
        entries.add(Logs.entry(index + entries.size() + 1, Long.parseLong(term)));
      }
    }
    return entries;
  }

  /// §5.3: a follower rejects entries unless its log has the previous entry with the same index and
  /// term. The rejection describes the conflict.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // log | previous index and term | the conflict: term, first index of it, last index
        "1,1     | 3 | 1 | 0 | 3 | 2",
        "1,1     | 9 | 4 | 0 | 3 | 2",
        "''      | 1 | 1 | 0 | 1 | 0",
        "1,1,2   | 3 | 3 | 2 | 3 | 3",
        "1,2,2,2 | 4 | 3 | 2 | 2 | 4",
        "1,2,2,2 | 3 | 3 | 2 | 2 | 4",
        "4,4     | 1 | 3 | 4 | 1 | 2",
      })
  void rejectsEntriesIfPreviousEntryDoesNotMatch(
      String log, long index, long term, long conflictTerm, long first, long last) {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 5, log);
    PersistentState before = n1.stored();

    Message reply = n1.reply(N2, append(5, new LogPosition(index, term), "5", 0));

    assertThat(reply)
        .isEqualTo(new AppendRejected(5, 7, index, new Conflict(conflictTerm, first, last)));
    assertThat(n1.terms()).isEqualTo(log);
    assertThat(n1.stored()).isEqualTo(before);
  }

  /// Figure 2, AppendEntries 3 and 4: a conflicting entry and all that follow it are deleted, and
  /// new entries are appended.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // log | previous index and term | entries | resulting log
        "''        | 0 | 0 | 1,1     | 1,1",
        "1,1       | 2 | 1 | 5       | 1,1,5",
        "1,1,2     | 2 | 1 | 5       | 1,1,5",
        "1,1,2,2,2 | 2 | 1 | 5       | 1,1,5",
        "1,1,2,2,2 | 2 | 1 | 2,3     | 1,1,2,3",
        "1,1,2,2,2 | 2 | 1 | 2,2,2,3 | 1,1,2,2,2,3",
        "2,2       | 0 | 0 | 1,1,1   | 1,1,1",
        "4,4,4     | 0 | 0 | 1       | 1",
      })
  void replacesConflictingEntries(String log, long index, long term, String entries, String after) {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 5, log);

    Message reply = n1.reply(N2, append(5, new LogPosition(index, term), entries, 0));

    assertThat(reply).isInstanceOf(AppendAccepted.class);
    assertThat(n1.terms()).isEqualTo(after);
    assertThat(n1.stored().entries()).isEqualTo(Logs.ofTerms(after));
  }

  /// Figure 2: only a conflict truncates the log. A delayed message must not remove entries from a
  /// later one.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"0 | 0 | 1,1", "0 | 0 | ''", "2 | 1 | 5", "1 | 1 | 1,5", "2 | 1 | ''"})
  void delayedMessageDoesNotTruncateLog(long index, long term, String entries) {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 5, "1,1,5,5");

    List<Effect> effects = n1.receive(N2, append(5, new LogPosition(index, term), entries, 0));

    assertThat(n1.terms()).isEqualTo("1,1,5,5");
    assertThat(ServerUnderTest.only(effects, Persist.class)).isEmpty();
  }

  /// The follower acknowledges only the prefix that the message has verified, not its whole log.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"0 | 0 | '' | 0", "1 | 1 | '' | 1", "1 | 1 | 1 | 2", "2 | 1 | 5,5 | 4"})
  void acknowledgesOnlyEntriesSent(long index, long term, String entries, long match) {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 5, "1,1,2,2,2");

    Message reply = n1.reply(N2, append(5, new LogPosition(index, term), entries, 0));

    assertThat(reply).isEqualTo(new AppendAccepted(5, 7, match));
  }

  /// Figure 2, persistent state: entries are on stable storage before they are acknowledged.
  @Test
  void persistsEntriesBeforeAcknowledging() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 5, "1,1");
    AppendEntries append = append(5, new LogPosition(2, 1), "5", 0);

    List<Effect> before = n1.handleWithSlowDisk(new Input.Received(N2, append));
    List<Effect> after = n1.completeWrites();

    assertThat(ServerUnderTest.messages(before, N2)).isEmpty();
    assertThat(after)
        .startsWith(
            new Persist(new HardState(5, ServerId.NONE), List.of(Logs.entry(3, 5))),
            new Effect.Send(N2, new AppendAccepted(5, 7, 3)));
  }

  /// A duplicate that arrives while the original is being written must also wait for the write.
  @Test
  void doesNotAcknowledgeDuplicateBeforePersisting() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 5, "1,1");
    AppendEntries append = append(5, new LogPosition(2, 1), "5", 0);
    n1.handleWithSlowDisk(new Input.Received(N2, append));

    List<Effect> before = n1.handleWithSlowDisk(new Input.Received(N2, append));
    List<Effect> after = n1.completeWrites();

    assertThat(before).isEmpty();
    assertThat(ServerUnderTest.messages(after, N2))
        .hasSize(2)
        .containsOnly(new AppendAccepted(5, 7, 3));
  }

  /// §5.5: RPCs are idempotent. Entries that are already in the log are ignored.
  @Test
  void appendEntriesIsIdempotent() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 5, "1,1");
    AppendEntries append = append(5, new LogPosition(2, 1), "5,5", 3);
    Message first = n1.reply(N2, append);
    Status before = n1.status();

    List<Effect> again = n1.receive(N2, append);

    assertThat(again).containsExactly(new Effect.Send(N2, first));
    assertThat(n1.status()).isEqualTo(before);
  }

  /// Figure 2, AppendEntries 5: the commit index becomes the minimum of the leader's commit index
  /// and the index of the last new entry.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // previous index and term | entries | leader's commit index | follower's
        "2 | 1 | 5,5 | 0 | 0",
        "2 | 1 | 5,5 | 3 | 3",
        "2 | 1 | 5,5 | 4 | 4",
        "2 | 1 | 5,5 | 9 | 4",
        "2 | 1 | ''  | 9 | 2",
        "1 | 1 | ''  | 9 | 1",
        "0 | 0 | ''  | 9 | 0",
      })
  void commitsOnlyMatchingEntries(
      long index, long term, String entries, long leaderCommit, long commit) {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 5, "1,1,2,2,2");

    n1.receive(N2, append(5, new LogPosition(index, term), entries, leaderCommit));

    assertThat(n1.status().commitIndex()).isEqualTo(commit);
    assertThat(n1.status().lastApplied()).isEqualTo(commit);
  }

  /// A rejected message commits nothing, since the logs may differ.
  @Test
  void rejectedMessageCommitsNothing() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 5, "1,1,2,2,2");

    n1.receive(N2, append(5, new LogPosition(5, 4), "", 5));

    assertThat(n1.status().commitIndex()).isZero();
  }

  /// Figure 2: the commit index increases monotonically.
  @Test
  void commitIndexNeverDecreases() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 5, "1,1,5");
    n1.receive(N2, append(5, new LogPosition(3, 5), "", 3));

    n1.receive(N2, append(5, new LogPosition(1, 1), "", 1));

    assertThat(n1.status().commitIndex()).isEqualTo(3);
  }

  /// §5.3: a follower applies committed entries in log order, once they are persisted.
  @Test
  void appliesCommittedEntriesInOrder() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 5, "1,1");

    List<Effect> effects = n1.receive(N2, append(5, new LogPosition(2, 1), "5,5", 3));

    assertThat(ServerUnderTest.only(effects, Apply.class))
        .containsExactly(
            new Apply(Logs.entry(1, 1), RequestId.NONE),
            new Apply(Logs.entry(2, 1), RequestId.NONE),
            new Apply(Logs.entry(3, 5), RequestId.NONE));
    assertThat(effects.getFirst()).isInstanceOf(Persist.class);
    assertThat(n1.executed()).containsExactly("a1", "b1", "c5");
  }

  /// Figure 2: the commit index and the last applied index are volatile. A restarted server learns
  /// them from the leader.
  @Test
  void startsWithNothingCommitted() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 5, "1,1,5");
    n1.receive(N2, append(5, new LogPosition(3, 5), "", 3));

    n1.restart();

    assertThat(n1.status().commitIndex()).isZero();
    assertThat(n1.executed()).isEmpty();
    assertThat(n1.terms()).isEqualTo("1,1,5");
    n1.receive(N2, append(5, new LogPosition(3, 5), "", 3));
    assertThat(n1.executed()).containsExactly("a1", "b1", "c5");
  }

  /// Truncated entries do not reappear after a restart.
  @Test
  void deletedEntriesStayDeleted() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 5, "1,1,2,2,2");
    n1.receive(N2, append(5, new LogPosition(2, 1), "5", 0));

    n1.restart();

    assertThat(n1.terms()).isEqualTo("1,1,5");
  }

  /// §5.3, Figure 7: each of these logs converges to the leader's, with at most one rejection per
  /// conflicting term, and one more if the log is too short.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // follower's log | max rejections
        "1,1,1,4,4,5,5,6,6             | 1", // (a)
        "1,1,1,4                       | 1", // (b)
        "1,1,1,4,4,5,5,6,6,6,6         | 0", // (c)
        "1,1,1,4,4,5,5,6,6,6,7,7       | 0", // (d)
        "1,1,1,4,4,4,4                 | 2", // (e)
        "1,1,1,2,2,2,3,3,3,3,3         | 3", // (f)
        "''                            | 1", // an empty disk
      })
  void convergesFromEveryLogOfFigure7(String followers, int maxRefusals) {
    ServerUnderTest leader = ServerUnderTest.leader(PLAIN, 3, 7, "1,1,1,4,4,5,5,6,6,6");
    List<Effect> effects = leader.propose("x");
    ServerUnderTest follower = ServerUnderTest.follower(PLAIN, 3, 7, followers);
    int refusals = -1;

    // The follower is n2 to the leader; the leader is n2 to the follower.
    Message reply = null;
    for (int messages = 0; messages < 20 && !(reply instanceof AppendAccepted); messages++) {
      List<AppendEntries> sent = ServerUnderTest.messages(effects, N2, AppendEntries.class);
      if (sent.isEmpty()) {
        effects = leader.advance(PLAIN.heartbeatNanos());
      } else {
        reply = follower.reply(N2, sent.getLast());
        refusals++;
        effects = leader.receive(N2, reply);
      }
    }
    for (AppendEntries rest : ServerUnderTest.messages(effects, N2, AppendEntries.class)) {
      follower.receive(N2, rest);
    }

    assertThat(follower.terms()).isEqualTo("1,1,1,4,4,5,5,6,6,6,8");
    assertThat(refusals).isLessThanOrEqualTo(maxRefusals);
  }

  /// §5.4.1: entries that a follower knows to be committed are never replaced, regardless of the
  /// sender.
  @Test
  void committedEntriesAreNotOverwritten() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 3, 5, "1,1,5");
    n1.receive(N2, append(5, new LogPosition(3, 5), "", 3));

    List<Effect> effects = new ArrayList<>();
    try {
      effects.addAll(n1.receive(N3, append(6, new LogPosition(1, 1), "6", 0)));
    } catch (IllegalStateException refusal) {
      assertThat(refusal).hasMessageContaining("committed");
    }

    assertThat(ServerUnderTest.only(effects, Persist.class))
        .allMatch(write -> write.entries().isEmpty());
    assertThat(n1.stored().entries()).isEqualTo(Logs.ofTerms("1,1,5"));
  }

  @Test
  void ignoresRepliesMeantForLeader() {
    ServerUnderTest n1 = ServerUnderTest.follower(PLAIN, 5, 5, "1,1,5");
    Status before = n1.status();

    for (ServerId other : List.of(N2, N3, N4, N5)) {
      assertThat(n1.receive(other, new AppendAccepted(5, 1, 3))).isEmpty();
      assertThat(n1.receive(other, new AppendRejected(5, 1, 3, new Conflict(0, 1, 0)))).isEmpty();
    }

    assertThat(n1.status()).isEqualTo(before);
    assertThat(n1.role()).isEqualTo(RoleName.FOLLOWER);
  }
}
