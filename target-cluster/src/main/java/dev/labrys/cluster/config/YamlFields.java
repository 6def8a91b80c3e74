package dev.labrys.cluster.config;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/// Typed access to the fields of a YAML mapping. On invalid input, methods throw an
/// [InvalidInputException] with the line number and the expected value.
///
/// @param mapping the mapping itself
public record YamlFields(Yaml mapping, Map<String, Yaml> fields) {

  /// The message for a text that [#isName] rejects.
  public static final String EXPECTED_NAME =
      "expected a name of up to 60 letters, digits, dots and hyphens";

  /// Returns the fields of `yaml`, accepting any names.
  public static YamlFields of(Yaml yaml) {
    if (yaml instanceof Yaml.Mapping(int _, Map<String, Yaml> fields)) {
      return new YamlFields(yaml, fields);
    }
    throw yaml.error("expected fields, such as 'name: mystore'");
  }

  /// Returns the fields of `yaml`, which may only have `allowedNames` names.
  public static YamlFields of(Yaml yaml, Set<String> allowedNames) {
    YamlFields all = of(yaml);
    all.fields.forEach((field, value) -> {
      if (!allowedNames.contains(field)) {
        throw value.error(
            "unknown field '%s'; expected one of %s"
                .formatted(field, String.join(", ", new TreeSet<>(allowedNames))));
      }
    });
    return all;
  }

  public boolean has(String field) {
    return fields.containsKey(field);
  }

  /// Returns the value of a required field.
  public Yaml required(String field) {
    return Optional.ofNullable(fields.get(field))
        .orElseThrow(() -> mapping.error("the field '%s' is missing".formatted(field)));
  }

  /// Returns the value of an optional field.
  public <T> Optional<T> optional(String field, Function<Yaml, T> parse) {
    return Optional.ofNullable(fields.get(field)).map(parse);
  }

  /// Returns the items of a sequence field; empty if the field is absent.
  public <T> List<T> items(String field, Function<Yaml, T> parse) {
    return has(field) ? items(required(field)).stream().map(parse).toList() : List.of();
  }

  /// Returns the items of a sequence.
  public static List<Yaml> items(Yaml yaml) {
    if (yaml instanceof Yaml.Sequence(int _, List<Yaml> items)) {
      return items;
    }
    throw yaml.error("expected a sequence: lines that begin with '- '");
  }

  /// Returns the entries of a mapping field in order; empty if the field is absent.
  public <T> Map<String, T> map(String field, Function<Yaml, T> parse) {
    Map<String, T> parsed = new LinkedHashMap<>();
    optional(field, YamlFields::of)
        .ifPresent(
            inner -> inner.fields.forEach((key, value) -> parsed.put(key, parse.apply(value))));
    return parsed;
  }

  /// Parses a non-blank string.
  public static String text(Yaml yaml) {
    if (yaml instanceof Yaml.Scalar(int _, String text) && !text.isBlank()) {
      return text;
    }
    throw yaml.error("expected a string");
  }

  /// Parses a string with `parser`, adding the line number to its [IllegalArgumentException].
  public static <T> T parse(Yaml yaml, Function<String, T> parser) {
    String text = text(yaml);
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException e) {
      throw yaml.error(String.valueOf(e.getMessage()));
    }
  }

  /// Parses a positive duration.
  public static Duration duration(Yaml yaml) {
    long nanos = parse(yaml, Durations::parse);
    if (nanos > 0) {
      return Duration.ofNanos(nanos);
    }
    throw yaml.error("expected a positive duration");
  }

  /// Parses a boolean: `yes`, `no`, `true` or `false`.
  public static boolean isTrue(Yaml yaml) {
    return switch (text(yaml)) {
      case "yes", "true" -> true;
      case "no", "false" -> false;
      default -> throw yaml.error("expected 'yes' or 'no'");
    };
  }

  /// Parses a name that is safe to use in file names and keys.
  public static String name(Yaml yaml) {
    String name = text(yaml);
    if (isName(name)) {
      return name;
    }
    throw yaml.error(EXPECTED_NAME);
  }

  /// Returns whether [#name] accepts `text`.
  public static boolean isName(String text) {
    return text.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,59}");
  }

  /// Parses an integer from `min` to `max`, inclusive.
  public static int integer(Yaml yaml, int min, int max) {
    String text = text(yaml);
    if (text.matches("\\d{1,9}")
        && Integer.parseInt(text) >= min
        && Integer.parseInt(text) <= max) {
      return Integer.parseInt(text);
    }
    throw yaml.error("expected a whole number from %d to %d".formatted(min, max));
  }

  /// Parses a constant of the enum `type`.
  public static <E> E constant(Class<E> type, Yaml yaml) {
    int index = names(type).indexOf(text(yaml));
    if (index < 0) {
      throw yaml.error("expected one of " + names(type));
    }
    return type.getEnumConstants()[index];
  }

  /// Returns the constants of an enum as files name them: `stale-read` for `STALE_READ`.
  public static List<String> names(Class<?> type) {
    return Stream.of(type.getEnumConstants())
        .map(constant -> ((Enum<?>) constant).name().toLowerCase(Locale.ROOT).replace('_', '-'))
        .toList();
  }
}
