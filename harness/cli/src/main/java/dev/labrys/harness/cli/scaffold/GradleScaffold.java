package dev.labrys.harness.cli.scaffold;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// Joins a Gradle build as a subproject. Build scripts are programs, so the user names the
/// subprojects that it depends on.
final class GradleScaffold {
  private final Scaffold scaffold;
  private final Path root;

  /// @param root the directory of the settings file
  GradleScaffold(Scaffold scaffold, Path root) {
    this.scaffold = scaffold;
    this.root = root;
  }

  JavaScaffold.Build create() throws IOException {
    String directory = root.relativize(scaffold.directory()).toString();
    String project = ":" + directory.replace('/', ':');
    Path groovy = root.resolve("settings.gradle");
    Path settings = Files.exists(groovy) ? groovy : root.resolve("settings.gradle.kts");
    scaffold.note(
        "Add this line to %s:\n\ninclude(\"%s\")".formatted(scaffold.displayed(settings), project));
    String library =
        Files.isDirectory(root.resolve("src/main"))
            ? "testImplementation project(':')"
            : "// testImplementation project(':your-library')";
    scaffold.add(
        "build.gradle",
        scaffold.render(
            "templates/java/build.gradle.in", Map.of("PROJECTS", library, "DIRECTORY", directory)));
    String gradle = Files.isExecutable(root.resolve("gradlew")) ? "./gradlew" : "gradle";
    scaffold.note(
        """
        In %s/build.gradle, name the projects of your library, and its Java release if that is above 17.
        '%s check' runs the regression tests.
        """
            .formatted(scaffold.name(), gradle));
    String command =
        "%s -q --no-daemon %s:writeClasspath -PclasspathFile=\"$1\"".formatted(gradle, project);
    return new JavaScaffold.Build(
        root, command, "{classpath}", scaffold.directory(), JavaScaffold.JUPITER);
  }
}
