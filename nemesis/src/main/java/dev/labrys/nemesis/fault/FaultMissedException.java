package dev.labrys.nemesis.fault;

import java.io.Serial;

/// Thrown when a fault can't be injected because no node matches its target.
public final class FaultMissedException extends Exception {
  @Serial private static final long serialVersionUID = 1;

  public FaultMissedException(String reason) {
    super(reason);
  }
}
