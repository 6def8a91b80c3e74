package jdk.internal.sim;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.labrys.simulator.os.Errno;
import dev.labrys.simulator.os.SystemError;
import dev.labrys.simulator.os.file.Inode;
import dev.labrys.simulator.os.file.OpenFile;
import dev.labrys.simulator.os.file.Volume;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import jdk.internal.access.JavaIOFileDescriptorAccess;
import jdk.internal.access.SharedSecrets;
import sun.nio.ch.DescriptorHooks;

/// The system calls below `java.io`.
public final class StreamHooks {
  /// The size of the volume, all of which is free.
  public static final long CAPACITY_BYTES = 1L << 36;

  private static final String FILES = "java.io.UnixFileSystem";
  private static final String IN = "java.io.FileInputStream";
  private static final String OUT = "java.io.FileOutputStream";
  private static final String RANDOM = "java.io.RandomAccessFile";
  private static final String ON_VOLUME = "isOnVolume";
  private static final String SIMULATED = "isSimulated";

  // The modes of RandomAccessFile.
  private static final int READ_WRITE = 2;
  private static final int SYNCHRONOUS = 4 | 8;

  // The attributes of java.io.FileSystem.
  private static final int EXISTS = 1;
  private static final int REGULAR = 2;
  private static final int DIRECTORY = 4;

  /// A system call without a result.
  @FunctionalInterface
  public interface Call {
    void run(Volume volume) throws SystemError;
  }

  private StreamHooks() {}

  public static boolean isOnVolume(Object receiver, Object path) {
    return Machine.isSimulated(path);
  }

  public static boolean needsVolume(Object stream, String path, int mode) {
    return Machine.isSimulated(path) || (Calls.isSimulated() && (mode & READ_WRITE) != 0);
  }

  public static boolean isSimulated(Object stream) throws IOException {
    return Calls.isSimulated() && DescriptorHooks.isSimulated(fd(stream));
  }

  public static boolean isCaptured(Object stream) throws IOException {
    return isSimulated(stream)
        || (Calls.isSimulated()
            && (fd(stream) == FileDescriptor.out || fd(stream) == FileDescriptor.err));
  }

  private static FileDescriptor fd(Object stream) throws IOException {
    if (stream instanceof FileInputStream in) {
      return in.getFD();
    }
    return stream instanceof FileOutputStream out
        ? out.getFD()
        : ((RandomAccessFile) stream).getFD();
  }

  private static OpenFile file(Object stream) throws IOException {
    return DescriptorHooks.file(fd(stream));
  }

  private static Optional<Inode> find(Object path) {
    return Machine.current().volume.find(path);
  }

  @Hook(value = IN, when = ON_VOLUME)
  public static void open0(Object stream, String path) throws IOException {
    open(stream, path, Set.of());
  }

  @Hook(OUT)
  public static void open0(Object stream, String path, boolean appends) throws IOException {
    open(stream, path, Set.of(WRITE, CREATE, appends ? APPEND : TRUNCATE_EXISTING));
  }

  @Hook(value = RANDOM, when = "needsVolume")
  public static void open0(Object stream, String path, int mode) throws IOException {
    Set<StandardOpenOption> writing =
        (mode & SYNCHRONOUS) == 0 ? Set.of(WRITE, CREATE) : Set.of(WRITE, CREATE, SYNC);
    open(stream, path, (mode & READ_WRITE) == 0 ? Set.of() : writing);
  }

  private static void open(Object stream, String path, Set<StandardOpenOption> options)
      throws IOException {
    try {
      Errno.EISDIR.failIf(find(path).filter(Inode::isDirectory).isPresent());
      JavaIOFileDescriptorAccess access = SharedSecrets.getJavaIOFileDescriptorAccess();
      access.set(fd(stream), Machine.current().open(Machine.current().volume.open(path, options)));
      access.setAppend(fd(stream), options.contains(APPEND));
    } catch (SystemError e) {
      throw new FileNotFoundException(path + " (" + e.getMessage() + ")");
    }
  }

  @Hook(
      value = {IN, RANDOM},
      when = SIMULATED)
  public static int read0(Object stream) throws IOException {
    byte[] data = file(stream).read(1);
    return data.length == 0 ? -1 : Byte.toUnsignedInt(data[0]);
  }

  @Hook(
      value = {IN, RANDOM},
      name = {"readBytes", "readBytes0"},
      when = SIMULATED)
  public static int readBytes(Object stream, byte[] buffer, int offset, int length)
      throws IOException {
    Objects.checkFromIndexSize(offset, length, buffer.length);
    byte[] data = file(stream).read(length);
    System.arraycopy(data, 0, buffer, offset, data.length);
    return data.length == 0 && length > 0 ? -1 : data.length;
  }

  @Hook(value = RANDOM, when = SIMULATED)
  public static void write0(Object stream, int value) throws IOException {
    writeBytes0(stream, new byte[] {(byte) value}, 0, 1);
  }

