package dev.labrys.history.io;

import dev.labrys.history.Event;

/// Specifies how to handle a torn last line in a `jsonl` file whose writer was killed.
public enum TornTailPolicy {
  /// Reports the torn line as a syntax error.
  STRICT,

  /// Drops the torn line and appends a note to the history. Only the last line may be torn.
  RECOVER;

  static final String SOURCE = "labrys";
  static final String LABEL = "torn-tail";

  /// Returns whether `event` is the note that stands for a dropped line.
  public static boolean isTorn(Event event) {
    return event instanceof Event.Note note
        && note.source().equals(SOURCE)
        && note.label().equals(LABEL);
  }
}
