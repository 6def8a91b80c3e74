package sun.nio.ch;

import dev.labrys.simulator.os.Descriptor;
import dev.labrys.simulator.os.SharedMemory;
import dev.labrys.simulator.os.file.Inode;
import dev.labrys.simulator.os.file.OpenFile;
import dev.labrys.simulator.os.net.Pollable;
import dev.labrys.simulator.os.net.UdpSocket;
import java.io.FileDescriptor;
import java.io.IOException;
import java.io.SyncFailedException;
import java.util.Optional;
import jdk.internal.access.SharedSecrets;
import jdk.internal.sim.Blocking;
import jdk.internal.sim.Calls;
import jdk.internal.sim.Hook;
import jdk.internal.sim.Machine;
import jdk.internal.sim.Mapping;
import jdk.internal.sim.Memory;

/// The system calls of channels on open descriptors. Those on real files pass through.
public final class DescriptorHooks {
  private static final String FILES = "sun.nio.ch.UnixFileDispatcherImpl";
  private static final String SOCKETS = "sun.nio.ch.SocketDispatcher";
  private static final String DATAGRAMS = "sun.nio.ch.DatagramDispatcher";
  private static final String LINUX_FILES = "sun.nio.ch.FileDispatcherImpl";
  private static final String SIMULATED = "isSimulated";
  private static final int IOVEC_BYTES = 16;
  private static final int MAP_READ_WRITE = 1;
  private static final int MAP_PRIVATE = 2;

  private DescriptorHooks() {}

  public static boolean isSimulated(FileDescriptor fd) {
    return Calls.isSimulated() && fd != null && isNumber(number(fd));
  }

  public static boolean isNumber(int fd) {
    return Machine.isDescriptor(fd);
  }

  static int number(FileDescriptor fd) {
    return SharedSecrets.getJavaIOFileDescriptorAccess().get(fd);
  }

  static Descriptor of(FileDescriptor fd) {
    return Machine.descriptor(number(fd));
  }

  public static OpenFile file(FileDescriptor fd) {
    return (OpenFile) of(fd);
  }

  @Hook(
      value = {FILES, SOCKETS, DATAGRAMS},
      when = SIMULATED)
  public static int read0(FileDescriptor fd, long address, int length) throws IOException {
    boolean hasDatagram = of(fd) instanceof UdpSocket socket && socket.nextSender().isPresent();
    byte[] data = of(fd).take(length);
    return data == null
        ? IOStatus.EOF
        : copy(data, address, hasDatagram ? 0 : IOStatus.UNAVAILABLE);
  }

  /// Stores the result of a read, and returns its status.
  private static int copy(byte[] data, long address, int statusIfEmpty) {
    Memory.write(address, data, 0, data.length);
    return data.length == 0 ? statusIfEmpty : data.length;
  }

  @Hook(
      value = {FILES, SOCKETS, DATAGRAMS},
      when = SIMULATED)
  public static int write0(FileDescriptor fd, long address, int length) throws IOException {
    Descriptor target = of(fd);
    int done = 0;
    // The JDK polls only if nothing was written, and leaves the rest of a blocking write to the
    // kernel.
    do {
      int count = Math.min(length - done, target.writable());
      Blocking.write(target, Memory.read(address + done, count));
      done += count;
    } while (done < length
        && !Machine.current().nonBlocking.contains(number(fd))
        && (Blocking.poll((Pollable) target, Pollable.OUT, -1) & Pollable.ERROR) == 0);
    return done == 0 && length > 0 ? IOStatus.UNAVAILABLE : done;
  }

  @Hook(
      value = {FILES, SOCKETS, DATAGRAMS},
      when = SIMULATED)
  public static long readv0(FileDescriptor fd, long vector, int count) throws IOException {
    return transferVector(fd, vector, count, false);
  }

  @Hook(
      value = {FILES, SOCKETS, DATAGRAMS},
      when = SIMULATED)
  public static long writev0(FileDescriptor fd, long vector, int count) throws IOException {
    return transferVector(fd, vector, count, true);
  }

  /// Goes through one buffer, so that a vector is one datagram, or one synchronous write.
  private static int transferVector(FileDescriptor fd, long vector, int count, boolean isWrite)
      throws IOException {
    int total = 0;
    for (int i = 0; i < count; i++) {
      total += (int) Memory.UNSAFE.getLong(vector + i * IOVEC_BYTES + Long.BYTES);
    }
    long buffer = MemoryHooks.allocateMemory(null, total);
    try {
      int length = isWrite ? total : read0(fd, buffer, total);
      for (long entry = vector, done = 0; done < length; entry += IOVEC_BYTES) {
        long part = Memory.UNSAFE.getLong(entry);
        long size = Math.min(length - done, Memory.UNSAFE.getLong(entry + Long.BYTES));
        Memory.UNSAFE.copyMemory(
            isWrite ? part : buffer + done, isWrite ? buffer + done : part, size);
        done += size;
      }
      return isWrite ? write0(fd, buffer, total) : length;
    } finally {
      MemoryHooks.freeMemory(null, buffer);
    }
  }

