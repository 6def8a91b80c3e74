package sun.nio.fs;

import dev.labrys.simulator.os.Descriptor;
import dev.labrys.simulator.os.SystemError;
import dev.labrys.simulator.os.file.Inode;
import dev.labrys.simulator.os.file.OpenFile;
import dev.labrys.simulator.os.file.Volume;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.Map;
import jdk.internal.access.SharedSecrets;
import jdk.internal.sim.Calls;
import jdk.internal.sim.Hook;
import jdk.internal.sim.Machine;
import jdk.internal.sim.Memory;
import jdk.internal.sim.StreamHooks;

/// The system calls below `java.nio.file`.
public final class PathHooks {
  private static final String UNIX = "sun.nio.fs.UnixNativeDispatcher";
  private static final String ON_VOLUME = "isOnVolume";
  private static final String SIMULATED = "isSimulated";
  private static final int WRITING = UnixConstants.O_WRONLY | UnixConstants.O_RDWR;

  private record Listing(Iterator<String> names) implements Descriptor {
    @Override
    public void close() {}
  }

  private PathHooks() {}

  public static boolean isOnVolume(Object path) {
    return Machine.isSimulated(path);
  }

  public static boolean needsVolume(Object path, int flags) {
    return Machine.isSimulated(path) || (Calls.isSimulated() && (flags & WRITING) != 0);
  }

  public static boolean isSimulated(int fd) {
    return Machine.isDescriptor(fd);
  }

  /// A real listing is an address, and so positive.
  public static boolean isListing(long handle) {
    return Machine.isDescriptor(-handle);
  }

  private static Inode inode(int fd) {
    return ((OpenFile) Machine.descriptor(fd)).inode;
  }

  private static void call(StreamHooks.Call call) throws UnixException {
    try {
      call.run(Machine.current().volume);
    } catch (SystemError e) {
      throw new UnixException(e.errno().number());
    }
  }

  @Hook(value = UNIX, when = "needsVolume")
  public static int open(Object path, int flags, int mode) throws UnixException {
    Map<StandardOpenOption, Integer> options =
        new EnumMap<>(
            Map.of(
                StandardOpenOption.WRITE, WRITING,
                StandardOpenOption.APPEND, UnixConstants.O_APPEND,
                StandardOpenOption.CREATE, UnixConstants.O_CREAT,
                StandardOpenOption.CREATE_NEW, UnixConstants.O_EXCL,
                StandardOpenOption.TRUNCATE_EXISTING, UnixConstants.O_TRUNC,
                StandardOpenOption.SYNC, UnixConstants.O_SYNC | UnixConstants.O_DSYNC));
    options.values().removeIf(mask -> (flags & mask) == 0);
    try {
      return Machine.current().open(Machine.current().volume.open(path, options.keySet()));
    } catch (SystemError e) {
      throw new UnixException(e.errno().number());
    }
  }

  @Hook(value = UNIX, when = SIMULATED)
  public static void close0(int fd) {
    Machine.descriptor(fd).close();
  }

  @Hook(
      value = UNIX,
      name = {"unlink", "rmdir"})
  public static void remove(Object path) throws UnixException {
    call(volume -> volume.remove(path));
  }

  @Hook(UNIX)
  public static void rename(Object from, Object to) throws UnixException {
    call(volume -> volume.rename(from, to));
  }

  @Hook(UNIX)
  public static void link(Object existing, Object path) throws UnixException {
    call(volume -> volume.link(existing, path));
  }

  @Hook(UNIX)
  public static void mkdir(Object path, int mode) throws UnixException {
    if (Files.exists((Path) path)) {
      throw new UnixException(UnixConstants.EEXIST);
    }
    call(volume -> volume.create(path, true));
  }

  @Hook(value = UNIX, when = ON_VOLUME)
  public static byte[] realpath(Object path) throws UnixException {
    call(volume -> volume.get(path));
    return Util.toBytes(Volume.normalize(path).toString());
  }

  @Hook(value = UNIX, when = ON_VOLUME)
  public static int access(Object path, int mode) {
    return Machine.current().volume.find(path).isPresent() ? 0 : UnixConstants.ENOENT;
  }

  @Hook(
      value = UNIX,
      name = {"stat", "lstat"},
      when = ON_VOLUME)
  public static void stat(Object path, Object attributes) throws UnixException {
    call(volume -> describe(volume.get(path), attributes));
  }

