package dev.labrys.harness.systemfile;

import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The systems bundled with Labrys. Each is a directory containing a YAML file of the same name.
final class ReadyMadeSystems {

  /// The resource directory of the bundled systems, possibly inside a jar. Other systems have
  /// absolute paths.
  private static final Path FOLDER = Path.of("systems");

  /// The resource directory of the simulator's drivers, which the systems build on.
  private static final Path SIMULATOR = Path.of("simulator");

  /// The resource directory of the SDKs and the templates.
  private static final Path SDK = Path.of("sdk");

  private static final String BUG_DATA = "bug.yaml";
  private static final List<Path> ROOTS = List.of(FOLDER, SIMULATOR, SDK);

  /// The contents of all bundled files, by paths such as `systems/ratis/ratis.yaml`.
  private static final SortedMap<Path, byte[]> FILES = read();

  private static final Map<String, List<BugFolder>> BUGS = findBugs();

  private static final List<SystemUnderTest> ALL = parse();

  private ReadyMadeSystems() {}

  private static SortedMap<Path, byte[]> read() {
    try {
      Path classes =
          Path.of(
              ReadyMadeSystems.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      return Files.isDirectory(classes) ? readFolder(classes) : readJar(classes);
    } catch (IOException | URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  private static SortedMap<Path, byte[]> readFolder(Path classes) throws IOException {
    SortedMap<Path, byte[]> files = new TreeMap<>();
    for (Path folder : ROOTS) {
      try (Stream<Path> found = Files.walk(classes.resolve(folder))) {
        for (Path file : found.filter(Files::isRegularFile).toList()) {
          files.put(classes.relativize(file), Files.readAllBytes(file));
        }
      }
    }
    return files;
  }

  private static SortedMap<Path, byte[]> readJar(Path file) throws IOException {
    SortedMap<Path, byte[]> files = new TreeMap<>();
    try (JarFile jar = new JarFile(file.toFile())) {
      for (JarEntry entry : jar.stream().toList()) {
        Path path = Path.of(entry.getName()).normalize();
        if (!entry.isDirectory() && ROOTS.stream().anyMatch(path::startsWith)) {
          try (InputStream content = jar.getInputStream(entry)) {
            files.put(path, content.readAllBytes());
          }
        }
      }
    }
    return files;
  }

  static List<SystemUnderTest> all() {
    return ALL;
  }

  private static List<SystemUnderTest> parse() {
    return FILES.keySet().stream()
        .filter(file -> file.endsWith(file.getName(1) + ".yaml"))
        .map(file -> SystemFileParser.parse(file, text(file), Optional.empty()))
        .sorted(Comparator.comparing(SystemUnderTest::name))
        .toList();
  }

  /// Returns the file of the bundled system with this name.
  static Optional<Path> fileOf(String name) {
    return Optional.of(FOLDER.resolve(name).resolve(name + ".yaml"))
        .filter(file -> FILES.containsKey(file));
  }

  /// Returns the directory of the known bugs of a bundled system.
  static Path bugFolderOf(Path file) {
    return file.resolveSibling("bugs");
  }

  /// Returns the known bugs of a system; none unless it is bundled.
  static List<BugFolder> bugsOf(Path file) {
    return contains(file) ? BUGS.getOrDefault(file.getName(1).toString(), List.of()) : List.of();
  }

  private static Map<String, List<BugFolder>> findBugs() {
    return FILES.keySet().stream()
        .filter(file -> file.endsWith(BUG_DATA))
        .map(file ->
            new BugFolder(
                file.getName(1).toString(),
                file.getName(3).toString(),
                text(file),
                FILES.containsKey(file.resolveSibling("fix.patch"))))
        .collect(Collectors.groupingBy(BugFolder::system, Collectors.toUnmodifiableList()));
  }

  /// Returns the contents of a bundled file.
  static String text(Path file) {
    return new String(Objects.requireNonNull(FILES.get(file)), StandardCharsets.UTF_8);
  }

  /// Returns whether `file` belongs to a bundled system.
  static boolean contains(Path file) {
    return file.startsWith(FOLDER);
  }

  /// Returns a hash of the names and contents of all bundled files that builds can use.
  static String digest() {
    return FILES.entrySet().stream()
        .filter(file -> !file.getKey().endsWith(BUG_DATA))
        .map(file -> file.getKey() + "=" + UUID.nameUUIDFromBytes(file.getValue()))
        .collect(Collectors.joining());
  }

  /// Extracts all bundled systems, because they share files.
  static void copy(Path to) throws IOException {
    for (Map.Entry<Path, byte[]> file : FILES.entrySet()) {
      Path copy = to.resolve(file.getKey());
      Files.createDirectories(copy.resolveSibling("."));
      Files.write(copy, file.getValue());
    }
  }

  /// Returns the directory of the drivers after [#copy] has extracted them to `to`.
  static Path simulatorIn(Path to) {
    return to.resolve(SIMULATOR);
  }
}
