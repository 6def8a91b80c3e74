package dev.labrys.workload;

import dev.labrys.cluster.Action;
import dev.labrys.history.PublicApi;
import java.util.List;
import java.util.random.RandomGenerator;

/// Generates the actions for one key.
@PublicApi
public interface KeyedScript {

  /// Returns the next action for a key.
  Action next(KeyContext context, RandomGenerator random);

  /// Returns the final reads of a key, which run after all faults are healed.
  List<Action> finalReads(long key);

  /// The state on which a script may base its next action.
  ///
  /// @param key the key to operate on
  /// @param round the number of actions on this key since it was last activated
  /// @param uniqueValue a number that is different for every operation
  /// @param clientContext the client's context
  record KeyContext(long key, int round, long uniqueValue, Context clientContext) {}
}
