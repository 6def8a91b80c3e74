package dev.labrys.harness.engine.spec;

import java.io.IOException;

/// Thrown when a run folder, which may come from an untrusted source, is incomplete or corrupt.
public final class MalformedRunException extends IOException {
  private static final long serialVersionUID = 1L;

  /// @param message the location and the reason
  public MalformedRunException(String message) {
    super(message);
  }

  public MalformedRunException(String message, Throwable cause) {
    super(message, cause);
  }
}
