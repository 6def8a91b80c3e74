package jdk.internal.sim;

import java.util.function.Consumer;

/// What a [Machine] needs from the cluster simulator. The calls take effect in order, and the
/// process may be killed between any two.
public interface Hardware {
  /// Sends a packet, which may be lost, repeated or overtaken.
  void send(int host, byte[] packet);

  /// Appends to the journal of the file system.
  void store(byte[] changes);

  /// Tries to make the journal durable, and then tells `done` whether it is.
  void sync(Consumer<Boolean> done);

  /// Receives a line of standard output or standard error.
  void print(String line);

  /// Receives what the program appends to its event file.
  void report(byte[] events);

  /// Reports the message of an exception that was thrown only because a call is not simulated.
  void refused(String message);

  void exit(int code);

  void deadlock(String description);

  /// Reports that the program can't be simulated.
  void abort(String reason);
}
