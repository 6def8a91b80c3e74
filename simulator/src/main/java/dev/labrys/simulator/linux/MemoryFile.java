package dev.labrys.simulator.linux;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import dev.labrys.history.record.node.AdapterException;
import dev.labrys.simulator.os.SharedMemory;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;

/// A file in memory, which this process has mapped, and its children can open.
final class MemoryFile implements SharedMemory, AutoCloseable {
  private static final int MFD_CLOEXEC = 1;
  private static final int PROT_READ_WRITE = 3;
  private static final int MAP_SHARED = 1;

  final MemorySegment bytes;
  private final long fd;
  private long size;

  MemoryFile(long capacity) {
    try (Arena arena = Arena.ofConfined()) {
      fd = HostSyscall.MEMFD_CREATE.call(arena.allocateFrom("labrys").address(), MFD_CLOEXEC);
    }
    bytes =
        HostSyscall.MEMORY.asSlice(
            HostSyscall.MMAP.call(0, capacity, PROT_READ_WRITE, MAP_SHARED, fd), capacity);
  }

  Path path() {
    return Path.of("/proc/" + ProcessHandle.current().pid() + "/fd/" + fd);
  }

  /// Returns the number of its real inode.
  long inode() {
    try {
      return (Long) Files.getAttribute(path(), "unix:ino");
    } catch (IOException e) {
      throw new AdapterException("can't read the status of a file in memory", e);
    }
  }

  @Override
  public byte[] read(long position, int length) {
    return bytes.asSlice(position, length).toArray(JAVA_BYTE);
  }

  @Override
  public void write(long position, byte[] data) {
    MemorySegment.copy(data, 0, bytes, JAVA_BYTE, position, data.length);
  }

  @Override
  public int mismatch(long position, byte[] page) {
    return (int) bytes.asSlice(position, page.length).mismatch(MemorySegment.ofArray(page));
  }

  @Override
  public BitSet touched(int count) {
    BitSet all = new BitSet();
    all.set(0, count);
    return all;
  }

  @Override
  public void resize(long length) {
    if (length != size) {
      HostSyscall.FTRUNCATE.call(fd, length);
      size = length;
    }
  }

  @Override
  public void close() {
    HostSyscall.MUNMAP.call(bytes.address(), bytes.byteSize());
    HostSyscall.CLOSE.call(fd);
  }
}
