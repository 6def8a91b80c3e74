package dev.labrys.raft.node;

/// Thrown if a node's port or data folder is not available. The message is a single line with the
/// cause and the fix.
final class UnavailableException extends Exception {
  private static final long serialVersionUID = 1L;

  UnavailableException(String message, Throwable cause) {
    super(message, cause);
  }
}
