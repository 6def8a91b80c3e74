package dev.labrys.raft;

import dev.labrys.raft.Message.AppendAccepted;
import dev.labrys.raft.Message.Campaign;
import dev.labrys.raft.Message.VoteReply;
import dev.labrys.raft.Status.RoleName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Checks the safety properties of Figure 3, and the contract that the server relies on.
///
/// It is independent of the simulator's invariants, and remembers every entry, applied command and
/// vote.
final class SafetyMonitor {
  private final Map<Long, ServerId> leaderOfTerm = new HashMap<>();
  private final Map<LogPosition, Created> made = new HashMap<>();
  private final Map<Ballot, ServerId> votes = new HashMap<>();

  /// The entries that any server has applied, from index 1.
  private final List<Entry> committed = new ArrayList<>();

  /// An entry, and the term of its predecessor.
  private record Created(Entry entry, long termBefore) {}

  /// A voter and a term, which allow one vote.
  private record Ballot(ServerId voter, long term) {}

  private static void require(boolean isSo, String violated, @Nullable Object... details) {
    if (!isSo) {
      throw new AssertionError(violated + " " + Arrays.asList(details));
    }
  }

  List<Entry> committed() {
    return committed;
  }

  /// Checks the effects of a step.
  void stepped(TestServer server, List<Effect> effects, Status before) {
    Status after = server.status();
    require(after.term() >= before.term(), "the term never decreases", before, after);
    require(
        after.commitIndex() >= before.commitIndex(),
        "the commit index never decreases",
        before,
        after);
    require(
        after.lastApplied() <= after.commitIndex(), "only committed entries are applied", after);
    require(after.commitIndex() <= after.last().index(), "committed entries are in the log", after);
    require(
        after.term() > before.term()
            || before.votedFor().equals(ServerId.NONE)
            || before.votedFor().equals(after.votedFor()),
        "a vote does not change within a term",
        before,
        after);
    if (after.role() == RoleName.LEADER) {
      lead(server, before, after);
    }
    for (Effect effect : effects) {
      switch (effect) {
        case Effect.Persist write -> made(server, write);
        case Effect.Apply apply -> applied(server, apply.entry());
        case Effect.Restore restore -> restored(server, restore.snapshot());
        case Effect.SaveSnapshot save -> {
          restored(server, save.snapshot());
          checkSnapshotBoundary(server.replica().log());
        }
        default -> {}
      }
    }
  }

  private void lead(TestServer server, Status before, Status after) {
    ServerId known = leaderOfTerm.putIfAbsent(after.term(), server.id);
    require(known == null || known.equals(server.id), "Election Safety", known, server.id, after);
    LogView log = server.replica().log();
    if (before.role() == RoleName.LEADER) {
      require(
          after.last().index() >= before.last().index()
              && (before.last().index() < log.snapshot().index()
                  || log.termAt(before.last().index()) == before.last().term()),
          "Leader Append-Only",
          before,
          after);
    } else {
      for (Entry entry : committed) {
        require(has(log, entry.position()), "Leader Completeness", after, entry);
      }
    }
  }

  private static boolean has(LogView log, LogPosition position) {
    return position.index() <= log.last().index()
        && (position.index() < log.snapshot().index()
            || log.termAt(position.index()) == position.term());
  }

  private void made(TestServer server, Effect.Persist write) {
    if (write.entries().isEmpty()) {
      return;
    }
    long firstIndex = write.entries().getFirst().index();
    LogView log = server.replica().log();
    long termBefore = firstIndex - 1 >= log.snapshot().index() ? log.termAt(firstIndex - 1) : -1;
    for (Entry entry : write.entries()) {
      if (termBefore >= 0) {
        Created now = new Created(entry, termBefore);
        Created known = made.putIfAbsent(entry.position(), now);
        require(known == null || known.equals(now), "Log Matching", server.id, now, known);
      }
      require(entry.term() <= write.state().term(), "no entry is from a future term", write);
      termBefore = entry.term();
    }
  }

  private void applied(TestServer server, Entry entry) {
    int place = (int) entry.index() - 1;
    require(place <= committed.size(), "no entry is skipped", server.id, entry);
    if (place == committed.size()) {
      committed.add(entry);
    }
    require(
        committed.get(place).equals(entry),
        "State Machine Safety",
        server.id,
        entry,
        committed.get(place));
  }

  private void restored(TestServer server, Snapshot snapshot) {
    require(
        snapshot.last().index() <= committed.size(),
        "snapshots cover only committed entries",
        snapshot);
    List<String> commands = new ArrayList<>();
    for (Entry entry : committed.subList(0, (int) snapshot.last().index())) {
      if (entry.content() instanceof Content.Command command) {
        commands.add(command.bytes().text());
      }
    }
    require(
        snapshot.state().text().equals(String.join(",", commands)),
        "State Machine Safety",
        server.id,
        snapshot,
        commands);
  }

  /// Checks that the first entry after a snapshot was created after the snapshot's last entry.
  private void checkSnapshotBoundary(LogView log) {
    long next = log.snapshot().index() + 1;
    if (next <= log.last().index()) {
      Created known = made.get(log.at(next).position());
      require(
          known == null || known.termBefore() == log.snapshot().term(),
          "Log Matching",
          log.snapshot(),
          known);
    }
  }

  /// Checks that the state that a message depends on is already persisted.
  void said(TestServer server, ServerId to, Message message) {
    HardState state = server.disk().state();
    switch (message) {
      case VoteReply vote when vote.isGranted() && vote.campaign() != Campaign.PRE_VOTE -> {
        ServerId other = votes.putIfAbsent(new Ballot(server.id, vote.term()), to);
        require(other == null || other.equals(to), "one vote per term", server.id, vote, other);
        require(
            state.term() > vote.term()
                || (state.term() == vote.term() && state.votedFor().equals(to)),
            "a vote is persisted before it is granted",
            vote,
            state);
      }
      case AppendAccepted reply when state.term() == reply.term() ->
          require(
              server.disk().lastIndex() >= reply.matchIndex(),
              "entries are stored before they are accepted",
              server.id,
              reply,
              server.disk().lastIndex());
      default ->
          require(
              state.term() >= message.term() || isPreVote(message),
              "a term is persisted before it is sent",
              server.id,
              message,
              state);
    }
  }

  private static boolean isPreVote(Message message) {
    return message instanceof Message.RequestVote request
        && request.campaign() == Campaign.PRE_VOTE;
  }

  /// Checks that a majority of `servers` has persisted each applied entry.
  void appliedWithFixedMembers(List<TestServer> servers, Entry entry) {
    long copies = servers.stream().filter(server -> server.disk().has(entry)).count();
    require(copies > servers.size() / 2, "committed entries are on a majority", entry, copies);
  }

  /// Checks that a definitely rejected command is never applied.
  void definitelyRejected(String command) {
    for (Entry entry : committed) {
      require(
          !(entry.content() instanceof Content.Command done)
              || !Objects.equals(done.bytes().text(), command),
          "a rejected command was applied",
          command);
    }
  }
}
