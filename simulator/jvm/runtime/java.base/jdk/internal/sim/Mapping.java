package jdk.internal.sim;

import dev.labrys.simulator.os.SharedMemory;
import java.util.BitSet;
import jdk.internal.misc.Unsafe;
import jdk.internal.util.ArraysSupport;

/// The native memory behind the mapped buffers of a file.
public record Mapping(long address) implements SharedMemory {
  public boolean contains(long other) {
    return other >= address && other < address + MAX_BYTES;
  }

  @Override
  public byte[] read(long position, int length) {
    return Memory.read(address + position, length);
  }

  @Override
  public void write(long position, byte[] data) {
    Memory.write(address + position, data, 0, data.length);
  }

  @Override
  public int mismatch(long position, byte[] page) {
    return ArraysSupport.vectorizedMismatch(
        null, address + position, page, Unsafe.ARRAY_BYTE_BASE_OFFSET, page.length, 0);
  }

  @Override
  public BitSet touched(int count) {
    return PageMap.touched(address, count);
  }
}
