package dev.labrys.harness.cli.scaffold;

import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.systemfile.Systems;
import dev.labrys.harness.systemfile.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The files of a new system, and advice for its user. Nothing is written until all of it is known.
final class Scaffold {
  private static final Pattern BLOCK = Pattern.compile("(?m)^( *)@([A-Z_]+)@\n");

  private final Path directory;
  private final Map<Path, String> files = new TreeMap<>();
  private final List<String> notes = new ArrayList<>();

  Scaffold(Path directory) {
    this.directory = directory;
  }

  String name() {
    return String.valueOf(directory.getFileName());
  }

  /// Returns the name in reports. A directory named after Labrys takes that of its project.
  private String systemName() {
    String project = String.valueOf(directory.resolveSibling("").getFileName());
    return name().equals("labrys") && project.matches("[A-Za-z][\\w-]*") ? project : name();
  }

  Path directory() {
    return directory;
  }

  Path systemFile() {
    return directory.resolve(name() + ".yaml");
  }

  /// Returns the path by which a file of the new system refers to `target`.
  String relative(Path target) throws IOException {
    return directory.relativize(Files.exists(target) ? target.toRealPath() : target).toString();
  }

  /// Returns the path of a file from the working directory.
  Path displayed(Path file) {
    return directory.resolveSibling("").relativize(file);
  }

  /// Adds or replaces a file, given its path from the new directory.
  void add(String file, String text) {
    files.put(directory.resolve(file).normalize(), text);
  }

  /// Adds a file outside of the new directory, which must not exist.
  void addToProject(Path file, String text) {
    if (Files.exists(file)) {
      throw CommandFailure.usage(file + " already exists: remove it, or choose another name");
    }
    files.put(file, text);
  }

  /// Adds a paragraph to the output.
  void note(String text) {
    notes.add(text);
  }

  /// Adds the files of a directory of `sdk`, such as `templates/go`. Replaces `@NAME@`, and `@KEY@`
  /// for each key of `values`.
  void addTemplate(String name, Map<String, String> values) throws IOException {
    Path template = Workspace.sdkSources().resolve(name);
    try (Stream<Path> paths = Files.walk(template)) {
      for (Path file : paths.filter(Files::isRegularFile).toList()) {
        String text = fill(Files.readString(file), values);
        // The suffix hides an incomplete manifest from the tools that scan this repository.
        String path = template.relativize(file).toString().replaceFirst("\\.in$", "");
        add(file.endsWith("system.yaml") ? name() + ".yaml" : path, text.stripTrailing() + "\n");
      }
    }
  }

  /// Returns one file of `sdk`, with the replacements of [#addTemplate]. A key on a line of its own
  /// stands for any number of lines with its indentation.
  String render(String file, Map<String, String> values) throws IOException {
    String text = Files.readString(Workspace.sdkSources().resolve(file));
    return fill(
        BLOCK
            .matcher(text)
            .replaceAll(line ->
                Matcher.quoteReplacement(
                    Objects.requireNonNull(values.get(line.group(2)))
                        .indent(line.group(1).length()))),
        values);
  }

  private String fill(String template, Map<String, String> values) {
    String text = template.replace("@NAME@", name()).replace("@SYSTEM@", systemName());
    for (Map.Entry<String, String> value : values.entrySet()) {
      text = text.replace("@" + value.getKey() + "@", value.getValue());
    }
    return text;
  }

  /// Writes the files, and prints their names and the notes.
  void write(Terminal terminal) throws IOException {
    for (Map.Entry<Path, String> file : files.entrySet()) {
      Path path = file.getKey();
      String verb = Files.exists(path) ? "changed" : "created";
      Files.createDirectories(Objects.requireNonNull(path.getParent()));
      Files.writeString(path, file.getValue());
      terminal.print("%s %s%n".formatted(verb, displayed(path)));
    }
    Workspace.vendorSdk(Systems.named(systemFile().toString()))
        .ifPresent(copy ->
            terminal.print(
                "created %s/%s, a copy of the SDK; commit it too%n"
                    .formatted(name(), copy.getFileName())));
    notes.forEach(note -> terminal.print("\n" + note.strip() + "\n"));
  }
}
