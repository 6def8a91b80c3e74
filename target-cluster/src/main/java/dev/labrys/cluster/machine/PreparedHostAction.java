package dev.labrys.cluster.machine;

import java.io.Closeable;
import java.io.IOException;

/// An action that has been prepared on a host, and then takes effect faster than a new command
/// could start.
public interface PreparedHostAction extends Closeable {
  /// Triggers the action without waiting for it.
  void fire() throws IOException;

  /// Waits for the action if it was triggered, and otherwise cancels it.
  @Override
  default void close() throws IOException {}
}
