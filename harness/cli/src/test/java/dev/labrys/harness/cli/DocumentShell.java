package dev.labrys.harness.cli;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A minimal shell for documentation examples. It supports `labrys` (in this process), `echo`,
/// `cat`, pipes, `> file`, `$?` and quotes. Each document has its own shell and directory, so later
/// commands see the files of earlier ones.
final class DocumentShell {
  private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|([^\\s'\"]+)");

  private final Path directory;
  private int lastExitCode;

  DocumentShell(Path directory) {
    this.directory = directory;
  }

  /// The output and the exit code of a command.
  record Result(String output, int exitCode) {}

  /// Runs `command`, unless it is a hunt with a fixed seed that another document has already run.
  /// Such a hunt is slow and has the same result, but its folder is then missing here.
  ///
  /// @param hunts the results of these hunts, by their arguments
  String run(String command, Map<List<String>, Result> hunts) throws IOException {
    List<String> arguments = words(command).stream().skip(1).toList();
    if (arguments.indexOf("hunt") != 0 || !arguments.contains("--seed")) {
      return run(command);
    }
    Result result = hunts.get(arguments);
    if (result == null) {
      result = new Result(run(command), lastExitCode);
      hunts.put(arguments, result);
    }
    lastExitCode = result.exitCode();
    return result.output();
  }

  /// Returns the interleaved standard output and standard error of `command`.
  private String run(String command) throws IOException {
    ByteArrayOutputStream shown = new ByteArrayOutputStream();
    String input = "";
    String[] stages = command.split(" \\| ", -1);
    for (int i = 0; i < stages.length; i++) {
      boolean isLast = i == stages.length - 1;
      ByteArrayOutputStream out = isLast ? shown : new ByteArrayOutputStream();
      runStage(words(stages[i]), input, out, shown);
      input = out.toString(StandardCharsets.UTF_8);
    }
    return shown.toString(StandardCharsets.UTF_8);
  }

  int lastExitCode() {
    return lastExitCode;
  }

  private void runStage(
      List<String> words, String input, ByteArrayOutputStream out, ByteArrayOutputStream err)
      throws IOException {
    int redirect = words.indexOf(">");
    if (redirect < 0) {
      runWords(words, input, out, err);
      return;
    }
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    runWords(words.subList(0, redirect), input, file, err);
    Files.write(directory.resolve(words.get(redirect + 1)), file.toByteArray());
  }

  private void runWords(
      List<String> words, String input, ByteArrayOutputStream out, ByteArrayOutputStream err)
      throws IOException {
    List<String> arguments = words.subList(1, words.size());
    switch (words.getFirst()) {
      case "labrys", "./labrys" ->
          lastExitCode =
              Labrys.run(
                  CommandLineResult.terminal(directory, input, out, err)
                      .withEnvironment(Map.of("COLUMNS", "100")),
                  arguments.toArray(String[]::new));
      case "echo" -> {
        String text = String.join(" ", arguments).replace("$?", Integer.toString(lastExitCode));
        out.write((text + "\n").getBytes(StandardCharsets.UTF_8));
        lastExitCode = 0;
      }
      case "cat" -> {
        for (String name : arguments) {
          out.write(Files.readAllBytes(directory.resolve(name)));
        }
        lastExitCode = 0;
      }
      default ->
          throw new IllegalArgumentException("this shell has no command " + words.getFirst());
    }
  }

  static List<String> words(String stage) {
    List<String> words = new ArrayList<>();
    Matcher word = WORD.matcher(stage);
    while (word.find()) {
      for (int group = 1; group <= 3; group++) {
        if (word.group(group) != null) {
          words.add(word.group(group));
        }
      }
    }
    return words;
  }
}
