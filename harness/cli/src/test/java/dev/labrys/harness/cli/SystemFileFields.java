package dev.labrys.harness.cli;

import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.config.RecordBinder;
import dev.labrys.cluster.config.RecordField;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.systemfile.Roles;
import dev.labrys.harness.systemfile.SystemUnderTest;
import dev.labrys.history.record.FaultEffect;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The fields of a system file, as the records that it binds to declare them.
final class SystemFileFields {
  static final List<RecordField> TOP_LEVEL = RecordBinder.fieldsOf(SystemUnderTest.class);

  private SystemFileFields() {}

  /// Returns the fields within a field, or within each of its entries.
  static List<RecordField> nested(RecordField field) {
    return RecordBinder.fieldsOf(
        switch (field.key()) {
          case "roles" -> Roles.Entry.class;
          case "known" -> KnownFinding.class;
          default -> field.innermostClass();
        });
  }

  /// Returns the permitted values or items of a field; empty if any is permitted.
  static List<String> choices(RecordField field) {
    Class<?> type = field.innermostClass();
    if (type == FaultEffect.class) {
      return Runbook.Declaration.EFFECTS.stream().map(FaultEffect::toString).toList();
    }
    return type.isEnum() ? YamlFields.names(type) : List.of();
  }

  /// The structure of a value in YAML.
  enum Form {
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

  static Form form(RecordField field) {
    Class<?> outer = field.component().getType();
    boolean hasFields = !nested(field).isEmpty();
    if (outer == List.class) {
      if (field.component().getGenericType().getTypeName().contains("Rule<")) {
        return Form.LIST_OF_RULES;
      }
      Form plain = field.defaultValue().isPresent() ? Form.STRING_OR_LIST : Form.LIST;
      return hasFields ? Form.LIST_OF_OBJECTS : plain;
    }
    if (outer == Map.class || outer == Roles.class) {
      return Form.MAP;
    }
    return switch (field.innermostClass().getSimpleName()) {
      case "boolean" -> Form.BOOLEAN;
      case "Duration", "ElectionTimeout" -> Form.DURATION;
      case "Template" ->
          Set.of("level", "member-format", "driver", "url", "isolation").contains(field.key())
              ? Form.STRING
              : Form.COMMAND;
      case "Arguments" -> Form.COMMAND;
      case "Call" -> field.key().equals("request") ? Form.STRING : Form.COMMAND;
      case "Yaml", "Expectation" -> Form.STRING_OR_LIST;
      case "DeclaredSettings", "Settings", "SettingValues", "HttpMapping", "ComposeSpec" ->
          Form.MAP;
      default -> hasFields ? Form.OBJECT : Form.STRING;
    };
  }
}
