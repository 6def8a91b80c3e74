package dev.labrys.simulator.os.file;

import dev.labrys.simulator.os.Kernel;
import dev.labrys.simulator.os.SharedMemory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A sparse file or a directory, as the page cache has it.
public final class Inode {
  public static final int PAGE_BYTES = 4096;
  private static final byte[] ZEROS = new byte[PAGE_BYTES];

  public final int number;
  final TreeMap<String, Inode> entries = new TreeMap<>();
  boolean isDirectory;
  String destination = "";
  long modifiedMillis;

  /// Whether the file has been created, resized or given new blocks since its last sync began.
  boolean hasNewLayout = true;

  boolean hasUnsyncedWrites;

  private final TreeMap<Long, byte[]> pages = new TreeMap<>();
  private long size;

  /// The native copy that all shared mappings of the file use; null if it was never mapped.
  @Nullable SharedMemory mapping;

  private long writableBytes;

  Inode(int number) {
    this.number = number;
  }

  /// Returns whether the file has been written since its last sync ended, by any process.
  public boolean hasUnsyncedWrites() {
    return hasUnsyncedWrites;
  }

  public boolean isDirectory() {
    return isDirectory;
  }

  /// Returns the text of a symbolic link; empty for a file or directory.
  public String destination() {
    return destination;
  }

  public long size() {
    return size;
  }

  public long modifiedMillis() {
    return modifiedMillis;
  }

  /// Returns the entries of a directory by name.
  public NavigableMap<String, Inode> entries() {
    return Collections.unmodifiableNavigableMap(entries);
  }

  public List<String> names() {
    return List.copyOf(entries.keySet());
  }

  byte[] read(long position, int limit) {
    byte[] data = new byte[Math.clamp(size - position, 0, limit)];
    if (mapping != null && position + data.length <= SharedMemory.MAX_BYTES) {
      return mapping.read(position, data.length);
    }
    for (int done = 0; done < data.length; ) {
      int offset = offset(position + done);
      int count = Math.min(data.length - done, PAGE_BYTES - offset);
      System.arraycopy(page(position + done), offset, data, done, count);
      done += count;
    }
    return data;
  }

  /// Returns the changes for a write. Zeros in a hole need none, which makes preallocation cheap.
  List<Change> changesFor(long position, byte[] data) {
    List<Change> changes = new ArrayList<>();
    for (int done = 0; done < data.length; ) {
      int count = Math.min(data.length - done, PAGE_BYTES - offset(position + done));
      if (pages.containsKey((position + done) / PAGE_BYTES)
          || !Arrays.equals(data, done, done + count, ZEROS, 0, count)) {
        changes.add(
            new Change.Write(
                number, position + done, Arrays.copyOfRange(data, done, done + count)));
      } else if (done + count == data.length) {
        changes.add(new Change.Write(number, position + data.length, new byte[0]));
      }
      done += count;
    }
    return changes;
  }

  void write(long position, byte[] data) {
    hasNewLayout |= position + data.length > size || !pages.containsKey(position / PAGE_BYTES);
    size = Math.max(size, position + data.length);
    System.arraycopy(
        data,
        0,
        pages.computeIfAbsent(position / PAGE_BYTES, _ -> new byte[PAGE_BYTES]),
        offset(position),
        data.length);
    if (mapping != null && position < SharedMemory.MAX_BYTES) {
      mapping.resize(size);
      mapping.write(position, data);
    }
  }

  void resize(long bytes) {
    for (long index : List.copyOf(pages.tailMap(bytes / PAGE_BYTES).keySet())) {
      long start = Math.max(bytes, index * PAGE_BYTES);
      write(start, new byte[PAGE_BYTES - offset(start)]);
    }
    size = bytes;
    hasNewLayout = true;
    if (mapping != null) {
      mapping.resize(size);
    }
  }

  SharedMemory map(Kernel kernel, long end, boolean isWritable) throws IOException {
    if (size > SharedMemory.MAX_BYTES) {
      kernel.unsupported("a mapping of a file of more than 2 GiB");
    }
    if (mapping == null) {
      SharedMemory memory = kernel.share();
      memory.resize(size);
      pages
          .headMap(Math.ceilDiv(size, PAGE_BYTES))
          .forEach((index, page) -> memory.write(index * PAGE_BYTES, page));
      mapping = memory;
    }
    writableBytes = Math.max(writableBytes, isWritable ? end : 0);
    return mapping;
  }

  boolean hasSameData(Inode other) {
    return size == other.size
        && Stream.concat(pages.keySet().stream(), other.pages.keySet().stream())
            .allMatch(
                index -> Arrays.equals(page(index * PAGE_BYTES), other.page(index * PAGE_BYTES)));
  }

  /// Returns what the program has stored through mappings since the last call.
  List<Change> mappedChanges() {
    List<Change> changes = new ArrayList<>();
    if (mapping == null || writableBytes == 0) {
      return changes;
    }
    BitSet touched = mapping.touched((int) Math.ceilDiv(Math.min(size, writableBytes), PAGE_BYTES));
    for (int i = touched.nextSetBit(0); i >= 0; i = touched.nextSetBit(i + 1)) {
      long start = (long) i * PAGE_BYTES;
      byte[] saved = page(start);
      int from = mapping.mismatch(start, saved);
      if (from >= 0 && start + from < size) {
        int to = (int) Math.min(PAGE_BYTES, size - start);
        byte[] current = mapping.read(start, to);
        while (current[to - 1] == saved[to - 1]) {
          to--;
        }
        changes.add(new Change.Write(number, start + from, Arrays.copyOfRange(current, from, to)));
      }
    }
    return changes;
  }

  private byte[] page(long position) {
    return pages.getOrDefault(position / PAGE_BYTES, ZEROS);
  }

  private static int offset(long position) {
    return (int) (position % PAGE_BYTES);
  }
}
