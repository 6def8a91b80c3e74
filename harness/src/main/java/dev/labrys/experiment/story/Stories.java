package dev.labrys.experiment.story;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.excuse.Continuation;
import dev.labrys.checker.run.raft.Invariant;
import dev.labrys.cluster.NodeId;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.record.Entry;
import dev.labrys.record.FaultEffect;
import dev.labrys.record.OperationEffects;
import dev.labrys.record.RecordedFault;
import dev.labrys.record.RunEvents;
import dev.labrys.record.RunRecord;
import dev.labrys.record.Timed;
import dev.labrys.record.node.ViolationException;
import dev.labrys.report.RunReport;
import dev.labrys.report.Seconds;
import dev.labrys.report.Story;
import dev.labrys.sdk.node.Feature;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Selects the steps of a [Story]: from the nodes' events if the run has them, and otherwise from
/// its faults, leaders and operations alone.
public final class Stories {
  private static final int MAX_STEPS = 15;
  private static final int MAX_OPERATIONS = 4;
  private static final int MAX_ERRORS = 4;
  private static final int MAX_FAILED_OPERATIONS = 100;

  /// Steps with a higher rank are left out even if there is room.
  private static final int MAX_RANK = 5;

  /// How long a fault is assumed to matter after it was healed.
  private static final long AFTERMATH_NANOS = 2_000_000_000L;

  /// The time before a livelock was detected in which its cycle is sought.
  private static final long LIVELOCK_NANOS = 1_000_000;

  /// The properties of the protocol whose evidence is within one node's code, so that no step adds
  /// to it.
  private static final Set<String> EXPLAINED_BY_STACKS = Set.of("No Deadlock", "No Busy Loop");

  private final RunReport report;
  private final RunEvents events;
  private final Violation violation;
  private final Execution execution;
  private final Estimates estimates;
  private final Slice slice;

  /// The time of the start of the history, on the clock of the events.
  private final long originNanos;

  private final List<Line> lines = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final Map<Moment, Story.Kind> kinds = new HashMap<>();
  private final Map<Moment, String> remarks = new HashMap<>();

  private Stories(RunReport report, RunRecord record, Violation violation) throws IOException {
    int nodes = record.setup().nodes().size();
    this.report = report;
    this.events = record.events();
    this.violation = violation;
    this.originNanos = events.origin().monotonicNanos();
    this.estimates =
        record
            .replay(originNanos + violation.timeNanos(), _ -> new Estimates())
            .orElseGet(Estimates::new);
    Optional<Execution> recorded =
        record.replay(
            originNanos + violation.timeNanos(),
            features -> new Execution(features, nodes, estimates));
    this.execution = recorded.orElseGet(() -> new Execution(Set.of(), nodes, estimates));
    this.slice = new Slice(execution);
  }

  /// Returns the story of one of a run's violations.

  public static Story of(RunReport report, RunRecord record, Violation violation)
      throws IOException {
    Stories stories = new Stories(report, record, violation);
    return EXPLAINED_BY_STACKS.contains(violation.property())
        ? new Story(violation, stories.rule(), List.of(), List.of(), List.of(), stories.settings())
        : stories.select(record.history().errors());
  }

  private List<String> settings() {
    return events.entries(Entry.Configured.class).stream()
        .filter(system -> !system.changed().isEmpty())
        .map(system ->
            "Settings that differ from their defaults: %s."
                .formatted(String.join(", ", system.changed())))
        .toList();
  }

