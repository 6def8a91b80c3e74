package dev.labrys.simulator.os.file;

import dev.labrys.simulator.os.Descriptor;
import dev.labrys.simulator.os.Errno;
import java.io.IOException;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An open file or directory, with its position.
public final class OpenFile implements Descriptor {
  public final Inode inode;
  private final Volume volume;
  private final Set<StandardOpenOption> options;
  private long position;
  private boolean appends;
  private boolean wasEmptied;

  OpenFile(Volume volume, Inode inode, Set<StandardOpenOption> options) {
    this.volume = volume;
    this.inode = inode;
    this.options = options;
    this.appends = options.contains(StandardOpenOption.APPEND);
  }

  public void setAppending(boolean value) {
    appends = value;
  }

  public long position() {
    return position;
  }

  public void seek(long target) {
    position = target;
  }

  @Override
  public byte @Nullable [] take(int limit) throws IOException {
    byte[] data = read(limit);
    return data.length == 0 ? null : data;
  }

  public byte[] read(int limit) throws IOException {
    byte[] data = readAt(position, limit);
    position += data.length;
    return data;
  }

  public byte[] readAt(long start, int limit) throws IOException {
    failIf(Errno.EISDIR, inode.isDirectory);
    return inode.read(start, limit);
  }

  @Override
  public void write(byte[] data) throws IOException {
    position = target(position) + data.length;
    writeAt(position - data.length, data);
  }

  public void writeAt(long start, byte[] data) throws IOException {
    failIf(Errno.EBADF, !options.contains(StandardOpenOption.WRITE));
    volume.write(inode, target(start), data);
  }

  private long target(long start) {
    return appends ? inode.size() : start;
  }

  public void resize(long size) throws IOException {
    failIf(Errno.EINVAL, size < 0 || !options.contains(StandardOpenOption.WRITE));
    truncate(size);
  }

  void truncate(long size) {
    wasEmptied |= size == 0;
    volume.commit(new Change.Resize(inode.number, size));
  }

  /// Returns whether the caller must sync after each write.
  public boolean isSynchronous() {
    return options.contains(StandardOpenOption.SYNC);
  }

  private void failIf(Errno errno, boolean condition) throws IOException {
    if (condition) {
      throw volume.kernel.failure(errno);
    }
  }

  @Override
  public void close() {
    if (wasEmptied) {
      wasEmptied = false;
      volume.commit(new Change.Replace(inode.number));
    }
  }
}
