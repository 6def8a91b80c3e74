package dev.labrys.simulator.api;

import java.io.IOException;

/// Thrown if a system that runs as processes can't run in the simulator.
public final class NotSimulatedException extends IOException {
  private static final long serialVersionUID = 1L;

  public NotSimulatedException(String system, Exception cause) {
    super(
        "%s can't be simulated; test it with --deploy processes, or replace the unsupported part (docs/how-to/java-servers.md or binaries.md). The reason: %s"
            .formatted(system, cause.getMessage()),
        cause);
  }
}
