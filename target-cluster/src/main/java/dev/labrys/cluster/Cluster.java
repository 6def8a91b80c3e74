package dev.labrys.cluster;

import dev.labrys.cluster.watch.NodeLog;
import dev.labrys.record.FaultEffect;
import dev.labrys.record.NodeState;
import dev.labrys.record.NodeStatus;
import dev.labrys.record.UnexpectedExit;
import dev.labrys.record.node.Situation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The nodes of one system, and the operations on them: the common interface of simulated clusters,
/// local processes and containers.
///
/// A cluster is used by a single thread, except that actions on different nodes and network changes
/// may run concurrently. Closing it terminates all nodes and removes everything that the cluster
/// created outside its data folders; closing it again has no effect.
public interface Cluster extends AutoCloseable {

  /// Returns all nodes in order, regardless of their state.
  List<NodeId> nodes();

  /// Returns the capabilities found on this machine when the cluster was created.
  Capabilities capabilities();

  /// Returns the number of nodes that must remain unaffected by faults and connected to each other.
  default int minUntouched() {
    return 0;
  }

  /// Returns the state of `node`. A node that exited on its own is [NodeState#STOPPED].
  NodeState state(NodeId node);

  /// Returns whether [#state] is observed, and not merely inferred from commands that succeeded.
  default boolean observesProcesses() {
    return true;
  }

  /// Returns how long a supervisor, such as Kubernetes, may delay the start of a node. This time is
  /// added to the timeouts for healing.
  default Duration maxRestartDelay() {
    return Duration.ZERO;
  }

  /// Returns the unexpected exits of `node` since the last call. Thread-safe.
  default List<UnexpectedExit> takeUnexpectedExits(NodeId node) {
    return List.of();
  }

  /// Performs `action` on `node`, and returns once the node is in the state given by
  /// [NodeAction#after].
  ///
  /// @throws IOException if the action fails
  /// @throws IllegalArgumentException if the cluster has no such node
  /// @throws UnsupportedOperationException if a required capability is missing
  void act(NodeAction action, NodeId node) throws IOException;

  /// Sets the state of all links, including open connections, replacing the previous states. Links
  /// that are not in the map are healthy.
  ///
  /// @throws IOException if the change fails; the link states are then undefined until they are set
  ///   again
  /// @throws UnsupportedOperationException if a required capability is missing
  void network(Map<DirectedLink, LinkState> links) throws IOException;

  /// Returns the links that are known to have carried traffic so far, including traffic that a
  /// fault dropped; empty if traffic cannot be observed. A link may be observed only from its first
  /// fault on. A simulation sees every message, and returns only the links used since the last
  /// call.
  ///
  /// @throws IOException if the counters cannot be read
  default Optional<Set<DirectedLink>> usedLinks() throws IOException {
    return Optional.empty();
  }

  /// Sets the conditions of `node`, replacing those set before.
  ///
  /// @throws IOException if the change fails
  /// @throws UnsupportedOperationException if a required capability is missing
  void setConditions(NodeId node, NodeConditions conditions) throws IOException;

  /// Sets the listener for each node that a [CrashTrigger] crashes. It may be called on any thread.
  default void onTriggeredCrash(Consumer<NodeId> listener) {}

  /// Sets the listener for each node whose files a fault has changed. It is called on any thread,
  /// before the node is started again.
  default void onDamage(BiConsumer<NodeId, FaultEffect> listener) {}

  /// Sets the listener for each node that has refused to start with damaged files. It is called on
  /// any thread, after they have been restored and before the node is started again.
  default void onRepair(Consumer<NodeId> listener) {}

  /// Returns the notes for the user that have accumulated since the last call. They describe events
  /// other than injected faults, for example that a node rejected corrupted files and had them
  /// restored.
  default List<String> takeRemarks() {
    return List.of();
  }

  /// Asks the cluster to make `node` the leader. Returns once it is the leader or the request has
  /// been sent.
  ///
  /// @throws IOException if no node is reachable or the cluster rejects the request
  /// @throws UnsupportedOperationException if leadership transfer is not supported
  default void transfer(NodeId node) throws IOException {
    capabilities().require(Capability.TRANSFER_LEADERSHIP);
  }

  /// Asks `node` to take a snapshot and compact its log. Returns once the request has been sent.
  ///
  /// @throws IOException if the node has certainly not begun a snapshot
  /// @throws UnsupportedOperationException if such requests are not supported
  default void takeSnapshot(NodeId node) throws IOException {
    capabilities().require(Capability.TAKE_SNAPSHOTS);
  }

