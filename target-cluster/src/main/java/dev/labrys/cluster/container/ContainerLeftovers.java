package dev.labrys.cluster.container;

import dev.labrys.cluster.host.BestEffort;
import dev.labrys.cluster.host.CleanupScope;
import dev.labrys.cluster.host.Leftovers;
import dev.labrys.cluster.host.ProcessIdentity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Containers, networks and volumes whose runner was killed before it could remove them, found by
/// their labels.
///
/// A runner on another machine or in another container may still be alive, so its resources are
/// removed only with [CleanupScope#ALL].
public final class ContainerLeftovers implements Leftovers {
  private final EngineResources resources;

  public ContainerLeftovers(Engine engine) {
    this.resources = new EngineResources(engine);
  }

  @Override
  public List<Leftover> list(CleanupScope scope) throws IOException {
    NavigableSet<String> runs = runs(scope);
    List<Leftover> found = new ArrayList<>();
    for (EngineResources.Resource resource : resources.listAll()) {
      if (runs.contains(run(resource))) {
        Optional<ProcessHandle> runner =
            Run.runner(resource.labels()).flatMap(ProcessIdentity::find);
        found.add(new Leftover(resource.name(), runner, resource::remove));
      }
    }
    return found;
  }

  /// Removes whole runs, because their resources depend on each other.
  @Override
  public void remove(CleanupScope scope, Consumer<String> removed) throws IOException {
    BestEffort.forEach(runs(scope), run -> resources.remove(run, removed));
  }

  private NavigableSet<String> runs(CleanupScope scope) throws IOException {
    NavigableSet<String> runs = new TreeSet<>();
    for (EngineResources.Resource resource : resources.listAll()) {
      if (scope == CleanupScope.ALL
          || Run.runner(resource.labels()).filter(ProcessIdentity::isGone).isPresent()) {
        runs.add(run(resource));
      }
    }
    return runs;
  }

  private static String run(EngineResources.Resource resource) {
    return resource.labels().getOrDefault(Run.LABEL, "");
  }
}
