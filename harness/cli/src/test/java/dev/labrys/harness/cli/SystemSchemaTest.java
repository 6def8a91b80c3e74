package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.labrys.checker.run.raft.Waivers;
import dev.labrys.cluster.config.RecordField;
import dev.labrys.cluster.container.ComposeSpec;
import dev.labrys.harness.systemfile.Roles;
import dev.labrys.harness.systemfile.settings.Setting;
import dev.labrys.harness.systemfile.settings.TestSetting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationFeature;

/// Generates the schema of system files from the records that they bind to.
final class SystemSchemaTest {
  private static final Path FILE = Path.of("../../docs/system.schema.json");
  private static final Map<String, Object> SCALAR =
      Map.of("type", List.of("string", "number", "boolean"));

  @Test
  void publishedSchemaIsCurrent() throws IOException {
    String text =
        new ObjectMapper()
                .writer(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                .withDefaultPrettyPrinter()
                .writeValueAsString(schema())
            + "\n";
    if (Boolean.getBoolean("golden.rewrite")) {
      Files.writeString(FILE, text);
    }

    assertThat(FILE).as("the schema is stale: run `make generate`").hasContent(text);
  }

  @Test
  void acceptsTheReadyMadeSystems() throws IOException {
    try (Stream<Path> folders = Files.list(Path.of("../../systems"))) {
      assertThat(
              folders
                  .map(folder -> folder.resolve(folder.getFileName() + ".yaml"))
                  .filter(Files::exists))
          .hasSizeGreaterThan(10)
          .allSatisfy(file -> assertThat(errors(Files.readString(file))).isEmpty());
    }
    assertThat(errors("extends: etcd")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{name: a}",
        "{extends: etcd, strat: x}",
        "{extends: etcd, driver: docker}",
        "{extends: etcd, admin: [everything]}",
        "{extends: etcd, verify: [{workload: set}]}",
        "{extends: etcd, compose: {files: a}}"
      })
  void rejectsMistakes(String yaml) {
    assertThat(errors(yaml)).isNotEmpty();
  }

  private static List<Error> errors(String yaml) {
    return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
        .getSchema(new ObjectMapper().<JsonNode>valueToTree(schema()))
        .validate(yaml, InputFormat.YAML);
  }

  private static Map<String, Object> schema() {
    Map<String, Object> schema = new HashMap<>(object(SystemFileFields.TOP_LEVEL));
    Map<Object, Object> properties =
        new HashMap<>((Map<?, ?>) Objects.requireNonNull(schema.get("properties")));
    for (TestSetting<?> setting : TestSetting.SHARED) {
      properties.put(
          setting.name(),
          Map.of("type", List.of("string", "number"), "description", setting.description()));
    }
    schema.put("properties", properties);
    schema.put("$schema", "https://json-schema.org/draft/2020-12/schema");
    schema.put("title", "Labrys system file");
    schema.put("if", Map.of("required", List.of("extends")));
    schema.put("else", Map.of("required", schema.remove("required")));
    return schema;
  }

  private static Map<String, Object> object(List<RecordField> fields) {
    Map<String, Object> properties = new HashMap<>();
    for (RecordField field : fields) {
      Map<String, Object> property = new HashMap<>(type(field));
      property.put("description", field.description().replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1"));
      properties.put(field.key(), property);
    }
    List<String> required =
        fields.stream().filter(RecordField::isRequired).map(RecordField::key).toList();
    return Map.of(
        "type",
        "object",
        "required",
        required,
        "properties",
        properties,
        "additionalProperties",
        false);
  }

  private static Map<String, Object> type(RecordField field) {
    return switch (field.key()) {
      case "commands", "groups" -> map(object(SystemFileFields.nested(field)));
      case "roles" -> {
        Stream<RecordField> own =
            SystemFileFields.TOP_LEVEL.stream()
                .filter(each -> Roles.OWN_FIELDS.contains(each.key()));
        Map<String, Object> role =
            new HashMap<>(
                object(Stream.concat(SystemFileFields.nested(field).stream(), own).toList()));
        // A file may inherit the number of nodes.
        role.remove("required");
        yield map(role);
      }
      case "settings" -> map(keys(Setting.KEYS));
      case "compose" -> keys(ComposeSpec.FIELDS);
      case "waived-invariants" -> list(constants(Waivers.OPTIONAL));
      default -> declaredType(field);
    };
  }

  private static Map<String, Object> declaredType(RecordField field) {
    List<String> choices = SystemFileFields.choices(field);
    Map<String, Object> value = choices.isEmpty() ? SCALAR : Map.of("enum", choices);
    return switch (SystemFileFields.form(field)) {
      case STRING, DURATION -> value;
      case BOOLEAN -> Map.of("type", "boolean");
      case COMMAND, STRING_OR_LIST -> Map.of("anyOf", List.of(value, list(value)));
      case LIST -> list(value);
      case LIST_OF_RULES ->
          list(Map.of("anyOf", List.of(value, Map.of("type", "object", "propertyNames", value))));
      case LIST_OF_OBJECTS -> list(object(SystemFileFields.nested(field)));
      case MAP -> Map.of("type", "object");
      case OBJECT -> object(SystemFileFields.nested(field));
    };
  }

  private static Map<String, Object> constants(List<? extends Enum<?>> values) {
    return Map.of(
        "enum",
        values.stream()
            .map(value -> value.name().toLowerCase(Locale.ROOT).replace('_', '-'))
            .toList());
  }

  private static Map<String, Object> keys(Set<String> names) {
    return Map.of("propertyNames", Map.of("enum", new TreeSet<>(names)));
  }

  private static Map<String, Object> list(Object item) {
    return Map.of("type", "array", "items", item);
  }

  private static Map<String, Object> map(Object value) {
    return Map.of("type", "object", "additionalProperties", value);
  }
}
