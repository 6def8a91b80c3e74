package dev.labrys.raft.store;

import dev.labrys.cluster.keyvalue.store.StateMachine;
import dev.labrys.raft.ReplicaFactory;
import java.util.function.UnaryOperator;

/// The Raft implementation that a cluster runs: the correct one, or one with a planted bug.
///
/// @param replicas creates the servers
/// @param sessions wraps a state machine so that each request is executed once
public record RaftVariant(ReplicaFactory replicas, UnaryOperator<StateMachine> sessions) {

  /// The correct Raft implementation and session layer.
  public static final RaftVariant CORRECT = new RaftVariant(ReplicaFactory.RAFT, Sessions::new);

  /// Returns a variant with the given replicas and the correct session layer.
  public static RaftVariant of(ReplicaFactory replicas) {
    return new RaftVariant(replicas, CORRECT.sessions());
  }
}
