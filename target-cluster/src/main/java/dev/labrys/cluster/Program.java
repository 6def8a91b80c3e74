package dev.labrys.cluster;

import dev.labrys.cluster.watch.Readiness;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.ReplicaHash;
import dev.labrys.history.record.Topology;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;

/// The program that each node of a system runs. [#offers] says which requests and faults it
/// supports, and the methods for others throw [UnsupportedOperationException].
public interface Program extends Extensible {
  /// How long to wait for a [#status], unless the node is suspected of being slow. It is short,
  /// because finding the leader means asking nodes that may be paused.
  Duration STATUS_TIMEOUT = Duration.ofMillis(200);

  /// The name of the port for peer traffic.
  String PEER_PORT = "peer";

  /// The name of a port that faults do not affect.
  String ADMIN_PORT = "admin";

  /// The name of the client port.
  String CLIENT_PORT = "client";

  /// Returns the user-visible name of the system.
  String name();

  /// Returns the names of the ports that a node listens on, starting with [#PEER_PORT]. Without
  /// [#CLIENT_PORT], clients use the peer port.
  List<String> ports();

  /// Returns the ports that other nodes connect to.
  default List<String> peerPorts() {
    return ports().stream()
        .filter(port -> !port.equals(CLIENT_PORT) && !port.equals(ADMIN_PORT))
        .toList();
  }

  /// Returns the port that clients connect to.
  default String clientPort() {
    return ports().contains(CLIENT_PORT) ? CLIENT_PORT : PEER_PORT;
  }

  /// Returns whether all nodes must use the same address to reach a given node, because the address
  /// is its identity or part of the replicated configuration.
  default boolean needsCommonAddresses() {
    return false;
  }

  /// Returns the command that starts the node described by `setup`.
  Launch launch(NodeSetup setup);

  /// Returns the files and folders of this machine that a node needs on another, where the programs
  /// of the system's own directories are assumed to exist.
  default Set<Path> installation() {
    return Set.of();
  }

  /// Returns what operators do to the nodes.
  default Runbook runbook() {
    return Runbook.NONE;
  }

  /// Returns the additional capabilities of this program. For each one, either its nodes inject the
  /// fault on request, or the program provides the information needed to inject it.
  default Set<Capability> offers() {
    return Set.of();
  }

  /// Returns whether the nodes are expected to write to [NodeSetup#events].
  default boolean writesEvents() {
    return false;
  }

  /// Returns strings that indicate a crash when they appear in a node's log, even if the process
  /// keeps running.
  default List<String> crashMessages() {
    return List.of();
  }

  /// Returns the status that a node reports; empty if the request times out or is not supported.
  default Optional<NodeStatus> status(Runbook.Access node, Duration timeout) {
    return Optional.empty();
  }

  /// Returns the roles of the nodes of a cluster, and the rules of their groups.
  default Topology topology(List<NodeId> nodes) {
    return Topology.NONE;
  }

  /// See [Cluster#groups].
  default Optional<SortedMap<String, NodeStatus>> groups(Runbook.Access node, Duration timeout) {
    return Optional.empty();
  }

  /// Returns the node that claims to lead the highest term.
  ///
  /// @throws IOException if none claims to lead
  default Runbook.Access leaderAmong(List<Runbook.Access> nodes) throws IOException {
    TreeMap<Long, Runbook.Access> leaders = new TreeMap<>();
    for (Runbook.Access node : nodes) {
      status(node, STATUS_TIMEOUT)
          .filter(NodeStatus::isLeader)
          .ifPresent(status -> leaders.put(status.term(), node));
    }
    if (leaders.isEmpty()) {
      throw new IOException("no leader among " + nodes.stream().map(Runbook.Access::id).toList());
    }
    return leaders.lastEntry().getValue();
  }

  /// Returns a client of this system.
  ///
  /// @param nodes the client addresses of the nodes, starting with the client's own node
  default Client client(SequencedMap<NodeId, Address> nodes, Client.Routing routing) {
    throw new UnsupportedOperationException(name() + " has no client");
  }

