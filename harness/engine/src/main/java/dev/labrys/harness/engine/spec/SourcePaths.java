package dev.labrys.harness.engine.spec;

import dev.labrys.cluster.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The paths by which an experiment names the code under test.
///
/// They are absolute in memory. In a saved run, those within its project are relative to that
/// project, so that the run tests whichever checkout it is in.
public final class SourcePaths {
  /// The setting that, by convention, selects a version or a directory of the library under test.
  public static final String LIBRARY = "library";

  /// The key of the system's own path, which is not a valid name of a setting.
  public static final String SYSTEM = "";

  private static final String PROJECT = "{project}";

  private SourcePaths() {}

  public static boolean isPath(String value) {
    return value.startsWith("/");
  }

  /// Returns `settings` with the directory of the library, if there is one, resolved against
  /// `base`.
  public static Settings resolve(Settings settings, Path base) {
    Path library = base.resolve(settings.text(LIBRARY)).toAbsolutePath().normalize();
    return !settings.text(LIBRARY).isEmpty() && Files.isDirectory(library)
        ? settings.with(LIBRARY, library.toString())
        : settings;
  }

  /// Returns the paths of the [#SYSTEM] and the [#LIBRARY], unless these are built in or released.
  public static Map<String, Path> of(String system, Settings settings) {
    Map<String, Path> paths = new TreeMap<>();
    Map.of(SYSTEM, system, LIBRARY, settings.text(LIBRARY))
        .forEach((key, value) -> {
          if (isPath(value)) {
            paths.put(key, Path.of(value));
          }
        });
    return paths;
  }

  /// Returns the form in which a name, path or setting is saved in `file`.
  static String store(String text, Path file) {
    int start = text.indexOf('=') + 1;
    String value = isPath(text) ? text : text.substring(start);
    if (!isPath(value)) {
      return text;
    }
    Path project = withoutLinks(project(file));
    Path path = withoutLinks(Path.of(value));
    return project.getParent() != null && path.startsWith(project)
        ? text.substring(0, text.length() - value.length())
            + Path.of(PROJECT).resolve(project.relativize(path))
        : text;
  }

  private static Path withoutLinks(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException _) {
      return path;
    }
  }

  /// Reverses [#store] for a file that may have moved.
  static String load(String text, Path file) {
    return text.replace(PROJECT, project(file).toString());
  }

  /// Returns the project of a file in a run folder: its Git checkout, or else the directory that
  /// contains the folder of all runs.
  private static Path project(Path file) {
    return checkout(file).orElse(file.toAbsolutePath().resolve("../../..").normalize());
  }

  /// Returns the Git checkout that contains `path`.
  public static Optional<Path> checkout(Path path) {
    return Stream.iterate(path.toAbsolutePath().normalize(), Objects::nonNull, Path::getParent)
        .filter(directory -> Files.exists(directory.resolve(".git")))
        .findFirst();
  }

  /// Returns the counterpart of `path` if `directory` seems to be in another checkout of its
  /// repository.
  public static Optional<Path> counterpart(Path path, Path directory) throws IOException {
    Optional<Path> own = checkout(path);
    Optional<Path> other = checkout(directory);
    if (own.isEmpty() || other.isEmpty() || Files.isSameFile(own.get(), other.get())) {
      return Optional.empty();
    }
    Path counterpart = other.get().resolve(own.get().relativize(path));
    if (!Files.isDirectory(path)) {
      return Optional.of(counterpart).filter(Files::exists);
    }
    try (Stream<Path> files = Files.list(path)) {
      int majority =
          files
              .mapToInt(file -> Files.exists(counterpart.resolve(path.relativize(file))) ? 1 : -1)
              .sum();
      return majority > 0 ? Optional.of(counterpart) : Optional.empty();
    }
  }
}