  private void addViolation(Map<Integer, String> errors) {
    // If the recording ends too early, its last event is not the violation.
    Optional<Moment> last =
        execution
            .lastActive()
            .filter(_ ->
                execution.has(Feature.UNORDERED)
                    ? execution
                        .breach()
                        .filter(
                            breach -> breach.violation().property().equals(violation.property()))
                        .isPresent()
                    : execution.endNanos() == originNanos + violation.timeNanos());
    List<Operation> operations = operations();
    if (violation.kind() == Violation.Kind.UNANSWERED_REQUEST) {
      Entry.Unanswered request = events.entries(Entry.Unanswered.class).getFirst();
      slice.unanswered(
          events.setup().nodes().indexOf(request.node()) + 1, originNanos + request.fromNanos());
      addEnd();
    } else if (violation.kind().isLiveness()) {
      long end = violation.timeNanos();
      long from = Math.max(0, end - report.availability().boundNanos() * 2 / 3);
      addCycle(from);
      addOutcomes(errors, from, end);
    } else if (violation.kind() == Violation.Kind.LIVELOCK) {
      addCycle(Math.max(0, violation.timeNanos() - LIVELOCK_NANOS));
    } else if (violation.kind() == Violation.Kind.HANG
        || violation.kind() == Violation.Kind.RESOURCE_EXHAUSTION) {
      execution.lastActive().ifPresent(end -> slice.explain(end, List.of(), List.of(), 1));
      addEnd();
    } else if (violation.kind() == Violation.Kind.DIVERGED_REPLICA) {
      operations.forEach(write -> addOperation(write, 1));
      addEnd();
    } else if (!operations.isEmpty()) {
      for (int i = 0; i < operations.size(); i++) {
        addOperation(operations.get(i), operations.size() - 1 - i);
      }
      addFailedWrites(operations);
    } else if (last.isPresent()) {
      // If the run has continued, further steps may have the same time.
      addBreach(
          execution
              .breach()
              .filter(each ->
                  each.violation().property().equals(violation.property())
                      && Continuation.isPossible(violation.property()))
              .map(Execution.Breach::moment)
              .orElse(last.get()));
    } else {
      addEnd();
    }
  }

  private Story select(Map<Integer, String> errors) {
    addViolation(errors);
    execution
        .estimatedBreach()
        .filter(_ -> violation.kind().isLiveness() || !slice.indexes().isEmpty())
        .ifPresent(lead ->
            slice.explain(lead.moment(), lead.violation().nodes(), lead.violation().indexes(), 0));

    addMoments();
    addFaults();
    if (execution.has(Feature.PROCESS)) {
      ServerDetails server = new ServerDetails(report, events, execution, violation);
      lines.addAll(server.losses());
      notes.addAll(server.notes());
    } else if (execution.has(Feature.UNORDERED)) {
      notes.add(
          "The nodes share no clock: each of their events has the time at which it was read.");
    }
    if (!execution.has(Feature.STATE) || slice.ranks().isEmpty()) {
      addLeaders();
    }
    FaultSentences.adversary(events.faults(), violation.timeNanos()).ifPresent(notes::add);
    if (!execution.newNodes.isEmpty()) {
      notes.add("The cluster starts without %s.".formatted(String.join(", ", execution.newNodes)));
    }
    notes.addAll(estimates.notes());
    notes.addAll(settings());
    List<Line> steps =
        lines.stream()
            .filter(line -> line.rank() <= MAX_RANK)
            .sorted(Comparator.comparingInt(Line::rank).thenComparingLong(line -> -line.nanos()))
            .limit(MAX_STEPS)
            .toList();
    return new Illustration(report, events, execution, slice).of(violation, rule(), steps, notes);
  }

  private String rule() {
    return switch (violation.kind()) {
      case INVARIANT ->
          Invariant.titled(violation.property())
              .map(Invariant::rule)
              .orElse("This check is not one of the invariants in the Raft paper.");
      case LOST_WRITE ->
          "An acknowledged write is committed, and a committed entry is never lost (Raft paper,"
              + " §5.4).";
      case OFFSET_CONFLICT ->
          "Each offset of a log has one message, and later messages have higher offsets.";
      case SKIPPED_MESSAGE -> "A reader gets all messages of a log, in order.";
      case DIVERGED_REPLICA ->
          "All replicas apply the same commands, and so reach the same state (Raft paper, §2).";
      case ABORTED_READ ->
          "A request that was reported as failed never takes effect (Raft paper, §8).";
      case STALE_READ ->
          "A read reflects every write that completed before it began (Raft paper, §8).";
      case INCONSISTENT_HISTORY ->
          "Each operation takes effect once, between its call and its response (Raft paper, §8).";
      case CORRUPT_VALUE -> "A key has only values that a client has written to it.";
      case REVISION_CONFLICT ->
          "Each change of the store gets one revision, which is higher than all earlier ones.";
      case MISSED_EVENT ->
          "A watch delivers all changes up to a revision before it moves past that revision.";
      case UNORDERED_EVENT ->
          "A watch moves only forward from its start, and delivers each change once.";
      case INCORRECT_EVENT -> "Each event of a watch describes a committed change of its keys.";
      case INCOMPLETE_EVENT ->
          "An event includes the previous state of its key, unless that has been compacted.";
      case EARLY_EXPIRY ->
          "Unless it is revoked, a lease lasts for its time to live after each renewal.";
      case LATE_EXPIRY ->
          "A lease ends when it is revoked or not renewed, and its keys are deleted with it.";
      case FAILED_RESTART ->
          "A node that has stopped recovers from its stable storage (Raft paper, §2).";
      case CRASH ->
          "A node keeps running when messages are lost, late or duplicated, and when others fail"
              + " (Raft paper, §2).";
      case LIVELOCK -> "Each request or timeout causes a bounded number of messages and timers.";
      case HANG -> "A node handles each input in bounded time.";
      case RESOURCE_EXHAUSTION -> "A node releases the resources that it no longer needs.";
      case NO_RECOVERY, FAILED_ADMIN_OPERATION ->
          "A cluster is available whenever a majority is running and connected (Raft paper, §2).";
      case UNANSWERED_REQUEST -> "This system declares that a running node answers every request.";
      case STUCK_REPLICA ->
          "A leader retries until all followers have stored and applied all entries (Raft paper,"
              + " §5.3).";
    };
  }

