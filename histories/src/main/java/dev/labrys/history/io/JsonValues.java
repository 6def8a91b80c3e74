package dev.labrys.history.io;

import dev.labrys.history.Limits;
import dev.labrys.history.Value;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamLocation;

/// Reads values from JSON. Types that JSON lacks are read from their `$…` encodings.
final class JsonValues {
  private final String source;
  private final TextPool pool = new TextPool();
  private final ValueStack stack = new ValueStack();

  JsonValues(String source) {
    this.source = source;
  }

  /// Reads the value that starts at the current token.
  Value value(JsonParser parser) {
    return value(parser, 0);
  }

  /// Reads the current token as a string.
  Value.Text text(JsonParser parser) {
    if (parser.currentToken() != JsonToken.VALUE_STRING) {
      throw malformed(parser, "expected a string");
    }
    return pool.of(
        parser.getStringCharacters(), parser.getStringOffset(), parser.getStringLength());
  }

  /// Reads the current token as an integer.
  long number(JsonParser parser) {
    if (parser.currentToken() != JsonToken.VALUE_NUMBER_INT
        || parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER) {
      throw malformed(parser, "expected a 64-bit integer");
    }
    return parser.getLongValue();
  }

  private Value value(JsonParser parser, int depth) {
    if (depth > Limits.NESTING) {
      throw malformed(parser, "values nested deeper than " + Limits.NESTING);
    }
    return switch (parser.currentToken()) {
      case VALUE_NULL -> Value.nil();
      case VALUE_TRUE -> Value.of(true);
      case VALUE_FALSE -> Value.of(false);
      case VALUE_NUMBER_INT -> integer(parser);
      case VALUE_NUMBER_FLOAT -> real(parser);
      case VALUE_STRING -> text(parser);
      case START_ARRAY -> new Value.Sequence(items(parser, depth));
      case START_OBJECT -> object(parser, depth);
      case END_ARRAY, END_OBJECT, PROPERTY_NAME, NOT_AVAILABLE, VALUE_EMBEDDED_OBJECT ->
          throw malformed(parser, "expected a value");
    };
  }

  private static Value integer(JsonParser parser) {
    return parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
        ? new Value.Exact(parser.getString() + "N")
        : Value.of(parser.getLongValue());
  }

  private Value real(JsonParser parser) {
    double number = parser.getDoubleValue();
    if (!Double.isFinite(number)) {
      throw malformed(parser, "expected a number that a double can hold");
    }
    return new Value.Real(number);
  }

  private List<Value> items(JsonParser parser, int depth) {
    if (parser.currentToken() != JsonToken.START_ARRAY) {
      throw malformed(parser, "expected an array");
    }
    int from = stack.size();
    for (JsonToken token; (token = parser.nextToken()) != JsonToken.END_ARRAY; ) {
      stack.push(token == JsonToken.VALUE_NUMBER_INT ? integer(parser) : value(parser, depth + 1));
    }
    return stack.popFrom(from);
  }

  private Value object(JsonParser parser, int depth) {
    String name = parser.nextName();
    if (name != null && name.startsWith("$")) {
      parser.nextToken();
      return special(parser, name, depth);
    }
    return fields(parser, Value::of, depth);
  }

  /// Reads the fields of a plain object, with `parser` at its first name or at its end.
  private Value.MapOf fields(JsonParser parser, Function<String, Value> key, int depth) {
    Map<Value, Value> entries = new LinkedHashMap<>();
    while (parser.currentToken() == JsonToken.PROPERTY_NAME) {
      Value name = key.apply(parser.currentName());
      parser.nextToken();
      put(parser, entries, name, value(parser, depth + 1));
      parser.nextToken();
    }
    return new Value.MapOf(entries);
  }

