package dev.labrys.harness.systemfile.access;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Address;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.ClientFactory;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.history.record.NodeStatus;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;

/// Calls a factory and its clients with their own loader as the context class loader, through which
/// many client libraries find their plugins.
public record ContextLoaderClientFactory(ClientFactory factory, ClassLoader loader)
    implements ClientFactory {
  @Override
  public Client client(
      SequencedMap<NodeId, Address> nodes, Client.Routing routing, SystemSettings settings) {
    Client client = call(() -> factory.client(nodes, routing, settings));
    return new Client() {
      @Override
      public Reply invoke(Action action, Duration timeout) {
        return call(() -> client.invoke(action, timeout));
      }

      @Override
      public void close() {
        client.close();
      }
    };
  }

  @Override
  public Optional<NodeStatus> status(Address node, SystemSettings settings) {
    return call(() -> factory.status(node, settings));
  }

  @Override
  public Optional<Map<String, NodeStatus>> groups(Address node, String role, Duration timeout) {
    return call(() -> factory.groups(node, role, timeout));
  }

  private <T> T call(Supplier<T> task) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      return task.get();
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
