import dev.labrys.sdk.node.Event;
import io.microraft.Ordered;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftNodeStatus;
import io.microraft.RaftRole;
import io.microraft.exception.CannotReplicateException;
import io.microraft.exception.MismatchingRaftGroupMembersCommitIndexException;
import io.microraft.exception.NotLeaderException;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.state.RaftState;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.log.BaseLogEntry;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.report.RaftGroupMembers;
import io.microraft.report.RaftNodeReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/// Checks the values that MicroRaft passes to its store, its state machine and its callers. It
/// keeps a copy of the store, with the deletions that the journal ignores, and has no effect on a
/// run until it reports a violation.
final class Contract {
  private final Reporter out;
  private final NavigableMap<Long, LogEntry> entries = new TreeMap<>();
  private final NavigableMap<Long, Members> configurations = new TreeMap<>();
  private final NavigableMap<Long, Map<Integer, Position>> chunks = new TreeMap<>();
  private final List<Runnable> deferred = new ArrayList<>();
  private HardState hardState = new HardState(0, 0);
  private boolean isVoting;
  private long completeSnapshot;
  private long flushedSnapshot;
  private long applied;
  private Execution execution = new Execution(0, null, null);
  private Status reported;
  private RaftNode node;
  private RaftState raft;

  private record HardState(int term, int vote) {
    @Override
    public String toString() {
      return "term %d with %s".formatted(term, vote == 0 ? "no vote" : "a vote for n" + vote);
    }
  }

  private record Position(long index, int term, Members members) {
    @Override
    public String toString() {
      return "entry %d of term %d with %s".formatted(index, term, members);
    }
  }

  private record Execution(long index, Object operation, Object result) {}

  private record Status(
      RaftNodeStatus status, RaftRole role, int term, int leader, Members members) {
    @Override
    public String toString() {
      return "%s %s in term %d, with %s and %s"
          .formatted(status, role, term, leader == 0 ? "no leader" : "leader n" + leader, members);
    }
  }

  private record Members(long index, List<Integer> all, List<Integer> voters) {
    static Members of(RaftGroupMembers group) {
      return of(group.getLogIndex(), group.getMembers(), group.getVotingMembers());
    }

    static Members of(RaftGroupMembersView view) {
      return of(view.getLogIndex(), view.getMembers(), view.getVotingMembers());
    }

    static Members of(long index, Collection<RaftEndpoint> all, Collection<RaftEndpoint> voters) {
      return new Members(index, Reporter.numbers(all), Reporter.numbers(voters));
    }

    @Override
    public String toString() {
      return "members %s (voters %s) from entry %d".formatted(all, voters, index);
    }
  }

  Contract(Reporter out) {
    this.out = out;
  }

  void watch(RaftNodeImpl built) {
    node = built;
    raft = built.state();
  }

  /// Compares the node with its store and its last report. They may differ only within a task.
  void afterTask() {
    deferred.forEach(Runnable::run);
    deferred.clear();
    if (node.getStatus() == RaftNodeStatus.TERMINATED) {
      return;
    }
    checkHardState();
    expect("Hard State", "stored voting flag", isVoting, raft.role() != RaftRole.LEARNER);
    SnapshotEntry snapshot = raft.log().snapshotEntry();
    if (snapshot.getIndex() > 0) {
      Position position =
          new Position(
              snapshot.getIndex(), snapshot.getTerm(), Members.of(snapshot.getGroupMembersView()));
      expect(
          "Stored Snapshot",
          "stored chunks",
          List.copyOf(chunks.getOrDefault(snapshot.getIndex(), Map.of()).values()),
          Collections.nCopies(snapshot.getSnapshotChunkCount(), position));
    }
    BaseLogEntry last =
        entries.higherKey(snapshot.getIndex()) == null ? snapshot : entries.lastEntry().getValue();
    expect(
        "Stored Log",
        "last stored index and term",
        List.of(last.getIndex(), last.getTerm()),
        List.of(raft.log().lastLogOrSnapshotIndex(), raft.log().lastLogOrSnapshotTerm()));
    Members effective = Members.of(node.getEffectiveMembers());
    expect("Group Members", "effective members", effective, membersAt(last.getIndex()));
    expect(
        "Group Members",
        "committed members",
        Members.of(node.getCommittedMembers()),
        membersAt(applied));
    int leader = Reporter.number(raft.leader());
    expect(
        "Node Report",
        "last report",
        reported,
        new Status(node.getStatus(), raft.role(), raft.term(), leader, effective));
  }

  /// Checks that the term and the vote are stored, as they must be before each message.
  void checkHardState() {
    expect(
        "Hard State",
        "stored term and vote",
        hardState,
        new HardState(raft.term(), Reporter.number(raft.votedEndpoint())));
  }

  /// Adds a record of the journal, new or recovered, to the copy of the store.
  void stored(Object record) {
    switch (record) {
      case RaftEndpointPersistentState state -> isVoting = state.isVoting();
      case RaftGroupMembersView view -> configurations.put(0L, Members.of(view));
      case RaftTermPersistentState state ->
          hardState = new HardState(state.getTerm(), Reporter.number(state.getVotedFor()));
      case LogEntry entry -> {
        entries.put(entry.getIndex(), entry);
        if (entry.getOperation() instanceof UpdateRaftGroupMembersOp change) {
          configurations.put(
              entry.getIndex(),
              Members.of(entry.getIndex(), change.getMembers(), change.getVotingMembers()));
        }
      }
      case Journal.Truncation(long index) -> {
        entries.tailMap(index).clear();
        configurations.tailMap(index).clear();
      }
      case SnapshotChunk chunk -> storedChunk(chunk);
      default -> throw new IllegalStateException("unknown record: " + record);
    }
  }

