package dev.labrys.raft;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/// Majority decisions. During joint consensus, majorities of both the old and the new voters must
/// agree (§6).
final class Quorum {

  private Quorum() {}

  /// Returns whether a quorum of the voters agrees.
  static boolean isReached(Configuration configuration, Predicate<ServerId> agrees) {
    return isMajority(configuration.voters(), agrees)
        && (!configuration.isJoint() || isMajority(configuration.outgoing(), agrees));
  }

  /// Returns whether a majority agrees. An empty set of voters has no majority.
  private static boolean isMajority(List<ServerId> voters, Predicate<ServerId> agrees) {
    return voters.stream().filter(agrees).count() > voters.size() / 2;
  }

  /// Returns the highest value that a quorum of the voters has reached.
  static long reached(Configuration configuration, ToLongFunction<ServerId> value) {
    long reached = reached(configuration.voters(), value);
    return configuration.isJoint()
        ? Math.min(reached, reached(configuration.outgoing(), value))
        : reached;
  }

  private static long reached(List<ServerId> voters, ToLongFunction<ServerId> value) {
    if (voters.isEmpty()) {
      return Long.MIN_VALUE;
    }
    long[] values = new long[voters.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = value.applyAsLong(voters.get(i));
    }
    Arrays.sort(values);
    // A majority is at or above the lower median.
    return values[(values.length - 1) / 2];
  }
}
