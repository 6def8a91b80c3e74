package dev.labrys.harness.systemfile;

import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Restricts a system file with the field `compose` to what concerns clients, because the Compose
/// file sets up the nodes.
final class ComposeFields {
  private static final List<String> NODE_FIELDS =
      List.of(
          "driver",
          "start",
          "simulate",
          "prefer-simulation",
          "environment",
          "templates",
          "program",
          "install",
          "image",
          "version",
          "member-format",
          "addresses",
          "rejoin",
          "files",
          "upgrade",
          "downgrade",
          "cluster-sizes");

  /// The fields that rely on how the extended system sets up its nodes.
  private static final List<String> NOT_INHERITED =
      List.of(
          "needs",
          "vary",
          "vary-in-simulation",
          "vary-together",
          "tolerates",
          "replaced-in-simulation");

  private static final List<String> UNKNOWN_PLACEHOLDERS =
      List.of(
          "data",
          "events",
          "templates",
          "peer",
          "peer-port",
          "advertise",
          "admin",
          "admin-host",
          "admin-port",
          "all",
          "others");

  private ComposeFields() {}

  /// Rejects the fields of a user's file that would have no effect.
  static void requireNoNodeFields(YamlFields file) {
    List<YamlFields> parts = new ArrayList<>(file.map("roles", YamlFields::of).values());
    parts.add(file);
    for (YamlFields part : parts) {
      for (String field : NODE_FIELDS) {
        if (part.has(field)) {
          throw part.required(field)
              .error("the Compose file sets up the nodes: omit '%s'".formatted(field));
        }
      }
    }
    for (String name : UNKNOWN_PLACEHOLDERS) {
      if (uses(file.mapping(), name)) {
        throw file.required("compose")
            .error("{%s} is not known for the nodes of a Compose file".formatted(name));
      }
    }
  }

  /// Returns what such a file inherits from `base`. That excludes the settings of the server, which
  /// would be accepted and reported without any effect.
  static YamlFields inherited(YamlFields base) {
    if (Stream.of("start", "roles").noneMatch(base.fields()::containsKey)) {
      throw new InvalidInputException("'compose' can extend only a server with a 'start' command");
    }
    Map<String, Yaml> kept = new LinkedHashMap<>(base.fields());
    Stream.concat(NODE_FIELDS.stream(), NOT_INHERITED.stream()).forEach(kept::remove);

    kept.put("roles", new Yaml.Mapping(0, base.map("roles", ComposeFields::withoutNodeFields)));
    retain(
        kept,
        "admin",
        entry ->
            YamlFields.constant(ClientFields.AdminRequest.class, entry)
                != ClientFields.AdminRequest.MEMBERS);
    retain(kept, "setup", ComposeFields::isUnconditionalRequest);
    retain(kept, "commands", ComposeFields::isUnconditionalRequest);
    // It is not known whether a condition holds, so the hazard is avoided.
    kept.put(
        "does-not-tolerate",
        new Yaml.Sequence(0, base.items("does-not-tolerate", ComposeFields::withoutCondition)));

    Map<String, Yaml> settings = new LinkedHashMap<>(base.map("settings", yaml -> yaml));
    settings.keySet().removeIf(name -> kept.values().stream().noneMatch(yaml -> uses(yaml, name)));
    kept.put("settings", new Yaml.Mapping(0, settings));
    retain(
        kept,
        "verify",
        control ->
            settings
                .keySet()
                .containsAll(YamlFields.of(control).map("set", yaml -> yaml).keySet()));
    return YamlFields.of(new Yaml.Mapping(0, kept));
  }

  private static Yaml withoutNodeFields(Yaml role) {
    Map<String, Yaml> fields = new LinkedHashMap<>(YamlFields.of(role).fields());
    NODE_FIELDS.forEach(field -> fields.remove(field));
    return new Yaml.Mapping(role.line(), fields);
  }

  private static boolean isUnconditionalRequest(Yaml step) {
    Map<String, Yaml> fields = YamlFields.of(step).fields();
    return fields.containsKey("request") && !fields.containsKey("when");
  }

  private static Yaml withoutCondition(Yaml rule) {
    return rule instanceof Yaml.Mapping(int line, Map<String, Yaml> fields)
        ? new Yaml.Scalar(line, fields.keySet().iterator().next())
        : rule;
  }

  private static void retain(Map<String, Yaml> file, String field, Predicate<Yaml> isKept) {
    file.computeIfPresent(
        field,
        (_, value) ->
            switch (value) {
              case Yaml.Scalar _ -> value;
              case Yaml.Sequence(int line, List<Yaml> items) ->
                  new Yaml.Sequence(line, items.stream().filter(isKept).toList());
              case Yaml.Mapping(int line, Map<String, Yaml> fields) -> {
                Map<String, Yaml> entries = new LinkedHashMap<>(fields);
                entries.values().removeIf(isKept.negate());
                yield new Yaml.Mapping(line, entries);
              }
            });
  }

  static boolean uses(Yaml yaml, String placeholder) {
    return switch (yaml) {
      case Yaml.Scalar(int _, String text) -> text.contains("{" + placeholder + "}");
      case Yaml.Sequence(int _, List<Yaml> items) ->
          items.stream().anyMatch(item -> uses(item, placeholder));
      case Yaml.Mapping(int _, Map<String, Yaml> fields) ->
          fields.values().stream().anyMatch(item -> uses(item, placeholder));
    };
  }
}
