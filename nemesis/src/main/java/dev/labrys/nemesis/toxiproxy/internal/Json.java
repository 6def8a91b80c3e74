package dev.labrys.nemesis.toxiproxy.internal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/// A JSON object in a request, parsed as Toxiproxy parses it: keys are case-insensitive, `null`
/// means absent, unknown keys and trailing content are ignored, and types are not coerced.
///
/// @param fields the values by lower-case name
public record Json(Map<String, JsonNode> fields) {
  private static final ObjectMapper MAPPER =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxNestingDepth(Limits.DEPTH).build())
                  .build())
          .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  /// Parses `body` as an object. JSON `null` is treated as an empty object.
  public static Json parseObject(String body) throws ApiException {
    return of(parse(body), "body");
  }

  /// Parses `body` as an array of objects. JSON `null` is treated as an empty array.
  public static List<Json> parseObjects(String body) throws ApiException {
    List<Json> objects = new ArrayList<>();
    for (JsonNode item : require(parse(body), JsonNode::isArray, "body", "array")) {
      objects.add(of(item, "body"));
    }
    return objects;
  }

  public Optional<String> text(String name) throws ApiException {
    Optional<String> text = field(name, JsonNode::isString, "string").map(JsonNode::stringValue);
    if (text.isPresent() && text.get().length() > Limits.TEXT) {
      throw ApiException.badBody(name + " is longer than %d characters".formatted(Limits.TEXT));
    }
    return text;
  }

  public Optional<Boolean> bool(String name) throws ApiException {
    return field(name, JsonNode::isBoolean, "bool").map(JsonNode::booleanValue);
  }

  public Optional<Long> integer(String name) throws ApiException {
    return field(name, value -> value.isInt() || value.isLong(), "int64").map(JsonNode::longValue);
  }

  public Optional<Float> real(String name) throws ApiException {
    return field(name, value -> value.floatValueOpt().isPresent(), "float32")
        .map(JsonNode::floatValue);
  }

  /// Returns the named object, or an empty one if it is absent.
  public Json object(String name) throws ApiException {
    return of(fields.getOrDefault(name, MAPPER.nullNode()), name);
  }

  private Optional<JsonNode> field(String name, Predicate<JsonNode> fits, String type)
      throws ApiException {
    JsonNode value = require(fields.getOrDefault(name, MAPPER.nullNode()), fits, name, type);
    return value.isNull() ? Optional.empty() : Optional.of(value);
  }

  private static Json of(JsonNode object, String name) throws ApiException {
    Map<String, JsonNode> fields = new HashMap<>();
    require(object, JsonNode::isObject, name, "object")
        .forEachEntry((key, value) -> fields.put(key.toLowerCase(Locale.ROOT), value));
    return new Json(fields);
  }

  private static JsonNode require(
      JsonNode value, Predicate<JsonNode> fits, String name, String type) throws ApiException {
    if (value.isNull() || fits.test(value)) {
      return value;
    }
    String kind = value.isBoolean() ? "bool" : value.getNodeType().name().toLowerCase(Locale.ROOT);
    throw ApiException.badBody(
        "json: cannot unmarshal %s into field %s of type %s".formatted(kind, name, type));
  }

  /// Parses the first value in `body`.
  private static JsonNode parse(String body) throws ApiException {
    if (body.isBlank()) {
      throw ApiException.badBody("EOF");
    }
    try {
      return MAPPER.readTree(body);
    } catch (JacksonException e) {
      String problem = String.valueOf(e.getMessage());
      throw ApiException.badBody(problem.lines().findFirst().orElse("unexpected EOF"));
    }
  }
}
