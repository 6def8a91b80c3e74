package dev.labrys.history.io;

import dev.labrys.history.Event;
import dev.labrys.history.Limits;
import dev.labrys.history.Value;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;

/// Parses the native format (see `docs/reference/history-format.md`).
///
/// A single JSON parser reads the whole file, because creating one costs as much as parsing a line.
final class JsonlParser implements EventSource {
  private static final String HEADER = "labrys-history";
  static final JsonFactory FACTORY =
      JsonFactory.builder()
          // A crafted file can cause name collisions. Their cost is bounded by the maximum line
          // size.
          .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
          // Keep the stream open: detecting a torn last line requires reading on.
          .disable(StreamReadFeature.AUTO_CLOSE_SOURCE)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  // One level of value nesting takes up to three levels of JSON.
                  .maxNestingDepth(4 * Limits.NESTING)
                  .maxNumberLength(Limits.NUMBER_LENGTH)
                  .maxNameLength(Limits.TEXT_BYTES)
                  .maxStringLength(Limits.TEXT_BYTES)
                  .build())
          .build();

  private final String source;
  private final TornTailPolicy tail;
  private final LineCounter lines;
  private final JsonParser parser;
  private final JsonlFields fields;
  private boolean isHeaderRead;
  private boolean isTorn;
  private long line;

  JsonlParser(InputStream in, String source, TornTailPolicy tail) throws IOException {
    this.source = source;
    this.tail = tail;
    lines = new LineCounter(in, source);
    parser = open(lines);
    fields = new JsonlFields(source, parser);
  }

  /// Opens a parser, which reads the first bytes to detect their encoding.
  static JsonParser open(InputStream in) throws IOException {
    try {
      return FACTORY.createParser(ObjectReadContext.empty(), in);
    } catch (JacksonIOException e) {
      throw e.getCause();
    }
  }

  @Override
  public @Nullable Event next() throws IOException {
    if (isTorn) {
      return null;
    }
    long previousLine = line;
    try {
      if (!isHeaderRead) {
        readHeader();
      }
      if (!startLine()) {
        return null;
      }
      Event event = fields.event();
      requireSameLine();
      return event;
    } catch (JacksonIOException e) {
      if (e.getCause() instanceof CharConversionException cause) {
        throw new MalformedHistoryException(
            source, line + 1, 1, "expected UTF-8: " + cause.getMessage());
      }
      throw e.getCause();
    } catch (JacksonException e) {
      TokenStreamLocation at = Objects.requireNonNullElse(e.getLocation(), TokenStreamLocation.NA);
      // An event that starts before the last line is not torn, even if the error is on that line.
      long errorLine = line > previousLine ? line : Math.max(1, at.getLineNr());
      return recover(errorLine, at, e.getOriginalMessage());
    }
  }

  private void readHeader() {
    if (!startLine()) {
      throw new MalformedHistoryException(source, 1, 1, "is empty, expected " + header());
    }
    if (!HEADER.equals(parser.nextName()) || parser.nextToken() != JsonToken.VALUE_NUMBER_INT) {
      throw fields.malformed("expected the header " + header());
    }
    String version = parser.getString();
    if (!version.equals(Integer.toString(JsonlEncoder.VERSION))) {
      throw fields.malformed(
          "is written in version %s of the format; this program reads version %d"
              .formatted(version, JsonlEncoder.VERSION));
    }
    if (parser.nextToken() != JsonToken.END_OBJECT) {
      throw fields.malformed("expected the end of the header " + header());
    }
    requireSameLine();
    isHeaderRead = true;
  }

  private static String header() {
    return "{\"" + HEADER + "\":" + JsonlEncoder.VERSION + "}";
  }

  /// Advances to the start of the next object, which must be on its own line.
  private boolean startLine() {
    JsonToken token = parser.nextToken();
    if (token == null) {
      return false;
    }
    if (token != JsonToken.START_OBJECT) {
      throw fields.malformed("expected a JSON object");
    }
    long start = parser.currentTokenLocation().getLineNr();
    if (start == line) {
      throw fields.malformed("expected the end of the line after the object");
    }
    line = start;
    return true;
  }

  private void requireSameLine() {
    if (parser.currentTokenLocation().getLineNr() != line) {
      throw fields.malformed("expected the whole object in one line, line " + line);
    }
  }

  private Event recover(long errorLine, TokenStreamLocation at, String problem) throws IOException {
    if (!lines.isUnterminatedLastLine(errorLine)) {
      throw new MalformedHistoryException(source, at.getLineNr(), at.getColumnNr(), problem);
    }
    if (tail == TornTailPolicy.STRICT) {
      throw new MalformedHistoryException(
          source,
          at.getLineNr(),
          at.getColumnNr(),
          "the last line is torn; recover the tail to read without it: " + problem);
    }
    isTorn = true;
    line = errorLine;
    return new Event.Note(
        TornTailPolicy.SOURCE,
        TornTailPolicy.LABEL,
        new Value.MapOf(
            Map.of(
                Value.of("dropped-line"), Value.of(errorLine),
                Value.of("dropped-bytes"), Value.of(lines.bytesSinceLineEnd()))),
        fields.lastTime(),
        Value.MapOf.empty());
  }

  @Override
  public long line() {
    return line;
  }

  @Override
  public void close() throws IOException {
    try (lines) {
      parser.close();
    }
  }
}
