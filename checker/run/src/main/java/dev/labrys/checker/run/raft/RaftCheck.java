package dev.labrys.checker.run.raft;

import dev.labrys.checker.Status;
import dev.labrys.checker.finding.Finding;
import dev.labrys.checker.finding.Violation;
import dev.labrys.checker.run.excuse.Excuses;
import dev.labrys.record.RunEvents;
import dev.labrys.record.node.AdapterException;
import dev.labrys.record.node.Envelope;
import dev.labrys.record.node.Feature;
import dev.labrys.record.node.Input;
import dev.labrys.record.node.Observer;
import dev.labrys.record.node.Output;
import dev.labrys.record.node.ViolationException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Checks the [Invariants] on the events of a run, up to the first violation. It can consume them
/// as they happen, or from the record. Not thread-safe.
///
/// If a fault [excuses][Excuses] that violation, it is reported as excused. Later events are not
/// checked either way, because what the invariants know about the nodes no longer holds.
public final class RaftCheck implements Observer {
  private final RunEvents events;
  private final Invariants invariants;
  private final boolean stopsRun;

  /// For each node, the code that causes its current outputs.
  private final String[] sources;

  private @Nullable Finding finding;

  /// @param stopsRun whether to rethrow a violation that is not excused, or an adapter's mistake
  public RaftCheck(RunEvents events, Set<Feature> features, boolean stopsRun) {
    List<String> nodes = events.setup().nodes();
    this.events = events;
    this.invariants =
        new Invariants(features, IntStream.rangeClosed(1, nodes.size()).boxed().toList(), nodes);
    this.stopsRun = stopsRun;
    this.sources = Collections.nCopies(nodes.size() + 1, "").toArray(String[]::new);
  }

  /// Returns the violation, or why checking has stopped; empty if all invariants have held.
  public Optional<Finding> finding() {
    return Optional.ofNullable(finding);
  }

  /// Returns sentences for the report that list the invariants that were checked, and the events
  /// that the others need.
  public List<String> describeCoverage() {
    return invariants.describeCoverage();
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
  void check(long nanos, String source, Consumer<Invariants> event) {
    if (finding != null) {
      return;
    }
    try {
      event.accept(invariants);
    } catch (ViolationException e) {
      finding = judge(e, nanos - events.origin().monotonicNanos(), source);
      if (stopsRun && finding.status() == Status.INVALID) {
        throw e;
      }
    } catch (AdapterException e) {
      finding =
          new Finding.StatusOnly(
              "invariant",
              Status.INCONCLUSIVE,
              "adapter failed",
              "the nodes' events could not be checked: " + e.getMessage());
      if (stopsRun) {
        throw e;
      }
    }
  }

  private Finding judge(ViolationException e, long nanos, String source) {
    List<String> nodes =
        e.nodes().stream().map(node -> events.setup().nodes().get(node - 1)).toList();
    Violation violation =
        new Violation(
            e.property(),
            Violation.Kind.INVARIANT,
            nodes,
            nanos,
            source.isEmpty() ? e.evidence() : e.evidence() + "; sent by " + source);
    return new Excuses(events)
        .forViolation(nodes.getFirst(), nanos)
        .map(fault ->
            Excuses.finding(
                fault, violation.describe() + "; no invariants were checked after that"))
        .orElseGet(() -> new Finding.Violated("invariant", violation));
  }
}
