package dev.labrys.simulator.os;

import java.util.BitSet;

/// The copy of a file that a program accesses through its mappings.
public interface SharedMemory {
  long MAX_BYTES = 1L << 31;

  byte[] read(long position, int length);

  void write(long position, byte[] data);

  /// Returns the first offset at which the memory from `position` on differs from `page`, or a
  /// negative number.
  int mismatch(long position, byte[] page);

  /// Returns those of the first `count` pages that the program may have written.
  BitSet touched(int count);

  /// Follows the size of the file. Only its pages are accessed.
  default void resize(long bytes) {}
}
