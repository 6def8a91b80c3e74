package dev.labrys.harness.engine.spec;

import dev.labrys.checker.result.Violation;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.RunEvents;
import dev.labrys.nemesis.fault.FaultKind;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The conditions under which a violation has occurred, by which a [KnownFinding] is narrowed.
///
/// @param version the version of the system; empty if it is unknown
/// @param settings the values of all settings
/// @param faults the kinds of the faults and the names of the situations that preceded it
public record ViolationCircumstances(
    String version, SortedMap<String, String> settings, SortedSet<String> faults) {
  /// The situation of a cluster that has only one node.
  static final String SINGLE_NODE = "single-node";

  public static final ViolationCircumstances UNKNOWN =
      new ViolationCircumstances("", new TreeMap<>(), new TreeSet<>());

  public ViolationCircumstances {
    settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
    faults = Collections.unmodifiableSortedSet(new TreeSet<>(faults));
  }

  public static ViolationCircumstances of(Violation violation, RunEvents events) {
    SortedSet<String> faults =
        events.faults().stream()
            .filter(fault -> fault.wasStarted() && fault.startNanos() <= violation.timeNanos())
            .map(fault -> fault.fault().kind())
            .collect(Collectors.toCollection(TreeSet::new));
    events.all(Entry.Reached.class).stream()
        .filter(reached -> reached.nanos() <= violation.timeNanos())
        .forEach(reached -> faults.addAll(reached.entry().situations().keySet()));
    if (events.setup().nodes().size() == 1) {
      faults.add(SINGLE_NODE);
    }
    // A trigger can cut the power too.
    if (events.all(Entry.Damaged.class).stream()
        .anyMatch(damage ->
            damage.nanos() <= violation.timeNanos()
                && damage.entry().effect() == FaultEffect.LOSES_UNSYNCED_DATA)) {
      faults.add(FaultKind.POWER_LOSS.toString());
    }
    return events.entries(Entry.Configured.class).stream()
        .findFirst()
        .map(system -> new ViolationCircumstances(system.version(), system.settings(), faults))
        .orElse(UNKNOWN);
  }

  /// Returns what these circumstances have in common with `other`.
  public ViolationCircumstances intersect(ViolationCircumstances other) {
    SortedMap<String, String> commonSettings = new TreeMap<>(settings);
    commonSettings.entrySet().retainAll(other.settings.entrySet());
    SortedSet<String> commonFaults = new TreeSet<>(faults);
    commonFaults.retainAll(other.faults);
    return new ViolationCircumstances(
        version.equals(other.version) ? version : "", commonSettings, commonFaults);
  }
}
