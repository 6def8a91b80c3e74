package dev.labrys.harness.cli.scaffold;

import dev.labrys.harness.cli.terminal.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/// Creates an adapter in Rust.
///
/// It is a separate workspace, because Cargo can't load a workspace in which any member lacks a
/// dependency, as the adapter does for a contributor who has no Labrys.
final class RustScaffold {
  private static final Pattern PATCH = Pattern.compile("(?m)^\\[patch\\b");

  private final Scaffold scaffold;

  RustScaffold(Scaffold scaffold) {
    this.scaffold = scaffold;
  }

  void create(NodeStyle style) throws IOException, InterruptedException {
    Optional<Path> project = Language.RUST.findProject(scaffold.directory());
    Map<String, String> values =
        Map.of("DEPENDENCIES", project.isPresent() ? join(project.get()) : "");
    scaffold.addTemplate("templates/rust", values);
    if (style == NodeStyle.TOKIO) {
      scaffold.addTemplate("templates/rust-tokio", values);
    }
    scaffold.add(".gitignore", "/target/\n");
    scaffold.note(
        """
        Replace the placeholder in %1$s/src/main.rs with your library; see docs/tutorials/rust.md.
        It is a separate workspace, so lint it with: (cd %1$s && cargo clippy)
        """
            .formatted(scaffold.name()));
  }

  /// Returns the adapter's dependencies on the project.
  private String join(Path project) throws IOException, InterruptedException {
    JsonNode metadata =
        BuildTool.query(project, "cargo", "metadata", "--no-deps", "--format-version=1");
    Map<String, Path> libraries = libraries(metadata);
    if (libraries.containsValue(project)) {
      libraries.values().retainAll(List.of(project));
    }
    scaffold.note(
        libraries.isEmpty()
            ? "The project has no library target. Add one, and make the adapter depend on it."
            : "The adapter depends on the working tree of "
                + String.join(", ", libraries.keySet())
                + ".");
    inherit(Path.of(metadata.path("workspace_root").asString()));
    addProjectTest(libraries.values().stream().findFirst().orElse(project));
    StringBuilder lines = new StringBuilder();
    for (Map.Entry<String, Path> library : libraries.entrySet()) {
      lines.append(
          "%s = { path = \"%s\" }\n"
              .formatted(library.getKey(), scaffold.relative(library.getValue())));
    }
    return lines.toString();
  }

  /// Adds the test by which `cargo test` in a crate of the project runs the adapter's tests.
  private void addProjectTest(Path crate) throws IOException {
    scaffold.addToProject(
        crate.resolve("tests/" + scaffold.name() + ".rs"),
        scaffold.render(
            "templates/project/test.rs.in",
            Map.of("ADAPTER", crate.relativize(scaffold.directory()).toString())));
  }

  /// Returns the directory of each library in the workspace, by name.
  private static Map<String, Path> libraries(JsonNode metadata) {
    Map<String, Path> libraries = new TreeMap<>();
    for (JsonNode crate : metadata.path("packages")) {
      for (JsonNode kinds : crate.path("targets").findValues("kind")) {
        for (JsonNode kind : kinds) {
          if (List.of("lib", "rlib").contains(kind.asString())) {
            libraries.put(
                crate.path("name").asString(),
                Path.of(crate.path("manifest_path").asString()).resolveSibling(""));
          }
        }
      }
    }
    return libraries;
  }

  private void inherit(Path workspace) throws IOException {
    String manifest = Files.readString(workspace.resolve("Cargo.toml"));
    String siblings = "\"" + workspace.relativize(scaffold.directory().resolveSibling("*")) + "\"";
    String path = "\"" + workspace.relativize(scaffold.directory()) + "\"";
    if (Pattern.compile("members\\s*=\\s*\\[[^]]*" + Pattern.quote(siblings))
            .matcher(manifest)
            .find()
        && !manifest.contains(path)) {
      throw CommandFailure.usage(
          "the workspace's members %s would include the adapter; first add %s to 'workspace.exclude' in %s"
              .formatted(siblings, path, workspace.resolve("Cargo.toml")));
    }
    if (PATCH.matcher(manifest).find()) {
      scaffold.note(
          "Cargo does not inherit [patch] sections: copy the project's to %s/Cargo.toml."
              .formatted(scaffold.name()));
    }
    // The adapter starts with the versions that the project has locked.
    Path lockFile = workspace.resolve("Cargo.lock");
    if (Files.exists(lockFile)) {
      scaffold.add("Cargo.lock", Files.readString(lockFile));
    }
  }
}