  /// Returns the operations that contradict each other, in the order in which they ended.
  private List<Operation> operations() {
    List<Operation> all =
        report.checkResults().stream()
            .filter(result -> result.violation().equals(Optional.of(violation)))
            .flatMap(Stories::proof)
            .filter(operation -> operation.callTime() <= violation.timeNanos())
            .sorted(Comparator.comparingLong(this::endNanos))
            .toList();
    return all.subList(Math.max(0, all.size() - MAX_OPERATIONS), all.size());
  }

  /// Of a list of lost writes, one and the read that lacks it are enough.
  private static Stream<Operation> proof(CheckResult result) {
    boolean isList =
        result instanceof CheckResult.Violated found
            && found.proven().kind() == Violation.Kind.LOST_WRITE;
    return result.operations().stream().limit(isList ? 2 : Long.MAX_VALUE);
  }

  private long endNanos(Operation operation) {
    return operation.returnTime() > violation.timeNanos()
        ? operation.callTime()
        : operation.returnTime();
  }

  /// Adds the last operation on the same key that failed although it had been appended.
  private void addFailedWrites(List<Operation> operations) {
    report.history().operations().reversed().stream()
        .filter(operation ->
            operation.outcome() instanceof Outcome.Failed
                && operation.key().equals(operations.getLast().key())
                && !operations.contains(operation))
        .filter(operation ->
            operation.returnTime() >= operations.getFirst().callTime()
                && operation.returnTime() <= violation.timeNanos())
        .limit(MAX_FAILED_OPERATIONS)
        .filter(operation -> attempts(operation).stream().anyMatch(slice::isAppended))
        .findFirst()
        .ifPresent(operation -> addOperation(operation, 1));
  }

  private List<Long> attempts(Operation operation) {
    return execution.requestsCompletedAt(originNanos + operation.returnTime());
  }

  /// @param rank 0 for the operation that proves the violation
  private void addOperation(Operation operation, int rank) {
    Optional<String> clause = clause(operation);
    String call =
        operation.input().isNil() || clause.isPresent()
            ? operation.function()
            : operation.function() + " " + operation.input().brief();
    String outcome =
        operation.returnTime() > violation.timeNanos()
            ? "is pending"
            : switch (operation.outcome()) {
              case Outcome.Ok(Value output) ->
                  output.isNil() && OperationEffects.isWrite(operation)
                      ? "succeeds"
                      : "returns " + output.brief();
              case Outcome.Failed _ -> "fails";
              case Outcome.Unknown _ -> "has an unknown outcome";
            };
    String text =
        "Client %d: %s, called at %s, %s."
            .formatted(
                operation.process(),
                call,
                Seconds.format(operation.callTime(), 3),
                clause.orElse(outcome));
    Story.Kind kind = rank == 0 ? Story.Kind.VIOLATION : Story.Kind.EVENT;
    Optional<Moment> reply = slice.operation(attempts(operation), rank);
    if (reply.isPresent()) {
      slice.add(reply.get(), 0);
      kinds.merge(reply.get(), kind, (old, _) -> rank == 0 ? kind : old);
      remarks.merge(reply.get(), " " + text, String::concat);
    } else {
      lines.add(new Line(0, endNanos(operation), 0, kind, text, null));
    }
  }

  /// Returns what the check says about an operation, which replaces its request and reply.
  private Optional<String> clause(Operation operation) {
    for (CheckResult result : report.checkResults()) {
      if (result instanceof CheckResult.Violated violated && violated.proven().equals(violation)) {
        return Optional.ofNullable(violated.clauses().get(operation));
      }
    }
    return Optional.empty();
  }

