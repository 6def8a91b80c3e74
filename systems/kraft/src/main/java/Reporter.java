import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Output;
/// Passes outputs to the simulator. KRaft has no listener for most changes of its state, so the
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.raft.Clients;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.raft.internals.KRaftControlRecordStateMachine;

/// state is polled before each output, and the changes are reported first.
final class Reporter implements Consumer<Output> {
  /// The outputs of the current step.
  Consumer<Output> outputs;

  private QuorumState quorum;
  private KRaftControlRecordStateMachine partition;
  private Journal log;
  private VoterSet voters;
  private Event.State state;
  private long durableIndex;

  /// Reports the state that a node has recovered, and from then on its changes.
  void watch(KafkaRaftClient<?> raft, Journal log) {
    this.quorum = Clients.quorum(raft);
    this.partition = Clients.partitionState(raft);
    this.log = log;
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
        new Event.State(quorum.epoch(), vote(), role(), log.highWatermark().offset());
    if (!next.equals(state)) {
      state = next;
      checkSoleVoter();
      outputs.accept(next);
    }
  }

  /// A leader stores that it leads the epoch in place of its vote.
  private int vote() {
    int self = quorum.localIdOrThrow();
    return quorum
        .votedKey()
        .map(ReplicaKey::id)
        .orElse(quorum.leaderIdOrSentinel() == self ? self : 0);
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

  static List<Integer> numbers(VoterSet voters) {
    return voters.voterIds().stream().sorted().toList();
  }
}
