package dev.labrys.raft.node;

import java.nio.file.Path;

/// Thrown if a data folder cannot be used. The message states the problem and how the operator can
/// fix it.
final class StorageException extends Exception {
  private static final long serialVersionUID = 1L;

  private static final String REPLACE_SERVER =
      "This server may have lost votes and acknowledged entries: remove it from its cluster,"
          + " clear its data directory, and add it back as a new member";

  StorageException(String problem, String fix) {
    super("%s. %s.".formatted(problem, fix));
  }

  /// Returns an exception for a corrupt file.
  ///
  /// @param problem what was expected and what was found
  static StorageException corrupt(Path file, long offset, String problem) {
    return new StorageException(
        "%s is corrupt at offset %d: %s".formatted(file, offset, problem), REPLACE_SERVER);
  }

  /// Returns an exception for files that are intact but inconsistent with each other.
  static StorageException inconsistent(Path file, String problem) {
    return new StorageException("%s: %s".formatted(file, problem), REPLACE_SERVER);
  }
}
