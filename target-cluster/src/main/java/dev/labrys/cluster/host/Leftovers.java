package dev.labrys.cluster.host;

import dev.labrys.cluster.time.Timeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Finds and removes one kind of resource that killed runs leave behind outside their folders.
///
/// A resource is recognized by its [OwnerTag]. Untagged resources are never touched.
public interface Leftovers {

  /// A resource that a run has left behind.
  ///
  /// @param name the display name, such as `container labrys-…-n1`
  /// @param removal removes it and waits until it is gone
  record Leftover(String name, OwnerTag owner, Timeline.Work removal) {}

  /// Returns the resources in `scope`.
  List<Leftover> list(RunsToClean scope) throws IOException;

  /// Returns the display names of the resources that [#remove] would remove.
  default List<String> find(RunsToClean scope) throws IOException {
    return list(scope).stream().map(Leftover::name).toList();
  }

  /// Returns the live runners that use resources in [RunsToClean#ALL]. They must be terminated
  /// before the resources are removed.
  default Set<ProcessHandle> runners() throws IOException {
    return list(RunsToClean.ALL).stream()
        .flatMap(leftover -> leftover.owner().runner().stream())
        .collect(Collectors.toSet());
  }

  /// Removes the resources and waits until they are gone.
  ///
  /// @param removed receives each name as soon as that resource is removed
  /// @throws IOException if a resource could not be removed; all others are still removed
  default void remove(RunsToClean scope, Consumer<String> removed) throws IOException {
    TryAll.forEach(
        list(scope),
        leftover -> {
          leftover.removal().perform();
          removed.accept(leftover.name());
        });
  }

  /// Removes the resources and waits until they are gone.
  ///
  /// @return the names of the removed resources
  /// @throws IOException if a resource could not be removed; all others are still removed
  default List<String> remove(RunsToClean scope) throws IOException {
    List<String> removed = new ArrayList<>();
    remove(scope, removed::add);
    return removed;
  }
}
