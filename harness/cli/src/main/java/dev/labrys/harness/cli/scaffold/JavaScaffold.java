package dev.labrys.harness.cli.scaffold;

import dev.labrys.harness.cli.terminal.EnumArgument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// Creates an adapter or a server in Java. In a project, it is test code, which the project's own
/// build tool compiles.
final class JavaScaffold {
  static final String JUPITER = "org.junit.jupiter.api.Test";

  private final Scaffold scaffold;
  private final NodeStyle style;
  private final String mainClass;

  /// How a project builds and tests the new code.
  ///
  /// @param root the directory in which `command` runs
  /// @param command a shell command that compiles, and writes a class path to the file `$1`
  /// @param classPath the class path of a node, with placeholders
  /// @param module the working directory of the tests
  /// @param testAnnotation the qualified name of `@Test`
  record Build(Path root, String command, String classPath, Path module, String testAnnotation) {}

  JavaScaffold(Scaffold scaffold, NodeStyle style) {
    this.scaffold = scaffold;
    this.style = style;
    this.mainClass = style == NodeStyle.THREADS ? "Server" : "RaftNode";
  }

  void create() throws IOException {
    Optional<Path> project = Language.JAVA.findProject(scaffold.directory());
    if (project.isEmpty()) {
      addMainClass("", "");
      addSystemFile(
          render("javac.yaml", Map.of("MAIN", mainClass)), "{build}:{labrys-sdk-jar}", mainClass);
    } else if (Files.exists(project.get().resolve(ParsedPom.FILE))) {
      join(new MavenScaffold(scaffold, ParsedPom.read(project.get())).create());
    } else {
      join(new GradleScaffold(scaffold, project.get()).create());
    }
  }

  private void join(Build build) throws IOException {
    String name = scaffold.name().replace('-', '_');
    String javaPackage = name.equals("labrys") ? name : "labrys_" + name;
    String sources = "src/test/java/" + javaPackage + "/";
    addMainClass(sources, "package " + javaPackage + ";\n\n");
    scaffold.add(
        sources + "RegressionTest.java",
        render(
            "RegressionTest.java.in",
            Map.of(
                "PACKAGE", javaPackage,
                "ANNOTATION", build.testAnnotation(),
                "SYSTEM_FILE", build.module().relativize(scaffold.systemFile()).toString())));
    addSystemFile(
        render(
            "tool.yaml",
            Map.of("COMMAND", build.command(), "ROOT", scaffold.relative(build.root()))),
        build.classPath(),
        javaPackage + "." + mainClass);
  }

  private void addMainClass(String directory, String header) throws IOException {
    String file = mainClass + ".java";
    scaffold.add(directory + file, header + render(file, Map.of()));
    scaffold.note(
        "Replace the example in %s with your library; see docs/tutorials/java.md.".formatted(file)
            + (style == NodeStyle.STEPPED
                ? "\n"
                    + "A library with its own threads, sockets or files needs --style threads"
                    + " instead."
                : "\n"
                    + "It keeps a single copy of the data, so a hunt finds that it needs n1 to be"
                    + " available."));
  }

  private void addSystemFile(String build, String classPath, String main) throws IOException {
    scaffold.add(
        scaffold.name() + ".yaml",
        render(
            EnumArgument.name(style) + ".yaml",
            Map.of("BUILD", build, "CLASSPATH", classPath, "MAIN", main)));
  }

  private String render(String file, Map<String, String> values) throws IOException {
    return scaffold.render("templates/java/" + file, values);
  }
}
