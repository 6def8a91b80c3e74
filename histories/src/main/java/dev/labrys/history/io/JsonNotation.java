package dev.labrys.history.io;

import dev.labrys.history.Limits;
import dev.labrys.history.Value;
import java.io.CharConversionException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.JacksonIOException;

/// Parses Jepsen's operations in JSON, as elle-cli does: objects in one array, or one after
/// another.
final class JsonNotation implements JepsenParser.Notation {
  private final String source;
  private final EventBytes in;
  private final JsonParser parser;
  private final JsonValues values;
  private boolean isStarted;

  /// Counts the bytes that are read for one operation, since a file may have only one line.
  private final class EventBytes extends FilterInputStream {
    private long count;

    EventBytes(InputStream in) {
      super(in);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
      if (count > Limits.EVENT_BYTES) {
        throw values.malformed(
            parser, "an operation is longer than " + Limits.EVENT_BYTES + " bytes");
      }
      int read = super.read(target, offset, length);
      count += read;
      return read;
    }
  }

  JsonNotation(InputStream stream, String source) throws IOException {
    this.source = source;
    values = new JsonValues(source);
    in = new EventBytes(stream);
    parser = JsonlParser.open(in);
  }

  @Override
  public @Nullable JepsenOp read() throws IOException {
    try {
      in.count = 0;
      JsonToken token = parser.nextToken();
      if (!isStarted && token == JsonToken.START_ARRAY) {
        token = parser.nextToken();
      }
      isStarted = true;
      if (token == JsonToken.END_ARRAY && parser.nextToken() != null) {
        throw values.malformed(parser, "expected nothing after the ] of the history");
      }
      return token == null || token == JsonToken.END_ARRAY ? null : operation();
    } catch (JacksonIOException e) {
      if (e.getCause() instanceof CharConversionException cause) {
        throw values.malformed(parser, "expected UTF-8: " + cause.getMessage());
      }
      throw e.getCause();
    } catch (JacksonException e) {
      TokenStreamLocation at =
          Objects.requireNonNullElse(e.getLocation(), parser.currentLocation());
      throw new MalformedHistoryException(
          source, at.getLineNr(), at.getColumnNr(), e.getOriginalMessage());
    }
  }

  private JepsenOp operation() throws IOException {
    if (parser.currentToken() != JsonToken.START_OBJECT) {
      throw values.malformed(
          parser, "expected an operation, such as {\"process\": 0, \"type\": \"invoke\"}");
    }
    TokenStreamLocation start = parser.currentTokenLocation();
    JepsenOp op = new JepsenOp(start.getLineNr(), start.getColumnNr());
    for (String name; (name = parser.nextName()) != null; ) {
      if (parser.nextToken() != JsonToken.VALUE_NULL && !readField(op, name)) {
        throw values.malformed(parser, "\"" + name + "\" occurs twice");
      }
    }
    return op;
  }

  /// Returns false if the operation has this field already.
  private boolean readField(JepsenOp op, String name) throws IOException {
    boolean isFirst;
    switch (name) {
      case "process" -> {
        isFirst = op.process == null;
        op.process = values.value(parser);
      }
      case "type" -> {
        isFirst = op.type == null;
        op.type = values.text(parser).text();
      }
      case "f" -> {
        isFirst = op.function == null;
        op.function = values.text(parser).text();
      }
      case "key" -> {
        isFirst = op.key.isNil();
        op.key = values.value(parser);
      }
      case "value" -> {
        isFirst = op.value.isNil();
        op.value = values.value(parser);
      }
      case "time" -> {
        isFirst = op.time == null;
        op.time = values.value(parser);
      }
      case "index" -> {
        isFirst = op.index == JepsenOp.NO_INDEX;
        op.index = Math.max(JepsenOp.NO_INDEX, values.number(parser));
      }
      default -> isFirst = op.addExtra(Value.keyword(name), values.value(parser));
    }
    return isFirst;
  }

  @Override
  public void close() throws IOException {
    try (in) {
      parser.close();
    }
  }
}
