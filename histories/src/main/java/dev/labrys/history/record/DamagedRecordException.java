package dev.labrys.history.record;

import java.io.IOException;

/// Thrown if the record of a run is malformed, or lacks a part that was written. Such a run has no
/// verdict.
public final class DamagedRecordException extends IOException {
  private static final long serialVersionUID = 1;

  /// @param place the file, with a line number if it is known
  public DamagedRecordException(Object place, String problem) {
    super(
        "%s: the record is damaged, or from another version of Labrys: %s"
            .formatted(place, problem));
  }
}
