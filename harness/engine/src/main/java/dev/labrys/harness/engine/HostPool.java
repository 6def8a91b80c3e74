package dev.labrys.harness.engine;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.cluster.process.ProgramCopy;
import dev.labrys.cluster.process.RemoteHost;
import dev.labrys.harness.engine.spec.ClusterPlan;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// What the runs of one command share on other machines: the copies of their programs, and the
/// results of probes. Closing it removes the copies. This class is thread-safe.
final class HostPool implements Closeable {
  private final Map<RemoteHost.Name, Connection> connections = new HashMap<>();
  private final Map<ClusterPlan, Capabilities> probes = new HashMap<>();

  private record Connection(RemoteHost host, Map<Set<Path>, ProgramCopy> copies) {}

  /// Returns a connection to each host. One that was lost is replaced, so that a long suite
  /// survives a reboot.
  synchronized List<RemoteHost> connections(List<RemoteHost.Name> names) throws IOException {
    List<RemoteHost.Name> missing =
        names.stream()
            .filter(name ->
                !connections.containsKey(name) || connections.get(name).host().lease().isLost())
            .toList();
    List<RemoteHost> added = RemoteHost.connect(missing, false);
    for (int index = 0; index < missing.size(); index++) {
      Connection lost =
          connections.put(
              missing.get(index), new Connection(added.get(index), new ConcurrentHashMap<>()));
      if (lost != null) {
        lost.host().close();
      }
    }
    return names.stream().map(name -> connection(name).host()).toList();
  }

  private Connection connection(RemoteHost.Name name) {
    return Objects.requireNonNull(connections.get(name));
  }

  /// Returns the capabilities of a cluster, which are probed once.
  synchronized Capabilities probe(ClusterPlan cluster, Supplier<Capabilities> probe) {
    return probes.computeIfAbsent(cluster, _ -> probe.get());
  }

  /// Returns the copy of a program on each host, which is made on the first call.
  ///
  /// @param runs the folder of the saved runs, which is never copied
  synchronized List<ProgramCopy> copies(List<RemoteHost.Name> names, Set<Path> files, Path runs)
      throws IOException {
    List<RemoteHost> _ = connections(names);
    List<Connection> all = names.stream().map(this::connection).toList();
    TryAll.forEachInParallel(
        all,
        connection -> {
          if (!connection.copies().containsKey(files)) {
            connection.copies().put(files, ProgramCopy.upload(files, runs, connection.host()));
          }
        });
    return all.stream()
        .map(connection -> Objects.requireNonNull(connection.copies().get(files)))
        .toList();
  }

  @Override
  public synchronized void close() throws IOException {
    RemoteHost.closeAll(connections.values().stream().map(Connection::host).toList());
  }
}
