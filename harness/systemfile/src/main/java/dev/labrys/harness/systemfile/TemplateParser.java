package dev.labrys.harness.systemfile;

import dev.labrys.cluster.config.RecordField;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.harness.systemfile.Placeholder.Accepts;
import dev.labrys.harness.systemfile.Placeholder.Scope;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Parses the templates of one system file, each with the placeholders that its field accepts.
///
/// @param settings the names of the settings, and of placeholders that are accepted like them
/// @param ports the names in the field `ports`
record TemplateParser(
    Set<String> settings,
    boolean hasLibrary,
    boolean hasProgram,
    List<String> ports,
    Set<String> roles) {
  /// Returns a parser that also accepts `placeholders` wherever it accepts settings.
  TemplateParser with(String... placeholders) {
    Set<String> names = new HashSet<>(settings);
    names.addAll(List.of(placeholders));
    return new TemplateParser(names, hasLibrary, hasProgram, ports, roles);
  }

  Template parse(Yaml yaml, RecordField field) {
    Scope scope = field.component().getAnnotation(Accepts.class).value();
    // The format of a member is a part of a command, and not one itself.
    return scope == Scope.MEMBER ? parseText(yaml, scope) : parse(yaml, scope);
  }

  Template parse(Yaml yaml, Scope scope) {
    Set<String> names = new HashSet<>(scope == Scope.MEMBER ? Set.of() : settings);
    Stream.of(Placeholder.Group.values())
        .filter(scope::accepts)
        .filter(group -> group != Placeholder.Group.RELEASE || hasLibrary)
        .flatMap(Placeholder.Group::placeholders)
        .flatMap(Placeholder::names)
        .forEach(names::add);
    // The build and the gateways are the same for all releases of the program.
    if (hasProgram && Set.of(Scope.PATHS, Scope.COVERAGE, Scope.START).contains(scope)) {
      names.add(Launcher.PROGRAM);
    }
    if (scope == Scope.URL) {
      Placeholder.NODE.names().forEach(names::add);
    }
    if (scope.accepts(Placeholder.Group.IDENTITY)) {
      ports.forEach(port -> names.add(port + "-port"));
    }
    if (scope.accepts(Placeholder.Group.NODE)) {
      roles.forEach(role -> names.add("all-" + role));
    }
    return Template.parse(yaml, names);
  }

  /// Parses text that is not a command, and so keeps its spaces and quotes.
  Template parseText(Yaml yaml, Scope scope) {
    return parse(new Yaml.Sequence(yaml.line(), List.of(yaml)), scope);
  }
}
