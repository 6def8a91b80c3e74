package dev.labrys.history.record;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.POJONode;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.labrys.history.Event;
import dev.labrys.history.Value;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
          .addModule(new Jdk8Module())
          .addModule(
              new SimpleModule()
                  .addSerializer(Value.class, new ValueWriter())
                  .addDeserializer(Value.class, new ValueReader()))
          .visibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE)
          .enable(
              DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
              DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
              DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
              DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .defaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL))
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
    return (Entry) MAPPER.convertValue(toJava(note.value()), type);
  }

  private static Value toValue(JsonNode json) {
    return switch (json.getNodeType()) {
      case OBJECT -> {
        Map<Value, Value> fields = new LinkedHashMap<>();
        json.forEachEntry((name, field) -> fields.put(Value.of(name), toValue(field)));
        yield new Value.MapOf(fields);
      }
      case ARRAY -> new Value.Sequence(json.valueStream().map(EntryCodec::toValue).toList());
      case STRING -> Value.of(json.textValue());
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
  private static final class ValueWriter extends JsonSerializer<Value> {
    @Override
    public void serialize(Value value, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      json.writeEmbeddedObject(value);
    }
  }

  private static final class ValueReader extends JsonDeserializer<Value> {
    @Override
    public Value deserialize(JsonParser json, DeserializationContext context) throws IOException {
      return json.getEmbeddedObject() instanceof Value value
          ? value
          : (Value) context.handleUnexpectedToken(Value.class, json);
    }
  }
}
