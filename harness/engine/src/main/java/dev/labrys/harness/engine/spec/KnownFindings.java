package dev.labrys.harness.engine.spec;

import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.Symptom;
import dev.labrys.history.record.RunEvents;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The findings that a user has accepted for one system. Only this class decides whether a
/// violation is known.
///
/// @param system the name of the system, followed by the settings that the user has chosen
public record KnownFindings(String system, List<KnownFinding> entries) {
  public static final KnownFindings NONE = new KnownFindings("", List.of());

  /// The entry that accepts every finding whose cause is proven to be a bug on record.
  public static final String REPORTED = "reported";

  /// Normalizes the name of the system, so that neither the order of the settings nor the directory
  /// of a library affects an [ID][#id].
  public KnownFindings {
    system =
        Stream.of(system.split(" ", -1))
            .map(word -> word.replaceFirst("^library=(?!v?\\d).*", SourcePaths.LIBRARY))
            .sorted()
            .collect(Collectors.joining(" "));
    entries = entries.stream().distinct().toList();
  }

  /// Returns the bug reports that the system file of a run lists.
  public static KnownFindings ofSystemFile(Experiment experiment) {
    return new KnownFindings(
        experiment.huntContext().known().system(),
        experiment.cluster().tested().reportedFindings().stream()
            .map(KnownFinding::parse)
            .toList());
  }

  /// Returns the stable ID of a violation in this system, such as `stale-read-3a9c`.
  public String id(Violation violation) {
    Symptom symptom = Symptom.of(violation);
    // The property of an invariant is its title. That of any other violation tells models apart.
    String property = violation.kind() == Violation.Kind.INVARIANT ? "" : violation.property();
    return id(symptom.name(), property, violation.place());
  }

  private String id(String name, String property, String place) {
    int hash = String.join("\n", system, name, property, place).hashCode();
    return "%s-%04x".formatted(name, (hash ^ (hash >>> 16)) & 0xffff);
  }

  /// Returns the stable ID of all violations that a bug on record has caused.
  public String idOfCause(String bug) {
    return id(bug, REPORTED, "");
  }

  /// Returns the first entry that accepts the violations which a bug on record has caused.
  public Optional<KnownFinding> matchCause(String bug, ViolationCircumstances circumstances) {
    return entries.stream()
        .filter(entry -> namesCause(entry, bug))
        .filter(entry -> entry.appliesIn(circumstances))
        .findFirst();
  }

  /// Returns whether an entry may accept the violations that a bug on record has caused.
  public boolean namesCause(String bug) {
    return entries.stream().anyMatch(entry -> namesCause(entry, bug));
  }

  private boolean namesCause(KnownFinding entry, String bug) {
    return List.of(REPORTED, idOfCause(bug)).contains(entry.finding());
  }

  /// Returns the first entry that describes a violation of a run; empty if the violation is new.
  public Optional<KnownFinding> match(Violation violation, RunEvents events) {
    return entries.isEmpty()
        ? Optional.empty()
        : match(violation, ViolationCircumstances.of(violation, events));
  }

  public Optional<KnownFinding> match(Violation violation, ViolationCircumstances circumstances) {
    return entries.stream()
        .filter(entry -> names(entry, violation) && entry.appliesIn(circumstances))
        .findFirst();
  }

  /// Returns a copy for testing the fix of a violation: without the entries that could describe it
  /// under any circumstances, because they would hide its return.
  public KnownFindings without(Violation violation) {
    return new KnownFindings(
        system, entries.stream().filter(entry -> !names(entry, violation)).toList());
  }

  /// Returns a copy without the entries that have expired.
  public KnownFindings current() {
    return new KnownFindings(
        system, entries.stream().filter(entry -> !entry.hasExpired()).toList());
  }

  private boolean names(KnownFinding entry, Violation violation) {
    return (entry.finding().equals(Symptom.of(violation).name())
            || entry.finding().equals(id(violation)))
        && violation.place().contains(entry.at());
  }
}
