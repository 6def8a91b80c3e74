package dev.labrys.harness.explain;

import dev.labrys.harness.report.RunReport;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.SequencedCollection;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/// Reads node logs and converts their timestamps to times relative to the start of the run.
///
/// labrys-raft nodes write JSON lines with monotonic timestamps. Any other line inherits the
/// timestamp of the previous line.
public final class NodeLogs {
  /// Of a longer log, this many lines are kept from each end.
  private static final int MAX_LINES_PER_END = 50_000;

  private static final int MAX_LINE_LENGTH = 2_000;
  private static final JsonFactory JSON = new JsonFactory();
  private static final Pattern LEVEL =
      Pattern.compile("\\b(FATAL|SEVERE|ERROR|WARN|WARNING|INFO|DEBUG|TRACE)\\b|^Error\\b");

  /// Fields that the report shows in separate columns.
  private static final List<String> COLUMN_FIELDS = List.of("time", "nanos", "node", "level");

  private NodeLogs() {}

  /// Returns the lines of `file`, or an empty list if it does not exist. If it can't be read, the
  /// last line says so, because a log must not cost a run its verdict.
  ///
  /// @param originNanos the value of the machine's monotonic clock at the start of the run
  public static List<RunReport.LogLine> read(Path file, long originNanos) {
    List<RunReport.LogLine> lines = new ArrayList<>();
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      return lines;
    }
    Deque<RunReport.LogLine> tail = new ArrayDeque<>();
    long omitted = 0;
    // A node may write arbitrary bytes.
    try (BufferedReader reader =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
      long lastTimestamp = 0;
      StringBuilder line = new StringBuilder();
      while (next(reader, line)) {
        RunReport.LogLine read = parse(line.toString(), originNanos, lastTimestamp);
        lastTimestamp = read.timeNanos();
        if (lines.size() < MAX_LINES_PER_END) {
          lines.add(read);
        } else {
          tail.add(read);
          if (tail.size() > MAX_LINES_PER_END) {
            tail.removeFirst();
            omitted++;
          }
        }
      }
    } catch (IOException e) {
      tail.add(
          remark("Labrys could not read all of this log: " + e, tail.isEmpty() ? lines : tail));
    }
    if (omitted > 0) {
      lines.add(
          remark(
              "%,d lines are omitted here; see %s".formatted(omitted, file.getFileName()), lines));
    }
    lines.addAll(tail);
    return lines;
  }

  /// Returns a line that follows `earlier`. It has the highest level, so that pages never omit it.
  private static RunReport.LogLine remark(
      String text, SequencedCollection<RunReport.LogLine> earlier) {
    return new RunReport.LogLine(
        earlier.isEmpty() ? 0 : earlier.getLast().timeNanos(), RunReport.Level.ERROR, text);
  }

  /// Reads the next line, truncating it if it is too long.
  private static boolean next(BufferedReader reader, StringBuilder line) throws IOException {
    line.setLength(0);
    int read = reader.read();
    if (read < 0) {
      return false;
    }
    while (read >= 0 && read != '\n') {
      if (line.length() < MAX_LINE_LENGTH) {
        line.append((char) read);
      }
      read = reader.read();
    }
    return true;
  }

  private static RunReport.LogLine parse(String line, long originNanos, long lastTimestamp) {
    long time = lastTimestamp;
    RunReport.Level level = null;
    StringBuilder text = new StringBuilder();
    try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), line)) {
      if (json.nextToken() != JsonToken.START_OBJECT) {
        return parsePlainText(line, lastTimestamp);
      }
      for (String name = json.nextName(); name != null; name = json.nextName()) {
        json.nextToken();
        if (name.equals("nanos")) {
          time = Math.max(0, json.getValueAsLong() - originNanos);
        } else if (name.equals("level")) {
          level = level(json.getString());
        } else if (name.equals("event")) {
          text.insert(0, json.getString() + " ");
        }
        if (!COLUMN_FIELDS.contains(name) && !name.equals("event")) {
          text.append(' ').append(name).append('=').append(json.getString());
        }
        json.skipChildren();
      }
    } catch (JacksonException e) {
      return parsePlainText(line, lastTimestamp);
    }
    return new RunReport.LogLine(
        time, level == null ? levelIn(text) : level, text.toString().strip());
  }

  private static RunReport.LogLine parsePlainText(String line, long time) {
    boolean isError = line.contains("Exception") || line.contains("Error");
    return new RunReport.LogLine(
        time, isError ? RunReport.Level.ERROR : levelIn(line), line.strip());
  }

  /// Returns the level that a logger has written into a line of text.
  private static RunReport.Level levelIn(CharSequence line) {
    Matcher name = LEVEL.matcher(line);
    return name.find() ? level(name.group()) : RunReport.Level.INFO;
  }

  private static RunReport.Level level(String word) {
    return switch (word.toLowerCase(Locale.ROOT)) {
      case "error", "severe", "fatal" -> RunReport.Level.ERROR;
      case "warn", "warning" -> RunReport.Level.WARNING;
      case "debug", "trace" -> RunReport.Level.DEBUG;
      default -> RunReport.Level.INFO;
    };
  }
}
