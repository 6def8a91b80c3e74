package dev.labrys.checker.isolation;

/// Divides the operations of a history into the sessions within which a level orders them. The
/// operations of a session must belong to one process.
@FunctionalInterface
public interface Sessions {
  /// Each process is one session, as in Elle.
  Sessions PROCESSES = (index, process) -> process;

  /// Returns a number for the session of the operation with this index and process.
  int of(int index, int process);
}
