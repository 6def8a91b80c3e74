package dev.labrys.harness.cli.terminal;

import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.history.io.HistoryFormat;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The history files given on a command line. Directories are expanded recursively in sorted order,
/// and `-` stands for standard input.
///
/// @param names the names in the order of the command line
/// @param isMultiple whether the command line has several arguments or a directory
/// @param skipped the number of files in directories that were skipped because of their names
public record HistoryFiles(List<String> names, boolean isMultiple, int skipped) {
  /// The name for standard input.
  public static final String STANDARD_INPUT = "-";

  private static final int START_BYTES = 1_024;
  private static final Set<String> SUFFIXES = Set.of("jsonl", "edn", "log", "txt");

  public HistoryFiles {
    names = List.copyOf(names);
  }

  public static HistoryFiles of(Terminal terminal, List<String> arguments) throws IOException {
    List<String> names = new ArrayList<>();
    int skipped = 0;
    boolean isMultiple = arguments.size() > 1;
    for (String argument : arguments) {
      Path path = terminal.path(argument);
      if (argument.equals(STANDARD_INPUT) || !Files.isDirectory(path)) {
        names.add(argument);
      } else {
        isMultiple = true;
        skipped += addAll(argument, path, names);
      }
    }
    if (names.stream().filter(STANDARD_INPUT::equals).count() > 1) {
      throw CommandFailure.usage("standard input (-) can be read only once");
    }
    return new HistoryFiles(names, isMultiple, skipped);
  }

  private static int addAll(String argument, Path directory, List<String> names)
      throws IOException {
    List<Path> all;
    try (Stream<Path> walk = Files.walk(directory)) {
      all = walk.filter(Files::isRegularFile).sorted().toList();
    }
    String start = argument.endsWith("/") ? argument : argument + "/";
    int before = names.size();
    for (Path file : all) {
      if (isHistory(file) && !isAuxiliaryRunFile(file, directory)) {
        names.add(start + directory.relativize(file));
      }
    }
    int found = names.size() - before;
    if (found == 0) {
      throw CommandFailure.usage(
          "%s: no histories found; expected files named *.jsonl, *.json, *.edn, *.log or *.txt,"
                  .formatted(argument)
              + " with or without .gz");
    }
    return all.size() - found;
  }

  /// Returns whether `file` is in a run folder but is not the history, such as a node log.
  private static boolean isAuxiliaryRunFile(Path file, Path top) {
    for (Path folder = file.getParent();
        folder != null && folder.startsWith(top);
        folder = folder.getParent()) {
      if (RunFolder.isRunFolder(folder)) {
        return !file.equals(folder.resolve("history.jsonl"));
      }
    }
    return false;
  }

  private static boolean isHistory(Path file) throws IOException {
    String name = file.getFileName().toString().toLowerCase(Locale.ROOT);
    String plain = name.endsWith(".gz") ? name.substring(0, name.length() - 3) : name;
    String suffix = plain.substring(plain.lastIndexOf('.') + 1);
    return !name.startsWith(".")
        && (SUFFIXES.contains(suffix) || (suffix.equals("json") && mayBeElles(file)));
  }

  /// Tells Elle's histories from the other JSON files that tests leave beside them.
  private static boolean mayBeElles(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return file.toString().endsWith(".gz")
          || HistoryFormat.ofContent(in.readNBytes(START_BYTES))
              .equals(Optional.of(HistoryFormat.ELLE_JSON));
    }
  }
}
