package dev.labrys.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/// Pairs journal events into operations without keeping them, and rejects ill-formed journals (see
/// [JournalRules]).
///
/// This class is not thread-safe.
public final class OperationPairer {
  private final JournalRules rules;
  private final Consumer<Operation> consumer;
  private final List<Event> annotations = new ArrayList<>();
  private int invocations;
  private int position;

  /// @param source the name of the file or stream, used in error messages
  /// @param consumer receives each operation when it completes
  public OperationPairer(String source, Consumer<Operation> consumer) {
    this.rules = new JournalRules(source);
    this.consumer = consumer;
  }

  /// Adds the next event, which was read from the given line of the source.
  ///
  /// @throws IllFormedHistoryException if the event contradicts earlier events
  public void add(Event event, long line) {
    if (position == Operation.NEVER - 1) {
      throw new IllFormedHistoryException(rules.location(line) + ": more than 2^31 events");
    }
    switch (event) {
      case Event.Invoked invoked -> invoke(rules.checkInvocation(invoked, line));
      case Event.Completed completed -> complete(completed, rules.checkCompletion(completed, line));
      case Event.FaultStarted started -> {
        rules.checkFault(started, line);
        annotations.add(started);
      }
      case Event.FaultHealed healed -> {
        rules.checkHeal(healed, line);
        annotations.add(healed);
      }
      case Event.Note note -> {
        rules.checkTime(note, line);
        annotations.add(note);
      }
    }
    position++;
  }

  private void invoke(JournalRules.ProcessState state) {
    state.index = invocations++;
    state.callPosition = position;
  }

  private void complete(Event.Completed completed, JournalRules.ProcessState state) {
    consumer.accept(operation(state, completed.outcome(), completed.time(), position));
    state.open = null;
  }

  private static Operation operation(
      JournalRules.ProcessState state, Outcome outcome, long time, int position) {
    Event.Invoked invocation = Objects.requireNonNull(state.open);
    return new Operation(
        state.index,
        invocation.process(),
        invocation.function(),
        invocation.key(),
        invocation.input(),
        outcome,
        invocation.time(),
        time,
        state.callPosition,
        position);
  }

  /// Returns the operations without a completion in call order, with unknown outcomes.
  public List<Operation> pending() {
    return rules.states().stream()
        .filter(state -> state.open != null)
        .map(state -> operation(state, Outcome.unknown(), Operation.NEVER_TIME, Operation.NEVER))
        .sorted(Comparator.comparingInt(Operation::index))
        .toList();
  }

  /// Returns the faults and notes so far.
  public List<Event> annotations() {
    return List.copyOf(annotations);
  }

  int invocations() {
    return invocations;
  }

  int events() {
    return position;
  }
}
