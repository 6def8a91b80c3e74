package dev.labrys.harness.engine.spec;

import dev.labrys.checker.result.Violation;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.config.YamlReader;
import dev.labrys.harness.systemfile.Systems;
import dev.labrys.history.record.RunEvents;
import java.util.List;
import java.util.Optional;

/// A bug of an old release that its maintainers have described; see `systems/releases.yaml`.
///
/// @param settings those that select the release
/// @param isTraced whether a run with one of the symptoms has been traced to this bug
/// @param logged a text that shows its faulty condition in a log
public record ReleaseBug(
    String system,
    String name,
    Settings settings,
    String link,
    List<KnownFinding> symptoms,
    boolean isTraced,
    Optional<String> logged) {
  private static final List<ReleaseBug> BUNDLED = parseAll(Systems.releases());

  public static List<ReleaseBug> parseAll(String yaml) {
    return YamlFields.of(YamlReader.read(yaml)).items("cases", ReleaseBug::parse);
  }

  private static ReleaseBug parse(Yaml yaml) {
    YamlFields fields = YamlFields.of(yaml);
    return new ReleaseBug(
        YamlFields.text(fields.required("system")),
        YamlFields.text(fields.required("name")),
        new Settings(fields.map("set", YamlFields::text)),
        YamlFields.text(fields.required("link")),
        fields.items("symptoms", KnownFinding::parse),
        fields.optional("traced", YamlFields::isTrue).orElse(false),
        fields.optional("logged", YamlFields::text));
  }

  /// Returns the links to the traced bugs of a cluster's release that have a violation as a
  /// symptom.
  public static List<String> similarTo(Violation violation, ClusterPlan cluster, RunEvents events) {
    return BUNDLED.stream()
        .filter(bug -> bug.isTraced && bug.system.equals(cluster.tested().name()))
        .filter(bug ->
            cluster.settings().values().entrySet().containsAll(bug.settings.values().entrySet()))
        .filter(bug -> new KnownFindings("", bug.symptoms).match(violation, events).isPresent())
        .map(ReleaseBug::link)
        .toList();
  }
}
