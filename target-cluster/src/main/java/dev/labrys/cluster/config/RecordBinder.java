package dev.labrys.cluster.config;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads YAML mappings into records, and reports each error with its line number.
///
/// A component with a [Doc] is a field. Its type is an enum, another such record, a type with a
/// [parser][#parsing], or an `Optional`, `List` or `Map` of these. Any other component is
/// [given][#giving], or is a record whose fields are in the same mapping. Constructors validate
/// their records by throwing [InvalidFieldException] or [InvalidInputException].
///
/// Jackson does not serve here, because it binds a document as it reads it. These documents are
/// first merged with others, and the syntax of some fields depends on the values of others.
public final class RecordBinder {
  private final Map<Class<?>, BiFunction<Yaml, RecordField, ?>> parsers = new HashMap<>();
  private final Map<Class<?>, Object> givenValues = new HashMap<>();

  public RecordBinder() {
    parsing(String.class, YamlFields::text);
    parsing(boolean.class, YamlFields::isTrue);
    parsing(Duration.class, YamlFields::duration);
    parsing(Pattern.class, yaml -> YamlFields.parse(yaml, Pattern::compile));
    parsing(Yaml.class, yaml -> yaml);
  }

  /// Adds the parser of a type.
  public <T> RecordBinder parsing(Class<T> type, Function<Yaml, T> parser) {
    return parsingField(type, (yaml, _) -> parser.apply(yaml));
  }

  /// Adds the parser of a type whose syntax depends on its field.
  public <T> RecordBinder parsingField(Class<T> type, BiFunction<Yaml, RecordField, T> parser) {
    parsers.put(type, parser);
    return this;
  }

  /// Sets the value of all components of a type, which the caller has computed or parsed.
  public <T> RecordBinder giving(Class<T> type, T value) {
    givenValues.put(type, value);
    return this;
  }

  /// Returns the fields of a record, including those of the records that share its mapping.
  public static List<RecordField> fieldsOf(Class<?> type) {
    return Stream.of(type.isRecord() ? type.getRecordComponents() : new RecordComponent[0])
        .flatMap(component ->
            RecordField.of(component)
                .map(Stream::of)
                .orElseGet(() -> fieldsOf(component.getType()).stream()))
        .toList();
  }

  /// Returns the record that a mapping describes.
  ///
  /// @throws InvalidInputException if a field is unknown, missing or invalid
  public <R> R bind(Class<R> type, Yaml yaml) {
    return bind(type, yaml, Set.of());
  }

  /// Like [#bind(Class, Yaml)], but ignores `otherKeys`, which the caller reads.
  public <R> R bind(Class<R> type, Yaml yaml, Collection<String> otherKeys) {
    Set<String> keys = new HashSet<>(otherKeys);
    fieldsOf(type).forEach(field -> keys.add(field.key()));
    return create(type, YamlFields.of(yaml, keys));
  }

  private <R> R create(Class<R> type, YamlFields mapping) {
    RecordComponent[] components = type.getRecordComponents();
    Object[] values = Stream.of(components).map(each -> valueOf(each, mapping)).toArray();
    try {
      Constructor<R> constructor =
          type.getDeclaredConstructor(
              Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
      constructor.setAccessible(true);
      return constructor.newInstance(values);
    } catch (InvocationTargetException e) {
      throw switch (e.getCause()) {
        case InvalidFieldException invalid ->
            mapping
                .fields()
                .getOrDefault(invalid.key(), mapping.mapping())
                .error(String.valueOf(invalid.getMessage()));
        case InvalidInputException invalid ->
            mapping.mapping().error(String.valueOf(invalid.getMessage()));
        case null, default -> new IllegalStateException(e);
      };
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(type.getName(), e);
    }
  }

  private Object valueOf(RecordComponent component, YamlFields mapping) {
    Object given = givenValues.get(component.getType());
    if (given != null) {
      return given;
    }
    Optional<RecordField> field = RecordField.of(component);
    if (field.isEmpty()) {
      return create(component.getType(), mapping);
    }
    if (field.get().isRequired() || mapping.has(field.get().key())) {
      return parse(component.getGenericType(), mapping.required(field.get().key()), field.get());
    }
    return defaultOf(field.get(), mapping.mapping().line());
  }

  private Object defaultOf(RecordField field, int line) {
    Class<?> raw = field.component().getType();
    Type type = field.component().getGenericType();
    String text = field.defaultValue().orElse(Default.EMPTY);
    if (!text.isEmpty()) {
      return parse(type, new Yaml.Scalar(line, text), field);
    }
    Object empty =
        Map.of(
                String.class,
                "",
                boolean.class,
                false,
                Optional.class,
                Optional.empty(),
                List.class,
                List.of())
            .get(raw);
    return empty == null ? parse(type, new Yaml.Mapping(line, Map.of()), field) : empty;
  }

  private Object parse(Type type, Yaml yaml, RecordField field) {
    Class<?> raw = rawClassOf(type);
    BiFunction<Yaml, RecordField, ?> parser = parsers.get(raw);
    if (parser != null) {
      return parser.apply(yaml, field);
    }
    if (raw == Optional.class) {
      return Optional.of(parse(elementOf(type), yaml, field));
    }
    if (raw == List.class) {
      // A list whose default is a single value may be written as one.
      boolean isSingle = yaml instanceof Yaml.Scalar && field.defaultValue().isPresent();
      return (isSingle ? List.of(yaml) : YamlFields.items(yaml))
          .stream().map(item -> parse(elementOf(type), item, field)).toList();
    }
    if (raw == Map.class) {
      Map<String, Object> entries = new LinkedHashMap<>();
      YamlFields.of(yaml)
          .fields()
          .forEach((key, value) -> entries.put(key, parse(elementOf(type), value, field)));
      return Collections.unmodifiableMap(entries);
    }
    return raw.isEnum() ? YamlFields.constant(raw, yaml) : bind(raw, yaml);
  }

  /// Returns the class of a type, without its type arguments.
  public static Class<?> rawClassOf(Type type) {
    return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
  }

  /// Returns the last type argument, which is the type of the values in a collection.
  public static Type elementOf(Type type) {
    return List.of(((ParameterizedType) type).getActualTypeArguments()).getLast();
  }
}
