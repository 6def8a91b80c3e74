package dev.labrys.harness.explain.story;

import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.crash.CrashPlace;
import dev.labrys.harness.engine.spec.SourcePaths;
import dev.labrys.harness.report.Story;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The lines of the code under test that stories refer to. They are saved with the run, because the
/// code will change.
///
/// @param lines the line at each position, such as `raft.go:42`
public record SourceLines(Map<String, Location> lines) {
  private static final int MAX_LINES = 8;
  private static final int MAX_LINE_LENGTH = 160;
  private static final int MAX_FILES = 50_000;
  private static final long MAX_FILE_BYTES = 4 << 20;
  private static final Pattern NOT_SOURCE = Pattern.compile("\\..*|target|node_modules");

  /// Matches a position, and the qualified function of a stack frame if it has one.
  private static final Pattern POSITION =
      Pattern.compile(
          "(?:at"
              + " (?<function>\\S+)\\()?\\b(?<position>(?<file>[\\w-]+\\.(?:go|java|py|c|rs)):(?<line>[1-9]\\d{0,6}))");

  /// A line of code.
  ///
  /// @param file its path within its Git checkout; outside of one, the name of the file
  public record Location(String file, int line, String text) {}

  /// Looks up the positions in stories. A position is only compared with the files below `sources`,
  /// and never opened as a path.
  public static SourceLines find(List<Story> stories, Collection<Path> sources) {
    List<MatchResult> positions = stories.stream().flatMap(SourceLines::positions).toList();
    List<Path> files =
        positions.isEmpty()
            ? List.of()
            : sources.stream().flatMap(SourceLines::files).distinct().toList();
    Map<String, Location> lines = new TreeMap<>();
    for (MatchResult position : positions) {
      String function = Objects.toString(position.group("function"), "");
      int line = Integer.parseInt(position.group("line"));
      List<Location> matches =
          files.stream()
              .filter(file -> file.endsWith(position.group("file")))
              .filter(file -> read(file).anyMatch(text -> mayDeclare(text, function)))
              .flatMap(file -> locate(file, line).stream())
              .toList();
      if (matches.size() == 1) {
        lines.put(position.group("position"), matches.getFirst());
      }
    }
    return new SourceLines(lines);
  }

  private static Optional<Location> locate(Path file, int line) {
    Path name = SourcePaths.checkout(file).orElse(file.resolveSibling("")).relativize(file);
    return read(file)
        .flatMap(String::lines)
        .skip(line - 1L)
        .findFirst()
        .map(text -> text.strip().replace('\t', ' '))
        .map(text ->
            new Location(
                name.toString(),
                line,
                text.substring(0, Math.min(text.length(), MAX_LINE_LENGTH))));
  }

  /// Returns the first known line that a violation names, such as the innermost frame of a crash.
  public Optional<Location> origin(Violation violation) {
    return POSITION
        .matcher(violation.evidence())
        .results()
        .filter(
            position -> !CrashPlace.onlyRaises(Objects.toString(position.group("function"), "")))
        .flatMap(position -> Stream.ofNullable(lines.get(position.group("position"))))
        .findFirst();
  }

  /// Returns a story with a note for each of its lines.
  public Story annotate(Story story) {
    return story.withNotes(
        positions(story)
            .map(position -> position.group("position"))
            .distinct()
            .filter(lines::containsKey)
            .limit(MAX_LINES)
            .map(position -> position + " | " + Objects.requireNonNull(lines.get(position)).text())
            .toList());
  }

  private static Stream<MatchResult> positions(Story story) {
    return Stream.concat(
            Stream.of(story.violation().evidence()),
            story.withoutContext().steps().stream().map(Story.Step::text))
        .flatMap(text -> POSITION.matcher(text).results());
  }

  /// An adapter or the standard library may have a file of the same name, but not the same package
  /// and function.
  private static boolean mayDeclare(String text, String function) {
    return Pattern.compile("\\W+")
            .splitAsStream(function)
            .filter(name -> !name.matches("lambda|init|(func|v)?\\d*"))
            .allMatch(name -> Pattern.compile("\\b" + name + "\\b").matcher(text).find())
        && (!function.startsWith("main.") || text.contains("package main"));
  }

  /// Lists the files of a directory, or those of the project that a system file belongs to.
  private static Stream<Path> files(Path source) {
    List<Path> files = new ArrayList<>();
    addFiles(
        Files.isDirectory(source)
            ? source
            : SourcePaths.checkout(source).orElse(source.resolveSibling("")),
        files);
    return files.stream();
  }

  private static void addFiles(Path directory, List<Path> files) {
    try (Stream<Path> entries = Files.list(directory)) {
      for (Path entry : entries.sorted().toList()) {
        if (files.size() < MAX_FILES
            && !NOT_SOURCE.matcher(entry.getFileName().toString()).matches()) {
          files.add(entry);
          if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
            addFiles(entry, files);
          }
        }
      }
    } catch (IOException | UncheckedIOException _) {
      // The story still has the positions.
    }
  }

  private static Stream<String> read(Path file) {
    try {
      return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
              && Files.size(file) <= MAX_FILE_BYTES
          ? Stream.of(Files.readString(file))
          : Stream.empty();
    } catch (IOException _) {
      return Stream.empty();
    }
  }
}
