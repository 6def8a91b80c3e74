package dev.labrys.cluster;

import dev.labrys.cluster.watch.Readiness;
import dev.labrys.record.NodeStatus;
import dev.labrys.record.ReplicaHash;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.BiFunction;
import java.util.function.Function;

/// The program that each node of a system runs.
public interface Program {

  /// The name of the port for peer traffic.
  String PEER_PORT = "peer";

  /// The name of a second peer port, for systems that [need common
  /// addresses][#needsCommonAddresses].
  String SECOND_PEER_PORT = "peer2";

  /// The name of the client port.
  String CLIENT_PORT = "client";

  /// All capabilities that a program can [offer][#offers].
  Set<Capability> OPTIONAL_CAPABILITIES =
      Set.of(
          Capability.STALL_TIMERS,
          Capability.DRIFT_TIMERS,
          Capability.TRANSFER_LEADERSHIP,
          Capability.CHANGE_MEMBERS,
          Capability.DAMAGE_FILES,
          Capability.FILL_DISK,
          Capability.STALL_DISK,
          Capability.PROTECT_DISK,
          Capability.FAIL_SYNCS,
          Capability.DELAY_SYNCS);

  /// Returns the user-visible name of the system.
  String name();

  /// Returns the names of the ports that a node listens on: [#PEER_PORT], [#CLIENT_PORT], and any
  /// others.
  List<String> ports();

  /// Returns whether all nodes must use the same address to reach a given node, because the address
  /// is its identity or part of the replicated configuration.
  default boolean needsCommonAddresses() {
    return false;
  }

  /// Returns the command that starts the node described by `setup`.
  Launch launch(NodeSetup setup);

  /// Returns the command of the gateway to run beside a simulated node, if clients need one.
  default Optional<List<String>> gateway(NodeSetup setup, Address listen) {
    return Optional.empty();
  }

  /// Returns how to tell that a node is ready, if something else has launched it.
  default Readiness readiness() {
    return new Readiness.Port(CLIENT_PORT);
  }

  /// Returns what operators do to the nodes.
  default Runbook runbook() {
    return Runbook.NONE;
  }

  /// Returns the files and folders of this machine that a node needs. Containers mount them
  /// read-only at the same paths.
  default Set<Path> hostPaths() {
    return Set.of();
  }

  /// Returns the additional capabilities of this program. For each one, either its nodes inject the
  /// fault on request, or the program provides the information needed to inject it.
  default Set<Capability> offers() {
    return Set.of();
  }

  /// Stalls all timers of a running node for `length`; zero ends the stall.
  ///
  /// @throws IOException if the request fails
  default void stallTimers(Function<String, Address> ports, Duration length) throws IOException {
    throw new UnsupportedOperationException(name() + " does not support timer faults");
  }

  /// Sets the timer drift of a running node in parts per million; negative values slow timers down.
  ///
  /// @throws IOException if the request fails
  default void driftTimers(Function<String, Address> ports, long millionths) throws IOException {
    throw new UnsupportedOperationException(name() + " does not support timer faults");
  }

  /// Simulates a disk fault inside a running node.
  ///
  /// @param syncDelay the latency added to each sync
  /// @throws IOException if the request fails
  default void setDiskFault(
      Function<String, Address> ports, NodeConditions.Disk disk, Duration syncDelay)
      throws IOException {
    throw new UnsupportedOperationException(name() + " does not support simulated disk faults");
  }

  /// Returns the files that hold a part of a node's persistent state, oldest first.
  ///
  /// @param data the local path of the node's data folder
  default List<Path> files(NodeFiles.Part part, Path data) throws IOException {
    throw new UnsupportedOperationException(name() + " does not declare its data files");
  }

  /// Returns whether nodes read the time through the C library, so that a preloaded library can
  /// shift it, and [report][#clockMillis] their wall clock.
  default boolean hasAdjustableClock() {
    return false;
  }

