package dev.labrys.cli.history;

import dev.labrys.history.Event;
import dev.labrys.history.Value;
import java.util.Collection;
import java.util.Optional;

/// Metadata that Labrys stores in a history, as notes with the source `labrys`.
final class LabrysNotes {
  private static final String SOURCE = "labrys";
  private static final String MODEL = "model";
  private static final String ORIGIN = "origin";

  private LabrysNotes() {}

  /// Returns a note that names the model of a history.
  static Event.Note model(String name) {
    return new Event.Note(SOURCE, MODEL, Value.of(name), 0, Value.MapOf.empty());
  }

  /// Returns a note on the origin of a history, with its verdict if known.
  static Event.Note origin(Value.MapOf details) {
    return new Event.Note(SOURCE, ORIGIN, details, 0, Value.MapOf.empty());
  }

  /// Returns the model named by these annotations, if any.
  static Optional<String> findModel(Collection<Event> annotations) {
    for (Event event : annotations) {
      if (hasLabel(event, MODEL)
          && event instanceof Event.Note note
          && note.value() instanceof Value.Text(String name)) {
        return Optional.of(name);
      }
    }
    return Optional.empty();
  }

  private static boolean hasLabel(Event event, String label) {
    return event instanceof Event.Note note
        && note.source().equals(SOURCE)
        && note.label().equals(label);
  }
}