  @Hook(value = RANDOM, when = SIMULATED)
  public static void writeBytes0(Object stream, byte[] data, int offset, int length)
      throws IOException {
    Objects.checkFromIndexSize(offset, length, data.length);
    if (isSimulated(stream)) {
      Blocking.write(file(stream), Arrays.copyOfRange(data, offset, offset + length));
    } else {
      Machine.current().print(data, offset, length);
    }
  }

  @Hook(value = OUT, when = "isCaptured")
  public static void write(Object stream, int value, boolean appends) throws IOException {
    write0(stream, value);
  }

  @Hook(value = OUT, when = "isCaptured")
  public static void writeBytes(Object stream, byte[] data, int offset, int length, boolean appends)
      throws IOException {
    writeBytes0(stream, data, offset, length);
  }

  @Hook(
      value = {IN, RANDOM},
      when = SIMULATED)
  public static long length0(Object stream) throws IOException {
    return file(stream).inode.size();
  }

  @Hook(
      value = {IN, RANDOM},
      name = {"position0", "getFilePointer"},
      when = SIMULATED)
  public static long position(Object stream) throws IOException {
    return file(stream).position();
  }

  @Hook(value = RANDOM, when = SIMULATED)
  public static void seek0(Object stream, long position) throws IOException {
    Errno.EINVAL.failIf(position < 0);
    file(stream).seek(position);
  }

  @Hook(value = IN, when = SIMULATED)
  public static long skip0(Object stream, long count) throws IOException {
    seek0(stream, position(stream) + count);
    return count;
  }

  @Hook(value = IN, when = SIMULATED)
  public static int available0(Object stream) throws IOException {
    return DescriptorHooks.available0(fd(stream));
  }

  @Hook(value = IN, when = SIMULATED)
  public static boolean isRegularFile0(Object stream, FileDescriptor fd) {
    return true;
  }

  @Hook(value = RANDOM, when = SIMULATED)
  public static void setLength0(Object stream, long size) throws IOException {
    file(stream).resize(size);
    seek0(stream, Math.min(size, position(stream)));
  }

  @Hook(value = FILES, when = ON_VOLUME)
  public static String canonicalize0(Object files, String path) {
    return Volume.normalize(path).toString();
  }

  @Hook(value = FILES, when = ON_VOLUME)
  public static int getBooleanAttributes0(Object files, File path) {
    return find(path).map(inode -> EXISTS | (inode.isDirectory() ? DIRECTORY : REGULAR)).orElse(0);
  }

  @Hook(value = FILES, when = ON_VOLUME)
  public static boolean checkAccess0(Object files, File path, int access) {
    return find(path).isPresent();
  }

  @Hook(value = FILES, when = ON_VOLUME)
  public static long getLastModifiedTime0(Object files, File path) {
    return find(path).map(Inode::modifiedMillis).orElse(0L);
  }

  @Hook(value = FILES, when = ON_VOLUME)
  public static long getLength0(Object files, File path) {
    return find(path).map(Inode::size).orElse(0L);
  }

  @Hook(value = FILES, when = ON_VOLUME)
  public static String[] list0(Object files, File path) {
    return find(path)
        .filter(Inode::isDirectory)
        .map(inode -> inode.names().toArray(String[]::new))
        .orElse(null);
  }

  @Hook(FILES)
  public static long getSpace0(Object files, File path, int kind) {
    return path.exists() ? CAPACITY_BYTES : 0;
  }

  @Hook(FILES)
  public static boolean createFileExclusively0(Object files, String path) throws SystemError {
    boolean isNew = find(path).isEmpty();
    if (isNew) {
      Machine.current().volume.create(path, false);
    }
    return isNew;
  }

  @Hook(FILES)
  public static boolean createDirectory0(Object files, File path) {
    return !path.exists() && succeeds(volume -> volume.create(path, true));
  }

  @Hook(FILES)
  public static boolean delete0(Object files, File path) {
    return succeeds(volume -> volume.remove(path));
  }

  @Hook("java.io.File")
  public static void deleteOnExit(File path) {}

  @Hook(FILES)
  public static boolean rename0(Object files, File from, File to) {
    return succeeds(volume -> volume.rename(from, to));
  }

  @Hook(FILES)
  public static boolean setLastModifiedTime0(Object files, File path, long millis) {
    return succeeds(volume -> volume.setModified(volume.get(path), millis));
  }

  /// Permissions have no effect, as for root.
  @Hook(FILES)
  public static boolean setPermission0(
      Object files, File path, int access, boolean enables, boolean isForOwner) {
    return find(path).isPresent();
  }

  @Hook(FILES)
  public static boolean setReadOnly0(Object files, File path) {
    return find(path).isPresent();
  }

  private static boolean succeeds(Call call) {
    try {
      call.run(Machine.current().volume);
      return true;
    } catch (SystemError _) {
      return false;
    }
  }
}
