package dev.labrys.harness.cli.scaffold;

import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.EnumArgument;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The language of a new system.
enum Language {
  GO,
  RUST,
  JAVA,
  PYTHON,
  C;

  /// Returns the language of the nearest project around a directory.
  static Optional<Language> detect(Path directory) {
    for (Path candidate : enclosing(directory)) {
      List<Language> found = Stream.of(values()).filter(each -> each.isProject(candidate)).toList();
      if (found.size() > 1) {
        throw CommandFailure.usage(
            "%s has projects in %s; choose one with --language"
                .formatted(
                    candidate,
                    found.stream().map(EnumArgument::name).collect(Collectors.joining(" and "))));
      }
      if (!found.isEmpty()) {
        return Optional.of(found.getFirst());
      }
    }
    return Optional.empty();
  }

  /// Returns the directory of the nearest project in this language around a directory.
  Optional<Path> findProject(Path directory) {
    return enclosing(directory).stream().filter(this::isProject).findFirst();
  }

  private boolean isProject(Path directory) {
    List<String> manifests =
        switch (this) {
          case GO -> List.of("go.mod", "go.work");
          case RUST -> List.of("Cargo.toml");
          case JAVA -> List.of(ParsedPom.FILE, "settings.gradle", "settings.gradle.kts");
          case PYTHON -> List.of("pyproject.toml", "setup.py");
          case C -> List.of();
        };
    return manifests.stream().map(directory::resolve).anyMatch(Files::isRegularFile);
  }

  /// Returns a directory and its ancestors, up to the root of its Git repository. A clone of Labrys
  /// is not a project to join.
  static List<Path> enclosing(Path directory) {
    List<Path> directories = new ArrayList<>();
    Path home = Path.of(System.getProperty("labrys.home", ""));
    for (Path next = directory; next != null && !next.equals(home); next = next.getParent()) {
      directories.add(next);
      if (Files.exists(next.resolve(".git"))) {
        break;
      }
    }
    return directories;
  }
}
