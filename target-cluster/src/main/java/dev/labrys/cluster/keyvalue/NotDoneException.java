package dev.labrys.cluster.keyvalue;

import java.io.IOException;

/// Thrown when a [KeyValueStore] operation definitely did not and will not take effect. The message
/// is a short reason.
public class NotDoneException extends IOException {
  private static final long serialVersionUID = 1L;

  public NotDoneException(String message) {
    super(message);
  }

  /// Creates an exception for a read that failed with `cause`.
  NotDoneException(String message, IOException cause) {
    super(message, cause);
  }
}