  /// Requests a membership change to exactly the given nodes. The caller retries until this returns
  /// `true`.
  ///
  /// @return whether the membership change is complete
  /// @throws IOException if no node is reachable
  /// @throws UnsupportedOperationException if membership changes are not supported
  default boolean members(SortedSet<NodeId> members) throws IOException {
    capabilities().require(Capability.CHANGE_MEMBERS);
    return false;
  }

  /// Requests a membership change like [#members(SortedSet)], in which some other nodes stay as
  /// learners.
  default boolean members(SortedSet<NodeId> voters, SortedSet<NodeId> learners) throws IOException {
    if (!learners.isEmpty()) {
      capabilities().require(Capability.DEMOTE_VOTERS);
    }
    return members(voters);
  }

  /// Returns whether a removal that has been requested is completed even if a later request asks
  /// for the node again.
  default boolean completesRemovals() {
    return false;
  }

  /// Asks `node` to start an election. Returns once the request has been sent.
  ///
  /// @throws IOException if the node is down
  default void campaign(NodeId node) throws IOException {
    capabilities().require(Capability.START_ELECTIONS);
  }

  /// Returns what operators can do to this cluster.
  default Runbook runbook() {
    return Runbook.NONE;
  }

  /// Returns `node` as the tasks of the [#runbook] reach it.
  default Runbook.Node access(NodeId node) {
    return new Runbook.RemoteNode(this, node);
  }

  /// Selects the release that `node` runs from its next start. Does not block.
  default void select(NodeId node, Release release) {
    capabilities().require(Capability.CHANGE_VERSIONS);
  }

  /// Sets the listener for each node that starts with another release than before. It may be called
  /// on any thread.
  default void onReleaseChange(BiConsumer<NodeId, Release> listener) {}

  /// Sets the tactics of the adversary, replacing those set before.
  default void setTactics(List<Tactic> tactics) {
    if (!tactics.isEmpty()) {
      capabilities().require(Capability.OBSERVE_STEPS);
    }
  }

  /// Calls `listener` once, right after the next step that reaches a situation, with the two nodes
  /// that it concerns most.
  ///
  /// @param situation empty for any step that handles a message
  default void afterNext(Optional<Situation> situation, BiConsumer<NodeId, NodeId> listener) {
    capabilities().require(Capability.OBSERVE_STEPS);
  }

  /// Returns the status that `node` reports; empty if the request times out or is not supported.
  Optional<NodeStatus> status(NodeId node);

  /// Returns how often a run should ask for the [#status] of each node.
  default Duration pollInterval() {
    return Duration.ofMillis(100);
  }

  /// Returns the leader. If several nodes claim leadership, returns the one with the highest term.
  default Optional<NodeId> leader() {
    Optional<NodeId> leader = Optional.empty();
    long term = -1;
    for (NodeId node : nodes()) {
      Optional<NodeStatus> status = status(node);
      if (status.isPresent() && status.get().isLeader() && status.get().term() > term) {
        leader = Optional.of(node);
        term = status.get().term();
      }
    }
    return leader;
  }

  /// Returns the address at which `viewer` reaches `node`. It is stable until the cluster is
  /// closed.
  ///
  /// @throws UnsupportedOperationException if nodes have no addresses, as in a simulation
  Address address(NodeId node, Party viewer);

  /// Returns the locally visible processes of all running nodes. Defaults to all descendants of
  /// this JVM.
  default Stream<ProcessHandle> processes() {
    return ProcessHandle.current().descendants();
  }

  /// Returns the log file of `node`, if there is one.
  Optional<Path> log(NodeId node);

  /// Returns the log of `node` if this cluster captures and trims it while the node runs.
  default Optional<NodeLog> liveLog(NodeId node) {
    return Optional.empty();
  }

  /// Returns the next line with one of the [Program#crashMessages] that `node` has logged.
  default Optional<String> takeCrashLine(NodeId node) throws IOException {
    Optional<NodeLog> log = liveLog(node);
    return log.isPresent() ? log.get().takeCrashLine() : Optional.empty();
  }

  /// Announces that `node` will be stopped, so that an earlier start need not wait until it is
  /// ready. Some servers are ready only once they reach a quorum. This method must not block.
  default void expectHalt(NodeId node) {}

  /// Returns whether a node that promises to answer every request is known to have one pending.
  default boolean owesReplies() {
    return false;
  }

  /// Returns whether a node whose writes were made to fail may have stopped serving without an
  /// exit.
  default boolean mayHaveDisabledItself(NodeId node) throws IOException {
    Optional<NodeLog> log = liveLog(node);
    return log.isPresent() && log.get().hasCrashLine();
  }

  @Override
  void close() throws IOException;
}
