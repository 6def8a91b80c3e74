package dev.labrys.sdk.node;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/// An input of a node.
// Payloads are passed without copying. Neither side modifies or compares them.
@SuppressWarnings("ArrayRecordComponent")
public sealed interface Input {
  /// Starts or restarts the node.
  ///
  /// @param node the number of this node, from 1
  /// @param seed the source of all of the node's randomness; different for each start
  /// @param members the initial voters of the cluster. A node that is not among them waits to be
  ///   added
  /// @param settings the `settings` of the system file, with their values for this run
  /// @param files the contents of its disk; empty at the first start. After a power loss, the last
  ///   append may be incomplete
  record Start(
      int node,
      long seed,
      List<Integer> members,
      Map<String, String> settings,
      SortedMap<String, byte[]> files)
      implements Input {}

  /// The node has crashed, or the run is over. It may release resources; its outputs are ignored.
  record Stop() implements Input {}

  /// A message from another node. It may be late, duplicated or reordered, but not corrupt.
  record Message(int from, byte[] data) implements Input {}

  /// A timer from [Output.SetTimer] has expired.
  record Timer(int id) implements Input {}

  /// An [Output.Sync] has completed. Syncs complete in order.
  record Synced(long id) implements Input {
    /// Stands for the ID of a sync that has failed; see [Feature#DISK_ERRORS].
    public static final long FAILED = Long.MAX_VALUE;
  }

  /// A client request in ASCII: `get KEY`, `put KEY VALUE` or `cas KEY OLD NEW`. It is delivered at
  /// most once, and its `id` is unique within the run. `OLD` is `-` if the key must not exist.
  /// Answer it with an [Output.Reply], in this step or a later one.
  record Request(long id, byte[] data) implements Input {}

  /// Asks the leader to make exactly these nodes the voters. The reply is `OK` once that
  /// configuration is committed. The request is repeated until then, so the node may take one step
  /// at a time, such as adding a single node, and reply `FAIL`.
  ///
  /// @param learners the nodes that must receive the log without voting; all others are removed
  record SetMembers(long id, List<Integer> voters, List<Integer> learners) implements Input {
    public SetMembers(long id, List<Integer> voters) {
      this(id, voters, List.of());
    }
  }

  /// Asks the leader to transfer leadership.
  record Transfer(long id, int target) implements Input {}

  /// Asks the node to take a snapshot and compact its log.
  record TakeSnapshot(long id) implements Input {}

  /// Asks the node to start an election, as an operator can.
  record Campaign(long id) implements Input {}

  /// A connection has ended; see [Output.Via].
  ///
  /// @param isComplete true if the node has closed it and all its messages have arrived; false if
  ///   it was refused or has broken
  record Closed(long connection, boolean isComplete) implements Input {}
}
