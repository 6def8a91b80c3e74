package dev.labrys.checker.run.coverage;

import dev.labrys.checker.run.liveness.ClusterHealth;
import dev.labrys.checker.run.raft.Invariant;
import dev.labrys.history.Operation;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunHistory;
import dev.labrys.history.record.RunRecord;
import dev.labrys.sdk.node.Feature;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What one or more runs set out to test, and which of it they saw working. No check can fail on an
/// operation that never succeeds, or on an event that is never reported.
///
/// @param expected the kinds of operation that were attempted, and the declared features that had
///   an occasion for an event
/// @param observed the kinds of operation that succeeded, and the features that had an event
/// @param failures how often each kind of operation, and each command, failed or had no reply. A
///   compare-and-set that does not match is not among them, because the checker verifies that reply
public record CoverageEvidence(
    Set<Subject> expected, Set<Subject> observed, Map<String, Long> failures) {
  /// The number of failures from which a kind of operation that never succeeded prevents a pass.
  /// Fewer operations may all fail by chance, as during an election.
  public static final int MIN_FAILURES = 30;

  /// The equivalent of [#MIN_FAILURES] for faults and commands, which are seconds apart.
  private static final int MIN_FAULT_FAILURES = 5;

  public static final CoverageEvidence NONE = new CoverageEvidence(Set.of(), Set.of());

  public CoverageEvidence {
    expected = Collections.unmodifiableSet(new TreeSet<>(expected));
    observed = Collections.unmodifiableSet(new TreeSet<>(observed));
    failures = Collections.unmodifiableMap(new TreeMap<>(failures));
  }

  private CoverageEvidence(Set<Subject> expected, Set<Subject> observed) {
    this(expected, observed, Map.of());
  }

  /// Something that needs evidence.
  ///
  /// @param name the model and function of an operation, the protocol's name of a feature, the
  ///   title of an invariant, a number of nodes, `KEY=VALUE`, or a fault
  public record Subject(Kind kind, String name) implements Comparable<Subject> {
    private static final Comparator<Subject> ORDER =
        Comparator.comparing(Subject::kind).thenComparing(Subject::name);

    /// What a subject names.
    public enum Kind {
      OPERATION,
      FEATURE,
      INVARIANT,
      CLUSTER_SIZE,
      SETTING,
      COMMAND,
      ROLLOUT,
      NETWORK,
      AVAILABILITY
    }

    static Subject of(String model, Operation operation) {
      return new Subject(Kind.OPERATION, model + "." + operation.function());
    }

    static Subject of(Invariant invariant) {
      return new Subject(Kind.INVARIANT, invariant.title());
    }

    static Subject of(Feature feature) {
      return new Subject(Kind.FEATURE, feature.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }

    @Override
    public int compareTo(Subject other) {
      return ORDER.compare(this, other);
    }

    /// Returns a clause that says that the evidence is missing.
    @Override
    public String toString() {
      return switch (kind) {
        case OPERATION -> "no '%s' operation succeeded".formatted(name);
        case CLUSTER_SIZE -> "no write succeeded on a cluster of size " + name;
        case SETTING -> "no write succeeded with " + name;
        case COMMAND -> "the fault '%s' never succeeded".formatted(name);
        case ROLLOUT -> "no %s of all nodes succeeded".formatted(name);
        case NETWORK -> "the nodes sent nothing through the links that had faults";
        case AVAILABILITY -> "no minority was away for a whole bound";
        case INVARIANT -> "the events that %s needs are missing".formatted(name);
        case FEATURE -> "the events of the declared feature '%s' are missing".formatted(name);
      };
    }
  }

  /// Returns the evidence of one run.
  ///
  /// @param settings the settings that were drawn for the run, as `KEY=VALUE`
  /// @param checked the invariants that were checked in it
  public static CoverageEvidence of(
      RunRecord record, List<String> settings, Set<Invariant> checked) {
    return new CoverageEvidence(
            Set.of(), checked.stream().map(Subject::of).collect(Collectors.toSet()))
        .plus(
            record.history().parts().keySet().stream()
                .map(model -> ofOperations(model, record.history()))
                .reduce(NONE, CoverageEvidence::plus))
        .plus(ofFeatures(record.events()))
        .plus(ofRunbook(record.events()))
        .plus(ofNetwork(record.events()))
        .plus(ofConfiguration(record, settings));
  }

  /// Returns the evidence that liveness was judged while a minority was unavailable. If a run
  /// planned that and did not achieve it, runs with all nodes don't make up for it.
  public static CoverageEvidence ofAvailability(RunEvents events) {
    Set<Subject> subject = Set.of(new Subject(Subject.Kind.AVAILABILITY, ""));
    ClusterHealth health = new ClusterHealth(events);
    return new CoverageEvidence(
        events.all(Entry.MinorityLossPlanned.class).isEmpty() ? Set.of() : subject,
        health.judgedWindows().stream().anyMatch(health::lacksMinority) ? subject : Set.of());
  }

  /// Returns the evidence that writes succeed with the cluster size and settings of a run. If a
  /// cluster accepts no write at all, runs with another size or setting don't make up for it.
  private static CoverageEvidence ofConfiguration(RunRecord record, List<String> settings) {
    Set<Subject> configuration = new TreeSet<>();
    configuration.add(
        new Subject(Subject.Kind.CLUSTER_SIZE, Integer.toString(record.setup().nodes().size())));
    settings.forEach(setting -> configuration.add(new Subject(Subject.Kind.SETTING, setting)));
    if (record.operations().stream().anyMatch(record.history()::changedState)) {
      return new CoverageEvidence(Set.of(), configuration);
    }
    boolean hasTried =
        record.events().start(Entry.Phase.FINAL_READS).isPresent()
            && record.operations().stream().anyMatch(record.history()::isWrite);
    return hasTried ? new CoverageEvidence(configuration, Set.of()) : NONE;
  }

  /// Returns the evidence for each kind of operation of a model. A write counts only if it changed
  /// the state, so a compare-and-set that does not match is no evidence.
  static CoverageEvidence ofOperations(String model, RunHistory history) {
    List<Operation> operations = history.of(model).operations();
    Function<Operation, Subject> subject = each -> Subject.of(model, each);
    return new CoverageEvidence(
        operations.stream().map(subject).collect(Collectors.toSet()),
        operations.stream()
            .filter(each -> history.isWrite(each) ? history.changedState(each) : each.isOk())
            .map(subject)
            .collect(Collectors.toSet()),
        operations.stream()
            .filter(each -> !each.isOk())
            .collect(Collectors.groupingBy(subject.andThen(Subject::name), Collectors.counting())));
  }

  static CoverageEvidence ofFeatures(RunEvents events) {
    Set<Feature> declared = EnumSet.noneOf(Feature.class);
    events
        .entries(Entry.FeaturesDeclared.class)
        .forEach(entry -> declared.addAll(entry.features()));
    CoverageEvidence features =
        new CoverageEvidence(
            declared.stream()
                .filter(feature -> expectsEvent(feature, declared, events))
                .map(Subject::of)
                .collect(Collectors.toSet()),
            events.entries(Entry.FeatureReported.class).stream()
                .map(entry -> Subject.of(entry.feature()))
                .collect(Collectors.toSet()));
    for (Entry.ReportsDeclared reports : events.entries(Entry.ReportsDeclared.class)) {
      features =
          features.plus(ofAttempt(Subject.Kind.FEATURE, reports.name(), reports.isReported()));
    }
    if (declared.containsAll(Set.of(Feature.SNAPSHOT, Feature.LOG))
        && !declared.contains(Feature.PROCESS)) {
      features = features.plus(ofSnapshots(events));
    }
    return features;
  }

  /// Returns the evidence that requested snapshots were taken. A node may refuse any snapshot, so
  /// all requests of a run count as one attempt.
  private static CoverageEvidence ofSnapshots(RunEvents events) {
    String kind = "snapshot";
    return events.faults().stream()
            .anyMatch(fault -> fault.wasStarted() && fault.fault().kind().equals(kind))
        ? ofAttempt(Subject.Kind.COMMAND, kind, !events.all(Entry.SnapshotSeen.class).isEmpty())
        : NONE;
  }

  /// The other faults of a run don't make up for a command or a rollout that never works.
  private static CoverageEvidence ofRunbook(RunEvents events) {
    return Stream.concat(
            events.entries(Entry.CommandEnded.class).stream()
                .map(end ->
                    ofAttempt(
                        Subject.Kind.COMMAND,
                        Entry.CommandEnded.faultName(end.family()),
                        end.hasSucceeded())),
            events.entries(Entry.RolloutEnded.class).stream()
                .map(end -> ofAttempt(Subject.Kind.ROLLOUT, end.kind(), end.hasSucceeded())))
        .reduce(NONE, CoverageEvidence::plus);
  }

  /// Kills and pauses don't make up for network faults that never reach the traffic of the nodes.
  static CoverageEvidence ofNetwork(RunEvents events) {
    FaultCoverage coverage = new FaultCoverage(events);
    return coverage
        .betweenNodes()
        .map(fault -> ofAttempt(Subject.Kind.NETWORK, "network", coverage.counts(fault)))
        .reduce(NONE, CoverageEvidence::plus);
  }

  private static CoverageEvidence ofAttempt(Subject.Kind kind, String name, boolean hasSucceeded) {
    Set<Subject> subject = Set.of(new Subject(kind, name));
    return hasSucceeded
        ? new CoverageEvidence(subject, subject)
        : new CoverageEvidence(subject, Set.of(), Map.of(name, 1L));
  }

  private static boolean expectsEvent(Feature feature, Set<Feature> declared, RunEvents events) {
    return switch (feature) {
      case STATE, LOG, APPLY, DURABLE -> true;
      case MESSAGES -> events.setup().nodes().size() > 1;
      // A simulated server has this feature if it accepts the requests, with or without events.
      case MEMBERS -> !declared.contains(Feature.PROCESS) && hasChangedMembership(events);
      case CONFIG_AT_APPEND, CONFIG_AT_COMMIT, CONFIG_AT_APPLY -> hasChangedMembership(events);
      // These promise no event.
      case VOTES,
          ACKNOWLEDGMENTS,
          LEARNERS,
          CAMPAIGN,
          TRANSFER,
          RESIGNS,
          READ_INDEX,
          ALWAYS_REPLIES,
          DISK_ERRORS,
          SNAPSHOT,
          CHECKSUMS,
          FLEXIBLE,
          UNORDERED,
          PROCESS,
          INEXACT ->
          false;
    };
  }

  private static boolean hasChangedMembership(RunEvents events) {
    return events.faults().stream()
        .anyMatch(fault ->
            fault.has(FaultEffect.CHANGES_MEMBERSHIP)
                && fault.outcome() == RecordedFault.Outcome.HEALED);
  }

  public CoverageEvidence expecting(Invariant invariant) {
    return plus(new CoverageEvidence(Set.of(Subject.of(invariant)), Set.of()));
  }

  public CoverageEvidence plus(CoverageEvidence other) {
    Map<String, Long> sum = new TreeMap<>(failures);
    other.failures.forEach((name, count) -> sum.merge(name, count, Long::sum));
    return new CoverageEvidence(
        union(expected, other.expected), union(observed, other.observed), sum);
  }

  private static Set<Subject> union(Set<Subject> first, Set<Subject> second) {
    return Stream.concat(first.stream(), second.stream()).collect(Collectors.toSet());
  }

  /// Returns only the expectations, for a run that is not valid and therefore shows nothing to
  /// work.
  public CoverageEvidence withoutObservations() {
    return new CoverageEvidence(expected, Set.of(), failures);
  }

  /// Returns the subjects that were expected but never observed, in order.
  public List<Subject> missing() {
    return expected.stream().filter(subject -> !observed.contains(subject)).toList();
  }

  /// Returns the [#missing] subjects that prevent a pass: all but those that may have failed by
  /// chance.
  public List<Subject> untested() {
    return missing().stream()
        .filter(subject -> failures.getOrDefault(subject.name(), 0L) >= minFailures(subject.kind()))
        .toList();
  }

  private static int minFailures(Subject.Kind kind) {
    return switch (kind) {
      case OPERATION -> MIN_FAILURES;
      case COMMAND, NETWORK -> MIN_FAULT_FAILURES;
      case FEATURE, INVARIANT, CLUSTER_SIZE, SETTING, ROLLOUT, AVAILABILITY -> 0;
    };
  }
}
