package dev.labrys.history;

import java.util.List;
import java.util.stream.Stream;

/// What a history of transactions does not record, as Elle allows. Its reader makes up what is
/// missing and adds a note, so that no check relies on that.
public enum OmittedHistoryField {
  PROCESSES("the history names no processes"),
  INVOCATIONS("the history has no invocations"),
  ORDER("the times of the history are out of order, and it has no indexes");

  /// The source of the notes. The label of each is the name of its constant.
  public static final String SOURCE = "omission";

  private final String reason;

  OmittedHistoryField(String reason) {
    this.reason = reason;
  }

  /// Returns the omissions that the annotations of a history note.
  public static List<OmittedHistoryField> in(List<Event> annotations) {
    return Stream.of(values())
        .filter(omission -> annotations.stream().anyMatch(omission::isNotedBy))
        .toList();
  }

  private boolean isNotedBy(Event event) {
    return event instanceof Event.Note note
        && note.source().equals(SOURCE)
        && note.label().equals(name());
  }

  /// Returns a clause that says what is missing.
  public String reason() {
    return reason;
  }
}
