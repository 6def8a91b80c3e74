package dev.labrys.history.record;

import java.util.Optional;

/// A node's own hash of its replica. Replicas at the same `position` must have the same `value`.
public record ReplicaHash(String position, String value) {

  /// Returns the hash in a status, if it has one.
  public static Optional<ReplicaHash> of(NodeStatus status) {
    return status.hash().stream()
        .mapToObj(
            hash -> new ReplicaHash(Long.toString(status.log().applied()), Long.toHexString(hash)))
        .findFirst();
  }
}