  /// Adds a violation that has ended a simulation.
  private void addBreach(Moment end) {
    Optional<ViolationException> breach =
        execution
            .breach()
            .map(Execution.Breach::violation)
            .filter(each -> each.property().equals(violation.property()));
    slice.explain(
        end,
        breach.map(ViolationException::nodes).orElse(List.of()),
        breach.map(ViolationException::indexes).orElse(List.of(end.after.log().lastIndex())),
        0);
    if (breach.isEmpty()) {
      // Nothing says what a crash or the adapter's own check depends on.
      slice.recent(end, end.node, moment -> moment.changesLog() || moment.changesRole(), 4, 2);
    }
    kinds.put(end, Story.Kind.VIOLATION);
    if (violation.kind() == Violation.Kind.CRASH) {
      remarks.put(end, " Then it crashes.");
    }
  }

  private void addEnd() {
    String text =
        violation.kind() == Violation.Kind.INVARIANT
            ? violation.title() + " is violated."
            : "Violation: %s.".formatted(violation.title());
    lines.add(new Line(0, violation.timeNanos(), 0, Story.Kind.VIOLATION, text, null));
  }

  /// Adds the cycle in which the cluster is stuck, and how each node got into its state.
  private void addCycle(long from) {
    addEnd();
    execution
        .lastActive()
        .filter(_ -> !execution.has(Feature.PROCESS))
        .ifPresent(last -> {
          Cycle cycle = Cycle.of(execution, originNanos + from, report.run().nodes());
          cycle
              .steps()
              .forEach((moment, alike) -> {
                slice.add(moment, 1);
                kinds.put(moment, Story.Kind.REPEATED);
                remarks.put(
                    moment,
                    " (%,d steps of this kind%s, on %s)"
                        .formatted(
                            alike.size(),
                            Cycle.isUnchanging(alike) ? " with the same term and indexes" : "",
                            Sentences.names(alike.stream().map(each -> each.node).toList())));
              });
          if (!cycle.notes().isEmpty()) {
            notes.add(
                "From %s on, %s."
                    .formatted(Seconds.format(from, 3), String.join("; ", cycle.notes())));
          }
          execution
              .until(last)
              .filter(moment -> moment.nanos < originNanos + from)
              .findFirst()
              .ifPresent(slice::lastProgress);
        });
  }

  private void addOutcomes(Map<Integer, String> errors, long from, long end) {
    Map<String, Long> counts =
        report.history().operations().stream()
            .filter(operation -> operation.returnTime() >= from && operation.returnTime() <= end)
            .collect(
                Collectors.groupingBy(
                    operation ->
                        operation.function()
                            + (operation.isOk()
                                ? " succeeded"
                                : ": "
                                    + errors.getOrDefault(operation.index(), "no error message")),
                    TreeMap::new,
                    Collectors.counting()));
    notes.add(
        "Client operations from %s on: %s."
            .formatted(
                Seconds.format(from, 3),
                counts.isEmpty()
                    ? "none completed"
                    : counts.entrySet().stream()
                        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                        .limit(MAX_ERRORS)
                        .map(count -> "%,d x %s".formatted(count.getValue(), count.getKey()))
                        .collect(Collectors.joining("; "))));
  }

  private void addMoments() {
    boolean showsWrites = slice.ranks().keySet().stream().anyMatch(Moment::isCrash);
    slice
        .ranks()
        .forEach((moment, rank) -> {
          long nanos = moment.nanos - originNanos;
          String text =
              moment.isCrash()
                  ? describeCrash(moment)
                  : kinds.containsKey(moment)
                      ? Sentences.full(moment, slice, showsWrites)
                      : Sentences.brief(moment, slice, showsWrites);
          Story.Kind kind =
              kinds.getOrDefault(moment, moment.isCrash() ? Story.Kind.FAULT : Story.Kind.EVENT);
          lines.add(
              new Line(
                  kinds.containsKey(moment)
                      ? Math.min(rank, kind == Story.Kind.REPEATED ? 1 : -1)
                      : rank,
                  nanos,
                  moment.node,
                  kind,
                  text + remarks.getOrDefault(moment, ""),
                  moment));
        });
  }

  private String describeCrash(Moment crash) {
    if (execution.has(Feature.UNORDERED) && !execution.has(Feature.PROCESS)) {
      return "n%d has been down; its last events may be missing.".formatted(crash.node);
    }
    String node = NodeId.numbered(crash.node).name();
    String cause =
        crash.isPanic
            ? node + " crashes"
            : FaultSentences.crash(events.faults(), node, crash.nanos - originNanos);
    return crash.writes.isEmpty()
        ? cause + "."
        : "%s; its writes since %s are not synced."
            .formatted(cause, Seconds.format(crash.writes.getFirst().nanos - originNanos, 3));
  }

