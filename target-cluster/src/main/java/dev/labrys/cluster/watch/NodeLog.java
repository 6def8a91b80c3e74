package dev.labrys.cluster.watch;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.labrys.history.record.Groups;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// A size-limited file that collects the output of a node across restarts.
///
/// When the log exceeds the limit, its middle is searched for readiness and crash messages and then
/// removed. The file is trimmed in place because the process writes to it directly: a pipe would
/// block the node whenever this JVM stalls. As with logrotate's `copytruncate`, output written at
/// the moment of the truncation can be lost.
public final class NodeLog {
  /// The size above which a log is trimmed.
  public static final int MAX_BYTES = 32 << 20;

  /// A trimmed log retains this many bytes of its head, and at least this many of its tail.
  private static final int RETAINED_BYTES = 4 << 20;

  private static final byte[] MARKER =
      "\n[labrys: the log exceeded its size limit; output was removed here]\n".getBytes(UTF_8);

  /// The maximum number of bytes that one trim searches. Without a limit, a node that writes faster
  /// than its output is searched would make each trim longer than the one before.
  private static final long MAX_SEARCHED_BYTES = 8L * MAX_BYTES;

  private static final int CHUNK_BYTES = 1 << 16;

  /// The number of bytes read on each side of a match to find its line boundaries.
  private static final int CONTEXT_BYTES = 400;

  /// The maximum number of catch-up passes that copy output written during a trim.
  private static final int MAX_COPIES = 8;

  private final Path file;
  private final List<String> crashMessages;
  private final Search crash;
  private Search crashSinceStart = new Search(List.of(), 0);
  private Search ready = new Search(List.of(), 0);

  /// The position of the first output since the last start.
  private long start;

  private long removedBytes;

  /// The end of the output that [#lastLines] has read, and its result.
  private long scanned;

  private final Map<String, String> lastLines = new HashMap<>();

  /// @param crashMessages see [dev.labrys.cluster.Program#crashMessages]
  public NodeLog(Path file, List<String> crashMessages) {
    this.file = file;
    this.crashMessages = List.copyOf(crashMessages);
    this.crash = new Search(crashMessages, 0);
  }

  public Path file() {
    return file;
  }

  /// Records that the node is about to be started.
  public synchronized void begin(Readiness readiness) throws IOException {
    start = size();
    scanned = start;
    lastLines.clear();
    crashSinceStart = new Search(crashMessages, start);
    ready =
        new Search(
            readiness instanceof Readiness.Line(String text) ? List.of(text) : List.of(), start);
  }

  /// Returns whether the node has printed its [ready line][Readiness.Line] since its last start.
  public synchronized boolean hasReadyLine() throws IOException {
    return ready.advance(Long.MAX_VALUE).isPresent();
  }

  /// Returns whether the node has logged a crash since its last start.
  public synchronized boolean hasCrashLine() throws IOException {
    return crashSinceStart.advance(Long.MAX_VALUE).isPresent();
  }

  /// Returns the first line with a crash text since the last call, even if it has been removed
  /// since.
  public synchronized Optional<String> takeCrashLine() throws IOException {
    Optional<String> line = crash.advance(Long.MAX_VALUE);
    if (line.isPresent()) {
      crash.found = Optional.empty();
      crash.position = size();
    }
    return line;
  }

