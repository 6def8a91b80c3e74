package dev.labrys.raft;

import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// The membership of a cluster (§6).
///
/// @param voters the servers that vote and count toward a quorum
/// @param outgoing during joint consensus, the previous voters, of which a majority must also agree
/// @param learners the servers that only receive the log; during joint consensus, those of the new
///   configuration
public record Configuration(
    List<ServerId> voters, List<ServerId> outgoing, List<ServerId> learners) {

  /// The empty configuration.
  public static final Configuration NONE = new Configuration(List.of(), List.of(), List.of());

  public Configuration {
    voters = sorted(voters);
    outgoing = sorted(outgoing);
    learners = sorted(learners);
    for (ServerId learner : learners) {
      if (voters.contains(learner)) {
        throw new IllegalArgumentException(learner + " cannot be both a learner and a voter");
      }
    }
    if (voters.isEmpty() && !outgoing.isEmpty()) {
      throw new IllegalArgumentException("the new configuration must have at least one voter");
    }
  }

  private static List<ServerId> sorted(List<ServerId> servers) {
    List<ServerId> sorted = List.copyOf(new TreeSet<>(servers));
    if (sorted.contains(ServerId.NONE)) {
      throw new IllegalArgumentException("members must be numbered from 1");
    }
    return sorted;
  }

  /// Returns a configuration with `count` voters: n1, n2, and so on.
  public static Configuration ofVoters(int count) {
    List<ServerId> voters = IntStream.rangeClosed(1, count).mapToObj(ServerId::new).toList();
    return new Configuration(voters, List.of(), List.of());
  }

  /// Returns whether this is a joint configuration, in which two majorities must agree.
  public boolean isJoint() {
    return !outgoing.isEmpty();
  }

  /// Returns the configuration that follows this joint configuration.
  public Configuration afterChange() {
    return new Configuration(voters, List.of(), learners);
  }

  public boolean isVoter(ServerId server) {
    return voters.contains(server) || outgoing.contains(server);
  }

  public boolean isMember(ServerId server) {
    return isVoter(server) || learners.contains(server);
  }

  /// Returns all servers, in order.
  public List<ServerId> members() {
    TreeSet<ServerId> members = new TreeSet<>(voters);
    members.addAll(outgoing);
    members.addAll(learners);
    return List.copyOf(members);
  }

  @Override
  public String toString() {
    return voters
        + (isJoint() ? " and " + outgoing : "")
        + (learners.isEmpty() ? "" : " learning " + learners);
  }
}
