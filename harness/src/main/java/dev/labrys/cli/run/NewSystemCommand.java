package dev.labrys.cli.run;

import dev.labrys.cli.terminal.Choice;
import dev.labrys.cli.terminal.CommandFailure;
import dev.labrys.cli.terminal.ExitCode;
import dev.labrys.cli.terminal.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `labrys systems new`: creates a system file and an example node.
@Command(
    name = "new",
    header = "Create a system file and an example node.",
    description =
        "Creates a directory with a system file and a minimal, working key-value node"
            + " that implements the Labrys client protocol. Replace the node's storage with"
            + " your Raft implementation.",
    footer = {"  # Start from a node written in Go", "  labrys systems new mystore --language go"})
public final class NewSystemCommand implements Callable<Integer> {
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,40}");

  private final Terminal terminal;

  @Parameters(
      paramLabel = "NAME",
      description = "Name of the system and of the directory to create.")
  private String name = "";

  @Option(
      names = {"-l", "--language"},
      paramLabel = "LANGUAGE",
      description =
          "Language of the example node: python, go, java or, with --simulated, c or rust."
              + " Default: python.")
  private Language language = Language.PYTHON;

  @Option(
      names = "--simulated",
      description =
          "Create a small Raft implementation that runs in the simulator. See"
              + " docs/how-to/write-an-adapter.md.")
  private boolean isSimulated;

  public NewSystemCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  /// The language of the example node.
  private enum Language {
    PYTHON,
    GO,
    JAVA,
    C,
    RUST;

    List<String> files() {
      return switch (this) {
        case PYTHON -> List.of("node.py");
        case GO -> List.of("node.go");
        case JAVA -> List.of("Node.java", "/systems/line-server/LineServer.java");
        case C, RUST ->
            throw CommandFailure.usage(
                "--language %s requires --simulated".formatted(Choice.name(this)));
      };
    }
  }

  @Override
  public Integer call() throws IOException {
    if (!NAME.matcher(name).matches()) {
      throw CommandFailure.usage(
          "invalid name '%s': use lowercase letters, digits and hyphens, such as my-store"
              .formatted(name));
    }
    Path folder = terminal.newFile(name);
    if (Files.exists(folder)) {
      throw CommandFailure.usage(name + " already exists; choose another name");
    }
    Map<String, String> files = isSimulated ? simulatedFiles() : processFiles();
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = folder.resolve(file.getKey());
      Files.createDirectories(Objects.requireNonNull(path.getParent()));
      Files.writeString(path, file.getValue());
    }
    Path description = terminal.displayPath(folder.resolve(name + ".yaml"));
    terminal.print(
        """
        wrote %1$s. Try it:
          labrys systems check %1$s
          labrys %2$s
        """
            .formatted(
                description,
                isSimulated ? "hunt " + description : "run " + description + " --nodes 3"));
    return ExitCode.SUCCESS.code();
  }

  /// Returns the contents of the files to create, by name.
  private Map<String, String> processFiles() throws IOException {
    Map<String, String> files = new TreeMap<>();
    for (String file : language.files()) {
      files.put(file.substring(file.lastIndexOf('/') + 1), resource(file));
    }
    files.put(
        name + ".yaml",
        resource("system.yaml")
            .replace("COMMANDS", resource(Choice.name(language) + ".txt").strip())
            .replace("NAME", name));
    return files;
  }

  private Map<String, String> simulatedFiles() throws IOException {
    String path = "/simulator/sdk/" + Choice.name(language) + "/system.yaml";
    URL resource = NewSystemCommand.class.getResource(path);
    if (resource == null) {
      throw new IOException("missing resource: " + path);
    }
    if (resource.openConnection() instanceof JarURLConnection entry) {
      try (FileSystem jar = FileSystems.newFileSystem(toPath(entry.getJarFileURL()))) {
        return readTemplate(jar.getPath(path));
      }
    }
    return readTemplate(toPath(resource));
  }

  private static Path toPath(URL file) {
    return Path.of(URI.create(file.toString()));
  }

  /// Reads all files in the directory of a template's system file.
  private Map<String, String> readTemplate(Path systemFile) throws IOException {
    Path directory = Objects.requireNonNull(systemFile.getParent());
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(directory)) {
      for (Path file : paths.filter(Files::isRegularFile).toList()) {
        files.put(
            file.equals(systemFile) ? name + ".yaml" : directory.relativize(file).toString(),
            Files.readString(file).replace("@NAME@", name));
      }
    }
    return files;
  }

  private static String resource(String file) throws IOException {
    String path = file.startsWith("/") ? file : "new/" + file;
    try (InputStream resource = NewSystemCommand.class.getResourceAsStream(path)) {
      if (resource == null) {
        throw new IOException("missing resource: " + path);
      }
      return new String(resource.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
