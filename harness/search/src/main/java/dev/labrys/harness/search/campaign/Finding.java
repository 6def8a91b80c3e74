package dev.labrys.harness.search.campaign;

import dev.labrys.checker.result.Violation;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.engine.spec.KnownFindings;
import dev.labrys.harness.engine.spec.ViolationCircumstances;
import dev.labrys.harness.explain.story.SourceLines;
import dev.labrys.harness.report.Story;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunEvents;
import dev.labrys.simulator.api.SimulatedSystem;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A group of equivalent violations from any number of runs.
///
/// @param id the [name][KnownFindings#id] by which it is accepted, and recognized in later nights
/// @param violation the violation of the first run
/// @param runs the number of runs that showed the finding
/// @param groups the [groups][RunId#group] of those runs
/// @param circumstances what those runs have in common
/// @param saved the first run, once it is saved
public record Finding(
    String id,
    Labels labels,
    Violation violation,
    long runs,
    RunId firstRun,
    List<String> groups,
    ViolationCircumstances circumstances,
    Optional<Saved> saved) {

  /// Orders findings with data loss first, and then by their first runs.
  static final Comparator<Finding> ORDER =
      Comparator.comparing((Finding each) -> each.violation.kind())
          .thenComparing(Finding::firstRun, RunId.ORDER)
          .thenComparing(Finding::id);

  /// The attributes that separate similar violations into different findings, so that an old bug
  /// does not hide a new one.
  ///
  /// @param known the entry that accepts them; empty if they are new
  /// @param reports the bug reports whose symptoms they have, which do not accept them
  /// @param cause the name of the bug that is proven to have caused them
  /// @param fileSystem the file system of simulated servers, if a power loss has undone a change
  public record Labels(
      Optional<KnownFinding> known,
      List<String> reports,
      Optional<String> cause,
      Optional<String> fileSystem) {}

  /// Identifies a finding.
  ///
  /// @param violation the identity of the violation; empty if the cause is known, so that all
  ///   symptoms of one bug form one finding
  public record Key(String id, Optional<Violation.Id> violation, Labels labels) {}

  /// The saved runs of a finding.
  ///
  /// @param directories the names of their directories: the original, and then the shrunk one
  /// @param story the story of the last of them
  /// @param source the line of code to which that story points
  /// @param options the options that a command needs to repeat them
  public record Saved(
      List<String> directories,
      Story story,
      Optional<SourceLines.Location> source,
      List<String> options) {
    /// Returns a copy for runs that were copied from a shard into other directories. It has no
    /// options, because runs from elsewhere must not suggest one such as `--trust`.
    public Saved in(List<String> others) {
      return new Saved(others, story, source, List.of());
    }
  }

  static Finding of(
      Violation violation,
      RunId run,
      Experiment experiment,
      RunEvents events,
      Supplier<Triage.Attribution> triage) {
    KnownFindings accepted = experiment.huntContext().known();
    ViolationCircumstances circumstances = ViolationCircumstances.of(violation, events);
    Optional<KnownFinding> known = accepted.match(violation, circumstances);
    Triage.Attribution attribution = known.isPresent() ? Triage.Attribution.NONE : triage.get();
    Optional<String> cause = attribution.cause();
    // A missing sync has many symptoms, and would hide other causes of them. A crash has its place.
    boolean hasLostChanges =
        violation.kind() != Violation.Kind.CRASH
            && events.all(Entry.ChangesLost.class).stream()
                .anyMatch(loss -> loss.nanos() <= violation.timeNanos());
    Optional<String> fileSystem =
        hasLostChanges
            ? Optional.ofNullable(circumstances.settings().get(SimulatedSystem.FILE_SYSTEM_SETTING))
            : Optional.empty();
    return new Finding(
        cause.map(accepted::idOfCause).orElse(accepted.id(violation)),
        new Labels(
            known.or(() -> cause.flatMap(bug -> accepted.matchCause(bug, circumstances))),
            attribution.reports(),
            cause,
            fileSystem),
        violation,
        1,
        run,
        List.of(run.group()),
        circumstances,
        Optional.empty());
  }

  public Key key() {
    return new Key(
        id, labels.cause().isEmpty() ? Optional.of(violation.id()) : Optional.empty(), labels);
  }

  public boolean isNew() {
    return labels.known().isEmpty();
  }

  /// Returns the narrowest entry of a `known` list that accepts this finding in any run.
  public String knownEntry() {
    return labels.cause().isPresent() ? id : KnownFinding.of(violation).toString();
  }

  /// Returns a name that distinguishes this finding from the others in its system.
  public String title() {
    String detail = violation.place().isEmpty() ? violation.property() : violation.place();
    return violation.title()
        + (violation.title().contains(detail) || labels.cause().isPresent()
            ? ""
            : " (" + detail + ")")
        + labels.fileSystem().map(name -> " with power loss on " + name).orElse("")
        + labels
            .cause()
            .map(bug -> " (known bug " + bug + ")")
            .or(() ->
                labels.reports().stream()
                    .filter(issue -> !issue.isEmpty())
                    .reduce((first, second) -> first + " and " + second)
                    .map(issue -> " (similar to " + issue + ")"))
            .orElse("");
  }

  /// Returns the names of the directories of the saved runs.
  public List<String> directories() {
    return saved.map(Saved::directories).orElse(List.of());
  }

  /// Returns a copy that is known if an entry has its ID, or names it as its present entry does.
  Finding judgedBy(List<KnownFinding> known) {
    List<String> names = List.of(id, labels.known().map(KnownFinding::finding).orElse(id));
    Optional<KnownFinding> entry =
        known.stream()
            .filter(each -> names.contains(each.finding()))
            .filter(each -> violation.place().contains(each.at()) && each.appliesIn(circumstances))
            .findFirst();
    return new Finding(
        id,
        new Labels(entry, labels.reports(), labels.cause(), labels.fileSystem()),
        violation,
        runs,
        firstRun,
        groups,
        circumstances,
        saved);
  }

  public Finding with(Saved run) {
    return new Finding(
        id, labels, violation, runs, firstRun, groups, circumstances, Optional.of(run));
  }

  /// Adds the runs of a finding with the same key.
  Finding plus(Finding other) {
    if (RunId.ORDER.compare(firstRun, other.firstRun) > 0) {
      return other.plus(this);
    }
    return new Finding(
        id,
        labels,
        violation,
        runs + other.runs,
        firstRun,
        Stream.concat(groups.stream(), other.groups.stream()).distinct().sorted().toList(),
        circumstances.intersect(other.circumstances),
        saved.or(other::saved));
  }

  /// Returns whether two findings of one run both say that its cluster has not recovered, as the
  /// load and the final reads usually do.
  boolean isSameOutageAs(Finding other) {
    return violation.kind() == Violation.Kind.NO_RECOVERY
        && other.violation.kind() == violation.kind()
        && labels.equals(other.labels);
  }
}
