package dev.labrys.harness.systemfile;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.Release;
import dev.labrys.cluster.Runbook;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/// The only node of a cluster, of which nothing but its address is known.
record NodeAt(NodeId id, Address client) implements Runbook.Access {
  @Override
  public List<NodeId> nodes() {
    return List.of(id);
  }

  @Override
  public Address address(String port) {
    return client;
  }

  @Override
  public Release release() {
    return Runbook.NONE.initial();
  }

  @Override
  public String run(Function<NodeSetup, List<String>> command, Duration timeout) {
    throw new UnsupportedOperationException();
  }
}
