package dev.labrys.history.record;

import java.nio.file.Path;

/// The files that store a [RunRecord].
///
/// The events of nodes outnumber everything else by far, so they have a compressed file of their
/// own.
///
/// @param history the operations and entries, as a history that any tool can read
/// @param nodeEvents the events of nodes; it does not exist if they report none
public record RunFiles(Path history, Path nodeEvents) {
  /// Returns the files of the record in `folder`.
  public static RunFiles in(Path folder) {
    return new RunFiles(folder.resolve("history.jsonl"), folder.resolve("events.gz"));
  }
}
