package dev.labrys.raft.node;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A file layer that injects disk faults.
final class FaultyFiles implements FileLayer {
  private static final String INJECTED_FAULT_MESSAGE = " (injected fault)";

  private final FileLayer delegate;

  private volatile Fault fault = Fault.NONE;

  FaultyFiles(FileLayer delegate) {
    this.delegate = delegate;
  }

  /// A disk fault.
  ///
  /// @param syncDelayNanos the extra latency of each sync
  record Fault(Kind kind, long syncDelayNanos) {
    static final Fault NONE = new Fault(Kind.HEALTHY, 0);
  }

  /// The kind of a fault.
  enum Kind {
    HEALTHY,
    /// Syncs do not return.
    STALLED,
    /// There is no space for new data.
    FULL,
    /// All writes fail.
    READ_ONLY,
    /// Syncs fail.
    FAILING
  }

  /// Replaces the current fault, and wakes the threads blocked by the previous one.
  synchronized void setFault(Fault newFault) {
    fault = newFault;
    notifyAll();
  }

  private void beforeWrite() throws IOException {
    switch (fault.kind()) {
      case FULL -> throw new IOException("No space left on device" + INJECTED_FAULT_MESSAGE);
      case READ_ONLY -> throw new IOException("Read-only file system" + INJECTED_FAULT_MESSAGE);
      case HEALTHY, STALLED, FAILING -> {}
    }
  }

  private synchronized void beforeForce() throws IOException {
    long startNanos = System.nanoTime();
    try {
      for (long nanos = remainingNanos(startNanos); nanos > 0; nanos = remainingNanos(startNanos)) {
        TimeUnit.NANOSECONDS.timedWait(this, nanos);
      }
      if (fault.kind() == Kind.FAILING) {
        throw new IOException("Input/output error" + INJECTED_FAULT_MESSAGE);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted during a delayed sync", e);
    }
  }

  /// Returns the remaining duration of a sync that began at `startNanos`.
  private long remainingNanos(long startNanos) {
    return fault.kind() == Kind.STALLED
        ? Long.MAX_VALUE
        : fault.syncDelayNanos() - (System.nanoTime() - startNanos);
  }

  @Override
  public void createFolders(Path folder) throws IOException {
    beforeWrite();
    delegate.createFolders(folder);
  }

  @Override
  public List<String> names(Path folder) throws IOException {
    return delegate.names(folder);
  }

  @Override
  public OpenFile create(Path file) throws IOException {
    beforeWrite();
    return new FaultyFile(delegate.create(file));
  }

  @Override
  public OpenFile open(Path file) throws IOException {
    return new FaultyFile(delegate.open(file));
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    beforeWrite();
    delegate.rename(from, to);
  }

  @Override
  public void delete(Path file) throws IOException {
    if (fault.kind() == Kind.READ_ONLY) {
      beforeWrite();
    }
    delegate.delete(file);
  }

  @Override
  public void forceFolder(Path folder) throws IOException {
    beforeForce();
    delegate.forceFolder(folder);
  }

  @Override
  public Closeable lock(Path file) throws IOException, StorageException {
    return delegate.lock(file);
  }

  private final class FaultyFile implements OpenFile {
    private final OpenFile file;

    FaultyFile(OpenFile file) {
      this.file = file;
    }

    @Override
    public long size() throws IOException {
      return file.size();
    }

    @Override
    public void read(long position, byte[] target, int offset, int length) throws IOException {
      file.read(position, target, offset, length);
    }

    @Override
    public void write(long position, byte[] source, int offset, int length) throws IOException {
      beforeWrite();
      file.write(position, source, offset, length);
    }

    @Override
    public void truncate(long size) throws IOException {
      if (fault.kind() == Kind.READ_ONLY) {
        beforeWrite();
      }
      file.truncate(size);
    }

    @Override
    public void force() throws IOException {
      beforeForce();
      file.force();
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
