package dev.labrys.history.io;

import dev.labrys.history.Value;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;

/// Converts values to and from JSON in the native history format, for use in other documents such
/// as verdicts and logs.
public final class ValueJson {
  private ValueJson() {}

  /// Returns the value as compact JSON, as specified in `docs/reference/history-format.md`.
  public static String of(Value value) {
    Utf8Buffer buffer = new Utf8Buffer();
    JsonlEncoder.value(buffer, value, 0);
    return buffer.toString();
  }

  /// Parses a text that has exactly one value; empty if it is malformed.
  public static Optional<Value> parse(String json) {
    try (JsonParser parser = JsonlParser.FACTORY.createParser(ObjectReadContext.empty(), json)) {
      if (parser.nextToken() == null) {
        return Optional.empty();
      }
      Value value = new JsonValues("JSON").value(parser);
      return parser.nextToken() == null ? Optional.of(value) : Optional.empty();
    } catch (JacksonException | MalformedHistoryException e) {
      return Optional.empty();
    }
  }
}
