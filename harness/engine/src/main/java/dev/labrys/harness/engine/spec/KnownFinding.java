package dev.labrys.harness.engine.spec;

import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.Symptom;
import dev.labrys.cluster.config.Default;
import dev.labrys.cluster.config.Doc;
import dev.labrys.cluster.config.RecordBinder;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.harness.systemfile.settings.Setting;
import dev.labrys.history.record.node.Situation;
import dev.labrys.nemesis.fault.FaultKind;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An entry of a `known` list: a finding that does not fail a hunt or suite. All of its conditions
/// must hold; an empty one always does.
///
/// @param finding the [Symptom] of a violation, or its [ID][KnownFindings#id]
public record KnownFinding(
    @Doc("The name of the violation, such as `stale-read`, or the ID of the finding.")
        String finding,
    @Doc("Text that the place of the crash contains.") @Default(Default.EMPTY) String at,
    @Doc("The version of the system or library.") @Default(Default.EMPTY) String version,
    @Doc("Values of settings, whether drawn, chosen or by default.") Map<String, String> set,
    @Doc("Kinds of faults and situations that preceded the violation, or `single-node`.")
        List<String> faults,
    @Doc("Where the bug is tracked.") @Default(Default.EMPTY) String issue,
    @Doc("The last day on which the entry accepts the finding, as `YYYY-MM-DD`.")
        @Default(Default.EMPTY)
        String until) {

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
    Yaml mapping =
        yaml instanceof Yaml.Scalar ? new Yaml.Mapping(yaml.line(), Map.of("finding", yaml)) : yaml;
    KnownFinding entry = new RecordBinder().bind(KnownFinding.class, mapping);
    YamlFields fields = YamlFields.of(mapping);
    return new KnownFinding(
        new Symptom(entry.finding).name(),
        entry.at,
        entry.version,
        entry.set,
        fields.items("faults", KnownFinding::faultKind),
        entry.issue,
        fields.optional("until", KnownFinding::date).orElse(""));
  }

  private static String faultKind(Yaml yaml) {
    if (Situation.named(YamlFields.text(yaml)).isPresent()
        || YamlFields.text(yaml).equals(ViolationCircumstances.SINGLE_NODE)) {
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

  public boolean appliesIn(ViolationCircumstances circumstances) {
    return matchesVersion(circumstances.version())
        && set.keySet().stream().allMatch(name -> matchesSetting(name, circumstances))
        && circumstances.faults().containsAll(faults);
  }

  /// Returns whether a setting has the required value. If nodes have different values, one match is
  /// enough.
  private boolean matchesSetting(String name, ViolationCircumstances circumstances) {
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
