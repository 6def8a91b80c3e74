package dev.labrys.cluster.config;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A component of a record that has a [Doc], and so is a field of a YAML file.
public record RecordField(RecordComponent component) {
  private static final Set<Class<?>> MAY_BE_ABSENT =
      Set.of(Optional.class, List.class, Map.class, boolean.class);

  /// Returns the field that a component declares, if any.
  public static Optional<RecordField> of(RecordComponent component) {
    return component.isAnnotationPresent(Doc.class)
        ? Optional.of(new RecordField(component))
        : Optional.empty();
  }

  /// Returns the name in files.
  public String key() {
    String key = component.getAnnotation(Doc.class).key();
    return key.isEmpty()
        ? component.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT)
        : key;
  }

  /// Returns the description, in Markdown.
  public String description() {
    return component.getAnnotation(Doc.class).value();
  }

  public Optional<String> defaultValue() {
    return Optional.ofNullable(component.getAnnotation(Default.class)).map(Default::value);
  }

  public boolean isRequired() {
    return defaultValue().isEmpty() && !MAY_BE_ABSENT.contains(component.getType());
  }

  /// Returns the class inside all type arguments: `Duration` for `Map<String, List<Duration>>`.
  public Class<?> innermostClass() {
    Type type = component.getGenericType();
    while (type instanceof ParameterizedType) {
      type = RecordBinder.elementOf(type);
    }
    return (Class<?>) type;
  }
}
