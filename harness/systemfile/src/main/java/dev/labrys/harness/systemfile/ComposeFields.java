package dev.labrys.harness.systemfile;

import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.container.ComposeSpec;
import dev.labrys.cluster.credentials.Credentials;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Restricts a system file with the field `compose` to what concerns clients, because the Compose
/// file sets up the nodes.
final class ComposeFields {
  private static final List<Field> NODE_FIELDS =
      List.of(
          Field.DRIVER,
          Field.START,
          Field.SIMULATE,
          Field.PREFER_SIMULATION,
          Field.ENVIRONMENT,
          Field.TEMPLATES,
          Field.PROGRAM,
          Field.INSTALL,
          Field.IMAGE,
          Field.VERSION,
          Field.MEMBER_FORMAT,
          Field.ADDRESSES,
          Field.REJOIN,
          Field.FILES,
          Field.UPGRADE,
          Field.DOWNGRADE,
          Field.CLUSTER_SIZES);

  /// The fields that rely on how the extended system sets up its nodes.
  private static final List<Field> NOT_INHERITED =
      List.of(
          Field.NEEDS,
          Field.VARY,
          Field.VARY_IN_SIMULATION,
          Field.VARY_TOGETHER,
          Field.TOLERATES,
          Field.REPLACED_IN_SIMULATION);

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
    List<YamlFields> parts = new ArrayList<>(file.map(Field.ROLES.key(), YamlFields::of).values());
    parts.add(file);
    for (YamlFields part : parts) {
      for (Field field : NODE_FIELDS) {
        if (part.fields().containsKey(field.key())) {
          throw part.required(field.key())
              .error("the Compose file sets up the nodes: omit '%s'".formatted(field));
        }
      }
    }
    for (String name : UNKNOWN_PLACEHOLDERS) {
      if (uses(file.mapping(), name)) {
        throw file.required(Field.COMPOSE.key())
            .error("{%s} is not known for the nodes of a Compose file".formatted(name));
      }
    }
  }

  static ComposeSpec parse(Yaml yaml, Path file, YamlFields fields) {
    ComposeSpec spec = ComposeSpec.parse(yaml, file);
    List<Credentials.Kind> supported =
        fields.items(
            Field.CREDENTIALS.key(), kind -> SystemFile.constant(Credentials.Kind.class, kind));
    if (!supported.containsAll(spec.credentials().kinds())) {
      throw yaml.error(
          "the client must support %s, and list that under 'credentials'"
              .formatted(spec.credentials().kinds()));
    }
    return spec;
  }

  /// Returns what such a file inherits from `base`. That excludes the settings of the server, which
  /// would be accepted and reported without any effect.
  static YamlFields inherited(YamlFields base) {
    if (Stream.of(Field.START, Field.ROLES).map(Field::key).noneMatch(base.fields()::containsKey)) {
      throw new InvalidInputException("'compose' can extend only a server with a 'start' command");
    }
    Map<String, Yaml> kept = new LinkedHashMap<>(base.fields());
    Stream.concat(NODE_FIELDS.stream(), NOT_INHERITED.stream())
        .map(Field::key)
        .forEach(kept::remove);
    kept.put(
        Field.ROLES.key(),
        new Yaml.Mapping(0, base.map(Field.ROLES.key(), ComposeFields::withoutNodeFields)));
    retain(
        kept,
        Field.ADMIN,
        entry ->
            SystemFile.constant(Administration.Request.class, entry)
                != Administration.Request.MEMBERS);
    retain(kept, Field.SETUP, ComposeFields::isUnconditionalRequest);
    retain(kept, Field.COMMANDS, ComposeFields::isUnconditionalRequest);
    // It is not known whether a condition holds, so the hazard is avoided.
    kept.put(
        Field.DOES_NOT_TOLERATE.key(),
        new Yaml.Sequence(
            0, base.items(Field.DOES_NOT_TOLERATE.key(), ComposeFields::withoutCondition)));

    Map<String, Yaml> settings = new LinkedHashMap<>(base.map(Field.SETTINGS.key(), yaml -> yaml));
    settings.keySet().removeIf(name -> kept.values().stream().noneMatch(yaml -> uses(yaml, name)));
    kept.put(Field.SETTINGS.key(), new Yaml.Mapping(0, settings));
    retain(
        kept,
        Field.VERIFY,
        control ->
            settings
                .keySet()
                .containsAll(
                    YamlFields.of(control).map(Field.VERIFY_SET.key(), yaml -> yaml).keySet()));
    return YamlFields.of(new Yaml.Mapping(0, kept));
  }

  private static Yaml withoutNodeFields(Yaml role) {
    Map<String, Yaml> fields = new LinkedHashMap<>(YamlFields.of(role).fields());
    NODE_FIELDS.forEach(field -> fields.remove(field.key()));
    return new Yaml.Mapping(role.line(), fields);
  }

  private static boolean isUnconditionalRequest(Yaml step) {
    Map<String, Yaml> fields = YamlFields.of(step).fields();
    return fields.containsKey(Field.SETUP_REQUEST.key())
        && !fields.containsKey(Field.COMMANDS_WHEN.key());
  }

  private static Yaml withoutCondition(Yaml rule) {
    return rule instanceof Yaml.Mapping(int line, Map<String, Yaml> fields)
        ? new Yaml.Scalar(line, fields.keySet().iterator().next())
        : rule;
  }

  private static void retain(Map<String, Yaml> file, Field field, Predicate<Yaml> isKept) {
    file.computeIfPresent(
        field.key(),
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
