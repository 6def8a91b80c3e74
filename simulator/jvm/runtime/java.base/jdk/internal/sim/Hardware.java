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

  void exit(int code);

  void deadlock(String description);

  /// Reports that the program can't be simulated.
  void abort(String reason);
}
