import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Output;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.raft.Clients;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.raft.internals.KRaftControlRecordStateMachine;

/// Passes outputs to the simulator. KRaft has no listener for most changes of its state, so the
/// state is polled before each output, and the changes are reported first.
final class Reporter implements Consumer<Output> {
  /// The outputs of the current step.
  Consumer<Output> outputs;

  private QuorumState quorum;
  private KRaftControlRecordStateMachine partition;
  private Journal log;
  private VoteFile votes;
  private VoterSet voters;
  private Event.State state;
  private long durableIndex;

  /// Reports the state that a node has recovered, and from then on its changes.
  void watch(KafkaRaftClient<?> raft, Journal log, VoteFile votes) {
    this.quorum = Clients.quorum(raft);
    this.partition = Clients.partitionState(raft);
    this.log = log;
    this.votes = votes;
    poll();
  }

  @Override
  public void accept(Output output) {
    poll();
    if (output instanceof Event.Durable durable) {
      durableIndex = durable.index();
    }
    outputs.accept(output);
  }

  void poll() {
    if (quorum == null) {
      return;
    }
    if (voters != partition.lastVoterSet()) {
      voters = partition.lastVoterSet();
      outputs.accept(new Event.Members(numbers(voters), List.of()));
    }
    // Unlike the quorum's high watermark, that of the log is not reset when a node becomes leader.
    Event.State next =
        new Event.State(
            quorum.epoch(),
            vote(quorum.votedKey(), quorum.leaderIdOrSentinel()),
            role(),
            log.highWatermark().offset());
    if (!next.equals(state)) {
      boolean isNewVote =
          state == null || next.term() != state.term() || next.vote() != state.vote();
      state = next;
      checkSoleVoter();
      outputs.accept(next);
      if (isNewVote) {
        checkHardState();
      }
    }
  }

  /// A leader stores that it leads the epoch in place of its vote.
  private int vote(Optional<ReplicaKey> votedKey, int leader) {
    int self = quorum.localIdOrThrow();
    return votedKey.map(ReplicaKey::id).orElse(leader == self ? self : 0);
  }

  private Event.Role role() {
    if (quorum.isLeader()) {
      return Event.Role.LEADER;
    }
    if (quorum.isCandidate()) {
      return Event.Role.CANDIDATE;
    }
    return quorum.isProspective() ? Event.Role.PRECANDIDATE : Event.Role.FOLLOWER;
  }

  /// Names one case of the invariant Commitment, so that kraft.yaml need not cover all of them.
  private void checkSoleVoter() {
    if (quorum.isLeader() && quorum.isOnlyVoter() && state.commitIndex() > durableIndex) {
      String text =
          "n%d commits entry %d, but has flushed only up to %d"
              .formatted(quorum.localIdOrThrow(), state.commitIndex(), durableIndex);
      outputs.accept(new Event.Violation("Sole Voter Durability", text));
    }
  }

  /// Checks that the node uses the last voters in its log (Raft paper, §6). Empty voters have a
  /// name of their own, because they have another cause.
  void checkVoters() {
    VoterSet logged = log.lastVoters().orElse(voters);
    if (!logged.voterIds().equals(voters.voterIds())) {
      String text =
          "n%d uses the voters %s, but its log has %s"
              .formatted(quorum.localIdOrThrow(), numbers(voters), numbers(logged));
      accept(new Event.Violation(voters.isEmpty() ? "Nonempty Voters" : "Latest Voters", text));
    }
  }

  /// Checks that a new epoch or vote has been stored. The file may already hold the next one.
  private void checkHardState() {
    ElectionState stored = votes.readElectionState().orElseThrow();
    int vote = vote(stored.optionalVotedKey(), stored.leaderIdOrSentinel());
    if (stored.epoch() < state.term()
        || (stored.epoch() == state.term() && state.vote() != 0 && vote != state.vote())) {
      fail(
          "Hard State",
          "has epoch %d and vote %d, but has stored epoch %d and vote %d"
              .formatted(state.term(), state.vote(), stored.epoch(), vote));
    }
  }

  /// Checks a notification of the listener. A leader must first apply all records of earlier
  /// epochs.
  void checkLeaderChange(LeaderAndEpoch change, int appliedEpoch) {
    if (!change.equals(quorum.leaderAndEpoch())) {
      fail(
          "Leader Notification",
          "announces %s instead of %s".formatted(change, quorum.leaderAndEpoch()));
    } else if (change.isLeader(quorum.localIdOrThrow()) && appliedEpoch != change.epoch()) {
      fail(
          "Leader Notification",
          "announces that it leads epoch %d, but has applied records only up to epoch %d"
              .formatted(change.epoch(), appliedEpoch));
    }
  }

  void fail(String property, String evidence) {
    accept(new Event.Violation(property, "n" + quorum.localIdOrThrow() + " " + evidence));
  }

  static List<Integer> numbers(VoterSet voters) {
    return voters.voterIds().stream().sorted().toList();
  }
}
