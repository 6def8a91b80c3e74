package dev.labrys.history.record;

import java.util.OptionalInt;
import java.util.Set;

/// An exit of a node that was not requested.
///
/// @param code the exit code, or 128 plus the signal number; empty if the node was restarted before
///   the code was read
/// @param isMemoryKill whether the OOM killer terminated the node
/// @param output the last output of the node, which is untrusted
/// @param start the 1-based incarnation of the node that exited; 0 if unknown
/// @param wasStopping whether it had been asked to shut down, so that only its exit code is
///   unexpected
public record UnexpectedExit(
    OptionalInt code, boolean isMemoryKill, String output, long start, boolean wasStopping) {

  /// The exit code of a process terminated by `SIGKILL`, which the OOM killer also sends.
  public static final int KILLED = 128 + 9;

  /// The exit codes of a graceful stop: success, `SIGTERM`, and the `SIGKILL` that ends a slow
  /// shutdown.
  private static final Set<Integer> SHUTDOWN_CODES = Set.of(0, 128 + 15, KILLED);

  /// Creates an exit whose incarnation is unknown.
  public UnexpectedExit(OptionalInt code, boolean isMemoryKill, String output) {
    this(code, isMemoryKill, output, 0);
  }

  public UnexpectedExit(OptionalInt code, boolean isMemoryKill, String output, long start) {
    this(code, isMemoryKill, output, start, false);
  }

  public UnexpectedExit withOutput(String excerpt) {
    return new UnexpectedExit(code, isMemoryKill, excerpt, start, wasStopping);
  }

  /// Returns whether a graceful stop may end with this code.
  public boolean hasShutdownCode() {
    return SHUTDOWN_CODES.contains(code.orElse(0));
  }

  /// Returns whether this exit and `earlier` belong to consecutive incarnations of the same node.
  public boolean follows(UnexpectedExit earlier) {
    return earlier.start > 0 && start == earlier.start + 1;
  }
}
