package dev.labrys.cluster.keyvalue;

import dev.labrys.history.PublicApi;
import dev.labrys.history.record.FailureReason;
import java.io.IOException;

/// Thrown when a [KeyValueStore] operation definitely did not and will not take effect. The message
/// is a short reason.
@PublicApi
public class NotDoneException extends IOException {
  private static final long serialVersionUID = 1L;

  private final FailureReason reason;

  public NotDoneException(String message) {
    this(message, FailureReason.UNSPECIFIED);
  }

  public NotDoneException(String message, FailureReason reason) {
    super(message);
    this.reason = reason;
  }

  /// Creates an exception for a read that failed with `cause`.
  NotDoneException(String message, IOException cause) {
    super(message, cause);
    this.reason =
        cause instanceof NotDoneException known ? known.reason : FailureReason.UNSPECIFIED;
  }

  public FailureReason reason() {
    return reason;
  }
}
