package dev.labrys.harness.engine.spec;

import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.Symptom;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.harness.systemfile.Setting;
import dev.labrys.history.record.node.Situation;
import dev.labrys.nemesis.FaultKind;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An entry of a `known` list: a finding that does not fail a hunt or suite. All of its conditions
/// must hold; an empty one always does.
///
/// @param finding the [Symptom] of a violation, or its [ID][KnownFindings#id]
/// @param at a part of the [place][Violation#place] of a crash
/// @param set the values that settings must have
/// @param faults the kinds of faults, which must precede the violation, and situations that the run
///   must have reached
/// @param issue the issue that tracks it
/// @param until the last day on which it applies, as YYYY-MM-DD
public record KnownFinding(
    String finding,
    String at,
    String version,
    Map<String, String> set,
    List<String> faults,
    String issue,
    String until) {
  public static final Set<String> FIELDS =
      Set.of("finding", "at", "version", "set", "faults", "issue", "until");

  public KnownFinding {
    set = Collections.unmodifiableMap(new TreeMap<>(set));
    faults = List.copyOf(faults);
  }

  /// Returns an entry without conditions.
  public static KnownFinding of(String finding, String issue, LocalDate until) {
    return new KnownFinding(finding, "", "", Map.of(), List.of(), issue, until.toString());
  }

  /// Returns the entry for all violations with the same name and place.
  public static KnownFinding of(Violation violation) {
    return new KnownFinding(
        Symptom.of(violation).name(), violation.place(), "", Map.of(), List.of(), "", "");
  }

  /// Parses a mapping, or the value of its field `finding` alone.
  ///
  /// @throws dev.labrys.cluster.config.InvalidInputException with the line number if it is invalid
  public static KnownFinding parse(Yaml yaml) {
    YamlFields fields =
        yaml instanceof Yaml.Scalar
            ? new YamlFields(yaml, Map.of("finding", yaml))
            : YamlFields.of(yaml, FIELDS);
    return new KnownFinding(
        new Symptom(YamlFields.text(fields.required("finding"))).name(),
        fields.optional("at", YamlFields::text).orElse(""),
        fields.optional("version", YamlFields::text).orElse(""),
        fields.map("set", YamlFields::text),
        fields.items("faults", KnownFinding::faultKind),
        fields.optional("issue", YamlFields::text).orElse(""),
        fields.optional("until", KnownFinding::date).orElse(""));
  }

  private static String faultKind(Yaml yaml) {
    if (Situation.named(YamlFields.text(yaml)).isPresent()
        || YamlFields.text(yaml).equals(Circumstances.SINGLE_NODE)) {
      return YamlFields.text(yaml);
    }
    return Stream.of(FaultKind.values())
        .filter(kind -> kind.toString().equals(YamlFields.text(yaml)))
        .findFirst()
        .orElseThrow(
            () -> yaml.error("expected one of " + List.of(FaultKind.values()) + ", or a situation"))
        .recordedAs()
        .toString();
  }

  private static String date(Yaml yaml) {
    try {
      return LocalDate.parse(YamlFields.text(yaml)).toString();
    } catch (DateTimeParseException e) {
      throw yaml.error("expected a date, such as 2027-03-01");
    }
  }

  public boolean appliesIn(Circumstances circumstances) {
    return matchesVersion(circumstances.version())
        && set.keySet().stream().allMatch(name -> matchesSetting(name, circumstances))
        && circumstances.faults().containsAll(faults);
  }

  /// Returns whether a setting has the required value. If nodes have different values, one match is
  /// enough.
  private boolean matchesSetting(String name, Circumstances circumstances) {
    String actual = circumstances.settings().get(name);
    return actual != null
        && (actual.equals(set.get(name)) || Setting.valuesByNode(actual).contains(set.get(name)));
  }

  /// Returns whether the reported version is the required one. A system may report its version
  /// among other words, as in `etcd Version: 3.4.23`.
  private boolean matchesVersion(String reported) {
    return version.isEmpty()
        || Pattern.compile("(?<![\\w.])v?" + Pattern.quote(version) + "(?![\\w.-])")
            .matcher(reported)
            .find();
  }

  public boolean hasExpired() {
    return !until.isEmpty() && LocalDate.now(ZoneOffset.UTC).isAfter(LocalDate.parse(until));
  }

  /// Returns this entry as one line of YAML.
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("{finding: " + finding);
    text.append(at.isEmpty() ? "" : ", at: " + quote(at));
    text.append(version.isEmpty() ? "" : ", version: " + quote(version));
    text.append(
        set.isEmpty()
            ? ""
            : set.entrySet().stream()
                .map(setting -> setting.getKey() + ": " + quote(setting.getValue()))
                .collect(Collectors.joining(", ", ", set: {", "}")));
    text.append(faults.isEmpty() ? "" : ", faults: " + faults);
    text.append(issue.isEmpty() ? "" : ", issue: " + quote(issue));
    return text + (until.isEmpty() ? "}" : ", until: " + until + "}");
  }

  private static String quote(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
