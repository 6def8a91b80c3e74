package dev.labrys.checker.run.raft;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.excuse.ContinuationPastViolation;
import dev.labrys.checker.run.excuse.FailureExcuses;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.node.AdapterException;
import dev.labrys.history.record.node.Envelope;
import dev.labrys.history.record.node.Observer;
import dev.labrys.history.record.node.ViolationException;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Runs the [RaftInvariantChecker] on the events of a run, up to the first violation. It can
/// consume them as they happen, or from the record. Not thread-safe.
///
/// If a fault [excuses][FailureExcuses] that violation, it is reported as excused. Later events are
/// not checked either way, because what the invariants know about the nodes no longer holds. The
/// exception is a violation with a [ContinuationPastViolation].
public final class RaftCheck implements Observer {
  /// Matches the first function on a further line of an adapter's evidence, as in a deadlock.
  private static final Pattern FRAME = Pattern.compile("\t[^\t]*? (\\S+) \\(\\S+:\\d+\\)");

  private final RunEvents events;
  private final RaftInvariantChecker invariants;
  private final Predicate<CheckResult> stopsRun;

  /// For each node, the code that causes its current outputs.
  private final String[] sources;

  private final List<CheckResult> results = new ArrayList<>();
  private final Set<String> violated = new HashSet<>();
  private final boolean isOrdered;
  private boolean isOver;

  /// @param stopsRun whether to rethrow a violation that is not excused, or an adapter's mistake
  public RaftCheck(RunEvents events, Set<Feature> features, Predicate<CheckResult> stopsRun) {
    List<String> nodes = events.setup().nodes();
    this.events = events;
    this.invariants =
        new RaftInvariantChecker(
            features,
            IntStream.rangeClosed(1, nodes.size()).boxed().toList(),
            nodes,
            Waivers.of(events));
    this.stopsRun = stopsRun;
    this.isOrdered = !features.contains(Feature.UNORDERED);
    this.sources = Collections.nCopies(nodes.size() + 1, "").toArray(String[]::new);
  }

  /// Returns whether the events have a global order. Statuses are then derived from them.
  public boolean isOrdered() {
    return isOrdered;
  }

  /// Returns the violations, or why checking has stopped; empty if all invariants have held.
  public List<CheckResult> checkResults() {
    return List.copyOf(results);
  }

  /// Returns sentences for the report that list the invariants that were checked, and the events
  /// that the others need.
  public List<String> describeCoverage() {
    return invariants.describeCoverage();
  }

  /// Returns the invariants whose events have all occurred.
  public Set<Invariant> checked() {
    return invariants.checked();
  }

  @Override
  public void input(long nanos, int node, Input input) {
    sources[node] = "";
    check(nanos, "", all -> all.input(nanos, node, input));
  }

  @Override
  public void received(long nanos, Envelope envelope) {
    check(nanos, "", all -> all.received(nanos, envelope));
  }

  @Override
  public void output(long nanos, int node, Output output) {
    check(nanos, sources[node], all -> all.output(nanos, node, output));
    if (output instanceof Output.Source(String location)) {
      sources[node] = location;
    } else if (output instanceof Output.Send) {
      sources[node] = "";
    }
  }

  @Override
  public void stepped(long nanos, int node) {
    check(nanos, sources[node], all -> all.stepped(nanos, node));
  }

  @Override
  public void crashed(long nanos, int node) {
    check(nanos, "", all -> all.crashed(nanos, node));
  }

  /// Passes an event to the invariants.
  ///
  /// @param nanos its time on the clock of the [Entry.Origin]
  void check(long nanos, String source, Consumer<RaftInvariantChecker> event) {
    if (isOver) {
      return;
    }
    try {
      event.accept(invariants);
    } catch (ViolationException e) {
      if (violated.add(e.property())) {
        CheckResult result = judge(e, nanos - events.origin().monotonicNanos(), source);
        results.add(result);
        if (ContinuationPastViolation.isUnconditional(e.property())) {
          return;
        }
        isOver =
            result.status() != Status.INVALID
                || !ContinuationPastViolation.isPossible(e.property());
        if (result.status() == Status.INVALID && stopsRun.test(result)) {
          throw e;
        }
      }
    } catch (AdapterException e) {
      isOver = true;
      CheckResult result =
          new CheckResult.StatusOnly(
              "invariant",
              Status.INCONCLUSIVE,
              "adapter failed",
              "the nodes' events could not be checked: " + e.getMessage());
      results.add(result);
      if (stopsRun.test(result)) {
        throw e;
      }
    }
  }

  private CheckResult judge(ViolationException e, long nanos, String source) {
    List<String> nodes =
        e.nodes().stream().map(node -> events.setup().nodes().get(node - 1)).toList();
    Violation violation =
        new Violation(
            e.property(),
            Violation.Kind.INVARIANT,
            nodes,
            nanos,
            e.evidence().replace('\t', '\n') + (source.isEmpty() ? "" : "; sent by " + source),
            FRAME
                .matcher(e.evidence())
                .results()
                .map(frame -> frame.group(1))
                .limit(2)
                .collect(Collectors.joining(", ")));
    FailureExcuses excuses = new FailureExcuses(events);
    Optional<RecordedFault> excuse =
        Invariant.titled(e.property()).equals(Optional.of(Invariant.STATE_MACHINE_SAFETY))
            ? excuses.forDivergence(nodes, nanos)
            : excuses.forViolation(nodes.getFirst(), nanos);
    return excuse
        .map(fault ->
            FailureExcuses.result(
                fault,
                violation.describe()
                    + (ContinuationPastViolation.isUnconditional(e.property())
                        ? "; it was not checked after that"
                        : "; no invariants were checked after that")))
        .orElseGet(() -> new CheckResult.Violated("invariant", violation));
  }
}
