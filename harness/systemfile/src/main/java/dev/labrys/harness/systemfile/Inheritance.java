package dev.labrys.harness.systemfile;

import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.config.YamlReader;
import dev.labrys.harness.systemfile.settings.SelectedReleases;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Applies the field `extends` of a system file.
final class Inheritance {
  private static final List<String> MERGED =
      List.of("settings", "environment", "templates", "commands", "roles", "groups", "vary");

  private Inheritance() {}

  /// Returns the bundled file that the field names.
  static Path base(Yaml name) {
    return ReadyMadeSystems.fileOf(YamlFields.name(name))
        .orElseThrow(() -> name.error("expected a built-in system; see 'labrys systems'"));
  }

  /// Returns `document` with the fields that it inherits.
  static Yaml apply(Yaml document) {
    YamlFields own = YamlFields.of(document);
    boolean hasCompose = own.has("compose");
    if (hasCompose) {
      ComposeFields.requireNoNodeFields(own);
    }
    return own.optional("extends", Inheritance::base)
        .map(file -> YamlReader.read(ReadyMadeSystems.text(file).replace("{here}", "{base}")))
        .map(YamlFields::of)
        .map(base -> merge(hasCompose ? ComposeFields.inherited(base) : base, own))
        .orElse(document);
  }

  private static Yaml merge(YamlFields base, YamlFields own) {
    requireUsedSettings(base, own);
    Map<String, Yaml> all = new LinkedHashMap<>(base.fields());
    all.putAll(own.fields());
    for (String field : MERGED) {
      Map<String, Yaml> entries = entries(base, field);
      if (field.equals("vary")) {
        entries.keySet().removeAll(entries(own, "settings").keySet());
      }
      entries(own, field)
          .forEach((key, value) ->
              entries.merge(
                  key,
                  value,
                  switch (field) {
                    case "settings" -> Inheritance::withDefault;
                    case "roles" -> Inheritance::withFields;
                    default -> (_, later) -> later;
                  }));
      all.put(field, new Yaml.Mapping(own.mapping().line(), entries));
    }
    return new Yaml.Mapping(own.mapping().line(), all);
  }

  /// Rejects a new setting that would be reported without having any effect.
  private static void requireUsedSettings(YamlFields base, YamlFields own) {
    Set<String> known = new TreeSet<>(entries(base, "settings").keySet());
    if (base.has("program") || own.has("program") || own.has("image")) {
      known.addAll(SelectedReleases.SETTINGS);
    }
    for (Yaml command : entries(own, "commands").values()) {
      known.addAll(entries(YamlFields.of(command), "when").keySet());
    }
    entries(own, "settings")
        .forEach((name, yaml) -> {
          if (!known.contains(name) && !ComposeFields.uses(own.mapping(), name)) {
            throw yaml.error(
                "nothing uses the setting '%s'; expected one of %s"
                    .formatted(name, String.join(", ", known)));
          }
        });
  }

  private static Map<String, Yaml> entries(YamlFields file, String field) {
    return new LinkedHashMap<>(file.map(field, yaml -> yaml));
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
