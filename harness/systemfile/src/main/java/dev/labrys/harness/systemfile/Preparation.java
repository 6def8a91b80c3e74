package dev.labrys.harness.systemfile;

import dev.labrys.cluster.SystemMissingException;
import dev.labrys.cluster.host.ExternalCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The steps to perform before the first node starts.
///
/// @param programs the required programs, each with installation instructions
/// @param sdk the SDK that the build needs a copy of
/// @param libraries the Maven coordinates of the required libraries
/// @param build the command that builds the nodes
/// @param coverage the tool that measures their coverage
record Preparation(
    Map<String, String> programs,
    Optional<VendoredSdk> sdk,
    List<Template> libraries,
    Optional<Template> build,
    Optional<CoverageTool> coverage) {

  Preparation {
    programs = Collections.unmodifiableMap(new LinkedHashMap<>(programs));
    libraries = List.copyOf(libraries);
  }

  /// Returns whether the libraries or the build depend on a placeholder.
  boolean uses(String placeholder) {
    return Stream.concat(libraries.stream(), build.stream())
        .anyMatch(step -> step.has(placeholder));
  }

  /// Returns the Maven coordinates of the libraries.
  List<String> coordinates(Map<String, List<String>> values) {
    Stream<Template> tools =
        coverage.isPresent() && CoverageTool.isEnabled(values)
            ? coverage.get().libraries().stream()
            : Stream.empty();
    return Stream.concat(libraries.stream(), tools).map(library -> library.text(values)).toList();
  }

  /// Checks that all programs are installed.
  ///
  /// @throws SystemMissingException with installation instructions if one is missing
  void requirePrograms(String system) {
    programs.forEach((program, hint) -> {
      if (ExternalCommand.find(program).isEmpty()) {
        throw new SystemMissingException(
            "%s needs the program '%s', which is not on the PATH: %s"
                .formatted(system, program, hint));
      }
    });
  }

  /// Returns the directories of the `PATH`.
  static List<Path> searchPath() {
    String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
    return Pattern.compile(Pattern.quote(File.pathSeparator))
        .splitAsStream(path)
        .map(folder -> Path.of(folder).toAbsolutePath())
        .toList();
  }

  /// Returns the folders in which `program` and the required programs are installed, such as
  /// `/opt/store` for `/opt/store/bin/store`.
  Set<Path> installations(String program) throws IOException {
    Set<Path> folders = new TreeSet<>();
    for (Path file :
        Stream.concat(Stream.of(program), programs.keySet().stream())
            .flatMap(name -> ExternalCommand.find(name).stream())
            .toList()) {
      for (Path path : List.of(file.normalize(), file.toRealPath())) {
        folders.add(installationOf(path));
      }
    }
    return folders;
  }

  static Path installationOf(Path program) {
    Path folder = program.resolveSibling("");
    return Stream.of("bin", "sbin", "shims").anyMatch(folder::endsWith)
        ? folder.resolveSibling("")
        : folder;
  }
}
