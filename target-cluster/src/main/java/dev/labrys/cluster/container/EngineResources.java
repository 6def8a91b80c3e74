package dev.labrys.cluster.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectVolumeResponse;
import com.github.dockerjava.api.command.RemoveContainerCmd;
import com.github.dockerjava.api.command.RemoveNetworkCmd;
import com.github.dockerjava.api.command.RemoveVolumeCmd;
import com.github.dockerjava.api.command.SyncDockerCmd;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Network;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ShutdownCleanup;
import dev.labrys.cluster.host.TryAll;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Finds and removes the containers, networks and volumes that runs have created, using their
/// labels.
final class EngineResources {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(5);

  private final DockerClient client;

  EngineResources(Engine engine) {
    this.client = engine.client();
  }

  /// The kinds of resources, in the order in which they can be removed.
  private enum Kind {
    CONTAINER,
    NETWORK,
    VOLUME
  }

  /// A resource on the engine.
  ///
  /// @param id the ID of the resource in the engine
  /// @param removal removes the resource
  record Resource(Kind kind, String id, Map<String, String> labels, SyncDockerCmd<?> removal) {

    /// Returns a name for messages, such as `container labrys-…-n1`.
    String name() {
      return kind.name().toLowerCase(Locale.ROOT) + " " + id;
    }

    /// Tries once to remove the resource, unless it is already gone.
    void remove() throws IOException {
      Engine.lookUp(
          "remove " + name(),
          () -> {
            removal.exec();
            return id;
          });
    }
  }

  /// Returns the resources of all runs.
  List<Resource> listAll() throws IOException {
    return withLabel(ResourceLabels.LABEL);
  }

  private List<Resource> withLabel(String label) throws IOException {
    return Engine.call("list Docker resources", () -> list(label));
  }

  private List<Resource> list(String label) {
    List<Resource> all = new ArrayList<>();
    containers(label).forEach(container -> all.add(resource(container)));
    for (Network network : client.listNetworksCmd().withFilter("label", List.of(label)).exec()) {
      RemoveNetworkCmd removal = client.removeNetworkCmd(network.getId());
      all.add(new Resource(Kind.NETWORK, network.getName(), network.getLabels(), removal));
    }
    for (InspectVolumeResponse volume : volumes(label)) {
      RemoveVolumeCmd removal = client.removeVolumeCmd(volume.getName());
      all.add(new Resource(Kind.VOLUME, volume.getName(), volume.getLabels(), removal));
    }
    return all;
  }

  private List<Container> containers(String label) {
    return client.listContainersCmd().withShowAll(true).withLabelFilter(List.of(label)).exec();
  }

  private Resource resource(Container container) {
    // A container that is being removed has no name.
    String[] names = container.getNames();
    String name = names == null || names.length == 0 ? container.getId() : names[0].substring(1);
    RemoveContainerCmd removal =
        client.removeContainerCmd(container.getId()).withForce(true).withRemoveVolumes(true);
    return new Resource(Kind.CONTAINER, name, container.getLabels(), removal);
  }

  private List<InspectVolumeResponse> volumes(String label) {
    return Optional.ofNullable(
            client.listVolumesCmd().withFilter("label", List.of(label)).exec().getVolumes())
        .orElse(List.of());
  }

  /// Removes all resources of a run when the result is closed, or else in a shutdown hook.
  Closeable removeOnClose(String run) {
    ShutdownCleanup hook =
        new ShutdownCleanup("containers are left behind", () -> removeOnShutdown(run));
    hook.register();
    return () -> {
      remove(run);
      hook.close();
    };
  }

  private void removeOnShutdown(String run) throws IOException {
    if (Boolean.parseBoolean(System.getenv(TestcontainersPullBlocker.RYUK_DISABLED))) {
      // Without Ryuk, Testcontainers removes containers in its own shutdown hook, which fails if
      // they are removed concurrently.
      String label = ResourceLabels.LABEL + "=" + run;
      Await.untilUninterruptibly(
          GRACE_PERIOD, () -> Engine.call("list containers", () -> containers(label)).isEmpty());
    }
    remove(run);
  }

  /// Removes all resources of a run and waits until they are gone.
  void remove(String run) throws IOException {
    remove(run, _ -> {});
  }

  /// Removes all resources of a run and waits until they are gone.
  ///
  /// Retries until a timeout because an engine keeps a network while it is disconnecting a
  /// container, the run may still be creating resources, and another process, such as Ryuk, may be
  /// removing them as well.
  ///
  /// @param run the ID of the run
  /// @param removed receives the name of each removed resource
  void remove(String run, Consumer<String> removed) throws IOException {
    NavigableSet<String> seenNames = new TreeSet<>();
    Deque<IOException> failures = new ArrayDeque<>();
    Await.Condition<IOException> allRemoved =
        () -> {
          List<Resource> remaining = withLabel(ResourceLabels.LABEL + "=" + run);
          List<String> names = remaining.stream().map(Resource::name).toList();
          seenNames.stream().filter(name -> !names.contains(name)).forEach(removed);
          seenNames.clear();
          seenNames.addAll(names);
          try {
            TryAll.forEach(List.of(Kind.values()), kind -> removeAll(remaining, kind));
          } catch (IOException e) {
            failures.add(e);
          }
          return remaining.isEmpty();
        };
    if (!Await.untilUninterruptibly(TIMEOUT, allRemoved)) {
      throw failures.isEmpty()
          ? new IOException("timed out removing " + seenNames)
          : failures.getLast();
    }
  }

  private static void removeAll(List<Resource> resources, Kind kind) throws IOException {
    List<Resource> ofKind = resources.stream().filter(each -> each.kind() == kind).toList();
    TryAll.forEachInParallel(ofKind, Resource::remove);
  }
}
