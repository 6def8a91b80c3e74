package dev.labrys.history.io;

import dev.labrys.history.Event;
import java.util.HashMap;
import java.util.Map;

/// Tracks the pending invocation of each process, for formats that repeat it in the completion.
final class OpenCalls {
  private final Map<Integer, Event.Invoked> calls = new HashMap<>();

  void open(Event.Invoked invocation) {
    calls.put(invocation.process(), invocation);
  }

  /// Removes and returns the pending invocation of `process`.
  ///
  /// @throws IllegalArgumentException if there is none
  Event.Invoked close(int process) {
    Event.Invoked call = calls.remove(process);
    if (call == null) {
      throw new IllegalArgumentException(
          "process %d completes an operation it has not invoked".formatted(process));
    }
    return call;
  }
}
