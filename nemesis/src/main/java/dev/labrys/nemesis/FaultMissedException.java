package dev.labrys.nemesis;

import java.io.Serial;

/// Thrown when a fault can't be injected because no node matches its target.
final class FaultMissedException extends Exception {
  @Serial private static final long serialVersionUID = 1;

  FaultMissedException(String reason) {
    super(reason);
  }
}
