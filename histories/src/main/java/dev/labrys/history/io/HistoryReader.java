package dev.labrys.history.io;

import dev.labrys.history.Event;
import dev.labrys.history.History;
import dev.labrys.history.HistoryBuilder;
import dev.labrys.history.Operation;
import dev.labrys.history.OperationPairer;
import dev.labrys.history.Value;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/// Reads a history event by event, from any [HistoryFormat], compressed or not.
///
/// ```java
/// History history = HistoryReader.read(Path.of("run/history.jsonl"));
/// ```
///
/// To bound memory, read the events one by one. The caller must then check that they are consistent
/// ([dev.labrys.history.JournalRules]).
///
/// ```java
/// try (HistoryReader reader = HistoryReader.open(path, ReadOptions.standard())) {
///   while (reader.advance()) {
///     consume(reader.event());
///   }
/// }
/// ```
public final class HistoryReader implements AutoCloseable {
  private static final int SNIFFED_BYTES = 1 << 12;
  private static final int GZIP_BUFFER = 1 << 16;
  private static final int GZIP_MAGIC_1 = 0x1f;
  private static final int GZIP_MAGIC_2 = 0x8b;
  private static final byte[] BYTE_ORDER_MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};

  private final String source;
  private final HistoryFormat format;
  private final EventSource events;
  private final KeyLocation keys;
  private final Map<Integer, Value> openKeys = new HashMap<>();
  private Event event = new Event.Note("", "", Value.nil(), 0, Value.MapOf.empty());

  private HistoryReader(String source, HistoryFormat format, EventSource events, KeyLocation keys) {
    this.source = source;
    this.format = format;
    this.events = events;
    this.keys = keys;
  }

  /// Reads an entire history file.
  ///
  /// @throws MalformedHistoryException if the file has a syntax error
  /// @throws IllFormedHistoryException if its events contradict each other
  public static History read(Path file) throws IOException {
    return read(file, ReadOptions.standard());
  }

  /// Reads an entire history file with the given options.
  ///
  /// @throws MalformedHistoryException if the file has a syntax error
  /// @throws IllFormedHistoryException if its events contradict each other
  public static History read(Path file, ReadOptions options) throws IOException {
    try (HistoryReader reader = open(file, options)) {
      return reader.readAll();
    }
  }

  /// Opens `file` for reading event by event.
  public static HistoryReader open(Path file, ReadOptions options) throws IOException {
    return open(Files.newInputStream(file), file.getFileName().toString(), options);
  }

  /// Opens a reader on a stream. Closing the reader closes the stream.
  ///
  /// @param source the name used in error messages; its extension determines the format if the
  ///   stream is empty
  public static HistoryReader open(InputStream in, String source, ReadOptions options)
      throws IOException {
    try {
      InputStream plain = decompress(in);
      byte[] start = peek(plain, SNIFFED_BYTES);
      HistoryFormat format =
          options
              .format()
              .or(() -> HistoryFormat.ofContent(start))
              .or(() -> start.length == 0 ? HistoryFormat.ofName(source) : Optional.empty())
              .orElseThrow(() -> unrecognized(source, start));
      return new HistoryReader(
          source, format, format.parser(plain, source, options.tail()), options.keys());
    } catch (ZipException | EOFException e) {
      in.close();
      throw corruptGzip(source, 1, e);
    } catch (IOException | RuntimeException e) {
      in.close();
      throw e;
    }
  }

  private static MalformedHistoryException unrecognized(String source, byte[] start) {
    return new MalformedHistoryException(
        source,
        1,
        1,
        (start.length == 0 ? "is empty; " : "")
            + "expected a history in jsonl, Jepsen's EDN or JSON, an etcd log or a kv log");
  }

  private static InputStream decompress(InputStream in) throws IOException {
    InputStream peekable = new BufferedInputStream(in, GZIP_BUFFER);
    byte[] start = peek(peekable, 2);
    InputStream plain = peekable;
    if (start.length == 2
        && (start[0] & 0xff) == GZIP_MAGIC_1
        && (start[1] & 0xff) == GZIP_MAGIC_2) {
      plain = new BufferedInputStream(new GZIPInputStream(peekable, GZIP_BUFFER), GZIP_BUFFER);
    }
    if (Arrays.equals(peek(plain, BYTE_ORDER_MARK.length), BYTE_ORDER_MARK)) {
      plain.skipNBytes(BYTE_ORDER_MARK.length);
    }
    return plain;
  }

  /// Returns the next bytes of `in` without consuming them.
  private static byte[] peek(InputStream in, int count) throws IOException {
    in.mark(count);
    byte[] start = in.readNBytes(count);
    in.reset();
    return start;
  }

  /// Returns the format of this history.
  public HistoryFormat format() {
    return format;
  }

  /// Advances to the next event, or returns false at the end of the input.
  ///
  /// @throws MalformedHistoryException if the input has a syntax error
  public boolean advance() throws IOException {
    Event next;
    try {
      next = events.next();
    } catch (ZipException | EOFException e) {
      throw corruptGzip(source, events.line() + 1, e);
    }
    if (next == null) {
      return false;
    }
    event = keys == KeyLocation.FIELD ? next : keys.applyTo(next, openKeys, place());
    return true;
  }

  private static MalformedHistoryException corruptGzip(
      String source, long line, IOException cause) {
    return new MalformedHistoryException(
        source, line, 1, "the gzip data is corrupt or truncated: " + cause.getMessage());
  }

  /// Returns the current event.
  public Event event() {
    return event;
  }

  /// Returns the 1-based line number at which the current event starts.
  public long line() {
    return events.line();
  }

  /// Returns the location of the current event as `source:line`, for error messages.
  public String place() {
    return source + ":" + line();
  }

  /// Reads the remaining events and pairs them into operations.
  ///
  /// @throws IllFormedHistoryException if the events contradict each other
  public History readAll() throws IOException {
    HistoryBuilder builder = new HistoryBuilder(source);
    while (advance()) {
      builder.add(event, line());
    }
    return builder.build();
  }

  /// Passes the remaining operations to `consumer` in the order in which they end, and returns the
  /// annotations.
  ///
  /// @throws IllFormedHistoryException if the events contradict each other
  public List<Event> readEach(Consumer<Operation> consumer) throws IOException {
    OperationPairer pairer = new OperationPairer(source, consumer);
    while (advance()) {
      pairer.add(event, line());
    }
    pairer.pending().forEach(consumer);
    return pairer.annotations();
  }

  @Override
  public void close() throws IOException {
    events.close();
  }
}
