package dev.labrys.experiment.story;

import dev.labrys.report.Story;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The lines of the code under test that stories refer to. They are saved with the run, because the
/// code will change.
///
/// @param lines the text at each position, such as `raft.go:42`
public record SourceLines(Map<String, String> lines) {
  private static final int MAX_LINES = 8;
  private static final int MAX_LINE_LENGTH = 160;
  private static final int MAX_FILES = 50_000;
  private static final long MAX_FILE_BYTES = 4 << 20;

  /// Matches a position, and the qualified function of a stack frame if it has one.
  private static final Pattern POSITION =
      Pattern.compile(
          "(?:at"
              + " (?<function>\\S+)\\()?\\b(?<position>(?<file>[\\w-]+\\.(?:go|java|py|c|rs)):(?<line>[1-9]\\d{0,6}))");

  /// Looks up the positions in stories. A position is only compared with the files below `sources`,
  /// and never opened as a path.
  public static SourceLines find(List<Story> stories, Collection<Path> sources) {
    List<MatchResult> positions = stories.stream().flatMap(SourceLines::positions).toList();
    List<Path> files =
        positions.isEmpty()
            ? List.of()
            : sources.stream().flatMap(SourceLines::files).distinct().toList();
    Map<String, String> lines = new TreeMap<>();
    for (MatchResult position : positions) {
      List<String> texts =
          files.stream()
              .filter(file -> file.endsWith(position.group("file")))
              .flatMap(SourceLines::read)
              .filter(text -> mayDeclare(text, Objects.toString(position.group("function"), "")))
              .toList();
      if (texts.size() == 1) {
        texts
            .getFirst()
            .lines()
            .skip(Long.parseLong(position.group("line")) - 1)
            .findFirst()
            .map(line -> line.strip().replace('\t', ' '))
            .ifPresent(line ->
                lines.put(
                    position.group("position"),
                    line.substring(0, Math.min(line.length(), MAX_LINE_LENGTH))));
      }
    }
    return new SourceLines(lines);
  }

  /// Returns a story with a note for each of its lines.
  public Story annotate(Story story) {
    return story.withNotes(
        positions(story)
            .map(position -> position.group("position"))
            .distinct()
            .filter(lines::containsKey)
            .limit(MAX_LINES)
            .map(position -> position + " | " + lines.get(position))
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

  private static Stream<Path> files(Path source) {
    try (Stream<Path> paths =
        Files.walk(Files.isDirectory(source) ? source : source.resolveSibling(""))) {
      return paths.limit(MAX_FILES).toList().stream();
    } catch (IOException | UncheckedIOException _) {
      // The story still has the positions.
      return Stream.empty();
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
