package dev.labrys.raft.node;

import dev.labrys.keyvalue.wire.Bytes;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/// The contents of a file, both as visible and as durable.
final class MemoryFile {

  /// The unit of atomic writes. It is smaller than on real disks, so that small files can tear in
  /// many ways.
  private static final int SECTOR_BYTES = 64;

  private byte[] forced;
  private byte[] bytes;
  private int size;

  MemoryFile(byte[] contents) {
    forced = contents.clone();
    bytes = contents.clone();
    size = contents.length;
  }

  int size() {
    return size;
  }

  byte[] contents() {
    return Arrays.copyOf(bytes, size);
  }

  Bytes forced() {
    return Bytes.copyOf(forced, 0, forced.length);
  }

  void read(int position, byte[] target, int offset, int length) {
    System.arraycopy(bytes, position, target, offset, length);
  }

  void write(int position, byte[] source, int offset, int length) {
    int end = position + length;
    if (end > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(end, 2 * bytes.length));
    }
    System.arraycopy(source, offset, bytes, position, length);
    size = Math.max(size, end);
  }

  void truncate(int newSize) {
    Arrays.fill(bytes, newSize, size, (byte) 0);
    size = newSize;
  }

  void force() {
    forced = contents();
  }

  /// Loses some unsynced data: either everything after a random offset, or a random subset of the
  /// sectors. The size becomes the old one, the new one, or one in between.
  void losePower(RandomGenerator random) {
    byte[] after =
        switch (random.nextInt(4)) {
          case 0 -> contents();
          case 1 -> forced;
          case 2 -> mixed(random, random.nextInt(Math.max(size, forced.length) + 1));
          default -> mixed(random, -1);
        };
    forced = after;
    bytes = after.clone();
    size = after.length;
  }

  /// @param cut the offset up to which new bytes survive; negative to decide per sector
  private byte[] mixed(RandomGenerator random, int cut) {
    byte[] mixed = new byte[mixedSize(random, cut)];
    for (int start = 0; start < mixed.length; start += SECTOR_BYTES) {
      int end = Math.min(start + SECTOR_BYTES, mixed.length);
      int middle = cut < 0 ? (random.nextBoolean() ? end : start) : Math.clamp(cut, start, end);
      copy(bytes, size, mixed, start, middle);
      copy(forced, forced.length, mixed, middle, end);
    }
    return mixed;
  }

  private int mixedSize(RandomGenerator random, int cut) {
    int min = Math.min(size, forced.length);
    int max = Math.max(size, forced.length);
    return switch (random.nextInt(3)) {
      case 0 -> size;
      case 1 -> cut < 0 ? forced.length : Math.clamp(cut, min, max);
      default -> min + random.nextInt(max - min + 1);
    };
  }

  /// Bytes beyond the end of the source are zeros.
  private static void copy(byte[] source, int size, byte[] target, int start, int end) {
    int some = Math.clamp(size - start, 0, end - start);
    System.arraycopy(source, Math.min(start, size), target, start, some);
  }
}
