package dev.labrys.history.io;

import dev.labrys.history.Limits;

/// Thrown when a history has a syntax error. The message gives the location and what was expected.

public final class MalformedHistoryException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /// Creates an exception for an error at the given location.
  ///
  /// @param source the name of the file or stream
  /// @param line the 1-based line number
  /// @param column the 1-based column, in bytes
  /// @param problem what was found and what was expected
  public MalformedHistoryException(String source, long line, long column, String problem) {
    super(Limits.message("%s:%d:%d: %s".formatted(source, line, column, problem)));
  }
}
