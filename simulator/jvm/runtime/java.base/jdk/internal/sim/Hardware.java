package jdk.internal.sim;

import dev.labrys.simulator.os.Devices;

/// What a [Machine] needs from the cluster simulator. The calls take effect in order, and the
/// process may be killed between any two.
public interface Hardware {
  Devices devices();

  /// Receives a line of standard output or standard error.
  void print(String line);

  /// Reports the message of an exception that was thrown only because a call is not simulated.
  void refused(String message);

  /// Returns whether the fix of a known bug is switched on.
  boolean isFixed(String bug);

  /// Notes that an instrumented program has begun a block of code.
  void ran(String block);

  /// Reports the faulty condition of a known bug, and returns whether its fix must act.
  boolean probe(String bug, boolean isFaulty);

  void exit(int code);

  void deadlock(String description);

  /// Reports that the program can't be simulated.
  void abort(String reason);
}
