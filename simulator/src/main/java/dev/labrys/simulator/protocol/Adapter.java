package dev.labrys.simulator.protocol;

import dev.labrys.sdk.node.Feature;
import dev.labrys.simulator.api.Nodes;
import java.io.IOException;
import java.util.Set;

/// A built adapter, which hosts the nodes of one run after another.
public interface Adapter extends AutoCloseable {
  /// Returns the features that the adapter declares.
  Set<Feature> features() throws IOException;

  /// Returns the nodes for one run.
  Nodes open() throws IOException;

  /// Lets its idle processes exit by themselves, which is when coverage tools write their counters.
  default void disconnect() {}

  /// Kills its idle processes. A later run starts a new one.
  @Override
  default void close() {}
}
