package dev.labrys.harness.experiment.spec;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.EnumNamingStrategies;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
          .visibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
          .defaultPropertyInclusion(
              JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS))
          .defaultSetterInfo(JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
          .enable(
              DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS,
              DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .addModule(new Jdk8Module())
          .withConfigOverride(
              Optional.class,
              optional -> optional.setSetterInfo(JsonSetter.Value.construct(Nulls.SET, Nulls.SET)))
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
  public static String text(Record value) throws IOException {
    return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(value) + "\n";
  }

  /// Returns `value` as a single line, including the line break.
  public static String line(Record value) throws IOException {
    return MAPPER.writeValueAsString(value) + "\n";
  }

  /// Converts `value` to a JSON tree.
  static JsonNode tree(Record value) {
    return MAPPER.valueToTree(value);
  }

  /// Reads a record whose field `versionField` has the version of its format.
  ///
  /// @throws MalformedRunException if the file is malformed, or its version differs from `version`
  public static <T extends Record> T read(
      Path file, String versionField, int version, Class<T> type) throws IOException {
    JsonNode found = read(file, ObjectNode.class).path(versionField);
    if (!found.isInt()) {
      throw new MalformedRunException(
          "%s: field %s is missing or has the wrong type".formatted(file, versionField));
    }
    if (found.intValue() != version) {
      throw new MalformedRunException(
          "%s was written by another version of Labrys: it has format %d, not %d; see docs/reference/compatibility.md"
              .formatted(file, found.intValue(), version));
    }
    return read(file, type);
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
    } catch (JsonProcessingException e) {
      String position =
          Optional.ofNullable(e.getLocation())
              .map(at -> ":%d:%d".formatted(at.getLineNr(), at.getColumnNr()))
              .orElse("");
      throw new MalformedRunException(file + position + ": " + reason(e), e);
    }
  }

  private static String reason(JsonProcessingException error) {
    String field = error instanceof JsonMappingException mapping ? field(mapping) : "";
    return switch (error) {
      case JsonEOFException _ -> "unexpected end of file";
      case UnrecognizedPropertyException _ -> "unknown field " + field;
      case InvalidFormatException e when e.getTargetType().isEnum() ->
          "%s: '%s' is not one of %s".formatted(field, e.getValue(), constants(e.getTargetType()));
      case MismatchedInputException _ when field.isEmpty() -> "expected a single JSON object";
      case MismatchedInputException _ ->
          "field %s is missing or has the wrong type".formatted(field);
      default -> (field.isEmpty() ? "" : field + ": ") + causeMessage(error);
    };
  }

  private static @Nullable String causeMessage(JsonProcessingException error) {
    return switch (error.getCause()) {
      case null -> error.getOriginalMessage();
      case JsonProcessingException cause -> reason(cause);
      case Throwable cause -> cause.getMessage();
    };
  }

  private static String field(JsonMappingException error) {
    return error.getPath().stream()
        .map(step -> step.getFieldName() == null ? "" + step.getIndex() : step.getFieldName())
        .collect(Collectors.joining("."));
  }

  private static String constants(Class<?> type) {
    return Stream.of(type.getEnumConstants())
        .map(constant -> MAPPER.convertValue(constant, String.class))
        .collect(Collectors.joining(", "));
  }
}
