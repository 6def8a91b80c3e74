package dev.labrys.raft.node;

import dev.labrys.raft.Configuration;
import dev.labrys.raft.RaftOptions;
import dev.labrys.raft.ServerId;
import java.nio.file.Path;
import java.util.Map;

/// The options of a node.
///
/// @param initial the initial configuration, or [Configuration#NONE] for a node that joins an
///   existing cluster
/// @param peers the addresses of the other nodes
record NodeOptions(
    Identity identity,
    Path data,
    Configuration initial,
    Map<ServerId, HostPort> peers,
    HostPort listenPeer,
    HostPort listenClient,
    RaftOptions raft) {
  NodeOptions {
    peers = Map.copyOf(peers);
  }

  String cluster() {
    return identity.cluster();
  }

  ServerId node() {
    return identity.server();
  }
}
