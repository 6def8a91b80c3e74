package jdk.internal.sim;

import java.io.IOException;

/// An open file, socket or the like. Data is passed by its native address.
public interface Descriptor {
  int END_OF_FILE = -1;
  int WOULD_BLOCK = -2;

  default int read(long address, int length) throws IOException {
    throw new IOException("Invalid argument");
  }

  default int write(long address, int length) throws IOException {
    throw new IOException("Invalid argument");
  }

  /// May be called more than once.
  void close();
}
