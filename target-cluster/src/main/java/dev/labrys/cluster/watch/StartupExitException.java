package dev.labrys.cluster.watch;

import dev.labrys.history.record.UnexpectedExit;
import java.io.IOException;

/// Thrown if a node exits before it is ready.
public final class StartupExitException extends IOException {
  private static final long serialVersionUID = 1;

  private final String node;
  private final transient UnexpectedExit exit;

  public StartupExitException(String message, String node, UnexpectedExit exit) {
    super(message);
    this.node = node;
    this.exit = exit;
  }

  public String node() {
    return node;
  }

  public UnexpectedExit exit() {
    return exit;
  }
}
