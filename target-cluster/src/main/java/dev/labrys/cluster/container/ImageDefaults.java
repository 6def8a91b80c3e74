package dev.labrys.cluster.container;

import com.github.dockerjava.api.command.InspectImageCmd;
import com.github.dockerjava.api.model.ContainerConfig;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// How an image starts its containers.
///
/// @param entrypoint its `ENTRYPOINT`, or else the program of its `CMD`; empty if it has neither
/// @param hasUser whether it has a `USER`
record ImageDefaults(List<String> entrypoint, boolean hasUser) {
  ImageDefaults {
    entrypoint = List.copyOf(entrypoint);
  }

  static ImageDefaults of(Engine engine, Image image) throws IOException {
    InspectImageCmd inspect = engine.client().inspectImageCmd(image.name());
    ContainerConfig config =
        Objects.requireNonNullElseGet(
            Engine.call("inspect the image " + image.name(), inspect::exec).getConfig(),
            ContainerConfig::new);
    String[] none = {};
    List<String> entrypoint = List.of(Objects.requireNonNullElse(config.getEntrypoint(), none));
    return new ImageDefaults(
        entrypoint.isEmpty()
            ? Stream.of(Objects.requireNonNullElse(config.getCmd(), none)).limit(1).toList()
            : entrypoint,
        !Objects.requireNonNullElse(config.getUser(), "").isEmpty());
  }

  /// Returns the command line of a container. A command that starts with an option is appended to
  /// the entry point. Any other replaces it, but finds its program even if that is not on the
  /// image's `PATH`.
  List<String> resolve(List<String> command) {
    String first = command.getFirst();
    if (first.startsWith("-")) {
      return Stream.concat(entrypoint.stream(), command.stream()).toList();
    }
    return !entrypoint.isEmpty() && entrypoint.getFirst().endsWith("/" + first)
        ? Stream.concat(Stream.of(entrypoint.getFirst()), command.stream().skip(1)).toList()
        : command;
  }
}