  /// Transfers leadership. See [Cluster#transfer].
  ///
  /// @param nodes the nodes to send the request to
  default void transfer(List<Runbook.Access> nodes, NodeId target) throws IOException {
    throw new UnsupportedOperationException("transfer");
  }

  /// Changes the membership. See [Cluster#members].
  ///
  /// @param nodes the nodes to send the request to
  default boolean members(List<Runbook.Access> nodes, SortedSet<NodeId> members)
      throws IOException {
    throw new UnsupportedOperationException("members");
  }

  /// Asks a node to take a snapshot. See [Cluster#takeSnapshot].
  default void takeSnapshot(NodeId node, Function<String, Address> ports) throws IOException {
    throw new UnsupportedOperationException("takeSnapshot");
  }

  /// Returns whether a removed node exits, and can be added again only with an empty data folder.
  default boolean rejoinsEmpty() {
    return false;
  }

  /// Makes a node that has [rejoined][#rejoinsEmpty] a voter, unless it is one.
  ///
  /// @throws IOException if it has not caught up yet
  default void promote(List<Runbook.Access> nodes, NodeId node) throws IOException {
    throw new UnsupportedOperationException("promote");
  }

  /// Returns whether a file holds a part of a node's persistent state. The names of several such
  /// files sort from the oldest to the newest.
  ///
  /// @param file relative to the node's data folder
  default boolean holds(NodeFiles.Part part, Path file) {
    throw new UnsupportedOperationException("holds");
  }

  /// Stalls its own timers on request, for machines on which it can't be traced.
  interface LateTimers {
    /// Stalls all timers of a running node for `length`; zero ends the stall.
    ///
    /// @throws IOException if the request fails
    void stallTimers(Function<String, Address> ports, Duration length) throws IOException;
  }

  /// Shares an existing cluster with other users.
  interface KeyPrefix {
    /// Checks, without changing any data, that clients can connect to a node and may use all keys
    /// with the [key prefix][SystemSettings#keyPrefix].
    ///
    /// @throws IOException if they cannot; the message names the cause
    void checkAccess(NodeId node, Address client) throws IOException;

    /// Deletes all keys that start with the [key prefix][SystemSettings#keyPrefix].
    ///
    /// @return `false` if deleting keys is not supported
    /// @throws IOException if the request fails
    boolean removeKeys(NodeId node, Address client) throws IOException;
  }

  /// Shows the state of a single replica.
  interface Replicas {
    /// Returns whether a [#localClient] can perform the reads of `model`.
    boolean readsLocally(String model);

    /// Returns a client whose reads are answered from the replica of `node`, and so may be stale.
    Client localClient(NodeId node, Address address);

    /// Asks a node for the hash of its replica; empty if the system has no such request.
    ///
    /// @throws IOException if the request fails
    Optional<ReplicaHash> hash(NodeId node, Function<String, Address> ports) throws IOException;
  }

  /// Can be hosted in a container, by Compose, or on the simulated Linux.
  interface Portable {
    /// Returns the files and folders of this machine that a node needs. Containers mount them
    /// read-only at the same paths.
    Set<Path> hostPaths();

    /// Returns how to tell that a node is ready, if something else has launched it.
    Readiness readiness(NodeId node);

    /// Returns the command of the gateway to run beside a simulated node, if clients need one.
    Optional<List<String>> gateway(NodeSetup setup, Address listen);
  }

  /// Describes itself for the report of a run.
  interface Diagnostics {
    /// Returns the version that the system reports; empty if it reports none.
    ///
    /// @param ports resolves a [port name][#ports] to an address
    Optional<String> version(Function<String, Address> ports);

    /// Returns descriptions of the status replies that could not be used, at most one per node.
    List<String> malformedStatuses();

    /// Returns the rules of its HTTP mapping that reply `fail`, and that no response has matched.
    default List<String> unusedFailureRules() {
      return List.of();
    }
  }
}
