package dev.labrys.checker.run.liveness;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.NodePeriod;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Timed;
import dev.labrys.history.record.Tolerance;
import dev.labrys.sdk.node.Feature;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Checks that faulty links do not depose a leader that keeps a healthy majority. This needs to
/// know how each election began, which only the messages of simulated nodes show.
final class LeaderStabilityCheck {
  private final RunEvents events;
  private final ClusterHealth health;

  LeaderStabilityCheck(RunEvents events, ClusterHealth health) {
    this.events = events;
    this.health = health;
  }

  /// Returns the first violation, or a result that says why the check was not possible. It is empty
  /// if no leader was deposed, or the rule does not apply.
  Optional<CheckResult> check(List<HealthyWindow> windows) {
    List<HealthyWindow> applicable =
        windows.stream().filter(this::followsCalmAndHasOnlyLinkFaults).toList();
    if (applicable.isEmpty() || !events.setup().promises(Tolerance.PARTIAL_PARTITIONS)) {
      return Optional.empty();
    }
    if (!events
        .entries(Entry.FeatureReported.class)
        .contains(new Entry.FeatureReported(Feature.MESSAGES))) {
      return Optional.of(
          CheckResult.StatusOnly.unchecked(
              LivenessCheck.CHECKER,
              "whether a node with a faulty link deposed a healthy leader is checked only in"
                  + " simulation, if nodes describe their messages"));
    }
    return applicable.stream().flatMap(window -> check(window).stream()).findFirst();
  }

  /// Returns the time from which a leader must have been in office, to count as settled in
  /// `window`.
  private long calmFromNanos(HealthyWindow window) {
    return window.fromNanos() - ObligationLedger.STABLE_ELECTIONS * events.setup().electionNanos();
  }

  private List<RecordedFault> faults(HealthyWindow window) {
    return events.faults().stream()
        .filter(fault -> fault.overlaps(calmFromNanos(window), window.toNanos() - 1))
        .toList();
  }

  private boolean followsCalmAndHasOnlyLinkFaults(HealthyWindow window) {
    long calmNanos = calmFromNanos(window);
    return !window.isWhole()
        && faults(window).stream()
            .allMatch(fault ->
                !fault.fault().links().isEmpty() && fault.startNanos() == window.fromNanos())
        && !health.windows(calmNanos, window.fromNanos(), window.fromNanos() - calmNanos).isEmpty();
  }

  private Optional<CheckResult> check(HealthyWindow window) {
    for (NodePeriod leader : events.leaderships()) {
      if (leader.interval().fromNanos() <= calmFromNanos(window)
          && leader.interval().toNanos() > window.fromNanos()
          && window.leaders().contains(leader.node())) {
        Optional<NodePeriod> successor =
            events.leaderships().stream()
                .filter(next ->
                    next.term() > leader.term() && next.interval().fromNanos() < window.toNanos())
                .min(Comparator.comparingLong(NodePeriod::term));
        Optional<String> disruptor = disruptor(leader, faults(window));
        if (successor.isPresent() && disruptor.isPresent()) {
          return Optional.of(violation(leader, disruptor.get(), successor.get(), window));
        }
      }
    }
    return Optional.empty();
  }

  /// Returns a node that lost its link to a leader, and forced an election on the others. One that
  /// has won a pre-vote is no disruptor: a majority had not heard from the leader either.
  private Optional<String> disruptor(NodePeriod leader, List<RecordedFault> faults) {
    return events.all(Entry.ElectionForced.class).stream()
        .filter(election ->
            election.entry().term() > leader.term()
                && election.nanos() <= leader.interval().toNanos())
        .map(election -> election.entry().node())
        .findFirst()
        .filter(node ->
            faults.stream()
                .anyMatch(fault -> fault.fault().links().contains(leader.node() + ">" + node)));
  }

  private static CheckResult violation(
      NodePeriod leader, String disruptor, NodePeriod successor, HealthyWindow window) {
    long nanos = successor.interval().fromNanos();
    String evidence =
        "%s lost its link to the leader %s, and deposed it without a pre-vote, although %2$s had healthy links to a majority; %s was elected in term %d at %s"
            .formatted(
                disruptor, leader.node(), successor.node(), successor.term(), Timed.seconds(nanos));
    return new CheckResult.Violated(
        LivenessCheck.CHECKER,
        new Violation(
                "leadership",
                Violation.Kind.UNSTABLE_LEADERSHIP,
                List.of(leader.node(), disruptor),
                nanos,
                evidence)
            .since(window.fromNanos()));
  }
}
