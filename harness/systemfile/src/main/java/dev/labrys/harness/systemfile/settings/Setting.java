package dev.labrys.harness.systemfile.settings;

import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The declaration of a setting.
///
/// @param choices the permitted values; empty if any value of its type is valid
/// @param defaultValue the default; empty if there is none
/// @param isRequired whether runs need a value for it
public record Setting(
    String name,
    Type type,
    List<String> choices,
    String defaultValue,
    boolean isRequired,
    String description) {
  public static final Set<String> KEYS = Set.of("default", "type", "values", "description");

  /// The form of a value.
  public enum Type {
    BOOLEAN("true|false", "true or false"),
    INTEGER("-?\\d{1,20}", "a whole number"),
    PER_NODE(
        "(true|false)(/(true|false)){0,99}|\\d{1,20}(/\\d{1,20}){0,99}",
        "a value like the default, or one for each node, as in 1/64/8 or true/false"),
    DURATION("\\d{1,12}(ns|us|ms|s|m|h)", "a duration such as 50ms or 1s"),
    WORD("\\w[\\w-]*", "letters, digits and hyphens"),
    VERSION("\\w[\\w./:@-]*|[./{].+", "a release number, 'installed', a path or an image"),
    ARGUMENTS("(?s).+", "arguments"),
    FILE(".+", "a path"),
    TEXT("(?s).+", "a value");

    private final Pattern syntax;
    private final String description;

    Type(String syntax, String description) {
      this.syntax = Pattern.compile(syntax);
      this.description = description;
    }

    private boolean accepts(String value) {
      return syntax.matcher(value).matches();
    }

    private static Type of(String example) {
      return Stream.of(BOOLEAN, INTEGER)
          .filter(type -> type.accepts(example))
          .findFirst()
          .orElse(TEXT);
    }
  }

  public Setting {
    choices = List.copyOf(choices);
  }

  public static Setting of(String name, String defaultValue, String... choices) {
    return new Setting(name, Type.of(defaultValue), List.of(choices), defaultValue, true, "");
  }

  /// Parses a mapping, or the default alone.
  public static Setting parse(String name, Yaml yaml) {
    if (yaml instanceof Yaml.Scalar(int _, String text)) {
      return of(name, text);
    }
    YamlFields fields = YamlFields.of(yaml, KEYS);
    String defaultValue = fields.optional("default", YamlFields::text).orElse("");
    Setting setting =
        new Setting(
            name,
            fields
                .optional("type", type -> YamlFields.constant(Type.class, type))
                .orElse(Type.of(defaultValue)),
            fields.items("values", YamlFields::text),
            defaultValue,
            false,
            fields.optional("description", YamlFields::text).orElse(""));
    Optional<String> _ = fields.optional("default", setting::parseValue);
    return setting;
  }

  /// Splits a value such as `1/64/8` into one value per node. Any other value applies to all nodes.
  public static List<String> valuesByNode(String value) {
    return Type.PER_NODE.accepts(value) ? List.of(value.split("/", -1)) : List.of(value);
  }

  Setting withDefault(String value) {
    return new Setting(name, type, choices, value, isRequired, description);
  }

  String parseValue(Yaml yaml) {
    return YamlFields.parse(yaml, this::requireValid);
  }

  String requireValid(String value) {
    if (!accepts(value)) {
      throw new InvalidInputException(
          "invalid value %s=%s; expected %s"
              .formatted(
                  name,
                  value,
                  choices.isEmpty() ? type.description : "one of " + String.join(", ", choices)));
    }
    return value;
  }

  private boolean accepts(String value) {
    if (type == Type.PER_NODE
        && !defaultValue.isEmpty()
        && Type.of(valuesByNode(value).getFirst())
            != Type.of(valuesByNode(defaultValue).getFirst())) {
      return false;
    }
    return choices.isEmpty() ? type.accepts(value) : choices.contains(value);
  }

  /// Returns whether `value` is valid and not free text, which could be a path or a command.
  public boolean isSafe(String value) {
    return accepts(value)
        && (!choices.isEmpty()
            || switch (type) {
              case BOOLEAN, INTEGER, PER_NODE, DURATION, WORD -> true;
              case VERSION ->
                  SelectedReleases.isNumber(value) || value.equals(SelectedReleases.INSTALLED);
              case ARGUMENTS, FILE, TEXT -> false;
            });
  }

  /// Returns `value`, resolved against `directory` if it is a path.
  String withAbsolutePath(String value, Path directory) {
    boolean isPath =
        (type == Type.FILE && !value.isEmpty() && !value.startsWith("{"))
            || (type == Type.VERSION && value.startsWith("."));
    return isPath ? directory.resolve(value).toAbsolutePath().normalize().toString() : value;
  }

  /// Returns `KEY=DEFAULT`, or `KEY` if there is no default.
  @Override
  public String toString() {
    return defaultValue.isEmpty() ? name : name + "=" + defaultValue;
  }
}