  @Hook(value = UNIX, when = ON_VOLUME)
  public static int stat2(Object path, Object attributes) {
    Machine.current().volume.find(path).ifPresent(inode -> describe(inode, attributes));
    return access(path, 0);
  }

  @Hook(value = UNIX, when = SIMULATED)
  public static void fstat(int fd, Object attributes) {
    describe(inode(fd), attributes);
  }

  private static void describe(Inode inode, Object attributes) {
    Memory.UNSAFE.putInt(
        attributes,
        offset("st_mode"),
        0777 | (inode.isDirectory() ? UnixConstants.S_IFDIR : UnixConstants.S_IFREG));
    Memory.UNSAFE.putLong(attributes, offset("st_ino"), inode.number);
    Memory.UNSAFE.putLong(attributes, offset("st_size"), inode.size());
    Memory.UNSAFE.putLong(attributes, offset("st_mtime_sec"), inode.modifiedMillis() / 1000);
    Memory.UNSAFE.putLong(
        attributes, offset("st_mtime_nsec"), inode.modifiedMillis() % 1000 * 1_000_000);
  }

  /// Counted only on demand, since that is slow.
  @Hook(value = "sun.nio.fs.UnixFileAttributes", when = "isOfVolume")
  public static int nlink(Object attributes) {
    return Machine.current().volume.links((int) ((UnixFileAttributes) attributes).ino());
  }

  public static boolean isOfVolume(Object attributes) {
    return Calls.isSimulated() && ((UnixFileAttributes) attributes).dev() == 0;
  }

  private static long offset(String field) {
    return Memory.UNSAFE.objectFieldOffset(UnixFileAttributes.class, field);
  }

  @Hook(UNIX)
  public static void futimens(int fd, long accessedNanos, long modifiedNanos) {
    if (isSimulated(fd)) {
      Machine.current().volume.setModified(inode(fd), modifiedNanos / 1_000_000);
    }
  }

  @Hook(UNIX)
  public static void utimensat(
      int directory, Object path, long accessedNanos, long modifiedNanos, int flags)
      throws UnixException {
    call(volume -> volume.setModified(volume.get(path), modifiedNanos / 1_000_000));
  }

  @Hook(UNIX)
  public static void chmod(Object path, int mode) throws UnixException {
    call(volume -> volume.get(path));
  }

  @Hook(UNIX)
  public static void fchmod(int fd, int mode) {}

  @Hook(UNIX)
  public static void fchown(int fd, int user, int group) {}

  @Hook(UNIX)
  public static int flistxattr(int fd, long address, int size) {
    return 0;
  }

  /// The JDK then uses paths instead of the descriptors of directories.
  @Hook(UNIX)
  public static boolean openatSupported() {
    return false;
  }

  @Hook(value = UNIX, when = ON_VOLUME)
  public static long opendir(Object path) throws UnixException {
    try {
      return -Machine.current().open(new Listing(Machine.current().volume.list(path).iterator()));
    } catch (SystemError e) {
      throw new UnixException(e.errno().number());
    }
  }

  @Hook(value = UNIX, when = "isListing")
  public static byte[] readdir(long handle) {
    Iterator<String> names = ((Listing) Machine.descriptor((int) -handle)).names;
    return names.hasNext() ? Util.toBytes(names.next()) : null;
  }

  @Hook(value = UNIX, when = "isListing")
  public static void closedir(long handle) {}

  /// The source may be a real file.
  @Hook(value = "sun.nio.fs.LinuxNativeDispatcher", when = SIMULATED)
  public static int directCopy0(int to, int from, long cancellation) throws IOException {
    FileDescriptor source = new FileDescriptor();
    SharedSecrets.getJavaIOFileDescriptorAccess().set(source, from);
    ((OpenFile) Machine.descriptor(to)).write(new FileInputStream(source).readAllBytes());
    return 0;
  }

  public static boolean namesVolume(Object provider, Object path) {
    return Machine.isSimulated(path);
  }

  @Hook(value = "sun.nio.fs.UnixFileSystemProvider", when = "namesVolume")
  public static FileStore getFileStore(Object provider, Path path) throws IOException {
    return Files.getFileStore(path.toRealPath().getRoot());
  }

  @Hook(
      value = "sun.nio.fs.UnixFileStore",
      name = {"getTotalSpace", "getUsableSpace", "getUnallocatedSpace"})
  public static long space(Object store) {
    return StreamHooks.CAPACITY_BYTES;
  }
}
