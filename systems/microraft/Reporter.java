import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import dev.labrys.sdk.node.Summary.Kind;
import io.microraft.RaftEndpoint;
import io.microraft.impl.log.RaftLog;
import io.microraft.impl.state.RaftState;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.InstallSnapshotResponse;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.TriggerLeaderElectionRequest;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/// Passes outputs to the simulator. MicroRaft has no listener for most changes of its state, so the
/// state is polled before each output, and the changes are reported first.
final class Reporter implements Consumer<Output> {
  /// The outputs of the current step.
  Consumer<Output> outputs;

  private RaftState raft;
  private long snapshotIndex = -1;
  private Object members;
  private Event.State state;

  /// Reports the state that a node has recovered, and from then on its changes.
  void watch(RaftState recovered) {
    raft = recovered;
    poll();
  }

  @Override
  public void accept(Output output) {
    poll();
    outputs.accept(output);
  }

  void poll() {
    if (raft == null) {
      return;
    }
    RaftLog log = raft.log();
    if (snapshotIndex != log.snapshotIndex()) {
      // The simulator discards entries that don't follow from a snapshot, but MicroRaft keeps them.
      boolean isReplaced = state == null || log.snapshotIndex() > state.commitIndex();
      snapshotIndex = log.snapshotIndex();
      if (snapshotIndex > 0) {
        outputs.accept(new Event.Snapshot(snapshotIndex, log.snapshotEntry().getTerm()));
      }
      for (long i = snapshotIndex + 1; isReplaced && i <= log.lastLogOrSnapshotIndex(); i++) {
        report(log.getLogEntry(i));
      }
      if (isReplaced && state != null) {
        durable();
      }
    }
    if (members != raft.effectiveGroupMembers()) {
      members = raft.effectiveGroupMembers();
      outputs.accept(new Event.Members(numbers(raft.votingMembers()), List.of()));
    }
    Event.State next =
        new Event.State(raft.term(), number(raft.votedEndpoint()), role(), raft.commitIndex());
    if (!next.equals(state)) {
      state = next;
      outputs.accept(next);
    }
  }

  private Event.Role role() {
    return switch (raft.role()) {
      case LEADER -> Event.Role.LEADER;
      case CANDIDATE -> Event.Role.CANDIDATE;
      case FOLLOWER, LEARNER -> Event.Role.FOLLOWER;
    };
  }

  /// Reports that the whole log has been flushed.
  void durable() {
    RaftLog log = raft.log();
    outputs.accept(new Event.Durable(log.lastLogOrSnapshotIndex(), log.lastLogOrSnapshotTerm()));
  }

  void applied(long index) {
    accept(new Event.Apply(index, entry(raft.log().getLogEntry(index)).hash()));
  }

  void appended(LogEntry entry) {
    poll();
    report(entry);
  }

  private void report(LogEntry entry) {
    outputs.accept(entry(entry));
    if (entry.getOperation() instanceof UpdateRaftGroupMembersOp change) {
      outputs.accept(
          new Event.Config(
              entry.getIndex(), new Event.Members(numbers(change.getVotingMembers()), List.of())));
    }
  }

  private static Event.Entry entry(LogEntry entry) {
    Object content =
        entry.getOperation() instanceof UpdateRaftGroupMembersOp change
            ? numbers(change.getVotingMembers())
            : entry.getOperation();
    return new Event.Entry(entry.getIndex(), entry.getTerm(), content.hashCode());
  }

  static int number(RaftEndpoint endpoint) {
    return endpoint == null ? 0 : (Integer) endpoint.getId();
  }

  static List<Integer> numbers(Collection<RaftEndpoint> endpoints) {
    // This runs several times in each step, where a stream would be a tenth of the adapter's time.
    List<Integer> numbers = new ArrayList<>(endpoints.size());
    endpoints.forEach(endpoint -> numbers.add(number(endpoint)));
    numbers.sort(null);
    return numbers;
  }

  static Summary summary(RaftMessage message) {
    long term = message.getTerm();
    return switch (message) {
      case PreVoteRequest m ->
          new Summary(Kind.PREVOTE_REQUEST, term, m.getLastLogIndex(), m.getLastLogTerm(), false);
      case PreVoteResponse m -> new Summary(Kind.PREVOTE_RESPONSE, term, 0, 0, m.isGranted());
      case VoteRequest m ->
          new Summary(Kind.VOTE_REQUEST, term, m.getLastLogIndex(), m.getLastLogTerm(), false);
      case VoteResponse m -> new Summary(Kind.VOTE_RESPONSE, term, 0, 0, m.isGranted());
      case AppendEntriesRequest m ->
          new Summary(
              Kind.APPEND_REQUEST, term, m.getPreviousLogIndex(), m.getPreviousLogTerm(), false);
      case AppendEntriesSuccessResponse m ->
          new Summary(Kind.APPEND_RESPONSE, term, m.getLastLogIndex(), 0, true);
      case AppendEntriesFailureResponse _ -> new Summary(Kind.APPEND_RESPONSE, term, 0, 0, false);
      // Followers also send chunks of snapshots, which is not a message of the Raft paper.
      case InstallSnapshotRequest m when m.isSenderLeader() ->
          new Summary(
              Kind.SNAPSHOT_REQUEST, term, m.getSnapshotIndex(), m.getSnapshotTerm(), false);
      case InstallSnapshotResponse _ -> new Summary(Kind.SNAPSHOT_RESPONSE, term, 0, 0, false);
      case TriggerLeaderElectionRequest _ -> new Summary(Kind.TIMEOUT_NOW, term, 0, 0, false);
      default -> Summary.NONE;
    };
  }
}
