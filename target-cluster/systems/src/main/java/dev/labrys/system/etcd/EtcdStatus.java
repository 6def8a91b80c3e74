package dev.labrys.system.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import dev.labrys.record.NodeStatus;
import java.util.Optional;

/// The Raft state of an etcd server.
///
/// It comes from `/debug/vars`, because `/v3/maintenance/status` reports the term of the last
/// applied entry, which would make a new leader appear to lead its predecessor's term.
///
/// @param member the member ID in decimal, as the API expects it
record EtcdStatus(String member, NodeStatus status) {

  private static final int HEXADECIMAL = 16;

  /// Parses the response of `/debug/vars`. Returns empty if Raft has not started yet, or has
  /// stopped, in which case all fields are zero.
  static Optional<EtcdStatus> of(JsonNode json) {
    JsonNode raft = json.path("raft.status");
    String id = raft.path("id").asText();
    if (id.isEmpty() || id.equals("0")) {
      return Optional.empty();
    }
    boolean isLeader = raft.path("raftState").asText().equals("StateLeader");
    NodeStatus.Log log =
        new NodeStatus.Log(
            raft.path("commit").asLong(), -1, -1, raft.path("applied").asLong(-1), -1);
    String member = Long.toUnsignedString(Long.parseUnsignedLong(id, HEXADECIMAL));
    return Optional.of(
        new EtcdStatus(member, new NodeStatus(isLeader, raft.path("term").asLong(), log)));
  }
}
