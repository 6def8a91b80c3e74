package dev.labrys.sdk;

import dev.labrys.sdk.internal.FixSwitches;
import dev.labrys.sdk.internal.RanBlocks;
import java.util.function.BooleanSupplier;

/// The switches and probes with which Labrys patches the known bugs of a library. Adapters do not
/// use this class.
///
/// A call has no effect that the library or a simulated scheduler can observe. The class has no
/// state, because the simulator of Java servers redirects its calls.
public final class Bugs {
  private Bugs() {}

  /// Returns whether the fix of a bug is switched on. That can happen at any step of a run.
  public static boolean isFixed(String bug) {
    return FixSwitches.current().isFixed(bug);
  }

  /// Reports the faulty condition of a bug if it holds and the fix is off.
  ///
  /// @param isFaulty the condition, which may take locks: a simulated thread is not preempted in it
  /// @return whether the fix must act: the condition holds, and the fix is on
  public static boolean probe(String bug, BooleanSupplier isFaulty) {
    return FixSwitches.current().probe(bug, RanBlocks.muted(isFaulty));
  }

  /// Returns whether a power loss could undo writes to a file. That is the faulty condition of a
  /// missing sync. Only the simulator of Java servers knows it; elsewhere, the result is false.
  public static boolean hasUnsyncedWrites(String file) {
    return false;
  }
}
