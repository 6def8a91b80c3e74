package dev.labrys.harness.systemfile;

import dev.labrys.cluster.SystemMissingException;
import dev.labrys.cluster.config.Doc;
import dev.labrys.cluster.host.BuildCache;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.harness.systemfile.Placeholder.Accepts;
import dev.labrys.harness.systemfile.Placeholder.Scope;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The fields of a system file about what precedes the start of the first node.
record PreparationFields(
    @Doc("Programs that must be on the `PATH`, each with a hint: `{go: install Go}`.")
        Map<String, String> needs,
    @Doc(
            "`go`, `rust`, `python` or `java`. Each build first updates a copy of that SDK in"
                + " `.labrys`, beside this file. Commit it.")
        Optional<VendoredSdk> vendorSdk,
    @Doc("Java libraries to download for `{classpath}`, each as `GROUP:ARTIFACT:VERSION`.")
        @Accepts(Scope.LIBRARIES)
        List<Template> maven,
    @Doc(
            "Builds the nodes. It runs in `{build}` with the environment of Labrys, once per"
                + " `labrys` command and combination of the settings that it uses.")
        @Accepts(Scope.BUILD)
        Optional<Template> build,
    @Doc(
            "Lets `--set library=` select a release or a directory of the library, which runs"
                + " then record. Declare the default release as the setting `library`, and pass"
                + " `{library}` to `build`. Omit this to test only your working tree.")
        Optional<Library> library,
    @Doc(
            "Enables `hunt --coverage`. It adds the setting `coverage`, which is then `true`, so"
                + " that `build` can instrument the code.")
        Optional<CoverageTool> coverage) {
  private static final List<String> CODE_FOLDERS =
      List.of("bin", "sbin", "shims", "lib", "lib64", "libexec", "libs", "share");

  /// Checks that all programs are installed.
  ///
  /// @throws SystemMissingException with installation instructions if one is missing
  void requirePrograms(String system) {
    needs.forEach((program, hint) -> {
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
        Stream.concat(Stream.of(program), needs.keySet().stream())
            .flatMap(name -> ExternalCommand.find(name).stream())
            .toList()) {
      for (Path path : List.of(file.normalize(), file.toRealPath())) {
        folders.add(installationOf(path));
      }
    }
    return folders;
  }

  /// Returns what a program needs on another machine. Unless Labrys has installed it, the rest of
  /// its folder may be a user's project, with secrets.
  static List<Path> filesOf(Path program) {
    Path prefix = installationOf(program);
    if (BuildCache.isComplete(prefix)) {
      return List.of(prefix);
    }
    // A folder such as /usr/local holds much more than this server.
    if (prefix.equals(program.getParent())
        || prefix.toString().matches("/|/usr|/usr/local")
        || prefix.equals(Path.of(System.getProperty("user.home")))) {
      return List.of(program);
    }
    return CODE_FOLDERS.stream().map(prefix::resolve).filter(Files::exists).toList();
  }

  private static Path installationOf(Path program) {
    Path folder = program.resolveSibling("");
    return Stream.of("bin", "sbin", "shims").anyMatch(folder::endsWith)
        ? folder.resolveSibling("")
        : folder;
  }
}