  @Hook(
      value = "sun.nio.ch.UnixDispatcher",
      name = {"preClose0", "close0"},
      when = SIMULATED)
  public static void close(FileDescriptor fd) {
    of(fd).close();
  }

  @Hook(value = FILES, when = "isNumber")
  public static void closeIntFD(int fd) {
    Machine.descriptor(fd).close();
  }

  @Hook(value = "java.io.FileDescriptor", when = SIMULATED)
  public static void close0(FileDescriptor fd) {
    close(fd);
    SharedSecrets.getJavaIOFileDescriptorAccess().set(fd, -1);
  }

  @Hook(value = "java.io.FileCleanable", when = SIMULATED)
  public static void register(FileDescriptor fd) {}

  @Hook(value = "java.io.FileDescriptor", when = SIMULATED)
  public static void sync0(FileDescriptor fd) throws SyncFailedException {
    try {
      Blocking.sync(file(fd).inode);
    } catch (IOException _) {
      throw new SyncFailedException("sync failed");
    }
  }

  @Hook(value = FILES, when = SIMULATED)
  public static int force0(FileDescriptor fd, boolean includesMetadata) throws IOException {
    Blocking.sync(file(fd).inode, !includesMetadata);
    return 0;
  }

  @Hook(value = FILES, when = SIMULATED)
  public static int pread0(FileDescriptor fd, long address, int length, long position)
      throws IOException {
    return copy(file(fd).readAt(position, length), address, IOStatus.EOF);
  }

  @Hook(value = FILES, when = SIMULATED)
  public static int pwrite0(FileDescriptor fd, long address, int length, long position)
      throws IOException {
    file(fd).writeAt(position, Memory.read(address, length));
    Blocking.afterWrite(file(fd));
    return length;
  }

  @Hook(value = FILES, when = SIMULATED)
  public static long seek0(FileDescriptor fd, long position) {
    if (position >= 0) {
      file(fd).seek(position);
    }
    return file(fd).position();
  }

  @Hook(value = FILES, when = SIMULATED)
  public static int truncate0(FileDescriptor fd, long size) throws IOException {
    file(fd).resize(size);
    return 0;
  }

  @Hook(value = FILES, when = SIMULATED)
  public static long size0(FileDescriptor fd) {
    return file(fd).inode.size();
  }

  @Hook(value = FILES, when = SIMULATED)
  public static int available0(FileDescriptor fd) {
    return Math.clamp(size0(fd) - file(fd).position(), 0, Integer.MAX_VALUE);
  }

  @Hook(value = FILES, when = SIMULATED)
  public static boolean isOther0(FileDescriptor fd) {
    return false;
  }

  /// There is no other process, and the JDK itself detects overlapping locks within one.
  @Hook(value = FILES, when = SIMULATED)
  public static int lock0(
      FileDescriptor fd, boolean blocks, long position, long size, boolean isShared) {
    return FileDispatcher.LOCKED;
  }

  @Hook(value = FILES, when = SIMULATED)
  public static void release0(FileDescriptor fd, long position, long size) {}

  @Hook(value = "sun.nio.ch.FileKey", when = SIMULATED)
  public static void init(FileDescriptor fd, long[] deviceAndInode) {
    deviceAndInode[1] = file(fd).inode.number;
  }

  @Hook(value = FILES, when = SIMULATED)
  public static int setDirect0(FileDescriptor fd) {
    return Inode.PAGE_BYTES;
  }

  /// The JDK then copies the data itself.
  @Hook(LINUX_FILES)
  public static long transferTo0(
      FileDescriptor from, long position, long count, FileDescriptor to, boolean appends) {
    return IOStatus.UNSUPPORTED_CASE;
  }

  @Hook(LINUX_FILES)
  public static long transferFrom0(
      FileDescriptor from, FileDescriptor to, long position, long count, boolean appends) {
    return IOStatus.UNSUPPORTED_CASE;
  }

  @Hook(value = FILES, when = SIMULATED)
  public static long map0(FileDescriptor fd, int mode, long position, long length, boolean isSync)
      throws IOException {
    if (mode != MAP_PRIVATE) {
      SharedMemory memory =
          Machine.current().volume.map(file(fd).inode, position + length, mode == MAP_READ_WRITE);
      return ((Mapping) memory).address() + position;
    }
    long copy = MemoryHooks.reserve(length);
    pread0(fd, copy, Math.toIntExact(length), position);
    return copy;
  }

  /// Mappings last as long as their process, which releases them itself.
  @Hook(value = FILES, when = "always")
  public static int unmap(Object dispatcher, long address, long length) {
    return 0;
  }

  @Hook("java.nio.MappedMemoryUtils")
  public static void force0(FileDescriptor fd, long address, long length) throws IOException {
    Optional<Inode> file =
        Machine.current().volume.mappedFile(memory -> ((Mapping) memory).contains(address));
    if (file.isPresent()) {
      Blocking.sync(file.get());
    }
  }

  /// This would discard the contents of an anonymous mapping.
  @Hook("java.nio.MappedMemoryUtils")
  public static void unload0(long address, long length) {}

  public static boolean always() {
    return true;
  }
}