  /// Returns the wall clock of a running node in epoch milliseconds; empty if the request fails or
  /// is not supported.
  default OptionalLong clockMillis(Function<String, Address> ports) {
    return OptionalLong.empty();
  }

  /// Transfers leadership. See [Cluster#transfer].
  ///
  /// @param nodes the nodes to send the request to
  /// @param ports resolves a node and a [port name][#ports] to an address
  default void transfer(
      List<NodeId> nodes, BiFunction<NodeId, String, Address> ports, NodeId target)
      throws IOException {
    throw new UnsupportedOperationException(name() + " does not support leadership transfer");
  }

  /// Asks a node to take a snapshot. See [Cluster#takeSnapshot].
  default void takeSnapshot(NodeId node, Function<String, Address> ports) throws IOException {
    throw new UnsupportedOperationException(name() + " does not take snapshots on request");
  }

  /// Returns whether the nodes are expected to write to [NodeSetup#events].
  default boolean writesEvents() {
    return false;
  }

  /// Returns descriptions of the status replies that could not be used, at most one per node.
  default List<String> malformedStatuses() {
    return List.of();
  }

  /// Returns whether a removed node exits, and can be added again only with an empty data folder.
  default boolean rejoinsEmpty() {
    return false;
  }

  /// Makes a node that has [rejoined][#rejoinsEmpty] a voter, unless it is one.
  ///
  /// @throws IOException if it has not caught up yet
  default void promote(List<NodeId> nodes, BiFunction<NodeId, String, Address> ports, NodeId node)
      throws IOException {}

  /// Changes the membership. See [Cluster#members].
  ///
  /// @param nodes the nodes to send the request to
  /// @param ports resolves a node and a [port name][#ports] to an address
  default boolean members(
      List<NodeId> nodes, BiFunction<NodeId, String, Address> ports, SortedSet<NodeId> members)
      throws IOException {
    throw new UnsupportedOperationException(name() + " does not support membership changes");
  }

  /// Returns the version that the system reports; empty if it reports none.
  ///
  /// @param ports resolves a [port name][#ports] to an address
  default Optional<String> version(Function<String, Address> ports) {
    return Optional.empty();
  }

  /// Returns strings that indicate a crash when they appear in a node's log, even if the process
  /// keeps running.
  default List<String> crashMessages() {
    return List.of();
  }

  /// Checks, without changing any data, that clients can connect to a node and may use all keys
  /// with the [key prefix][SystemSettings#keyPrefix]. Does nothing by default.
  ///
  /// @throws IOException if they cannot; the message names the cause
  default void checkAccess(NodeId node, Address client) throws IOException {}

  /// Deletes all keys that start with the [key prefix][SystemSettings#keyPrefix].
  ///
  /// @return `false` if deleting keys is not supported
  /// @throws IOException if the request fails
  default boolean removeKeys(NodeId node, Address client) throws IOException {
    return false;
  }

  /// Returns the status that a node reports; empty if the request times out or is not supported.
  ///
  /// @param ports resolves a [port name][#ports] to an address
  default Optional<NodeStatus> status(NodeId node, Function<String, Address> ports) {
    return Optional.empty();
  }

  /// Returns a client of this system.
  ///
  /// @param nodes the client addresses of the nodes, starting with the client's own node
  default Client client(SequencedMap<NodeId, Address> nodes, Client.Routing routing) {
    throw new UnsupportedOperationException(name() + " has no client");
  }

  /// Returns whether a [#localClient] can perform the reads of `model`.
  default boolean readsLocally(String model) {
    return false;
  }

  /// Returns a client whose reads are answered from the replica of `node`, and so may be stale.
  default Client localClient(NodeId node, Address address) {
    throw new UnsupportedOperationException(name() + " has no local reads");
  }

  /// Asks a node for the hash of its replica; empty if the system has no such request.
  ///
  /// @throws IOException if the request fails
  default Optional<ReplicaHash> hash(NodeId node, Function<String, Address> ports)
      throws IOException {
    return Optional.empty();
  }
}
