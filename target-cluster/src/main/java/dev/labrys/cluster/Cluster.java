package dev.labrys.cluster;

import dev.labrys.cluster.time.Timeline;
import dev.labrys.cluster.watch.NodeLog;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.Topology;
import dev.labrys.history.record.UnexpectedExit;
import dev.labrys.history.record.node.Situation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The nodes of one system, and the operations on them: the common interface of simulated clusters,
/// local processes and containers. [#capabilities] says what a cluster can do, and a method that
/// needs a missing one throws [UnsupportedOperationException]. The nested interfaces have further
/// observations.
///
/// A cluster is used by a single thread, except that actions on different nodes and network changes
/// may run concurrently. Closing it terminates all nodes and removes everything that the cluster
/// created outside its data folders; closing it again has no effect.
public interface Cluster extends Extensible, AutoCloseable {

  /// Returns all nodes in order, regardless of their state.
  List<NodeId> nodes();

  /// Returns the capabilities found on this machine when the cluster was created.
  Capabilities capabilities();

  /// Returns the constraints under which this cluster is operated.
  default Constraints constraints() {
    return Constraints.DEFAULT;
  }

  /// Returns the state of `node`. A node that exited on its own is [NodeState#STOPPED].
  NodeState state(NodeId node);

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

  /// Returns the status that `node` reports; empty if the request times out or is not supported.
  Optional<NodeStatus> status(NodeId node);

  /// Returns whether `node` shows a sign of life now.
  default boolean answers(NodeId node, Duration timeout) {
    return state(node) == NodeState.RUNNING;
  }

  /// Returns the roles of the nodes, and the rules of their groups.
  default Topology topology() {
    return Topology.NONE;
  }

  /// Returns the nodes to which clients connect.
  default List<NodeId> servingNodes() {
    Topology topology = topology();
    return nodes().stream().filter(node -> topology.servesClients(node.name())).toList();
  }

  /// Returns the status of `node` in each of its groups; empty if the request times out or is not
  /// supported.
  default Optional<SortedMap<String, NodeStatus>> groups(NodeId node, Duration timeout) {
    return Optional.empty();
  }

  /// Returns the leader. If several nodes claim leadership, returns the one with the highest term.
  default Optional<NodeId> leader() {
    Optional<NodeId> leader = Optional.empty();
    long term = Long.MIN_VALUE;
    for (NodeId node : nodes()) {
      Optional<NodeStatus> status = status(node);
      if (status.isPresent() && status.get().isLeader() && status.get().term() > term) {
        leader = Optional.of(node);
        term = status.get().term();
      }
    }
    return leader;
  }

  /// Asks the cluster to make `node` the leader. Returns once it is the leader or the request has
  /// been sent.
  ///
  /// @throws IOException if no node is reachable or the cluster rejects the request
  default void transfer(NodeId node) throws IOException {
    throw new UnsupportedOperationException("transfer");
  }

  /// Requests a membership change to exactly the given voters and learners. The caller retries
  /// until this returns `true`.
  ///
  /// @return whether the membership change is complete
  /// @throws IOException if no node is reachable
  default boolean members(SortedSet<NodeId> voters, SortedSet<NodeId> learners) throws IOException {
    throw new UnsupportedOperationException("members");
  }

  /// Returns whether a removal that has been requested is completed even if a later request asks
  /// for the node again.
  default boolean completesRemovals() {
    return false;
  }

  /// Asks `node` to take a snapshot and compact its log. Returns once the request has been sent.
  ///
  /// @throws IOException if the node has certainly not begun a snapshot
  default void takeSnapshot(NodeId node) throws IOException {
    throw new UnsupportedOperationException("takeSnapshot");
  }

  /// Returns what operators can do to this cluster.
  default Runbook runbook() {
    return Runbook.NONE;
  }

  /// Returns `node` as the tasks of the [#runbook] reach it.
  default Runbook.Access access(NodeId node) {
    throw new UnsupportedOperationException("access");
  }

  /// Selects the release that `node` runs from its next start. Does not block.
  default void select(NodeId node, Release release) {
    throw new UnsupportedOperationException("select");
  }

  /// Sets the listener for each node that starts with another release than before. It may be called
  /// on any thread.
  default void onReleaseChange(BiConsumer<NodeId, Release> listener) {}

  /// Sets the listener for each node that a [CrashTrigger] crashes. It may be called on any thread.
  default void onTriggeredCrash(Consumer<NodeId> listener) {}

  /// Sets the tactics of the adversary, replacing those set before.
  default void setTactics(List<Tactic> tactics) {
    if (!tactics.isEmpty()) {
      throw new UnsupportedOperationException("setTactics");
    }
  }

  /// Calls `listener` once, right after the next step that reaches a situation, with the two nodes
  /// that it concerns most.
  ///
  /// @param situation empty for any step that handles a message
  default void afterNext(Optional<Situation> situation, BiConsumer<NodeId, NodeId> listener) {
    throw new UnsupportedOperationException("afterNext");
  }

  /// Asks `node` to start an election. Returns once the request has been sent.
  ///
  /// @throws IOException if the node is down
  default void campaign(NodeId node) throws IOException {
    throw new UnsupportedOperationException("campaign");
  }

