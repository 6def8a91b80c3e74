package dev.labrys.cluster.machine;

import dev.labrys.cluster.Launch;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.BestEffort;
import dev.labrys.cluster.host.RunTag;
import dev.labrys.cluster.host.ShutdownCleanup;
import java.io.Closeable;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// The [ControlGroup]s of the nodes of a process cluster.
final class ControlGroups implements Closeable {

  private final RunTag tag = RunTag.next();
  private final Map<NodeId, ControlGroup> groups = new ConcurrentHashMap<>();
  private final ShutdownCleanup shutdownCleanup =
      new ShutdownCleanup("a control group is left behind", this::removeAll);

  ControlGroups() {
    shutdownCleanup.register();
  }

  /// Returns `launch` as a command that runs in the group of `node`, which is created if necessary.
  Launch prepare(NodeId node, Launch launch) throws IOException {
    ControlGroup group = groups.get(node);
    if (group == null) {
      group = ControlGroup.of(tag, node);
      groups.put(node, group);
      group.create();
    }
    return new Launch(group.wrap(launch.command()), launch.environment(), launch.ready());
  }

  Optional<Limiter> find(NodeId node) {
    return Optional.ofNullable(groups.get(node));
  }

  private void removeAll() throws IOException {
    BestEffort.forEach(groups.values(), ControlGroup::remove);
  }

  @Override
  public void close() throws IOException {
    removeAll();
    shutdownCleanup.close();
  }
}
