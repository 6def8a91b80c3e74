package dev.labrys.harness.systemfile;

import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.config.YamlReader;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Applies the field `extends` of a system file.
final class Inheritance {
  private static final List<Field> MERGED =
      List.of(
          Field.SETTINGS,
          Field.ENVIRONMENT,
          Field.TEMPLATES,
          Field.COMMANDS,
          Field.ROLES,
          Field.GROUPS,
          Field.VARY);

  private Inheritance() {}

  /// Returns the bundled file that a file extends, if any.
  static Optional<Path> base(YamlFields file) {
    return file.optional(
        Field.EXTENDS.key(),
        yaml ->
            ReadyMadeSystems.fileOf(YamlFields.name(yaml))
                .orElseThrow(() -> yaml.error("expected a built-in system; see 'labrys systems'")));
  }

  /// Returns `document` with the fields that it inherits.
  static Yaml apply(Yaml document) {
    YamlFields own = YamlFields.of(document);
    boolean hasCompose = own.fields().containsKey(Field.COMPOSE.key());
    if (hasCompose) {
      ComposeFields.requireNoNodeFields(own);
    }
    return base(own)
        .map(file -> YamlReader.read(ReadyMadeSystems.text(file).replace("{here}", "{base}")))
        .map(YamlFields::of)
        .map(base -> merge(hasCompose ? ComposeFields.inherited(base) : base, own))
        .orElse(document);
  }

  private static Yaml merge(YamlFields base, YamlFields own) {
    requireUsedSettings(base, own);
    Map<String, Yaml> all = new LinkedHashMap<>(base.fields());
    all.putAll(own.fields());
    for (Field field : MERGED) {
      Map<String, Yaml> entries = entries(base, field);
      if (field == Field.VARY) {
        entries.keySet().removeAll(entries(own, Field.SETTINGS).keySet());
      }
      entries(own, field)
          .forEach((key, value) ->
              entries.merge(
                  key,
                  value,
                  switch (field) {
                    case SETTINGS -> Inheritance::withDefault;
                    case ROLES -> Inheritance::withFields;
                    default -> (_, later) -> later;
                  }));
      all.put(field.key(), new Yaml.Mapping(own.mapping().line(), entries));
    }
    return new Yaml.Mapping(own.mapping().line(), all);
  }

  /// Rejects a new setting that would be reported without having any effect.
  private static void requireUsedSettings(YamlFields base, YamlFields own) {
    Set<String> known = new TreeSet<>(entries(base, Field.SETTINGS).keySet());
    if (base.fields().containsKey(Field.PROGRAM.key())
        || own.fields().containsKey(Field.PROGRAM.key())
        || own.fields().containsKey(Field.IMAGE.key())) {
      known.addAll(Releases.SETTINGS);
    }
    for (Yaml command : entries(own, Field.COMMANDS).values()) {
      known.addAll(entries(YamlFields.of(command), Field.COMMANDS_WHEN).keySet());
    }
    entries(own, Field.SETTINGS)
        .forEach((name, yaml) -> {
          if (!known.contains(name) && !ComposeFields.uses(own.mapping(), name)) {
            throw yaml.error(
                "nothing uses the setting '%s'; expected one of %s"
                    .formatted(name, String.join(", ", known)));
          }
        });
  }

  private static Map<String, Yaml> entries(YamlFields file, Field field) {
    return new LinkedHashMap<>(file.map(field.key(), yaml -> yaml));
  }

  private static Yaml withFields(Yaml inherited, Yaml own) {
    Map<String, Yaml> fields = new LinkedHashMap<>(YamlFields.of(inherited).fields());
    fields.putAll(YamlFields.of(own).fields());
    return new Yaml.Mapping(own.line(), fields);
  }

  /// Merges the declaration of a setting with the inherited one. A setting that only gets a new
  /// default keeps its type.
  private static Yaml withDefault(Yaml inherited, Yaml own) {
    if (inherited instanceof Yaml.Mapping declaration && own instanceof Yaml.Scalar) {
      Map<String, Yaml> fields = new LinkedHashMap<>(declaration.fields());
      fields.put("default", own);
      return new Yaml.Mapping(own.line(), fields);
    }
    return own;
  }
}
