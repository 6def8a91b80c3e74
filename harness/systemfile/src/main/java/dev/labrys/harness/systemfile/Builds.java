package dev.labrys.harness.systemfile;

import dev.labrys.cluster.Settings;
import dev.labrys.cluster.SystemMissingException;
import dev.labrys.cluster.host.BuildCache;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.TemporaryFolders;
import dev.labrys.cluster.watch.LogTail;
import dev.labrys.harness.systemfile.artifacts.BuildCommands;
import dev.labrys.harness.systemfile.artifacts.BuildMode;
import dev.labrys.harness.systemfile.artifacts.MavenLibraries;
import dev.labrys.harness.systemfile.artifacts.Memo;
import dev.labrys.harness.systemfile.artifacts.UserJavaCode;
import dev.labrys.harness.systemfile.settings.SelectedReleases;
import dev.labrys.simulator.api.SimulatedSystem;
import dev.labrys.simulator.jvm.JavaCommand;
import dev.labrys.simulator.jvm.JvmRuntime;
import dev.labrys.simulator.jvm.rewrite.BlockCoverageInstrumenter;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds each system once, because a hunt performs many runs.
///
/// A ready-made system with a released library or server is built only once for all commands.
/// Anything else may have been edited, so its build runs again, and is as incremental as its tool.
/// A build for coverage is not shared either, because its folder collects the counters.
final class Builds implements AutoCloseable {
  /// The name of [Placeholder#PATCHES].
  static final String PATCHES = "patches";

  /// The name of [Placeholder#SOURCES].
  static final String SOURCES = "sources";

  private static final String MARKED_CLASSES = "classes.jar";
  private static final Pattern LOGGER = Pattern.compile("slf4j|log4j|logback");

  private final Memo<Key, Map<String, List<String>>> results = new Memo<>();
  private final Memo<List<Path>, ClassLoader> loaders = new Memo<>();
  private final Memo<List<String>, Path> installations = new Memo<>();
  private final Map<String, String> revisions = new ConcurrentHashMap<>();
  private final Deque<Closeable> resources = new ConcurrentLinkedDeque<>();

  private final Set<String> warnings = ConcurrentHashMap.newKeySet();
  private final Map<String, String> folders;
  private final boolean areBorrowed;
  private final BuildMode mode;

  private record Key(
      Path file, PreparationFields preparation, Settings settings, boolean isPatched) {}

  Builds(BuildMode mode) {
    this(new ConcurrentHashMap<>(), false, mode);
  }

  /// @param areBorrowed whether another process performs all builds, and adds them to `folders`
  Builds(Map<String, String> folders, boolean areBorrowed, BuildMode mode) {
    this.mode = mode;
    this.folders = folders;
    this.areBorrowed = areBorrowed;
  }

  Map<String, String> folders() {
    return Map.copyOf(folders);
  }

  BuildMode mode() {
    return mode;
  }

  boolean areBorrowed() {
    return areBorrowed;
  }

  /// Returns the values of the settings and of the cluster-wide placeholders. The first call builds
  /// the system.
  Map<String, List<String>> get(SystemFile system, Settings settings) throws IOException {
    Settings used =
        settings.filter((name, _) ->
            system.buildUses(name)
                || name.equals(Library.SETTING)
                || name.equals(SimulatedSystem.COVERAGE_SETTING));
    // One build has all fixes, which are switched at run time.
    boolean isPatched = system.fixesForNodes(settings).isPresent();
    Map<String, List<String>> all =
        new HashMap<>(
            results.get(
                new Key(system.path(), system.preparation(), used, isPatched),
                () -> build(system, Template.values(used), isPatched)));
    settings.values().forEach((name, value) -> all.put(name, withFolders(value, all)));
    return all;
  }

  /// Returns the known bugs whose patches did not apply to the library.
  List<String> rejectedPatches(SystemFile system, Settings settings) throws IOException {
    return system.fixesForNodes(settings).isPresent()
        ? Files.readAllLines(
            Path.of(Template.fillText("{build}/rejected-patches.txt", get(system, settings))))
        : List.of();
  }

