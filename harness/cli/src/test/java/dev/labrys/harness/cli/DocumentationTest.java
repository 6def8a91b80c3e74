package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Runs the commands of every ` ```console ` block in the documentation in order, and compares
/// their output with the documented one.
@Isolated("Beside the builds of other tests, the real runs of the README would be inconclusive.")
final class DocumentationTest {
  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

  /// The commands that are skipped, because they need the network or a second build.
  private static final Set<String> NOT_RUN = Set.of("git", "mvn", "cd", "java", "sudo", "brew");

  private final Map<List<String>, DocumentShell.Result> hunts = new HashMap<>();

  @TempDir private Path temporary = Path.of("");

  @TestFactory
  @Tag("night-pages")
  List<DynamicTest> commandsPrintDocumentedOutput() throws IOException {
    return documents().stream()
        .map(file -> DynamicTest.dynamicTest(ROOT.relativize(file).toString(), () -> check(file)))
        .toList();
  }

  /// Its commands need Go and Python, and run real clusters for 40 seconds.
  @Test
  @Tag("night-pages")
  void readmeCommandsPrintDocumentedOutput() throws IOException {
    check(ROOT.resolve("README.md"));
  }

  private void check(Path document) throws IOException {
    Path directory = Files.createTempDirectory(temporary, "document");
    List<String> linked = List.of("docs", "examples", "histories", "systems");
    for (String name : linked) {
      Files.createSymbolicLink(directory.resolve(name), ROOT.resolve(name));
    }
    try {
      run(document, new DocumentShell(directory));
    } finally {
      for (String name : linked) {
        Files.delete(directory.resolve(name));
      }
    }
  }

  private void run(Path document, DocumentShell shell) throws IOException {
    List<DocumentedCommand> commands = DocumentedCommand.in(document);
    for (int i = 0; i < commands.size(); i++) {
      DocumentedCommand shown = commands.get(i);
      if (NOT_RUN.contains(shown.command().split(" ", 2)[0])) {
        continue;
      }
      String output = shell.run(shown.command(), hunts);

      assertThat(shown.matches(output))
          .withFailMessage(() -> "%s%nprints:%n%s".formatted(shown, output))
          .isTrue();
      boolean showsItsExitCode =
          i + 1 < commands.size() && commands.get(i + 1).command().equals("echo $?");
      if (!showsItsExitCode) {
        assertThat(shell.lastExitCode()).as(shown.toString()).isLessThan(64);
      }
    }
  }

  @Test
  void findsTheCommandsOfADocument() throws IOException {
    assertThat(DocumentedCommand.in(ROOT.resolve("README.md")))
        .extracting(DocumentedCommand::command)
        .contains("./labrys run", "mvn verify");
  }

  private static List<Path> documents() throws IOException {
    try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
      return docs.filter(file -> file.toString().endsWith(".md") && Files.exists(file))
          .sorted()
          .toList();
    }
  }
}
