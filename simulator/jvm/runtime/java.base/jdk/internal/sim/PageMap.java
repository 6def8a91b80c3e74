package jdk.internal.sim;

import dev.labrys.simulator.os.file.Inode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.BitSet;
import jdk.internal.misc.Unsafe;

/// Asks Linux which pages of a mapping are in use, since most of a preallocated file never is.
final class PageMap {
  /// Fewer pages are faster to compare than to ask about.
  private static final int MIN_PAGES = 32;

  private static final long PRESENT_OR_SWAPPED = 3L << 62;

  private static RandomAccessFile file;

  private PageMap() {}

  /// Returns the pages from `address` on that may have been written.
  static BitSet touched(long address, int count) {
    BitSet pages = new BitSet();
    if (count < MIN_PAGES || Memory.UNSAFE.pageSize() != Inode.PAGE_BYTES) {
      pages.set(0, count);
      return pages;
    }
    try {
      file = file == null ? new RandomAccessFile("/proc/self/pagemap", "r") : file;
      byte[] entries = new byte[count * Long.BYTES];
      file.seek(address / Inode.PAGE_BYTES * Long.BYTES);
      file.readFully(entries);
      for (int i = 0; i < count; i++) {
        long entry = Memory.UNSAFE.getLong(entries, Unsafe.ARRAY_BYTE_BASE_OFFSET + i * Long.BYTES);
        if ((entry & PRESENT_OR_SWAPPED) != 0) {
          pages.set(i);
        }
      }
    } catch (IOException _) {
      // Some sandboxes have no such file.
      pages.set(0, count);
    }
    return pages;
  }
}