  private static List<String> withFolders(String setting, Map<String, List<String>> values) {
    if (!setting.contains("{")) {
      return List.of(setting);
    }
    Map<String, List<String>> folders = new HashMap<>(values);
    folders.keySet().retainAll(Set.of("here", "base"));
    return List.of(Template.fillText(setting, folders));
  }

  /// Returns the program of the release that `values` select. A release never changes, so it is
  /// installed again only if the command or one of its scripts does.
  Path install(SystemFile system, Map<String, List<String>> values) throws IOException {
    List<String> command = system.operator().install().orElseThrow().fill(values);
    String program = system.operator().program().orElseThrow();
    String purpose =
        "the installation of %s %s"
            .formatted(
                program, Objects.requireNonNull(values.get(SelectedReleases.VERSION)).getFirst());
    Path binary = Path.of("bin", program);
    BuildCache.Task install =
        empty -> {
          BuildCommands.run(purpose, command, empty);
          if (!Files.isExecutable(empty.resolve(binary))) {
            throw new SystemMissingException("%s did not create %s".formatted(purpose, binary));
          }
        };
    return installations
        .get(
            command, () -> BuildCache.ofUser().computeIfAbsent(program, identify(command), install))
        .resolve(binary);
  }

  /// Identifies a command by the contents of the files that it names, wherever they are.
  private static String identify(List<String> command) throws IOException {
    List<String> words = new ArrayList<>();
    for (String word : command) {
      words.add(
          word.startsWith("/") && new File(word).isFile()
              ? fingerprint(List.of(Path.of(word)))
              : word);
    }
    return String.join("\n", words);
  }

  /// Returns the revision that a working tree had on first use, since it is built only once.
  String revision(String directory) {
    return revisions.computeIfAbsent(directory, Library::revision);
  }

