package dev.labrys.raft.node;

import dev.labrys.raft.ServerId;

/// The identity of a server: its cluster name and its ID.
record Identity(String cluster, ServerId server) {
  private static final String CLUSTER = "[A-Za-z0-9._-]{1,64}";

  Identity {
    if (!cluster.matches(CLUSTER)) {
      throw new IllegalArgumentException(
          "invalid cluster name \"%s\": use 1 to 64 letters, digits, dots, hyphens or underscores"
              .formatted(cluster));
    }
    if (server.equals(ServerId.NONE)) {
      throw new IllegalArgumentException("servers are numbered from 1");
    }
  }

  @Override
  public String toString() {
    return "%s of cluster %s".formatted(server, cluster);
  }
}
