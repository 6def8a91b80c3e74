package dev.labrys.harness.explain.story;

import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import dev.labrys.simulator.ReplicaState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides which of an adapter's estimates a story may use. An adapter that misreads a field once
/// can't be trusted with it at all, so one contradiction with what the nodes send or apply drops
/// that field from the whole run.
final class AdapterEstimateFilter implements Observer {
  private final Map<Integer, ReplicaState> nodes = new HashMap<>();
  private boolean exist;
  private Optional<Fact> logConflict = Optional.empty();
  private Optional<Fact> commitConflict = Optional.empty();

  @Override
  public void input(long nanos, int node, Input input) {
    if (input instanceof Input.Start) {
      nodes.remove(node);
    }
  }

  @Override
  public void output(long nanos, int node, Output output) {
    ReplicaState state = nodes.getOrDefault(node, ReplicaState.INITIAL);
    switch (output) {
      case Output.Estimate(Event event) -> {
        exist |= event instanceof Event.State;
        nodes.put(node, state.after(event));
        if (event instanceof Event.State next
            && commitConflict.isEmpty()
            && next.commitIndex() != state.commitIndex()
            && next.commitIndex() < state.applied()) {
          commitConflict =
              Optional.of(
                  new Fact.BadCommitEstimate(nanos, node, next.commitIndex(), state.applied()));
        }
      }
      case Event.Apply apply -> nodes.put(node, state.after(apply));
      case Output.Send(_, _, Summary message)
          when logConflict.isEmpty() && contradicts(message, state) ->
          logConflict = Optional.of(new Fact.BadLogEstimate(nanos, node, message));
      default -> {}
    }
  }

  private static boolean contradicts(Summary message, ReplicaState sender) {
    // A slow goroutine may send a message of an earlier term or role.
    if (sender.state() == null || message.term() != sender.term() || message.index() <= 0) {
      return false;
    }
    long term = sender.log().termAt(message.index());
    return switch (message.kind()) {
      case VOTE_REQUEST ->
          sender.role() == Event.Role.CANDIDATE
              && (message.index() != sender.log().lastIndex() || term != message.logTerm());
      case APPEND_REQUEST -> term != 0 && term != message.logTerm();
      case APPEND_RESPONSE -> message.index() > sender.log().lastIndex();
      default -> false;
    };
  }

  /// Returns whether the states of the nodes are estimated.
  boolean exist() {
    return exist;
  }

  boolean includeLogs() {
    return exist && logConflict.isEmpty();
  }

  /// Returns the part of an estimate that nothing has contradicted.
  Optional<Event> credible(Event event) {
    if (event instanceof Event.State(long term, int vote, Event.Role role, long commit)) {
      return Optional.of(
          new Event.State(
              term, vote, role, commitConflict.isEmpty() ? commit : Event.State.UNKNOWN_COMMIT));
    }
    return includeLogs() ? Optional.of(event) : Optional.empty();
  }

  List<Fact> notes() {
    return !exist
        ? List.of()
        : Stream.of(Optional.<Fact>of(Fact.Caveat.ESTIMATED), logConflict, commitConflict)
            .flatMap(Optional::stream)
            .toList();
  }
}
