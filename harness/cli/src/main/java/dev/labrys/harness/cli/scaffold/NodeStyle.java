package dev.labrys.harness.cli.scaffold;

import java.util.Optional;

/// How the simulator runs the code of a node.
enum NodeStyle {
  STEPPED,
  GOROUTINES,
  TOKIO,
  THREADS;

  /// Returns the language of this style, if it supports only one.
  Optional<Language> language() {
    return switch (this) {
      case STEPPED -> Optional.empty();
      case GOROUTINES -> Optional.of(Language.GO);
      case TOKIO -> Optional.of(Language.RUST);
      case THREADS -> Optional.of(Language.JAVA);
    };
  }
}
