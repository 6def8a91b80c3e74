package dev.labrys.harness.explain.story;

import dev.labrys.checker.result.Violation;
import dev.labrys.harness.report.RunReport;
import dev.labrys.harness.report.Story;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.Timed;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Summary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Chooses the facts of a story: from the nodes' events if the run has them, and otherwise from its
/// faults, leaders and operations alone.
final class FactSelector {
  private static final int MAX_STEPS = 15;
  private static final int RECENT_LEADERS = 2;
  private static final int MAX_OPERATIONS = 4;
  private static final int MAX_FAILED_OPERATIONS = 100;
  private static final int MAX_COMPLAINTS = 3;
  private static final int MAX_OTHER_FAULTS = 2;
  private static final Comparator<CandidateLine> CLOSEST_FIRST =
      Comparator.comparingInt(CandidateLine::rank).thenComparingLong(line -> -line.nanos());

  /// If a run has no more faults than this, as after shrinking, each of them probably matters.
  private static final int FEW_FAULTS = 5;

  /// The time before a crash in which logged errors may explain it.
  private static final long CRASH_NANOS = 100_000_000;

  /// How long a fault is assumed to matter after it was healed.
  private static final long AFTERMATH_NANOS = 2_000_000_000L;

  /// The time before a livelock was detected in which its cycle is sought.
  private static final long LIVELOCK_NANOS = 1_000_000;

  /// The properties of the protocol whose evidence is within one node's code, so that no step adds
  /// to it.
  private static final Set<String> EXPLAINED_BY_STACKS = Set.of("No Deadlock", "No Busy Loop");

  final CausalSlice slice;
  final List<Fact> notes = new ArrayList<>();

  private final Facts facts;
  private final Violation violation;
  private final ReplayedExecution execution;
  private final List<CandidateLine> lines = new ArrayList<>();
  private final Map<Moment, Story.Kind> kinds = new HashMap<>();
  private final Map<Moment, List<Fact>> remarks = new HashMap<>();

  FactSelector(Facts facts) {
    this.facts = facts;
    this.violation = facts.violation();
    this.execution = facts.execution();
    this.slice = new CausalSlice(execution);
    if (!EXPLAINED_BY_STACKS.contains(violation.property())) {
      addViolation();
      if (violation.kind().isLiveness() || !slice.indexes().isEmpty()) {
        execution.estimatedBreach().ifPresent(this::explain);
      }
      slice.ranks().forEach(this::addMoment);
      addFaults();
      addLosses();
      addFirstExits();
      if (!execution.has(Feature.STATE) || slice.ranks().isEmpty()) {
        addLeaders();
      }
      noteOtherFaults();
      addNotes();
    }
    facts.events().entries(Entry.Configured.class).stream()
        .filter(system -> !system.changed().isEmpty())
        .forEach(system -> notes.add(new Fact.ChangedSettings(system.changed())));
  }

  /// Returns the closest lines, in no particular order. Of equally close ones, the latest are kept,
  /// and a moment is kept together with its causes.
  List<CandidateLine> steps() {
    Set<CandidateLine> steps = new LinkedHashSet<>();
    MomentCauseFinder causes = new MomentCauseFinder(execution);
    for (CandidateLine line :
        lines.stream()
            .filter(line -> line.rank() <= CandidateLine.REMOTE)
            .sorted(CLOSEST_FIRST)
            .toList()) {
      List<Moment> needed =
          Optional.ofNullable(line.moment()).stream().flatMap(causes::of).toList();
      List<CandidateLine> added =
          Stream.concat(
                  Stream.of(line), lines.stream().filter(other -> needed.contains(other.moment())))
              .filter(each -> !steps.contains(each))
              .distinct()
              .toList();
      if (!steps.contains(line) && steps.size() + added.size() <= MAX_STEPS) {
        steps.addAll(added);
      }
    }
    return List.copyOf(steps);
  }