  ClassLoader classLoader(List<Path> classPath) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (Path entry : classPath) {
      urls.add(entry.toUri().toURL());
    }
    return loaders.get(
        classPath,
        () -> {
          URLClassLoader loader =
              new URLClassLoader(urls.toArray(URL[]::new), Builds.class.getClassLoader());
          resources.push(loader);
          return loader;
        });
  }

  @Override
  public void close() {
    for (Closeable resource = resources.poll(); resource != null; resource = resources.poll()) {
      try {
        resource.close();
      } catch (IOException _) {
        // 'labrys clean' removes what is left.
      }
    }
  }

  private Map<String, List<String>> build(
      SystemFile system, Map<String, List<String>> settings, boolean isPatched) throws IOException {
    vendorSdk(system);
    BuildCache cache = BuildCache.ofUser();
    Map<String, List<String>> values = inputs(system, settings, cache);
    if (isPatched) {
      Path bugs =
          ReadyMadeSystems.bugFolderOf(
              system.base().map(SystemFile.Base::path).orElse(system.path()));
      values.put(PATCHES, List.of(bundled(cache).resolve(bugs).toString()));
      if (system.buildUses(SOURCES)) {
        MavenLibraries libraries = new MavenLibraries(system.coordinates(values), cache.root());
        values.put(SOURCES, List.of(libraries.sourcePath()));
      }
    }
    String id = List.of(system.path(), new TreeMap<>(settings), isPatched).toString();
    system
        .preparation()
        .library()
        .flatMap(library -> library.warning(settings))
        .ifPresent(this::warn);
    Path folder;
    if (areBorrowed) {
      folder =
          Path.of(
              Optional.ofNullable(folders.get(id))
                  .orElseThrow(() -> new IOException("it is not built yet")));
    } else if (ReadyMadeSystems.contains(system.path())
        && (system.preparation().library().isPresent()
            ? Library.isRelease(settings)
            : system.operator().program().isPresent() || values.containsKey("classpath"))
        && !CoverageTool.isEnabled(settings)) {
      String key =
          system.preparation().build().map(command -> command.text(values)).orElse("")
              + timestamps(system)
              + compilerSettings();
      folder =
          cache.computeIfAbsent(system.name(), key, empty -> run(system, values, empty, cache));
    } else {
      folder = new TemporaryFolders().create("build");
      resources.push(TemporaryFolders.deleteLater(folder));
      run(system, values, folder, cache);
    }
    Path notes = folder.resolve("warnings.txt");
    if (Files.exists(notes)) {
      warn(LogTail.brief(notes, 0));
    }
    folders.put(id, folder.toString());
    values.put("build", List.of(folder.toString()));
    addBuiltClassPath(folder.resolve("classpath.txt"), values);
    return values;
  }

  /// Prints a warning, unless it has been printed before.
  void warn(String message) {
    if (warnings.add(message)) {
      System.err.println("labrys: warning: " + message);
    }
  }

  /// Updates a system's copy of its SDK, if it has one, and returns its directory.
  static Optional<Path> vendorSdk(SystemFile system) throws IOException {
    Optional<VendoredSdk> sdk = system.preparation().vendorSdk();
    if (sdk.isEmpty()) {
      return Optional.empty();
    }
    // The lock of this entry keeps other commands out.
    BuildCache.ofUser().update("vendor", "", _ -> sdk.get().update(system.path()));
    return Optional.of(VendoredSdk.directory(system.path()));
  }

  /// Extends `{classpath}` by what a build tool has written to `file`, if anything.
  private static void addBuiltClassPath(Path file, Map<String, List<String>> values)
      throws IOException {
    if (Files.exists(file)) {
      values.merge(
          "classpath",
          List.of(Files.readString(file).strip()),
          (downloaded, built) ->
              List.of(built.getFirst() + File.pathSeparator + downloaded.getFirst()));
    }
  }

  /// Returns a command whose library reports the code that it runs, if this is a build for that.
  /// The library consists of the folders on the class path, the jars that the build has produced,
  /// and those that the system file lists, except loggers.
  JavaCommand instrument(JavaCommand program, SystemFile system, Settings settings)
      throws IOException {
    if (!(mode instanceof BuildMode.Profile)) {
      return program;
    }
    Map<String, List<String>> values = get(system, settings);
    Path build = Path.of(Template.fillText("{build}", values));
    Set<String> listed =
        system.coordinates(values).stream()
            .map(coordinates -> coordinates.split(":", -1))
            .map(parts -> "%s-%s.jar".formatted(parts[1], parts[parts.length - 1]))
            .filter(jar -> !LOGGER.matcher(jar).find())
            .collect(Collectors.toSet());
    List<Path> library =
        program.classPath().stream()
            .filter(entry ->
                Files.isDirectory(entry)
                    || build.equals(entry.getParent())
                    || listed.contains(String.valueOf(entry.getFileName())))
            .toList();
    Path folder =
        BuildCache.ofUser()
            .computeIfAbsent(
                "blocks",
                fingerprint(List.of(JvmRuntime.code())) + fingerprint(library),
                empty -> BlockCoverageInstrumenter.mark(library, empty.resolve(MARKED_CLASSES)));
    return program.preceding(folder.resolve(MARKED_CLASSES));
  }

  /// Returns the command that hosts a Java program in the simulator. The patched JDK and the
  /// rewritten program are cached.
  static List<String> jvmHost(JavaCommand program) throws IOException {

    BuildCache cache = BuildCache.ofUser();
    Path sources = sources().resolve("simulator/jvm/runtime");
    String key =
        System.getProperty("java.home")
            + Runtime.version()
            + fingerprint(List.of(sources, JvmRuntime.code()));
    JvmRuntime runtime =
        new JvmRuntime(
            cache.computeIfAbsent(
                "jdk",
                key,
                empty -> {
                  System.err.println(
                      "labrys: preparing the simulated JDK, which is needed only once");
                  new JvmRuntime(empty).build(sources);
                }));
    Path rewritten =
        cache.computeIfAbsent(
            "classes",
            key + fingerprint(program.classPath()),
            empty -> runtime.rewrite(program, empty));
    return runtime.command(program, rewritten);
  }

  /// Returns the folder with the built [SyscallStub].
  static Path stub() throws IOException {
    Path sources = sources().resolve("simulator/stub");
    return BuildCache.ofUser()
        .computeIfAbsent(
            "stub",
            fingerprint(List.of(sources)),
            empty ->
                BuildCommands.run(
                    "the build of the stub",
                    List.of("sh", sources.resolve("build.sh").toString()),
                    empty));
  }

  /// Identifies the contents of files and folders, wherever they are.
  static String fingerprint(List<Path> paths) throws IOException {
    StringBuilder hashes = new StringBuilder();
    for (Path path : paths) {
      try (Stream<Path> files = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
        for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
          hashes.append(UUID.nameUUIDFromBytes(Files.readAllBytes(file)));
        }
      }
    }
    return hashes.toString();
  }

  /// Returns a copy of the bundled files, with the paths that they have in a checkout.
  static Path sources() throws IOException {
    return bundled(BuildCache.ofUser());
  }

  static Path javaSdk() throws IOException {
    return JavaSdk.jar(BuildCache.ofUser());
  }

  private static Path bundled(BuildCache cache) throws IOException {
    return cache.computeIfAbsent("sources", ReadyMadeSystems.digest(), ReadyMadeSystems::copy);
  }

  /// Extracts the bundled sources, downloads libraries, and returns the placeholders for them.
  private static Map<String, List<String>> inputs(
      SystemFile system, Map<String, List<String>> settings, BuildCache cache) throws IOException {
    Path bundled = bundled(cache);
    String here = String.valueOf(bundled.resolve(system.path()).getParent());
    Map<String, List<String>> values = new TreeMap<>(settings);
    values.put("here", List.of(here));
    system
        .base()
        .ifPresent(base ->
            values.put("base", List.of(String.valueOf(bundled.resolve(base.path()).getParent()))));
    settings.forEach((name, value) -> values.put(name, withFolders(value.getFirst(), values)));
    values.put("working-directory", List.of(Path.of("").toAbsolutePath().toString()));
    values.put("labrys-simulator", List.of(ReadyMadeSystems.simulatorIn(bundled).toString()));
    values.put("labrys-sdk-jar", List.of(JavaSdk.jar(cache).toString()));
    values.put("java-home", List.of(System.getProperty("java.home")));
    values.put(
        "labrys-classpath",
        List.of(
            UserJavaCode.runnerClassPath()
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator))));
    system
        .preparation()
        .library()
        .ifPresent(library -> values.put(Library.VERSION, List.of(library.version(settings))));
    List<String> coordinates = system.coordinates(values);
    if (!coordinates.isEmpty()) {
      values.put("classpath", List.of(new MavenLibraries(coordinates, cache.root()).classPath()));
    }
    return values;
  }

  private void run(
      SystemFile system, Map<String, List<String>> inputs, Path folder, BuildCache cache)
      throws IOException {
    Optional<Template> command = system.preparation().build();
    if (command.isEmpty()) {
      return;
    }
    boolean isPatched =
        inputs.getOrDefault(PATCHES, List.of()).stream().anyMatch(path -> !path.isEmpty());
    String purpose = isPatched ? "the build with the patches for known bugs" : "the build";
    BuildCache.Task build =
        kept -> {
          Map<String, List<String>> values = new HashMap<>(inputs);
          values.put("build", List.of(folder.toString()));
          values.put("cache", List.of(kept.toString()));
          BuildCommands.run(purpose, command.get().fill(values), folder, mode.buildVariables());
        };
    if (command.get().has("cache")) {
      cache.update("cache", system.path().toString(), build);
    } else {
      build.run(folder);
    }
  }

  /// Identifies the installed tools and, if the build links to it, this build of Labrys.
  private static String timestamps(SystemFile system) {
    return Stream.concat(
            system.preparation().needs().keySet().stream()
                .flatMap(name -> ExternalCommand.find(name).stream()),
            system.buildUses("labrys-classpath") ? UserJavaCode.runnerClassPath() : Stream.empty())
        .map(file -> file + "@" + file.toFile().lastModified())
        .collect(Collectors.joining(" "));
  }

  /// Identifies the environment variables that change the code that a compiler generates.
  private String compilerSettings() {
    Map<String, String> variables = new TreeMap<>(System.getenv());
    variables
        .keySet()
        .removeIf(name -> !name.matches("CARGO_PROFILE_.*|(RUST|GO|C)FLAGS|GOTOOLCHAIN"));
    variables.putAll(mode.buildVariables());
    return variables.entrySet().stream()
        .map(variable -> " " + variable)
        .collect(Collectors.joining());
  }
}
