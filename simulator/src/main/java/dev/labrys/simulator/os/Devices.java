package dev.labrys.simulator.os;

import java.util.function.Consumer;

/// The network card and the disk of a host. The calls take effect in order, and the host may crash
/// between any two.
public interface Devices {
  /// Sends a packet, which may be lost, repeated or overtaken.
  void send(int host, byte[] packet);

  /// Appends to the journal of the file system.
  void store(byte[] changes);

  /// Tries to make the journal durable, and then tells `done` whether it is.
  void sync(Consumer<Boolean> done);

  /// Receives what the program appends to its event file.
  void report(byte[] events);
}
