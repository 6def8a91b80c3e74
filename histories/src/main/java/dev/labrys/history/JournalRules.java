package dev.labrys.history;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Checks that a journal is well-formed: time never goes backwards, a process has at most one
/// pending operation and completes only operations that it invoked, and only active faults are
/// healed.
///
/// Use this class when consuming events one at a time. [HistoryBuilder] and
/// [dev.labrys.history.io.Recorder] already apply these rules. This class is not thread-safe.
public final class JournalRules {
  private final String source;
  private final Map<Integer, ProcessState> states = new HashMap<>();
  private final Map<Long, Long> activeFaultLines = new HashMap<>();
  private long lastTime = Long.MIN_VALUE;
  private long lastLine;

  /// The pending or most recent operation of one process.
  static final class ProcessState {
    Event.@Nullable Invoked open;
    int index;
    int callPosition;
    long callLine;
    long returnLine;
  }

  /// Creates a validator for a new journal.
  ///
  /// @param source the name of the file or stream, used in error messages
  public JournalRules(String source) {
    this.source = source;
  }

  /// Checks the next event, which was read from the given line of the source.
  ///
  /// @throws IllFormedHistoryException if the event contradicts earlier events; the message names
  ///   the conflicting lines
  public void admit(Event event, long line) {
    switch (event) {
      case Event.Invoked invoked -> checkInvocation(invoked, line);
      case Event.Completed completed -> checkCompletion(completed, line).open = null;
      case Event.FaultStarted started -> checkFault(started, line);
      case Event.FaultHealed healed -> checkHeal(healed, line);
      case Event.Note note -> checkTime(note, line);
    }
  }

  ProcessState checkInvocation(Event.Invoked invoked, long line) {
    checkTime(invoked, line);
    ProcessState state = states.computeIfAbsent(invoked.process(), process -> new ProcessState());
    Event.Invoked earlier = state.open;
    if (earlier != null) {
      throw new IllFormedHistoryException(
          "%s: process %d invokes %s while its %s at %s is still open"
              .formatted(
                  location(line),
                  invoked.process(),
                  invoked.function(),
                  earlier.function(),
                  location(state.callLine)));
    }
    state.open = invoked;
    state.callLine = line;
    return state;
  }

  /// Checks a completion and returns the state of its process. The caller must clear the pending
  /// operation.
  ProcessState checkCompletion(Event.Completed completed, long line) {
    checkTime(completed, line);
    ProcessState state = states.get(completed.process());
    if (state == null) {
      throw new IllFormedHistoryException(
          "%s: process %d completes an operation, but it never invoked one"
              .formatted(location(line), completed.process()));
    }
    if (state.open == null) {
      throw new IllFormedHistoryException(
          "%s: process %d completes an operation, but its last one was completed at %s"
              .formatted(location(line), completed.process(), location(state.returnLine)));
    }
    state.returnLine = line;
    return state;
  }

  void checkFault(Event.FaultStarted started, long line) {
    checkTime(started, line);
    Long earlier = activeFaultLines.putIfAbsent(started.id(), line);
    if (earlier != null) {
      throw new IllFormedHistoryException(
          "%s: fault %d starts, but the fault with the same id at %s is still active"
              .formatted(location(line), started.id(), location(earlier)));
    }
  }

  void checkHeal(Event.FaultHealed healed, long line) {
    checkTime(healed, line);
    if (activeFaultLines.remove(healed.id()) == null) {
      throw new IllFormedHistoryException(
          "%s: heals fault %d, which is not active".formatted(location(line), healed.id()));
    }
  }

  void checkTime(Event event, long line) {
    if (event.time() < lastTime) {
      throw new IllFormedHistoryException(
          "%s: time runs backwards, %d ns after %d ns at %s"
              .formatted(location(line), event.time(), lastTime, location(lastLine)));
    }
    lastTime = event.time();
    lastLine = line;
  }

  /// Returns the states of all processes, in no particular order.
  Collection<ProcessState> states() {
    return states.values();
  }

  String location(long line) {
    return source.isEmpty() ? "event " + line : source + ":" + line;
  }
}