  /// Adds the faults that were active during the steps, or shortly before them.
  private void addFaults() {
    List<Line> core = lines.stream().filter(line -> line.rank() <= 2).toList();
    long from = core.stream().mapToLong(Line::nanos).min().orElseThrow();
    long end = core.stream().mapToLong(Line::nanos).max().orElseThrow();
    boolean hasEvents = execution.lastActive().isPresent() && !execution.has(Feature.PROCESS);
    if (!hasEvents || execution.has(Feature.UNORDERED)) {
      addTriggeredCrashes(from, end);
    }
    boolean isOnlyFault =
        events.faults().stream().filter(fault -> fault.overlaps(0, end)).count() == 1;
    for (FaultSentences.Sentence sentence :
        FaultSentences.of(events.faults(), report.run().nodes(), execution.newNodes)) {
      RecordedFault fault = sentence.fault();
      long faultEnd =
          fault.has(FaultEffect.INSTANTANEOUS) ? fault.startNanos() : fault.healedNanos();
      boolean isActive =
          core.stream()
              .anyMatch(line -> fault.startNanos() <= line.nanos() && line.nanos() <= faultEnd);
      boolean isRecent =
          faultEnd >= from - (fault.has(FaultEffect.INSTANTANEOUS) ? 0 : AFTERMATH_NANOS);
      // The nodes' own events show their crashes and restarts, unless they are not in the slice.
      boolean isShown = FaultSentences.stopsProcess(fault) && showsCrashOrStart(sentence.nanos());
      if (sentence.nanos() <= end && !isShown && (isRecent || isOnlyFault || !hasEvents)) {
        int rank = isOnlyFault ? -1 : isActive ? 2 : isRecent ? 4 : MAX_RANK;
        lines.add(
            new Line(
                rank
                    + (sentence.isHealing()
                            && !fault.has(FaultEffect.STOPS_PROCESS, FaultEffect.PAUSES_PROCESS)
                        ? 1
                        : 0),
                sentence.nanos(),
                0,
                Story.Kind.FAULT,
                events.hasLeftFilesIntact(fault)
                    ? sentence.withoutDamage()
                    : sentence.withExtent(end),
                null));
      }
    }
  }

  /// Adds the crashes that a proxy triggered, whose times the nodes can't report.
  private boolean showsCrashOrStart(long nanos) {
    return execution.lastActive().isPresent()
        && lines.stream()
            .anyMatch(line ->
                line.moment() != null
                    && line.rank() <= MAX_RANK
                    && line.nanos() == nanos
                    && (line.moment().isCrash() || line.moment().isStart()));
  }

  private void addTriggeredCrashes(long from, long end) {
    for (Timed<Entry.TriggerFired> fired : events.all(Entry.TriggerFired.class)) {
      long nanos = fired.nanos();
      if (nanos <= end && !(execution.has(Feature.PROCESS) && showsCrashOrStart(nanos))) {
        String text =
            FaultSentences.crash(events.faults(), fired.entry().node(), nanos)
                + (execution.has(Feature.PROCESS) ? " and restarts." : " after sending a message.");
        lines.add(
            new Line(
                nanos >= from - AFTERMATH_NANOS ? 2 : MAX_RANK,
                nanos,
                0,
                Story.Kind.FAULT,
                text,
                null));
      }
    }
  }

  /// Adds the leaders that were observed by polling, from the one before the first step on.
  private void addLeaders() {
    long from =
        lines.stream().filter(line -> line.rank() <= 0).mapToLong(Line::nanos).min().orElseThrow();
    List<RunReport.LeaderTerm> terms =
        report.leaderTerms().stream()
            .filter(term -> term.interval().fromNanos() <= violation.timeNanos())
            .toList();
    Set<String> seen = new HashSet<>();
    for (int i = 0; i < terms.size(); i++) {
      RunReport.LeaderTerm term = terms.get(i);
      boolean isCurrent = i + 2 >= terms.size() || terms.get(i + 1).interval().fromNanos() >= from;
      String text = "%s is seen to lead term %d.".formatted(term.node(), term.term());
      if (seen.add(text)) {
        lines.add(
            new Line(
                isCurrent ? 2 : MAX_RANK,
                term.interval().fromNanos(),
                report.nodes().stream().map(RunReport.Node::name).toList().indexOf(term.node()) + 1,
                Story.Kind.EVENT,
                text,
                null));
      }
    }
  }
}
