package dev.labrys.simulator.os;

import java.io.IOException;

/// What the network and the file system of one host need from the driver that runs its programs.
public interface Kernel {
  /// Returns the number of the host, which is that of its node.
  int number();

  Clock clock();

  Devices devices();

  /// Passes everything that is buffered to the devices. This must precede any other effect, so that
  /// a kill never keeps an effect and loses its cause.
  void flush();

  /// Notes that the running thread has had an effect.
  default void markBusy() {}

  /// Returns zeroed memory for the shared mappings of one file.
  SharedMemory share() throws IOException;

  /// Returns the exception for a failed call on an open file or socket.
  default IOException failure(Errno errno) {
    return new SystemError(errno);
  }

  /// Ends the run without a verdict, because the program uses `feature`.
  void unsupported(String feature);
}
