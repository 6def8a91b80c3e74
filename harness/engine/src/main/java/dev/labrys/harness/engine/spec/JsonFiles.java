package dev.labrys.harness.engine.spec;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.EnumNamingStrategies;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Reads and writes records as JSON, with field names and enum constants in kebab case.
///
/// Files may come from an untrusted source, so reading is strict and bounded: unknown, missing,
/// null and duplicate fields are errors, and the input never chooses the class to instantiate.
public final class JsonFiles {
  private static final int MAX_DEPTH = 32;
  private static final int MAX_BYTES = 16 << 20;

  private static final ObjectMapper MAPPER =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxNestingDepth(MAX_DEPTH)
                          .maxStringLength(MAX_BYTES)
                          .build())
                  .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                  .build())
          .propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE)
          .enumNamingStrategy(EnumNamingStrategies.KEBAB_CASE)
          .changeDefaultVisibility(rules -> rules.withIsGetterVisibility(Visibility.NONE))
          .changeDefaultPropertyInclusion(_ ->
              JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS))
          .changeDefaultNullHandling(_ -> JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
          .disable(EnumFeature.READ_ENUMS_USING_TO_STRING, EnumFeature.WRITE_ENUMS_USING_TO_STRING)
          .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
          .withConfigOverride(
              Optional.class,
              optional ->
                  optional.setNullHandling(JsonSetter.Value.construct(Nulls.SET, Nulls.SET)))
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .build();

  private JsonFiles() {}

  /// Replaces `file` atomically with `value`.
  public static void write(Path file, Record value) throws IOException {
    String text = text(value);
    AtomicFile.write(file, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
  }

  /// Returns the text that [#write] writes.
  public static String text(Record value) {
    return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(value) + "\n";
  }

  /// Returns `value` as a single line, including the line break.
  public static String line(Record value) {
    return MAPPER.writeValueAsString(value) + "\n";
  }

  /// Converts `value` to a JSON tree.
  public static JsonNode tree(Record value) {
    return MAPPER.valueToTree(value);
  }

  /// Reads a record whose field `versionField` has the version of its format.
  ///
  /// @throws MalformedRunException if the file is malformed, or its version differs from `version`
  public static <T extends Record> T read(
      Path file, String versionField, int version, Class<T> type) throws IOException {
    return read(file, versionField, version, type, Map.of());
  }

  /// Reads a versioned record, some of whose objects may have gained or lost fields since it was
  /// written.
  ///
  /// @param defaults for the name of each field that holds such an object, the values of its fields
  public static <T extends Record> T read(
      Path file, String versionField, int version, Class<T> type, Map<String, Record> defaults)
      throws IOException {
    ObjectNode stored = read(file, ObjectNode.class);
    JsonNode found = stored.path(versionField);
    if (!found.isInt()) {
      throw new MalformedRunException(
          "%s: field %s is missing or has the wrong type".formatted(file, versionField));
    }
    if (found.intValue() != version) {
      throw new MalformedRunException(
          "%s was written by another version of Labrys: it has format %d, not %d; see docs/reference/compatibility.md"
              .formatted(file, found.intValue(), version));
    }
    ObjectNode current = stored.deepCopy();
    defaults.forEach((name, values) ->
        current.findValues(name).forEach(object -> conform(object, tree(values))));
    // Errors in an unchanged file have their line numbers.
    return current.equals(stored) ? read(file, type) : parse(file, current.toString(), type);
  }

  /// Gives an object, and those within it, exactly the fields of `defaults`.
  private static void conform(JsonNode node, JsonNode defaults) {
    if (node instanceof ObjectNode object && !defaults.isEmpty() && defaults.isObject()) {
      object.retain(defaults.propertyNames());
      defaults
          .properties()
          .forEach(field -> {
            object.putIfAbsent(field.getKey(), field.getValue());
            conform(object.get(field.getKey()), field.getValue());
          });
    }
  }

  /// Reads a record from `file`.
  ///
  /// @throws MalformedRunException if the file is too large or does not match `type`
  public static <T> T read(Path file, Class<T> type) throws IOException {
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw new MalformedRunException(file + " is not a regular file");
    }
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(MAX_BYTES + 1);
    }
    if (bytes.length > MAX_BYTES) {
      throw new MalformedRunException("%s is larger than %d bytes".formatted(file, MAX_BYTES));
    }
    try {
      String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      return parse(file, text, type);
    } catch (CharacterCodingException e) {
      throw new MalformedRunException(file + " is not UTF-8 text", e);
    }
  }

  /// Parses a record from `text`, which was read from `file`.
  ///
  /// @throws MalformedRunException if the text does not match `type`
  public static <T> T parse(Path file, String text, Class<T> type) throws MalformedRunException {
    try {
      return Optional.ofNullable(MAPPER.readValue(text, type))
          .orElseThrow(() -> new MalformedRunException(file + ": expected a single JSON object"));
    } catch (JacksonException e) {
      String position =
          Optional.ofNullable(e.getLocation())
              .map(at -> ":%d:%d".formatted(at.getLineNr(), at.getColumnNr()))
              .orElse("");
      throw new MalformedRunException(file + position + ": " + reason(e), e);
    }
  }

  private static String reason(JacksonException error) {
    String field = field(error);
    return switch (error) {
      case UnexpectedEndOfInputException _ -> "unexpected end of file";
      case UnrecognizedPropertyException _ -> "unknown field " + field;
      case InvalidFormatException e when e.getTargetType().isEnum() ->
          "%s: '%s' is not one of %s".formatted(field, e.getValue(), constants(e.getTargetType()));
      case MismatchedInputException _ when field.isEmpty() -> "expected a single JSON object";
      case MismatchedInputException _ ->
          "field %s is missing or has the wrong type".formatted(field);
      default -> (field.isEmpty() ? "" : field + ": ") + causeMessage(error);
    };
  }

  private static @Nullable String causeMessage(JacksonException error) {
    return switch (error.getCause()) {
      case null -> error.getOriginalMessage();
      case JacksonException cause -> reason(cause);
      case Throwable cause -> cause.getMessage();
    };
  }

  private static String field(JacksonException error) {
    return error.getPath().stream()
        .map(step -> step.getPropertyName() == null ? "" + step.getIndex() : step.getPropertyName())
        .collect(Collectors.joining("."));
  }

  private static String constants(Class<?> type) {
    return Stream.of(type.getEnumConstants())
        .map(constant -> MAPPER.convertValue(constant, String.class))
        .collect(Collectors.joining(", "));
  }
}