  private void addViolation() {
    List<Operation> all = facts.operations();
    List<Operation> operations = all.subList(Math.max(0, all.size() - MAX_OPERATIONS), all.size());
    if (violation.kind() == Violation.Kind.UNANSWERED_REQUEST) {
      Entry.Unanswered request =
          facts.events().all(Entry.Unanswered.class).stream()
              .filter(each ->
                  each.nanos() == violation.timeNanos()
                      && violation.nodes().contains(each.entry().node()))
              .findFirst()
              .orElseThrow()
              .entry();
      slice.unanswered(facts.number(request.node()), facts.originNanos() + request.fromNanos());
      addVerdict();
    } else if (violation.kind().isLiveness()) {
      addCycle(stallNanos());
      notes.add(facts.results(stallNanos()));
      // The audit sends no writes, so their absence then shows nothing.
      if (stallNanos() < facts.events().loadEndNanos()) {
        facts.lastWrite().filter(write -> write.nanos() < stallNanos()).ifPresent(notes::add);
      }
    } else if (violation.kind() == Violation.Kind.LIVELOCK) {
      addCycle(Math.max(0, violation.timeNanos() - LIVELOCK_NANOS));
    } else if (violation.kind() == Violation.Kind.HANG
        || violation.kind() == Violation.Kind.RESOURCE_EXHAUSTION) {
      execution
          .lastActive()
          .ifPresent(end -> slice.explain(end, List.of(), List.of(), CandidateLine.CAUSE));
      addVerdict();
    } else if (violation.kind() == Violation.Kind.DIVERGED_REPLICA) {
      operations.forEach(write -> addOperation(write, CandidateLine.CAUSE));
      addVerdict();
    } else if (!operations.isEmpty()) {
      for (int i = 0; i < operations.size(); i++) {
        addOperation(operations.get(i), operations.size() - 1 - i);
      }
      addOrigin(operations.getLast(), all.subList(0, all.size() - operations.size()));
      addFailedWrite(operations);
      if (violation.kind() == Violation.Kind.STALE_READ) {
        // A read is usually stale because its node has missed this election.
        execution.moments().reversed().stream()
            .filter(Moment::isElected)
            .findFirst()
            .ifPresent(election -> slice.add(election, CandidateLine.PROOF));
      }
      facts
          .lostWrite()
          .filter(write -> !operations.contains(write))
          .ifPresent(write -> addOperation(write, CandidateLine.CAUSE));
    } else {
      addBreach();
    }
  }

  /// Returns a time by which a stalled cluster has settled into its cycle.
  private long stallNanos() {
    return Math.max(0, violation.timeNanos() - facts.record().setup().recoveryNanos() * 2 / 3);
  }

  /// Adds the write whose value a read has returned.
  private void addOrigin(Operation read, List<Operation> candidates) {
    if (read.outcome() instanceof Outcome.Ok(Value value) && !value.isNil()) {
      candidates.stream()
          .filter(write -> write.input().equals(value))
          .findFirst()
          .ifPresent(write -> addOperation(write, CandidateLine.RELATED));
    }
  }

  /// Adds the last operation on the same key that failed although it had been appended.
  private void addFailedWrite(List<Operation> operations) {
    facts.report().history().operations().reversed().stream()
        .filter(operation ->
            operation.outcome() instanceof Outcome.Failed
                && operation.key().equals(operations.getLast().key())
                && !operations.contains(operation))
        .filter(operation ->
            operation.returnTime() >= operations.getFirst().callTime()
                && operation.returnTime() <= violation.timeNanos())
        .limit(MAX_FAILED_OPERATIONS)
        .filter(operation -> facts.attempts(operation).stream().anyMatch(slice::isAppended))
        .findFirst()
        .ifPresent(operation -> addOperation(operation, CandidateLine.CAUSE));
  }

  private void addOperation(Operation operation, int rank) {
    Story.Kind kind = rank == CandidateLine.PROOF ? Story.Kind.VIOLATION : Story.Kind.EVENT;
    Optional<Moment> reply = slice.operation(facts.attempts(operation), rank);
    if (reply.isPresent()) {
      slice.add(reply.get(), CandidateLine.PROOF);
      kinds.merge(reply.get(), kind, (old, _) -> rank == CandidateLine.PROOF ? kind : old);
      remark(reply.get(), facts.call(operation));
    } else {
      lines.add(
          new CandidateLine(
              CandidateLine.PROOF, facts.endNanos(operation), 0, kind, facts.call(operation)));
    }
  }

  private void remark(Moment moment, Fact fact) {
    remarks.computeIfAbsent(moment, _ -> new ArrayList<>()).add(fact);
  }

  /// Adds a violation that a single step proves.
  private void addBreach() {
    Optional<ReplayedExecution.Breach> breach = execution.breach(violation.property());
    // If the recording ends too early, its last event is not the violation.
    Optional<Moment> last =
        !execution.has(Feature.UNORDERED)
                && execution.endNanos() == facts.originNanos() + violation.timeNanos()
            ? execution.lastActive()
            : Optional.empty();
    Optional<Moment> found = breach.map(ReplayedExecution.Breach::moment).or(() -> last);
    if (found.isEmpty()) {
      addVerdict();
      return;
    }
    Moment end = found.get();
    kinds.put(end, Story.Kind.VIOLATION);
    if (breach.isPresent()) {
      explain(breach.get());
    } else {
      // Nothing says what a crash depends on.
      slice.explain(end, List.of(), List.of(end.after.log().lastIndex()), CandidateLine.PROOF);
    }
    if (violation.kind() == Violation.Kind.CRASH) {
      remark(end, new Fact.Panic());
    }
  }

