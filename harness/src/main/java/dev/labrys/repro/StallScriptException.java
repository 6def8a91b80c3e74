package dev.labrys.repro;

/// Thrown if the cluster does not reach a state that the stall scenario requires.
public final class StallScriptException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  StallScriptException(String message) {
    super(message);
  }
}
