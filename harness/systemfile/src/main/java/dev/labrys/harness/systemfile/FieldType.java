package dev.labrys.harness.systemfile;

import java.util.List;
import java.util.Optional;

/// The form of a field's value, and what its absence means.
///
/// @param choices the permitted values or items; empty if any is permitted
public record FieldType(
    Form form, List<String> choices, boolean isRequired, Optional<String> defaultValue) {
  static final FieldType STRING = of(Form.STRING);
  static final FieldType BOOLEAN = of(Form.BOOLEAN).orElse("false");
  static final FieldType DURATION = of(Form.DURATION);
  static final FieldType COMMAND = of(Form.COMMAND);
  static final FieldType STRING_OR_LIST = of(Form.STRING_OR_LIST);
  static final FieldType LIST = of(Form.LIST);
  static final FieldType RULES = of(Form.LIST_OF_RULES);
  static final FieldType MAP = of(Form.MAP);
  static final FieldType FIELDS = of(Form.OBJECT);
  static final FieldType ENTRIES = of(Form.LIST_OF_OBJECTS);

  private static FieldType of(Form form) {
    return new FieldType(form, List.of(), false, Optional.empty());
  }

  <E extends Enum<E>> FieldType among(Class<E> type) {
    return new FieldType(form, SystemFile.names(type), isRequired, defaultValue);
  }

  FieldType required() {
    return new FieldType(form, choices, true, Optional.empty());
  }

  FieldType orElse(String value) {
    return new FieldType(form, choices, false, Optional.of(value));
  }

  /// The structure of a value in YAML.
  public enum Form {
    STRING,
    BOOLEAN,
    DURATION,
    COMMAND,
    STRING_OR_LIST,
    LIST,
    LIST_OF_RULES,
    LIST_OF_OBJECTS,
    MAP,
    OBJECT
  }
}
