package dev.labrys.harness.systemfile;

import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Parses the templates of one system file, each with the placeholders that its field accepts.
///
/// @param ports the names in the field `ports`
record TemplateParser(
    Set<String> settings, boolean hasLibrary, List<String> ports, Set<String> roles) {
  /// Returns a parser that also accepts `placeholder` wherever it accepts settings.
  TemplateParser with(String placeholder) {
    Set<String> names = new HashSet<>(settings);
    names.add(placeholder);
    return new TemplateParser(names, hasLibrary, ports, roles);
  }

  Template required(YamlFields fields, Field field) {
    return parse(fields.required(field.key()), field);
  }

  Optional<Template> optional(YamlFields fields, Field field) {
    return fields.optional(field.key(), yaml -> parse(yaml, field));
  }

  List<Template> items(YamlFields fields, Field field) {
    return fields.items(field.key(), yaml -> parse(yaml, field));
  }

  Template parse(Yaml yaml, Field field) {
    Set<String> names = new HashSet<>(field == Field.MEMBER_FORMAT ? Set.of() : settings);
    Stream.of(Placeholder.values())
        .filter(each -> each.isAcceptedBy(field))
        .filter(each -> each != Placeholder.LIBRARY_VERSION || hasLibrary)
        .flatMap(Placeholder::names)
        .forEach(names::add);
    if (Placeholder.ID.isAcceptedBy(field)) {
      ports.forEach(port -> names.add(port + "-port"));
    }
    if (Placeholder.ALL.isAcceptedBy(field)) {
      roles.forEach(role -> names.add("all-" + role));
    }
    return Template.parse(yaml, names);
  }
}
