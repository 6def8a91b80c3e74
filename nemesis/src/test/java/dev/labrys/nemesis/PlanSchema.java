package dev.labrys.nemesis;

import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The published plan schema, with a validator for the subset of JSON Schema that it uses.
final class PlanSchema {
  private static final Path FILE = Path.of("..", "docs", "plan.schema.json");

  private final Yaml.Mapping whole;

  private PlanSchema(Yaml.Mapping whole) {
    this.whole = whole;
  }

  /// Uses the YAML parser, since JSON is a subset of YAML.
  static PlanSchema read() throws IOException {
    return new PlanSchema((Yaml.Mapping) YamlReader.read(Files.readString(FILE)));
  }

  /// Returns the element at a path of field names and zero-based indexes.
  Yaml part(String... path) {
    Yaml part = whole;
    for (String name : path) {
      part =
          part instanceof Yaml.Sequence(int _, List<Yaml> items)
              ? items.get(Integer.parseInt(name))
              : field(part, name);
    }
    return part;
  }

  private static Yaml field(Yaml part, String name) {
    return Optional.ofNullable(((Yaml.Mapping) part).fields().get(name)).orElseThrow();
  }

  boolean allows(Yaml value) {
    return allows(whole, value);
  }

  private boolean allows(Yaml.Mapping schema, Yaml value) {
    return schema.fields().entrySet().stream()
        .allMatch(rule -> obeys(schema, rule.getKey(), rule.getValue(), value));
  }

  private boolean obeys(Yaml.Mapping schema, String rule, Yaml said, Yaml value) {
    return switch (rule) {
      case "$schema", "$defs", "title", "description" -> true;
      case "$ref" -> allows((Yaml.Mapping) part(text(said).substring(2).split("/")), value);
      case "type" -> isOfType(text(said), value);
      case "oneOf" ->
          ((Yaml.Sequence) said)
                  .items().stream().filter(one -> allows((Yaml.Mapping) one, value)).count()
              == 1;
      case "required" ->
          !(value instanceof Yaml.Mapping fields)
              || ((Yaml.Sequence) said)
                  .items().stream().allMatch(name -> fields.fields().containsKey(text(name)));
      case "additionalProperties" ->
          !(value instanceof Yaml.Mapping fields)
              || ((Yaml.Mapping) field(schema, "properties"))
                  .fields()
                  .keySet()
                  .containsAll(fields.fields().keySet());
      case "properties" ->
          !(value instanceof Yaml.Mapping fields)
              || areAllowed(((Yaml.Mapping) said).fields(), fields);
      case "items" ->
          !(value instanceof Yaml.Sequence(int _, List<Yaml> items))
              || items.stream().allMatch(item -> allows((Yaml.Mapping) said, item));
      case "minItems" ->
          !(value instanceof Yaml.Sequence(int _, List<Yaml> items))
              || items.size() >= Integer.parseInt(text(said));
      case "pattern" -> text(value).matches(text(said));
      case "minimum" -> Long.parseLong(text(value)) >= Long.parseLong(text(said));
      case "maximum" -> Long.parseLong(text(value)) <= Long.parseLong(text(said));
      default -> throw new AssertionError("unsupported schema keyword: " + rule);
    };
  }

  private boolean areAllowed(Map<String, Yaml> properties, Yaml.Mapping fields) {
    return properties.entrySet().stream()
        .allMatch(each ->
            Optional.ofNullable(fields.fields().get(each.getKey()))
                .map(value -> allows((Yaml.Mapping) each.getValue(), value))
                .orElse(true));
  }

  private static boolean isOfType(String type, Yaml value) {
    return switch (type) {
      case "object" -> value instanceof Yaml.Mapping;
      case "array" -> value instanceof Yaml.Sequence;
      case "string" -> value instanceof Yaml.Scalar;
      case "integer" ->
          value instanceof Yaml.Scalar(int _, String text) && text.matches("\\d{1,18}");
      default -> throw new AssertionError("unsupported schema keyword: " + type);
    };
  }

  static String text(Yaml value) {
    return ((Yaml.Scalar) value).text();
  }
}