  /// See [dev.labrys.cluster.Runbook.Access#lastLines].
  public synchronized Map<String, String> lastLines(Pattern pattern, UnaryOperator<String> topic)
      throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      in.skipNBytes(scanned);
      // This encoding has one character for each byte.
      String text = new String(in.readNBytes(MAX_BYTES), StandardCharsets.ISO_8859_1);
      int end = text.lastIndexOf('\n') + 1;
      scanned += end;
      text.substring(0, end)
          .lines()
          .filter(pattern.asPredicate())
          .forEachOrdered(line -> {
            String name = topic.apply(line);
            if (lastLines.size() <= Groups.MAX_GROUPS || lastLines.containsKey(name)) {
              lastLines.put(name, line);
            }
          });
    }
    return Map.copyOf(lastLines);
  }

  /// Returns the tail of the output since the last start, short enough for a message.
  public synchronized String briefTail() {
    return LogTail.brief(file, start);
  }

  /// Returns the tail of the output since the last start, including the stack trace of a crash.
  public synchronized String tailWithStackTraces() {
    return LogTail.withStackTraces(file, start);
  }

  /// Returns the first line of `output`, and the second if the first ends with a colon, as that of
  /// a panic in Rust does.
  public static String firstMessage(String output) {
    List<String> lines = output.lines().limit(2).toList();
    return lines.size() > 1 && !lines.getFirst().endsWith(":")
        ? lines.getFirst()
        : String.join("\n", lines);
  }

  /// Returns the number of bytes that [#trim] has removed.
  public synchronized long removedBytes() {
    return removedBytes;
  }

  /// Removes the middle of the log if it is over the limit. The node may keep appending.
  public synchronized void trim() throws IOException {
    long size = size();
    if (size <= MAX_BYTES) {
      return;
    }
    List<Search> searches = List.of(ready, crash, crashSinceStart);
    for (Search search : searches) {
      search.advance(MAX_SEARCHED_BYTES);
    }
    try (FileChannel log =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      write(log, RETAINED_BYTES, MARKER);
      long tail = (long) RETAINED_BYTES + MARKER.length;
      long trimEnd = size - RETAINED_BYTES;
      long copied = trimEnd;
      for (int copies = 0; copies < MAX_COPIES && log.size() > copied; copies++) {
        long end = log.size();
        if (end - trimEnd > 2L * MAX_BYTES) {
          // The node writes faster than its output can be searched and copied.
          trimEnd = end - RETAINED_BYTES;
          copied = trimEnd;
        }
        copy(log, copied, end, tail + copied - trimEnd);
        copied = end;
      }
      log.truncate(tail + copied - trimEnd);
      removedBytes += trimEnd - tail;
      start = positionAfterTrim(start, trimEnd);
      scanned = positionAfterTrim(scanned, trimEnd);
      for (Search search : searches) {
        search.position = positionAfterTrim(search.position, trimEnd);
      }
    }
  }

  /// Maps `position` to its new value after the bytes from `trimEnd` on have been moved behind the
  /// marker.
  private static long positionAfterTrim(long position, long trimEnd) {
    return position <= RETAINED_BYTES
        ? position
        : RETAINED_BYTES + MARKER.length + Math.max(0, position - trimEnd);
  }

  private long size() throws IOException {
    return Files.exists(file) ? Files.size(file) : 0;
  }

  private static void copy(FileChannel log, long from, long end, long to) throws IOException {
    for (long offset = from; offset < end; offset += CHUNK_BYTES) {
      write(log, to + offset - from, read(log, offset, Math.min(end, offset + CHUNK_BYTES)));
    }
  }

  static byte[] read(FileChannel log, long from, long end) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(end - from));
    while (bytes.hasRemaining() && log.read(bytes, from + bytes.position()) >= 0) {
      // Continue reading.
    }
    return Arrays.copyOf(bytes.array(), bytes.position());
  }

  private static void write(FileChannel log, long position, byte[] bytes) throws IOException {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    while (buffer.hasRemaining()) {
      log.write(buffer, position + buffer.position());
    }
  }

  /// An incremental search for the first line that contains one of several strings.
  private final class Search {
    /// The search strings with one character per byte, since a node may write arbitrary bytes.
    private final List<String> texts;

    /// The number of trailing bytes to search again, since they may be the start of a match.
    private final int overlap;

    private long position;
    private Optional<String> found = Optional.empty();

    Search(List<String> texts, long position) {
      this.texts =
          texts.stream().map(text -> new String(text.getBytes(UTF_8), ISO_8859_1)).toList();
      this.overlap = this.texts.stream().mapToInt(text -> text.length() - 1).reduce(0, Math::max);
      this.position = position;
    }

    /// Searches the output that is new since the last call, and returns the line if there is one.
    ///
    /// @param end the position at which to stop
    Optional<String> advance(long end) throws IOException {
      long size = Math.min(size(), end);
      if (texts.isEmpty() || found.isPresent() || size <= position) {
        return found;
      }
      try (FileChannel log = FileChannel.open(file)) {
        for (long offset = position; offset < size && found.isEmpty(); offset += CHUNK_BYTES) {
          byte[] bytes = read(log, offset, Math.min(size, offset + CHUNK_BYTES + overlap));
          String chunk = new String(bytes, ISO_8859_1);
          int match = texts.stream().mapToInt(chunk::indexOf).filter(i -> i >= 0).min().orElse(-1);
          if (match >= 0) {
            found = Optional.of(lineAt(log, offset + match));
          }
        }
      }
      position = Math.max(position, size - overlap);
      return found;
    }

    private static String lineAt(FileChannel log, long match) throws IOException {
      String before = new String(read(log, Math.max(0, match - CONTEXT_BYTES), match), UTF_8);
      String after = new String(read(log, match, match + CONTEXT_BYTES), UTF_8);
      return before.substring(before.lastIndexOf('\n') + 1) + firstMessage(after);
    }
  }
}
