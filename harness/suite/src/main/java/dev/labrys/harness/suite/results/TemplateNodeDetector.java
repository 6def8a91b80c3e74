package dev.labrys.harness.suite.results;

import dev.labrys.harness.systemfile.Workspace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Recognizes the node that a template has in place of the user's implementation.
final class TemplateNodeDetector {
  private static final List<String> NODES =
      List.of(
          "../c/node.c",
          "go/adapter.go",
          "go-goroutines/adapter.go",
          "java/RaftNode.java",
          "java/Server.java",
          "python/node.py",
          "rust/src/main.rs",
          "rust-tokio/src/main.rs",
          "server/node.go",
          "server/node.py");
  private static final List<String> FOLDERS = List.of("", "src", "src/main/java");
  private static final Pattern VARIABLE = Pattern.compile("@[A-Z_]+@");

  private TemplateNodeDetector() {}

  /// Returns the name of a source file near a system file that has all lines of its template.
  static Optional<Path> findBeside(Path systemFile) throws IOException {
    for (String node : NODES) {
      Path name = Path.of(node).getFileName();
      // A server's script may be left over after the system file has been changed to start another.
      if (name.toString().startsWith("node.")
          && !Files.readString(systemFile).contains(name.toString())) {
        continue;
      }
      for (Path folder : folders(systemFile)) {
        Path file = folder.resolve(name);
        if (Files.isRegularFile(file)
            && lines(file)
                .containsAll(lines(Workspace.sdkSources().resolve("templates").resolve(node)))) {
          return Optional.of(name);
        }
      }
    }
    return Optional.empty();
  }

  /// Returns the directories in which a scaffold may have put a node.
  private static List<Path> folders(Path systemFile) throws IOException {
    List<Path> folders = new ArrayList<>(FOLDERS.stream().map(systemFile::resolveSibling).toList());
    Path tests = systemFile.resolveSibling("src/test/java");
    if (Files.isDirectory(tests)) {
      try (DirectoryStream<Path> packages = Files.newDirectoryStream(tests, "labrys*")) {
        packages.forEach(folders::add);
      }
    }
    return folders;
  }

  private static Set<String> lines(Path file) throws IOException {
    return Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
        .filter(VARIABLE.asPredicate().negate())
        .collect(Collectors.toSet());
  }
}
