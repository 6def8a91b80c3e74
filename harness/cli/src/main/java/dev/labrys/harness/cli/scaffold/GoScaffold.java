package dev.labrys.harness.cli.scaffold;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// Creates an adapter in Go.
///
/// It is a separate module, so that the library's consumers and contributors need no SDK. Its own
/// `go.work` gives it the working tree, dependencies and replacements of the project's modules.
final class GoScaffold {
  /// The first version with workspaces.
  private static final int MIN_MINOR_VERSION = 18;

  private final Scaffold scaffold;

  /// The relative directory of each of the project's modules, by module path.
  private final Map<String, String> modules = new TreeMap<>();

  private Optional<Path> firstModule = Optional.empty();
  private final StringBuilder replacements = new StringBuilder();
  private String version = "1." + MIN_MINOR_VERSION;

  GoScaffold(Scaffold scaffold) {
    this.scaffold = scaffold;
  }

  void create(NodeStyle style) throws IOException, InterruptedException {
    Optional<Path> project = Language.GO.findProject(scaffold.directory());
    String module = scaffold.name() + "-adapter";
    if (project.isPresent()) {
      join(project.get());
      addProjectTest(
          Files.exists(project.get().resolve("go.mod"))
              ? project.get()
              : firstModule.orElse(project.get()));
      if (Files.exists(project.get().resolve("go.mod"))) {
        // This path may import the library's internal packages.
        module = modulePath(project.get()) + "/" + project.get().relativize(scaffold.directory());
      }
    }
    Map<String, String> values =
        Map.of(
            "MODULE", module,
            "VERSION", version,
            "REPLACE", forEachModule("\nreplace %s => %s\n"),
            "USE", forEachModule("\n\t%2$s"),
            "WORKSPACE_REPLACE", replacements.toString(),
            "PACKAGES", forEachModule("\n  - %s/..."));
    scaffold.addTemplate("templates/go", values);
    if (style == NodeStyle.GOROUTINES) {
      scaffold.addTemplate("templates/go-goroutines", values);
    }
    scaffold.add(
        ".gitignore", "# Many projects ignore this file, but the adapter needs it.\n!/go.work\n");
    scaffold.note(
        """
        Replace the placeholder in %1$s/adapter.go with your library; see docs/tutorials/go.md.
        It is a separate module, so vet it with: (cd %1$s && go vet ./...)
        """
            .formatted(scaffold.name()));
  }

  /// Adds the test by which `go test` in a module of the project runs the adapter's tests.
  private void addProjectTest(Path module) throws IOException, InterruptedException {
    String name =
        BuildTool.query(module, "go", "list", "-e", "-find", "-json", ".")
            .path("Name")
            .asString("labrys");
    String word = scaffold.name().replace("-", "");
    Map<String, String> values =
        Map.of(
            "PACKAGE",
            name,
            "TEST",
            Character.toUpperCase(word.charAt(0)) + word.substring(1),
            "ADAPTER",
            module.relativize(scaffold.directory()).toString());
    scaffold.addToProject(
        module.resolve(scaffold.name() + "_test.go"),
        scaffold.render("templates/project/test.go.in", values));
  }

  private void join(Path project) throws IOException, InterruptedException {
    Path workFile =
        Path.of(BuildTool.query(project, "go", "env", "-json", "GOWORK").path("GOWORK").asString());
    boolean isWorkspace = workFile.isAbsolute();
    JsonNode manifest =
        BuildTool.query(project, "go", isWorkspace ? "work" : "mod", "edit", "-json");
    String declared = manifest.path("Go").asString(version);
    if (Integer.parseInt(declared.split("\\D", -1)[1]) >= MIN_MINOR_VERSION) {
      version = declared;
    }
    if (isWorkspace) {
      joinWorkspace(workFile, manifest);
    }
    if (Files.exists(project.resolve("go.mod"))) {
      use(project);
    }
    scaffold.note(
        "The adapter can import the working tree of " + String.join(", ", modules.keySet()) + ".");
  }

  private void joinWorkspace(Path file, JsonNode workspace)
      throws IOException, InterruptedException {
    for (JsonNode member : workspace.path("Use")) {
      use(file.resolveSibling(member.path("DiskPath").asString()));
    }
    for (JsonNode replacement : workspace.path("Replace")) {
      JsonNode target = replacement.path("New");
      replacements.append(
          "\nreplace %s => %s\n"
              .formatted(
                  withVersion(replacement.path("Old")),
                  target.has("Version")
                      ? withVersion(target)
                      : relative(file.resolveSibling(target.path("Path").asString()))));
    }
  }

  private void use(Path module) throws IOException, InterruptedException {
    modules.put(modulePath(module), relative(module));
    firstModule = firstModule.or(() -> Optional.of(module.normalize()));
  }

  private String relative(Path directory) throws IOException {
    String path = scaffold.relative(directory) + "/";
    return path.contains(" ") ? '"' + path + '"' : path;
  }

  /// Formats the path and the directory of each module.
  private String forEachModule(String format) {
    return modules.entrySet().stream()
        .map(module -> format.formatted(module.getKey(), module.getValue()))
        .collect(Collectors.joining());
  }

  private static String modulePath(Path directory) throws IOException, InterruptedException {
    return BuildTool.query(directory, "go", "mod", "edit", "-json").at("/Module/Path").asString();
  }

  private static String withVersion(JsonNode module) {
    return (module.path("Path").asString() + " " + module.path("Version").asString()).strip();
  }
}
