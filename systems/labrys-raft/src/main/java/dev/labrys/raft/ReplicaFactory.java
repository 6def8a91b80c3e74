package dev.labrys.raft;

import java.util.random.RandomGenerator;

/// Creates a server each time it starts. Tests use it to run alternative or faulty implementations.
@FunctionalInterface
public interface ReplicaFactory {

  /// The correct implementation, as specified in the Raft paper.
  ReplicaFactory RAFT = withRules(Rules.RAFT);

  /// Creates the server `id` for its next start.
  ///
  /// @param stored the state on its disk
  /// @param random a random number generator used only by this incarnation
  Replica open(ServerId id, RaftOptions options, PersistentState stored, RandomGenerator random);

  /// Returns a factory for Raft with the given rules.
  static ReplicaFactory withRules(Rules rules) {
    return (id, options, stored, random) -> Raft.open(id, options, rules, stored, random);
  }
}