  private void storedChunk(SnapshotChunk chunk) {
    long index = chunk.getIndex();
    Position position =
        new Position(index, chunk.getTerm(), Members.of(chunk.getGroupMembersView()));
    // Only the node's own snapshots can be compared with its log.
    if (index == applied && entries.containsKey(index)) {
      expect(
          "Stored Snapshot",
          "new snapshot",
          position,
          new Position(index, entries.get(index).getTerm(), membersAt(index)));
    }
    Map<Integer, Position> parts = chunks.computeIfAbsent(index, _ -> new TreeMap<>());
    parts.put(chunk.getSnapshotChunkIndex(), position);
    if (parts.size() == chunk.getSnapshotChunkCount()) {
      completeSnapshot = Math.max(completeSnapshot, index);
    }
  }

  void flushed() {
    flushedSnapshot = completeSnapshot;
  }

  void deletedEntriesUntil(long index) {
    if (index > flushedSnapshot) {
      fail(
          "Stored Log",
          "deletes the entries up to %d, but has flushed a snapshot only up to %d"
              .formatted(index, flushedSnapshot));
    }
  }

  void deletedChunks(long index) {
    chunks.remove(index);
  }

  void applied(long index, Object operation, Object result) {
    Object stored = entries.containsKey(index) ? entries.get(index).getOperation() : null;
    expect("State Machine Safety", "operation of entry " + index, operation, stored);
    applied = index;
    execution = new Execution(index, operation, result);
  }

  /// The library applies a configuration itself, and passes only its index to the state machine.
  void appliedConfiguration(long index) {
    applied(index, raft.log().getLogEntry(index).getOperation(), membersAt(index));
  }

  void queried(long index, Object query, Object result) {
    expect("Read Index", "commit index of a query", index, applied);
    execution = new Execution(index, query, result);
  }

  void takingSnapshot(long index) {
    expect("Stored Snapshot", "index of a new snapshot", index, applied);
  }

  void restored(long index) {
    applied = index;
    configurations.put(index, Members.of(raft.log().snapshotEntry().getGroupMembersView()));
  }

  /// Checks the outcome of a call whose operation satisfies `isOwn`. A success must describe the
  /// execution that has just ended, and a rejected operation must not be in the log after the task.
  <T> CompletableFuture<Ordered<T>> checked(
      String property, CompletableFuture<Ordered<T>> future, Predicate<Object> isOwn) {
    long end = raft.log().lastLogOrSnapshotIndex();
    future.whenComplete((done, failure) -> {
      if (failure == null) {
        if (!isOwn.test(execution.operation())) {
          fail(property, "completes a call after another operation: " + execution.operation());
        }
        Object result =
            done.getResult() instanceof RaftGroupMembers group
                ? Members.of(group)
                : done.getResult();
        expect(property, "commit index of a result", done.getCommitIndex(), execution.index());
        expect(property, "result of a call", result, execution.result());
      } else if (isRejection(failure)) {
        deferred.add(() -> {
          if (entries.tailMap(end, false).values().stream()
              .map(LogEntry::getOperation)
              .anyMatch(isOwn)) {
            fail(
                property,
                "appends an operation that it rejects with " + failure.getClass().getSimpleName());
          }
        });
      }
    });
    return future;
  }

  private static boolean isRejection(Throwable failure) {
    return failure instanceof NotLeaderException
        || failure instanceof CannotReplicateException
        || failure instanceof MismatchingRaftGroupMembersCommitIndexException
        || failure instanceof IllegalArgumentException;
  }

  void reported(RaftNodeReport report) {
    int leader = Reporter.number(report.getTerm().getLeaderEndpoint());
    reported =
        new Status(
            report.getStatus(),
            report.getRole(),
            report.getTerm().getTerm(),
            leader,
            Members.of(report.getEffectiveMembers()));
    expect(
        "Node Report",
        "reported commit, last and snapshot indexes",
        List.of(
            report.getLog().getCommitIndex(),
            report.getLog().getLastLogOrSnapshotIndex(),
            report.getLog().getLastSnapshotIndex()),
        List.of(
            raft.commitIndex(), raft.log().lastLogOrSnapshotIndex(), raft.log().snapshotIndex()));
    expect(
        "Node Report",
        "reported committed members",
        Members.of(report.getCommittedMembers()),
        Members.of(node.getCommittedMembers()));
  }

  private Members membersAt(long index) {
    return configurations.floorEntry(index).getValue();
  }

  private void expect(String property, String subject, Object actual, Object expected) {
    if (!Objects.equals(actual, expected)) {
      fail(property, "has the wrong %s: %s instead of %s".formatted(subject, actual, expected));
    }
  }

  private void fail(String property, String evidence) {
    out.accept(
        new Event.Violation(
            property, "n" + Reporter.number(raft.localEndpoint()) + " " + evidence));
  }
}
