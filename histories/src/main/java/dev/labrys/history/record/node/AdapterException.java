package dev.labrys.history.record.node;

/// Thrown if a simulated node violates the protocol, or can't be run any further. This says nothing
/// about the safety of its Raft, so the run has no verdict.
public final class AdapterException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public AdapterException(String message) {
    super(message);
  }

  public AdapterException(String message, Throwable cause) {
    super(message, cause);
  }
}
