package dev.labrys.nemesis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Waits for several operations, and collects their failures.
final class PendingOperations {
  private final List<String> failures = new ArrayList<>();
  private final Consumer<List<String>> onDone;
  private int pending = 1;

  /// @param onDone receives the failures, once this is [closed][#close] and all operations are done
  PendingOperations(Consumer<List<String>> onDone) {
    this.onDone = onDone;
  }

  /// Adds an operation, and returns the callback for its result.
  Consumer<Optional<Exception>> expect(String name) {
    pending++;
    return failure -> {
      failure.ifPresent(cause -> failures.add("%s: %s".formatted(name, cause.getMessage())));
      close();
    };
  }

  void close() {
    pending--;
    if (pending == 0) {
      onDone.accept(List.copyOf(failures));
    }
  }
}