  private void explain(ReplayedExecution.Breach breach) {
    if (breach.read() != 0) {
      slice.request(breach.read(), breach.moment(), CandidateLine.CAUSE);
    }
    slice.explain(
        breach.moment(),
        breach.violation().nodes(),
        breach.violation().indexes(),
        CandidateLine.PROOF);
  }

  private void addVerdict() {
    lines.add(
        new CandidateLine(
            CandidateLine.PROOF,
            violation.timeNanos(),
            0,
            Story.Kind.VIOLATION,
            new Fact.Proven(violation)));
  }

  /// Adds the cycle in which the cluster is stuck, and how each node got into its state.
  private void addCycle(long fromNanos) {
    addVerdict();
    if (!facts.hasSteps()) {
      return;
    }
    long from = facts.originNanos() + fromNanos;
    StuckCycle cycle = StuckCycle.of(execution, from, facts.report().run().nodes());
    cycle
        .steps()
        .forEach((moment, alike) -> {
          slice.ranks().put(moment, CandidateLine.CAUSE);
          kinds.put(moment, Story.Kind.REPEATED);
          remark(moment, new Fact.Repetition(alike, StuckCycle.isUnchanging(alike)));
        });
    // Real nodes report only some of their messages, so the absence of one shows nothing.
    List<StuckCycle.Gap> gaps = execution.has(Feature.UNORDERED) ? List.of() : cycle.gaps();
    gaps.stream()
        .filter(gap -> gap.kind() == StuckCycle.Gap.Kind.NONE_SENT)
        .forEach(gap -> addSilence(gap.from()));
    if (!gaps.isEmpty()) {
      notes.add(new Fact.Silence(fromNanos, gaps));
    }
    execution
        .until(execution.moments().getLast())
        .filter(moment -> moment.nanos < from)
        .findFirst()
        .ifPresent(slice::lastProgress);
  }

  /// Adds the last request of a running node that has fallen silent, and its last contact with a
  /// leader.
  private void addSilence(int node) {
    List<Moment> sinceStart =
        execution.moments().reversed().stream()
            .filter(moment -> moment.node == node)
            .takeWhile(moment -> !moment.isCrash())
            .toList();
    Stream.<Predicate<Moment>>of(
            moment -> moment.sends(Summary::isRequest),
            moment -> moment.receives(Summary.Kind.APPEND_REQUEST))
        .flatMap(test -> sinceStart.stream().filter(test).limit(1))
        .forEach(moment -> slice.ranks().merge(moment, CandidateLine.RELATED, Math::min));
  }

  private void addMoment(Moment moment, int rank) {
    long nanos = moment.nanos - facts.originNanos();
    Story.Kind kind =
        kinds.getOrDefault(moment, moment.isCrash() ? Story.Kind.FAULT : Story.Kind.EVENT);
    boolean isKey = kinds.containsKey(moment);
    Fact fact =
        moment.isCrash()
            ? facts.stop(moment)
            : new Fact.Step(
                moment, slice.actions(moment, !isKey), remarks.getOrDefault(moment, List.of()));
    lines.add(
        new CandidateLine(
            isKey && kind != Story.Kind.REPEATED ? CandidateLine.ESSENTIAL : rank,
            nanos,
            moment.node,
            kind,
            fact));
  }

  /// Adds the faults that were active during the steps, or shortly before them.
  private void addFaults() {
    List<CandidateLine> core =
        lines.stream().filter(line -> line.rank() <= CandidateLine.RELATED).toList();
    long from = core.stream().mapToLong(CandidateLine::nanos).min().orElseThrow();
    long end = core.stream().mapToLong(CandidateLine::nanos).max().orElseThrow();
    if (!facts.hasSteps() || execution.has(Feature.UNORDERED)) {
      addTriggeredCrashes(from, end);
    }
    boolean isOnlyFault =
        facts.events().faults().stream().filter(fault -> fault.overlaps(0, end)).count() == 1;
    List<Fact.FaultChange> changes = facts.faults().changes(end, execution.newNodes);
    for (Fact.FaultChange change : changes) {
      if (!isRedundant(change)) {
        int rank = isOnlyFault ? CandidateLine.ESSENTIAL : rank(change.recorded(), core, from);
        // Without steps, nothing shows which fault matters, so one kind must not hide the others.
        if (rank == CandidateLine.BACKGROUND
            && !facts.hasSteps()
            && isInSeries(change, changes, from)) {
          rank = CandidateLine.REMOTE;
        }
        lines.add(new CandidateLine(rank, change.nanos(), 0, Story.Kind.FAULT, change));
      }
    }
  }

