package dev.labrys.harness.systemfile;

import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Finds systems: bundled ones by name, and others by path.
public final class Systems {
  private Systems() {}

  /// Returns the bundled systems, sorted by name.
  public static List<SystemUnderTest> all() {
    return ReadyMadeSystems.all();
  }

  /// Returns the text of `systems/releases.yaml`, which lists the bugs of old releases.
  public static String releases() {
    return ReadyMadeSystems.text(Path.of("systems", "releases.yaml"));
  }

  public static Optional<SystemUnderTest> builtIn(String name) {
    return all().stream().filter(system -> system.name().equals(name)).findFirst();
  }

  /// Resolves `name` against `directory` if it is the path of a system file or a directory.
  public static String resolve(String name, Path directory) {
    Path path = directory.resolve(name);
    if (Files.isDirectory(path) && builtIn(name).isEmpty()) {
      return path.toAbsolutePath().toString();
    }
    return isFile(name) ? path.toString() : name;
  }

  /// Returns a bundled system, the system that a file describes, or the lab in a directory.
  ///
  /// @throws InvalidInputException if there is no such system, or its file is invalid
  public static SystemUnderTest named(String name) {
    if (isFile(name)) {
      return read(Path.of(name).toAbsolutePath().normalize());
    }
    if (!name.contains("/") && !name.equals(".") && !name.equals("..")) {
      return builtIn(name)
          .orElseThrow(() ->
              new InvalidInputException(
                  "unknown system '%s'; expected a system file, or one of %s"
                      .formatted(
                          name,
                          all().stream()
                              .map(SystemUnderTest::name)
                              .collect(Collectors.joining(", ")))));
    }
    Path directory = Path.of(name).toAbsolutePath().normalize();
    if (!Files.isDirectory(directory)) {
      throw new InvalidInputException(
          "%s is neither a system file nor a directory with the MIT labs".formatted(name));
    }
    return LabTree.find(directory)
        .orElseThrow(() ->
            new InvalidInputException(
                "%s is not a tree of the MIT labs: no Go package in it declares the lab's function Make, and no Rust crate has src/raft/persister.rs; for other systems, specify a YAML file"
                    .formatted(directory)))
        .system();
  }

  private static boolean isFile(String name) {
    return name.endsWith(".yaml") || name.endsWith(".yml");
  }

  private static SystemUnderTest read(Path file) {
    try {
      return SystemFileParser.parse(file, TextFiles.read(file), Optional.empty());
    } catch (IOException e) {
      throw new InvalidInputException("can't read %s: %s".formatted(file, e), e);
    }
  }
}