  /// Reads the current object as the extras of an event. Its field names become keywords.
  Value.MapOf extras(JsonParser parser) {
    if (parser.currentToken() != JsonToken.START_OBJECT) {
      throw malformed(parser, "expected an object");
    }
    String name = parser.nextName();
    if (name != null && name.startsWith("$")) {
      parser.nextToken();
      if (special(parser, name, 0) instanceof Value.MapOf extras) {
        return extras;
      }
      throw malformed(parser, "expected an object or a \"$map\"");
    }
    return fields(parser, Value::keyword, 0);
  }

  private void put(JsonParser parser, Map<Value, Value> entries, Value key, Value value) {
    if (entries.put(key, value) != null) {
      throw malformed(parser, key + " occurs twice");
    }
  }

  /// Reads the value of `{"$name": …}`, with `parser` at the token after the colon.
  private Value special(JsonParser parser, String name, int depth) {
    Value value =
        switch (name) {
          case "$keyword" -> Value.keyword(text(parser).text());
          case "$symbol" -> new Value.Symbol(text(parser).text());
          case "$char" -> character(parser);
          case "$exact" -> exact(parser);
          case "$real" -> special(parser);
          case "$set" -> set(parser, depth);
          case "$map" -> map(parser, depth);
          case "$tagged" -> tagged(parser, depth);
          default ->
              throw malformed(
                  parser,
                  name
                      + " is not one of $keyword, $symbol, $char, $exact, $real, $set, $map,"
                      + " $tagged; a plain object whose first name starts with $ is written as"
                      + " $map");
        };
    if (parser.nextToken() != JsonToken.END_OBJECT) {
      throw malformed(parser, "expected the end of the object that starts with " + name);
    }
    return value;
  }

  private Value character(JsonParser parser) {
    String text = text(parser).text();
    if (text.isEmpty() || text.codePointCount(0, text.length()) != 1) {
      throw malformed(parser, "expected a one-character string");
    }
    return new Value.Char(text.codePointAt(0));
  }

  private Value exact(JsonParser parser) {
    String literal = text(parser).text();
    if (!Numbers.isExact(literal)) {
      throw malformed(parser, "expected a number like 10N, 1/3 or 1.50M");
    }
    return new Value.Exact(literal);
  }

  private Value special(JsonParser parser) {
    return switch (text(parser).text()) {
      case "NaN" -> new Value.Real(Double.NaN);
      case "Infinity" -> new Value.Real(Double.POSITIVE_INFINITY);
      case "-Infinity" -> new Value.Real(Double.NEGATIVE_INFINITY);
      default -> throw malformed(parser, "expected \"NaN\", \"Infinity\" or \"-Infinity\"");
    };
  }

  private Value set(JsonParser parser, int depth) {
    Set<Value> items = new LinkedHashSet<>();
    for (Value item : items(parser, depth)) {
      if (!items.add(item)) {
        throw malformed(parser, item + " occurs twice in a set");
      }
    }
    return Value.set(items);
  }

  private Value map(JsonParser parser, int depth) {
    if (parser.currentToken() != JsonToken.START_ARRAY) {
      throw malformed(parser, "expected an array of [key, value]");
    }
    Map<Value, Value> entries = new LinkedHashMap<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      List<Value> pair = items(parser, depth);
      if (pair.size() != 2) {
        throw malformed(parser, "expected [key, value]");
      }
      put(parser, entries, pair.get(0), pair.get(1));
    }
    return new Value.MapOf(entries);
  }

  private Value tagged(JsonParser parser, int depth) {
    List<Value> parts = items(parser, depth);
    if (parts.size() == 2 && parts.get(0) instanceof Value.Text tag) {
      return new Value.Tagged(tag.text(), parts.get(1));
    }
    throw malformed(parser, "expected [tag, value]");
  }

  /// Returns an exception for an error at the current token.
  MalformedHistoryException malformed(JsonParser parser, String problem) {
    TokenStreamLocation at = parser.currentTokenLocation();
    return new MalformedHistoryException(source, at.getLineNr(), at.getColumnNr(), problem);
  }
}