  /// Returns whether a fault is neither the first of its kind since `fromNanos`, nor the last.
  private static boolean isInSeries(
      Fact.FaultChange change, List<Fact.FaultChange> all, long fromNanos) {
    LongSummaryStatistics starts =
        all.stream()
            .filter(other -> other.fault().kind() == change.fault().kind())
            .mapToLong(other -> other.recorded().startNanos())
            .filter(nanos -> nanos >= fromNanos)
            .summaryStatistics();
    long start = change.recorded().startNanos();
    return starts.getMin() < start && start < starts.getMax();
  }

  /// Returns whether other lines tell the same. The beginning of a fault also gives its end.
  private boolean isRedundant(Fact.FaultChange change) {
    RecordedFault fault = change.recorded();
    if (Faults.onlyStopsProcess(fault) && showsCrashOrStart(change.nanos())) {
      return true;
    }
    if (fault.has(FaultEffect.CHANGES_MEMBERSHIP)
        && shows(moment -> moment.input instanceof Input.SetMembers)) {
      return true;
    }
    if (change.fault().kind() == FaultKind.SNAPSHOT
        && lines.stream()
            .map(CandidateLine::moment)
            .anyMatch(moment ->
                moment != null
                    && moment.input instanceof Input.TakeSnapshot
                    && moment.nanos == facts.originNanos() + change.nanos())) {
      return true;
    }
    return change.isHealing() && !fault.has(FaultEffect.STOPS_PROCESS, FaultEffect.PAUSES_PROCESS);
  }

  private int rank(RecordedFault fault, List<CandidateLine> core, long fromNanos) {
    boolean isInstant = fault.has(FaultEffect.INSTANTANEOUS);
    long endNanos = isInstant ? fault.startNanos() : fault.healedNanos();
    List<CandidateLine> during =
        core.stream()
            .filter(line -> fault.startNanos() <= line.nanos() && line.nanos() <= endNanos)
            .toList();
    if (!during.isEmpty()) {
      // What the nodes did explains more than a fault that has ended, or that affects others.
      boolean affectsProof =
          during.stream()
              .anyMatch(line ->
                  line.rank() <= CandidateLine.PROOF
                      && (line.node() == 0 || fault.targets(facts.name(line.node()))));
      return affectsProof || !facts.hasSteps() ? CandidateLine.RELATED : CandidateLine.BACKGROUND;
    }
    boolean isRecent =
        endNanos >= fromNanos - (isInstant || facts.hasSteps() ? 0 : AFTERMATH_NANOS);
    return (isRecent ? CandidateLine.BACKGROUND : CandidateLine.REMOTE)
        + (facts.hasSteps() && facts.events().faults().size() > FEW_FAULTS ? 1 : 0);
  }

  private boolean shows(Predicate<Moment> test) {
    return lines.stream()
        .filter(line -> line.rank() <= CandidateLine.RELATED)
        .map(CandidateLine::moment)
        .filter(Objects::nonNull)
        .anyMatch(test);
  }

  private boolean showsCrashOrStart(long nanos) {
    return lines.stream()
        .filter(line -> line.nanos() == nanos && line.rank() <= CandidateLine.REMOTE)
        .map(CandidateLine::moment)
        .anyMatch(moment -> moment != null && (moment.isCrash() || moment.isStart()));
  }

  /// Adds the crashes that a trigger caused, whose times the nodes can't report.
  private void addTriggeredCrashes(long from, long end) {
    for (Timed<Entry.TriggerFired> fired : facts.events().all(Entry.TriggerFired.class)) {
      long nanos = fired.nanos();
      String node = fired.entry().node();
      if (nanos <= end && !showsCrashOrStart(nanos)) {
        lines.add(
            new CandidateLine(
                nanos >= from - AFTERMATH_NANOS ? CandidateLine.RELATED : CandidateLine.REMOTE,
                nanos,
                0,
                Story.Kind.FAULT,
                new Fact.Stop(
                    node,
                    null,
                    facts.faults().causeOfStop(node, nanos),
                    List.of(),
                    OptionalLong.empty(),
                    facts.fileOperation(node, nanos))));
      }
    }
  }

