package jdk.internal.sim;

import jdk.internal.misc.Unsafe;

/// Copies between arrays and native memory.
public final class Memory {
  public static final Unsafe UNSAFE = Unsafe.getUnsafe();

  private Memory() {}

  public static byte[] read(long address, int length) {
    byte[] data = new byte[length];
    UNSAFE.copyMemory(null, address, data, Unsafe.ARRAY_BYTE_BASE_OFFSET, length);
    return data;
  }

  public static void write(long address, byte[] data, int offset, int length) {
    UNSAFE.copyMemory(data, Unsafe.ARRAY_BYTE_BASE_OFFSET + offset, null, address, length);
  }
}
