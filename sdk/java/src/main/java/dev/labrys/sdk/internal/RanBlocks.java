package dev.labrys.sdk.internal;

import dev.labrys.sdk.node.Output;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Collects the blocks of code that an instrumented library runs in one step; see [Output.Ran]. An
/// instrumented library runs in a process of its own, on one thread.
public final class RanBlocks {
  private static final Set<String> BLOCKS = new LinkedHashSet<>();
  private static boolean isMuted;

  private RanBlocks() {}

  /// Called at the start of each block.
  public static void enterBlock(String name) {
    if (!isMuted) {
      BLOCKS.add(name);
    }
  }

  /// Evaluates a condition of Labrys's own, whose blocks are not reported.
  public static boolean muted(BooleanSupplier condition) {
    isMuted = true;
    try {
      return condition.getAsBoolean();
    } finally {
      isMuted = false;
    }
  }

  static void report(Consumer<Output> outputs) {
    if (!BLOCKS.isEmpty()) {
      outputs.accept(new Output.Ran(String.join(" ", BLOCKS)));
      BLOCKS.clear();
    }
  }
}
