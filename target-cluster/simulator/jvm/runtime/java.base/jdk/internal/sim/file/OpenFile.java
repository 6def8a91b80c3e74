package jdk.internal.sim.file;

import java.io.IOException;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import jdk.internal.sim.Descriptor;
import jdk.internal.sim.Memory;

/// An open file or directory, with its position.
public final class OpenFile implements Descriptor {
  public final Inode inode;
  private final Volume volume;
  private final Set<StandardOpenOption> options;
  private long position;
  private boolean wasEmptied;

  OpenFile(Volume volume, Inode inode, Set<StandardOpenOption> options) {
    this.volume = volume;
    this.inode = inode;
    this.options = options;
  }

  public long position() {
    return position;
  }

  public void seek(long target) {
    position = target;
  }

  @Override
  public int read(long address, int length) throws IOException {
    return copy(read(length), address);
  }

  /// Stores the result of a read, and returns its status.
  public static int copy(byte[] data, long address) {
    Memory.write(address, data, 0, data.length);
    return data.length == 0 ? END_OF_FILE : data.length;
  }

  public byte[] read(int limit) throws IOException {
    byte[] data = readAt(position, limit);
    position += data.length;
    return data;
  }

  public byte[] readAt(long start, int limit) throws IOException {
    FileError.Code.EISDIR.failTransferIf(inode.isDirectory);
    return inode.read(start, limit);
  }

  @Override
  public int write(long address, int length) throws IOException {
    write(Memory.read(address, length));
    return length;
  }

  public void write(byte[] data) throws IOException {
    position = target(position) + data.length;
    writeAt(position - data.length, data);
  }

  public void writeAt(long start, byte[] data) throws IOException {
    FileError.Code.EBADF.failTransferIf(!options.contains(StandardOpenOption.WRITE));
    volume.write(inode, target(start), data);
    if (options.contains(StandardOpenOption.SYNC)) {
      sync();
    }
  }

  private long target(long start) {
    return options.contains(StandardOpenOption.APPEND) ? inode.size() : start;
  }

  public void resize(long size) throws IOException {
    FileError.Code.EINVAL.failTransferIf(size < 0 || !options.contains(StandardOpenOption.WRITE));
    truncate(size);
  }

  void truncate(long size) {
    wasEmptied |= size == 0;
    volume.commit(new Change.Resize(inode.number, size));
  }

  public void sync() throws IOException {
    volume.sync(inode);
  }

  @Override
  public void close() {
    if (wasEmptied) {
      wasEmptied = false;
      volume.commit(new Change.Replace(inode.number));
    }
  }
}
