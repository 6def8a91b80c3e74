package dev.labrys.nemesis.toxiproxy.internal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// A JSON request body, parsed as Toxiproxy parses it: keys are case-insensitive, `null` means
/// absent, unknown keys and trailing content are ignored, and types are not coerced.
public sealed interface Json {

  record Null() implements Json {}

  record Bool(boolean value) implements Json {}

  record Int(long number) implements Json {}

  /// A number that has a fraction or an exponent, or does not fit in 64 bits.
  record Real(double number) implements Json {}

  record Text(String text) implements Json {}

  record Items(List<Json> items) implements Json {
    public Items {
      items = List.copyOf(items);
    }
  }

  /// An object.
  ///
  /// @param fields the values by lower-case name
  record Fields(Map<String, Json> fields) implements Json {

    public Optional<String> text(String name) throws ApiException {
      return switch (field(name)) {
        case Null() -> Optional.empty();
        case Text(String text) when text.length() <= Limits.TEXT -> Optional.of(text);
        case Text(_) ->
            throw ApiException.badBody(
                name + " is longer than %d characters".formatted(Limits.TEXT));
        case Json other -> throw mismatch(other, name, "string");
      };
    }

    public Optional<Boolean> bool(String name) throws ApiException {
      return switch (field(name)) {
        case Null() -> Optional.empty();
        case Bool(boolean value) -> Optional.of(value);
        case Json other -> throw mismatch(other, name, "bool");
      };
    }

    public OptionalLong integer(String name) throws ApiException {
      return switch (field(name)) {
        case Null() -> OptionalLong.empty();
        case Int(long number) -> OptionalLong.of(number);
        case Json other -> throw mismatch(other, name, "int64");
      };
    }

    public Optional<Float> real(String name) throws ApiException {
      return switch (field(name)) {
        case Null() -> Optional.empty();
        case Int(long number) -> Optional.of((float) number);
        case Real(double number) when Float.isFinite((float) number) -> Optional.of((float) number);
        case Json other -> throw mismatch(other, name, "float32");
      };
    }

    /// Returns the named object, or an empty one if it is absent.
    public Fields object(String name) throws ApiException {
      return switch (field(name)) {
        case Null() -> new Fields(Map.of());
        case Fields fields -> fields;
        case Json other -> throw mismatch(other, name, "object");
      };
    }

    private Json field(String name) {
      return fields.getOrDefault(name, new Null());
    }
  }

  /// Parses `body` as an object. JSON `null` is treated as an empty object.
  static Fields object(String body) throws ApiException {
    return asFields(parse(body));
  }

  private static Fields asFields(Json json) throws ApiException {
    return switch (json) {
      case Null() -> new Fields(Map.of());
      case Fields fields -> fields;
      case Json other -> throw mismatch(other, "body", "object");
    };
  }

  /// Parses `body` as an array of objects. JSON `null` is treated as an empty array.
  static List<Fields> objects(String body) throws ApiException {
    List<Fields> objects = new ArrayList<>();
    switch (parse(body)) {
      case Null() -> {}
      case Items(List<Json> items) -> {
        for (Json item : items) {
          objects.add(asFields(item));
        }
      }
      case Json other -> throw mismatch(other, "body", "array");
    }
    return objects;
  }

  private static ApiException mismatch(Json found, String name, String expected) {
    String kind =
        switch (found) {
          case Null() -> "null";
          case Bool(_) -> "bool";
          case Int(_), Real(_) -> "number";
          case Text(_) -> "string";
          case Items(_) -> "array";
          case Fields(_) -> "object";
        };
    return ApiException.badBody(
        "json: cannot unmarshal %s into field %s of type %s".formatted(kind, name, expected));
  }

  /// Parses the first value in `body`.
  private static Json parse(String body) throws ApiException {
    try (JsonParser parser = Parsing.FACTORY.createParser(body)) {
      if (parser.nextToken() == null) {
        throw ApiException.badBody("EOF");
      }
      return Parsing.value(parser);
    } catch (IOException e) {
      String problem = String.valueOf(e.getMessage());
      throw ApiException.badBody(problem.lines().findFirst().orElse("unexpected EOF"));
    }
  }

  /// The parser behind [#parse].
  final class Parsing {
    private static final JsonFactory FACTORY =
        JsonFactory.builder()
            .streamReadConstraints(
                StreamReadConstraints.builder().maxNestingDepth(Limits.DEPTH).build())
            .build();

    private Parsing() {}

    private static Json value(JsonParser parser) throws IOException {
      JsonToken token = parser.currentToken();
      return switch (token) {
        case VALUE_NULL -> new Null();
        case VALUE_TRUE -> new Bool(true);
        case VALUE_FALSE -> new Bool(false);
        case VALUE_NUMBER_INT -> integer(parser);
        case VALUE_NUMBER_FLOAT -> new Real(parser.getDoubleValue());
        case VALUE_STRING -> new Text(parser.getText());
        case START_ARRAY -> new Items(items(parser));
        case START_OBJECT -> new Fields(fields(parser));
        case END_ARRAY, END_OBJECT, FIELD_NAME, NOT_AVAILABLE, VALUE_EMBEDDED_OBJECT ->
            throw new IOException("unexpected token " + token);
      };
    }

    private static Json integer(JsonParser parser) throws IOException {
      return parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
          ? new Real(parser.getDoubleValue())
          : new Int(parser.getLongValue());
    }

    private static List<Json> items(JsonParser parser) throws IOException {
      List<Json> items = new ArrayList<>();
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        items.add(value(parser));
      }
      return items;
    }

    private static Map<String, Json> fields(JsonParser parser) throws IOException {
      Map<String, Json> fields = new LinkedHashMap<>();
      while (parser.nextToken() != JsonToken.END_OBJECT) {
        String name = parser.currentName().toLowerCase(Locale.ROOT);
        parser.nextToken();
        fields.put(name, value(parser));
      }
      return fields;
    }
  }
}
