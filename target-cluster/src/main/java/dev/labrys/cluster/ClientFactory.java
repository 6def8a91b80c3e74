package dev.labrys.cluster;

import dev.labrys.history.PublicApi;
import dev.labrys.history.record.NodeStatus;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/// The Java client that a system file names for the nodes of its `start` command. Each cluster has
/// one instance, which its threads share. The class needs a public constructor without parameters.

@PublicApi
public interface ClientFactory {
  /// Returns a new client, which must prefix its keys with [SystemSettings#keyPrefix].
  ///
  /// @param nodes the client addresses of the nodes, starting with the client's own node
  Client client(
      SequencedMap<NodeId, Address> nodes, Client.Routing routing, SystemSettings settings);

  /// Returns the routing of a run that chooses none, if this is in a user's Java file. Return
  /// [Client.Routing#LEADER] to test a driver that finds the leader by itself.
  default Client.Routing routing() {
    return Client.Routing.OWN_NODE;
  }

  /// Returns the status of a node; empty if it does not report one in time. A node that reports
  /// none for a whole recovery bound is stuck, so allow for the slowest reply of a healthy one.
  default Optional<NodeStatus> status(Address node, SystemSettings settings) {
    return Optional.empty();
  }

  /// Returns the status of a node in each of its groups, if the system file sets `group-status`;
  /// empty if it does not answer in time. A name has letters, digits, `_`, `-` and `.`.
  ///
  /// @param role the role of the node; empty if the system has none
  default Optional<Map<String, NodeStatus>> groups(Address node, String role, Duration timeout) {
    return Optional.empty();
  }
}
