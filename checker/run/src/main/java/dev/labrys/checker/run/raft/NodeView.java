package dev.labrys.checker.run.raft;

import dev.labrys.sdk.node.Event;
import java.util.List;
import java.util.function.IntPredicate;

/// What one node has reported since it last started. It is kept while the node is down.
final class NodeView {
  private final int number;
  private final String name;

  LogView log = new LogView();
  Event.State state = initialState();
  long applied;

  /// The end of the prefix of [#log] that is known to be durable.
  long durableIndex;

  int starts;
  boolean isUp;

  /// Whether the node is still reporting what it found on its disk.
  boolean isRecovering;

  private Event.Members members;

  /// The members at the start of the current step, which may have made its decisions. What a node
  /// recovers was decided by its members at the crash, which it may not have replayed yet.
  private Event.Members membersBefore;

  NodeView(int number, String name, List<Integer> initialVoters) {
    this.name = name;
    this.number = number;
    this.members = new Event.Members(initialVoters, List.of());
    this.membersBefore = members;
  }

  private static Event.State initialState() {
    return new Event.State(0, Event.State.NO_VOTE, Event.Role.FOLLOWER, 0);
  }

  int number() {
    return number;
  }

  void start(Event.Members initialMembers) {
    beginStep();
    log = new LogView();
    state = initialState();
    applied = 0;
    durableIndex = 0;
    members = initialMembers;
    starts++;
    isUp = true;
    isRecovering = true;
  }

  void beginStep() {
    if (!isRecovering) {
      membersBefore = members;
    }
  }

  void setMembers(Event.Members changed) {
    members = changed;
  }

  Event.Members members() {
    return members;
  }

  boolean isLeader() {
    return isUp && state.role() == Event.Role.LEADER;
  }

  /// Returns whether `test` holds for a majority of the node's voters.
  boolean isQuorum(IntPredicate test) {
    return isQuorum(members, test) || isQuorum(membersBefore, test);
  }

  /// Returns whether `test` holds for some node in every majority of the node's voters.
  boolean intersectsEveryMajority(IntPredicate test) {
    return intersectsEveryMajority(members, test) || intersectsEveryMajority(membersBefore, test);
  }

  /// Returns whether `test` holds for at least half of the voters. In a joint configuration, that
  /// applies to both sets, because other nodes may use either set alone.
  static boolean intersectsEveryMajority(Event.Members members, IntPredicate test) {
    return !isMajority(members.voters(), test.negate())
        && !isMajority(members.outgoing(), test.negate());
  }

  static boolean isQuorum(Event.Members members, IntPredicate test) {
    return isMajority(members.voters(), test)
        && (members.outgoing().isEmpty() || isMajority(members.outgoing(), test));
  }

  private static boolean isMajority(List<Integer> voters, IntPredicate test) {
    int count = 0;
    for (int voter : voters) {
      count += test.test(voter) ? 1 : 0;
    }
    return 2 * count > voters.size();
  }

  boolean isUnanimous(IntPredicate test) {
    return isUnanimous(members, test) || isUnanimous(membersBefore, test);
  }

  private static boolean isUnanimous(Event.Members members, IntPredicate test) {
    return members.voters().stream().allMatch(test::test)
        && members.outgoing().stream().allMatch(test::test);
  }

  String describeVoters() {
    return describe(members);
  }

  static String describe(Event.Members members) {
    return members.outgoing().isEmpty()
        ? "the voters " + members.voters()
        : "the joint voters %s and %s".formatted(members.voters(), members.outgoing());
  }

  @Override
  public String toString() {
    return name;
  }
}
