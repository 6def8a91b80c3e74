package dev.labrys.cluster.container;

import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.Leftovers;
import dev.labrys.cluster.host.RunsToClean;
import dev.labrys.cluster.host.TryAll;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Containers, networks and volumes whose runner was killed before it could remove them, found by
/// their labels.
///
/// A runner on another machine or in another container may still be alive, so its resources are
/// removed only with [RunsToClean#ALL].
public final class ContainerLeftovers implements Leftovers {
  /// An engine completes the last request of a killed runner, and only then lists what that
  /// created. It offers no way to wait for that. A network takes about 150 ms.
  private static final Duration SETTLING_TIME = Duration.ofSeconds(1);

  private final EngineResources resources;

  public ContainerLeftovers(Engine engine) {
    this.resources = new EngineResources(engine);
  }

  @Override
  public List<Leftover> list(RunsToClean scope) throws IOException {
    List<Leftover> found = new ArrayList<>();
    for (EngineResources.Resource resource : resources.listAll()) {
      ResourceLabels.ownerIn(resource.labels())
          .filter(owner -> scope == RunsToClean.ALL || owner.isGone())
          .ifPresent(owner -> found.add(new Leftover(resource.name(), owner, resource::remove)));
    }
    return found;
  }

  /// Removes whole runs, because their resources depend on each other.
  @Override
  public void remove(RunsToClean scope, Consumer<String> removed) throws IOException {
    Await.sleep(SETTLING_TIME);
    List<String> runs =
        list(scope).stream().map(found -> found.owner().shortId()).distinct().toList();
    TryAll.forEach(runs, run -> resources.remove(run, removed));
  }
}
