package dev.labrys.sdk.node;

import java.util.List;

/// A change of a node's internal state. Events are optional, and each kind enables more invariants.
///
/// A node reports an event before any message or reply that depends on it. Within one step, it
/// reports changes of its log before the [State] whose commit index covers them, and that state
/// before it applies the entries. After a start, it first reports what it has recovered: its
/// snapshot, entries, members and state.
public sealed interface Event extends Output {
  /// The term, vote, role or commit index has changed.
  ///
  /// @param vote the node that it voted for in this term, [#NO_VOTE] or [#UNKNOWN_VOTE]
  /// @param commitIndex the commit index, or always [#UNKNOWN_COMMIT]
  record State(long term, int vote, Role role, long commitIndex) implements Event {
    public static final int NO_VOTE = 0;
    public static final int UNKNOWN_VOTE = -1;
    public static final long UNKNOWN_COMMIT = -1;
  }

  /// The role of a node. Learners are followers.
  enum Role {
    FOLLOWER,
    PRECANDIDATE,
    CANDIDATE,
    LEADER
  }

  /// The node now counts votes and replicas among these nodes.
  ///
  /// @param outgoing the previous voters during joint consensus; otherwise empty
  record Members(List<Integer> voters, List<Integer> outgoing) implements Event {}

  /// An entry was added to the log, durable or not. It replaces all entries from `index` on.
  ///
  /// @param hash any hash of the entry's contents that is the same on all nodes
  record Entry(long index, long term, long hash) implements Event {}

  /// The entry at `index`, which has just been reported, changes the configuration.
  ///
  /// @param members without voters if the entry holds only the difference
  record Config(long index, Members members) implements Event {}

  /// The entries from `index` on were removed.
  record Truncate(long index) implements Event {}

  /// A snapshot has replaced the log up to this entry. Later entries are kept if the log contains
  /// this entry, and discarded otherwise.
  record Snapshot(long index, long term) implements Event {}

  /// The node's disk durably holds the log that ends with this entry.
  record Durable(long index, long term) implements Event {}

  /// An entry was applied. This includes entries without a command.
  ///
  /// @param hash as in [Entry]
  record Apply(long index, long hash) implements Event {}

  /// The state machine was restored from a snapshot that covers the entries up to `index`.
  record Restore(long index) implements Event {}

  /// The hash of the state machine after entry `index`, which must be the same on all nodes.
  record Digest(long index, long hash) implements Event {}

  /// A read that was sent to this node is being served from its state machine, and is meant to be
  /// linearizable.
  ///
  /// @param index its read index: the entry up to which the node had to apply before serving it
  record Read(long request, long index) implements Event {
    /// The index of a read that has none, or whose library does not reveal it.
    public static final long UNKNOWN_INDEX = -1;

    public Read(long request) {
      this(request, UNKNOWN_INDEX);
    }
  }

  /// Entry `index` executed a deduplicated command, which no other entry may execute.
  record Execute(long session, long sequence, long index) implements Event {}

  /// The adapter has detected a violation of a rule that holds only for its own implementation.
  record Violation(String property, String evidence) implements Event {}
}
