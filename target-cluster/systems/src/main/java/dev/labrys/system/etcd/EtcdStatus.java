package dev.labrys.system.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import dev.labrys.cluster.NodeStatus;
import java.util.Optional;

/// The Raft state of an etcd server.
///
/// It comes from `/debug/vars`, because `/v3/maintenance/status` reports the term of the last
/// applied entry, which would make a new leader appear to lead its predecessor's term.
///
/// @param member the member ID in decimal, as the API expects it
record EtcdStatus(String member, boolean isLeader, long term, long committed, long applied) {

  private static final int HEXADECIMAL = 16;

  /// Parses the response of `/debug/vars`. Returns empty if Raft has not started yet.
  static Optional<EtcdStatus> of(JsonNode json) {
    JsonNode raft = json.path("raft.status");
    String id = raft.path("id").asText();
    return id.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new EtcdStatus(
                Long.toUnsignedString(Long.parseUnsignedLong(id, HEXADECIMAL)),
                raft.path("raftState").asText().equals("StateLeader"),
                raft.path("term").asLong(),
                raft.path("commit").asLong(),
                raft.path("applied").asLong(-1)));
  }

  NodeStatus status() {
    return new NodeStatus(isLeader, term, new NodeStatus.Log(committed, -1, -1, applied, -1));
  }
}
