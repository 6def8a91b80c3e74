package dev.labrys.harness.cli.scaffold;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// Creates an adapter in Python, which imports the project's working tree in preference to an
/// installed copy.
final class PythonScaffold {
  private PythonScaffold() {}

  static void create(Scaffold scaffold) throws IOException {
    Optional<Path> project = Language.PYTHON.findProject(scaffold.directory());
    String path = "";
    if (project.isPresent()) {
      String root = ":{here}/" + scaffold.relative(project.get());
      path = Files.isDirectory(project.get().resolve("src")) ? root + "/src" + root : root;
      scaffold.note(
          "The adapter can import the project's working tree. Activate the environment that has its"
              + " dependencies.");
    }
    scaffold.addTemplate("templates/python", Map.of("PROJECT", path));
    scaffold.note(
        """
        Replace the example in %1$s/node.py with your library; see docs/tutorials/java.md#python-and-c.
        Run its regression tests with pytest, or with:
          python3 -m unittest discover -s %1$s
        """
            .formatted(scaffold.name()));
  }
}