  /// Returns whether a node that promises to answer every request is known to have one pending.
  default boolean owesReplies() {
    return false;
  }

  /// Calls `listener` when a request for a node's [Cluster#status] first shows another role or
  /// term, before that request returns. Nodes that report their own events need not call it.
  default void onRoleChange(Consumer<NodeId> listener) {}

  @Override
  void close() throws IOException;

  /// What a run must take into account when it operates a cluster.
  ///
  /// @param minUntouched the number of nodes that must remain unaffected by faults and connected
  ///
  /// @param maxRestartDelay how long a supervisor, such as Kubernetes, may delay the start of a
  ///   node
  /// @param pollInterval how often to ask for the [#status] of each node
  record Constraints(int minUntouched, Duration maxRestartDelay, Duration pollInterval) {
    public static final Constraints DEFAULT = polledEvery(Duration.ofMillis(100));

    /// Returns the constraints of a cluster that Labrys owns.
    public static Constraints polledEvery(Duration interval) {
      return new Constraints(0, Duration.ZERO, interval);
    }
  }

  /// Nodes that clients reach through a network address.
  interface Addressable {
    /// Returns the address at which `viewer` reaches `node`. It is stable until the cluster is
    /// closed.
    Address address(NodeId node, Party viewer);

    /// Like [Cluster#status], but waits for a node that is slow to answer.
    Optional<NodeStatus> status(NodeId node, Duration timeout);
  }

  /// Notices when a node fails on its own.
  interface Supervised {
    /// Returns the unexpected exits of `node` since the last call. Any thread may call this method.
    List<UnexpectedExit> takeUnexpectedExits(NodeId node);

    /// Returns the next line with one of the [Program#crashMessages] that `node` has logged.
    Optional<String> takeCrashLine(NodeId node) throws IOException;
  }

  /// Reports the consequences of faults in files and disks.
  interface Storage {
    /// Sets the listener for each node whose files a fault has changed. It is called on any thread,
    /// before the node is started again.
    void onDamage(BiConsumer<NodeId, FaultEffect> listener);

    /// Sets the listener for each node that has refused to start with damaged files. It is called
    /// on any thread, after they have been restored and before the node is started again.
    void onRepair(Consumer<NodeId> listener);

    /// Performs `work`, which may change the files of `node` with the given effect. If the node is
    /// stopped, its files are restored later should it refuse to start with them.
    default void damage(NodeId node, FaultEffect effect, Timeline.Work work) throws IOException {
      work.perform();
    }

    /// Returns whether a node whose writes were made to fail may have stopped serving without an
    /// exit.
    boolean mayHaveDisabledItself(NodeId node) throws IOException;
  }

  /// Can stop waiting for a node that is starting.
  interface AbortableStart {
    /// Announces that `node` will be stopped, so that an earlier start need not wait until it is
    /// ready. Some servers are ready only once they reach a quorum. This method must not block.
    void expectHalt(NodeId node);
  }

  /// A cluster that has notes for the user.
  interface Remarks {
    /// Returns the notes for the user that have accumulated since the last call. They describe
    /// events other than injected faults, for example that a node rejected corrupted files and had
    /// them restored.
    List<String> takeRemarks();
  }

  /// Provides the output of the nodes as files.
  interface Logs {
    /// Returns the log file of `node`, if there is one.
    Optional<Path> log(NodeId node);
  }

  /// Real nodes, whose processes and logs Labrys follows.
  interface Monitored {
    /// Returns the locally visible processes of all running nodes.
    Stream<ProcessHandle> processes();

    /// Returns the log of `node`, which this cluster captures and trims while the node runs.
    NodeLog liveLog(NodeId node);

    /// Returns whether the events that nodes write arrive in the folder of the run.
    boolean receivesEvents();

    /// Sets the listener for each node that does not become ready, and the time that it had.
    void onStartTimeout(BiConsumer<NodeId, Duration> listener);

    /// Sets the listener for the lag of the links; see [Links#onLag].
    void onLinkLag(BiConsumer<Long, Long> listener);

    /// Sets the listener for each node that is killed because it has not shut down in time.
    void onStopTimeout(Consumer<NodeId> listener);

    /// Reports the end of each fault of a clock or a disk, and whether the node has noticed it.
    void onTracedFaultEnd(BiConsumer<NodeId, Boolean> listener);

    /// Returns what `node` uses; empty if it has no visible process.
    Optional<Entry.ResourcesUsed> measure(NodeId node) throws IOException;

    /// Returns the bytes that have reached `node` since the cluster started; empty if neither its
    /// links nor a network interface of its own count them.
    OptionalLong receivedBytes(NodeId node) throws IOException;
  }

  /// Nodes on other machines.
  interface Remote {
    /// Sets the listener for the condition of those machines.
    void watchHosts(HostListener listener);
  }

  /// Learns that a machine of the nodes does not keep up, on any thread. Times are those of
  /// [System#nanoTime].
  interface HostListener {
    /// The machine, or the network to it, has delayed an answer by `nanos`, which may be very
    /// little.
    void stalled(String host, long startNanos, long nanos);

    /// The machine has not answered since `sinceNanos`, and is not used again.
    void lost(long sinceNanos, String reason);
  }
}