  /// Adds the first exit of each node that nobody asked for, unless the steps would show it. That
  /// of a node that fails to restart is the cause, and is proven only by later ones.
  private void addFirstExits() {
    Set<String> seen = new HashSet<>();
    for (Timed<Entry.Exited> exit : facts.events().all(Entry.Exited.class)) {
      String node = exit.entry().node();
      boolean isCause =
          violation.kind() == Violation.Kind.FAILED_RESTART && violation.nodes().contains(node);
      if (seen.add(node)
          && (isCause || (!facts.hasSteps() && exit.nanos() < violation.timeNanos()))) {
        lines.add(
            new CandidateLine(
                isCause ? CandidateLine.CAUSE : CandidateLine.BACKGROUND,
                exit.nanos(),
                facts.number(node),
                Story.Kind.EVENT,
                new Fact.Exit(node)));
      }
    }
  }

  private void addLosses() {
    execution.losses.forEach((start, changes) ->
        lines.add(
            new CandidateLine(
                violation.nodes().contains(facts.name(start.node))
                    ? CandidateLine.CAUSE
                    : CandidateLine.RELATED,
                start.nanos - facts.originNanos(),
                0,
                Story.Kind.FAULT,
                new Fact.Loss(start.node, changes))));
  }

  /// Adds the leaders that were observed by polling. Only the last two may displace a fault.
  private void addLeaders() {
    List<RunReport.LeaderTerm> terms =
        facts.report().leaderTerms().stream()
            .filter(term ->
                term.group().isEmpty() && term.interval().fromNanos() <= violation.timeNanos())
            .toList();
    Set<Fact> seen = new HashSet<>();
    for (int i = 0; i < terms.size(); i++) {
      RunReport.LeaderTerm term = terms.get(i);
      int rank = i + RECENT_LEADERS >= terms.size() ? CandidateLine.RELATED : CandidateLine.REMOTE;
      Fact leader = new Fact.Leader(term.node(), term.term());
      if (seen.add(leader)) {
        lines.add(
            new CandidateLine(
                i == terms.size() - 1 && violation.kind() == Violation.Kind.STALE_READ
                    ? CandidateLine.PROOF
                    : rank,
                term.interval().fromNanos(),
                facts.number(term.node()),
                Story.Kind.EVENT,
                leader));
      }
    }
  }

  /// A reader would otherwise take the steps for those of a healthy cluster.
  private void noteOtherFaults() {
    List<CandidateLine> steps = steps();
    List<Fact.FaultChange> omitted =
        lines.stream()
            .filter(line -> line.rank() <= CandidateLine.REMOTE && !steps.contains(line))
            .sorted(CLOSEST_FIRST)
            .<Fact.FaultChange>mapMulti((line, changes) -> {
              if (line.fact() instanceof Fact.FaultChange change && !change.isHealing()) {
                changes.accept(change);
              }
            })
            .limit(MAX_OTHER_FAULTS)
            .sorted(Comparator.comparingLong(Fact.FaultChange::nanos))
            .toList();
    if (!omitted.isEmpty()) {
      notes.add(new Fact.OtherFaults(omitted));
    }
  }

  private void addNotes() {
    // The times of a real node's log are unknown.
    if (facts.record().setup().has(Guarantee.EXACT_RECORD) && violation.kind().isLiveness()) {
      facts
          .complaints(_ -> true, stallNanos(), RunReport.Level.WARNING)
          .limit(MAX_COMPLAINTS)
          .forEach(notes::add);
    } else if (execution.has(Feature.PROCESS)
        && violation.kind() == Violation.Kind.FAILED_RESTART) {
      facts
          .complaints(
              violation.nodes()::contains,
              facts.lastStopNanos() - CRASH_NANOS,
              RunReport.Level.ERROR)
          .limit(MAX_COMPLAINTS)
          .forEach(notes::add);
    }
    if (execution.has(Feature.UNORDERED)) {
      notes.add(execution.has(Feature.PROCESS) ? facts.fileSystem() : Fact.Caveat.NO_COMMON_CLOCK);
    }
    facts.faults().adversary(violation.timeNanos()).ifPresent(notes::add);
    if (!execution.newNodes.isEmpty()) {
      notes.add(new Fact.NewNodes(execution.newNodes));
    }
    notes.addAll(facts.estimates().notes());
  }
}
