package dev.labrys.history.record;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.Nulls;
import dev.labrys.history.Event;
import dev.labrys.history.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.POJONode;

/// Converts entries to and from the notes of a history. A note's label is the name of the entry,
/// and its value has the entry's fields. Missing, unknown and mistyped fields are errors.
final class EntryCodec {
  static final String SOURCE = "run";

  /// The tag of a field that holds an arbitrary [Value].
  private static final String VALUE_TAG = "labrys/value";

  private static final Map<String, Class<?>> TYPES =
      Stream.of(Entry.class.getPermittedSubclasses())
          .collect(Collectors.toMap(Class::getSimpleName, type -> type));

  private static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .addModule(
              new SimpleModule()
                  .addSerializer(Value.class, new ValueWriter())
                  .addDeserializer(Value.class, new ValueReader()))
          .changeDefaultVisibility(
              rules -> rules.withIsGetterVisibility(JsonAutoDetect.Visibility.NONE))
          .enable(
              DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
              DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
              DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
          .disable(EnumFeature.READ_ENUMS_USING_TO_STRING, EnumFeature.WRITE_ENUMS_USING_TO_STRING)
          .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .changeDefaultNullHandling(nulls -> nulls.withContentNulls(Nulls.FAIL))
          .build();

  private EntryCodec() {}

  static String label(Entry entry) {
    return entry.getClass().getSimpleName();
  }

  static Value encode(Entry entry) {
    JsonNode tree = MAPPER.valueToTree(entry);
    return toValue(tree);
  }

  /// @throws IllegalArgumentException if the note is not an entry
  static Entry decode(Event.Note note) {
    Class<?> type = TYPES.get(note.label());
    if (type == null || !note.source().equals(SOURCE) || !(note.value() instanceof Value.MapOf)) {
      throw new IllegalArgumentException(
          "unknown entry '%.40s' from '%.40s'".formatted(note.label(), note.source()));
    }
    try {
      return (Entry) MAPPER.convertValue(toJava(note.value()), type);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private static Value toValue(JsonNode json) {
    return switch (json.getNodeType()) {
      case OBJECT -> {
        Map<Value, Value> fields = new LinkedHashMap<>();
        json.forEachEntry((name, field) -> fields.put(Value.of(name), toValue(field)));
        yield new Value.MapOf(fields);
      }
      case ARRAY -> new Value.Sequence(json.valueStream().map(EntryCodec::toValue).toList());
      case STRING -> Value.of(json.stringValue());
      case NUMBER -> Value.of(json.longValue());
      case BOOLEAN -> Value.of(json.booleanValue());
      case POJO -> new Value.Tagged(VALUE_TAG, (Value) ((POJONode) json).getPojo());
      default -> Value.nil();
    };
  }

  private static @Nullable Object toJava(Value value) {
    return switch (value) {
      case Value.MapOf(Map<Value, Value> entries) -> {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        entries.forEach((name, field) -> fields.put(String.valueOf(toJava(name)), toJava(field)));
        yield fields;
      }
      case Value.Sequence(List<Value> items) -> items.stream().map(EntryCodec::toJava).toList();
      case Value.Text(String text) -> text;
      case Value.Int(long number) -> number;
      case Value.Bool(boolean truth) -> truth;
      case Value.Nil nil -> null;
      case Value.Tagged(String tag, Value inner) when tag.equals(VALUE_TAG) -> inner;
      default -> throw new IllegalArgumentException("unexpected value " + value.brief());
    };
  }

  /// Passes a value through the mapper unchanged.
  private static final class ValueWriter extends ValueSerializer<Value> {
    @Override
    public void serialize(Value value, JsonGenerator json, SerializationContext provider) {
      json.writeEmbeddedObject(value);
    }
  }

  private static final class ValueReader extends ValueDeserializer<Value> {
    @Override
    public Value deserialize(JsonParser json, DeserializationContext context) {
      return json.getEmbeddedObject() instanceof Value value
          ? value
          : (Value) context.handleUnexpectedToken(Value.class, json);
    }
  }
}
