package dev.labrys.harness.search.campaign;

import java.io.Closeable;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/// Shows the progress of long work. Implementations are thread-safe.
public interface ProgressMonitor {
  ProgressMonitor NONE = new ProgressMonitor() {};

  /// Shows a message.
  default void log(String message) {}

  /// Returns a path as messages should show it.
  default Path displayPath(Path path) {
    return path;
  }

  /// Shows a new finding, as soon as it is saved.
  default void found(Finding finding, Optional<Reproduction> run) {}

  /// Keeps showing the current `status`, until the result is closed.
  default Closeable show(Supplier<String> status) {
    return () -> {};
  }
}
