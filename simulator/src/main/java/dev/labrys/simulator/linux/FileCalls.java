package dev.labrys.simulator.linux;

import dev.labrys.cluster.host.FileTrees;
import dev.labrys.simulator.os.Errno;
import dev.labrys.simulator.os.SystemError;
import dev.labrys.simulator.os.file.Inode;
import dev.labrys.simulator.os.file.OpenFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// The calls on open files and directories.
final class FileCalls {
  private static final int EXT4_MAGIC = 0xef53;
  private static final long DISK_PAGES = 1 << 24;
  private static final int FALLOC_FL_KEEP_SIZE = 1;
  private static final int PROT_WRITE = 2;
  private static final int MAP_SHARED = 1;
  private static final int MS_SYNC = 4;
  private static final int DIRENT_HEADER_BYTES = 19;

  private static final int LOCK_EX = 2;
  private static final int LOCK_NB = 4;
  private static final int LOCK_UN = 8;
  private static final int F_GETLK = 5;
  private static final int F_SETLK = 6;
  private static final int F_SETLKW = 7;
  private static final int F_OFD_GETLK = 36;
  private static final int F_OFD_SETLK = 37;
  private static final int F_OFD_SETLKW = 38;
  private static final short F_WRLCK = 1;
  private static final short F_UNLCK = 2;

  private FileCalls() {}

  static void register(CallTable table) {
    table.on("pread64", call -> readAt(call, Buffers.of(call)));
    table.on("preadv", call -> readAt(call, Buffers.vector(call)));
    table.on("pwrite64", call -> writeAt(call, Buffers.of(call)));
    table.on("pwritev", call -> writeAt(call, Buffers.vector(call)));
    table.on("lseek", FileCalls::seek);
    table.on("getdents64", FileCalls::list);
    table.command("ftruncate", call -> file(call).resize(call.word(1)));
    table.command("fallocate", FileCalls::allocate);
    table.on("fsync", call -> sync(call, false));
    table.on("fdatasync", call -> sync(call, true));
    table.on("sync syncfs", FileCalls::syncAll);
    table.on("msync", call -> call.has(2, MS_SYNC) ? syncMapping(call) : 0);
    table.command("mmap", FileCalls::map);
    table.on(
        "flock",
        call -> lock(call, call.has(1, LOCK_UN), call.has(1, LOCK_EX), !call.has(1, LOCK_NB)));
    table.on(
        "statfs fstatfs",
        call ->
            call.putLongs(
                call.word(1),
                EXT4_MAGIC,
                Inode.PAGE_BYTES,
                DISK_PAGES,
                DISK_PAGES,
                DISK_PAGES,
                DISK_PAGES,
                DISK_PAGES,
                0,
                255,
                Inode.PAGE_BYTES,
                0));
    table.ignore("fchmod fchown fadvise64 readahead utimensat sync_file_range");
    AsyncIoCalls.register(table);
  }

  private static OpenFile file(Call call) throws SystemError {
    return call.description(0).as(OpenFile.class, Errno.EINVAL);
  }

  private static long readAt(Call call, Buffers buffers) throws IOException {
    Errno.EINVAL.failIf(call.word(3) < 0);
    return buffers.scatter(
        call.description(0).target instanceof Device.RealFile real
            ? real.readAt(call.word(3), buffers.length())
            : file(call).readAt(call.word(3), buffers.length()));
  }

  private static long writeAt(Call call, Buffers buffers) throws IOException {
    Errno.EINVAL.failIf(call.word(3) < 0);
    file(call).writeAt(call.word(3), buffers.gather(buffers.length()));
    return TransferCalls.afterWrite(call, file(call), buffers.length());
  }

  private static long seek(Call call) throws IOException {
    OpenFileDescription description = call.description(0);
    description.lastListed = "";
    if (description.target instanceof Device.RealFile real) {
      real.position = target(call, real.position, Files.size(real.path));
      return real.position;
    }
    OpenFile file = description.as(OpenFile.class, Errno.ESPIPE);
    file.seek(target(call, file.position(), file.inode.size()));
    return file.position();
  }

  private static long target(Call call, long position, long size) throws SystemError {
    long[] origins = {0, position, size};
    int whence = call.integer(2);
    Errno.EINVAL.failIf(
        whence < 0 || whence >= origins.length || origins[whence] + call.word(1) < 0);
    return origins[whence] + call.word(1);
  }

  private static long list(Call call) throws IOException {
    Errno.ENOTDIR.failIf(!FileStatus.ofDescriptor(call).isDirectory());
    OpenFileDescription directory = call.description(0);
    NavigableMap<String, FileStatus> entries = new TreeMap<>();
    if (directory.target instanceof Device.RealFile real) {
      for (String name : FileTrees.names(real.path)) {
        if (name.compareTo(directory.lastListed) > 0) {
          entries.put(name, FileStatus.of(call.machine, real.path.resolve(name), false));
        }
      }
    } else {
      file(call)
          .inode
          .entries()
          .tailMap(directory.lastListed, false)
          .forEach((name, inode) -> entries.put(name, FileStatus.of(call.machine, inode)));
    }
    ByteBuffer out = Call.struct(Math.clamp(call.integer(2), 0, 1 << 16));
    for (Map.Entry<String, FileStatus> entry : entries.entrySet()) {
      byte[] name = entry.getKey().getBytes(StandardCharsets.UTF_8);
      int length = Math.ceilDiv(DIRENT_HEADER_BYTES + name.length + 1, Long.BYTES) * Long.BYTES;
      if (length > out.remaining()) {
        break;
      }
      out.putLong(entry.getValue().inode())
          .putLong(0)
          .putShort((short) length)
          .put((byte) entry.getValue().type());
      out.put(Arrays.copyOf(name, length - DIRENT_HEADER_BYTES));
      directory.lastListed = entry.getKey();
    }
    call.put(call.word(1), out.flip());
    return out.limit();
  }

  private static void allocate(Call call) throws IOException {
    call.refuseIf(call.has(1, ~FALLOC_FL_KEEP_SIZE), Errno.EOPNOTSUPP);
    long end = call.word(2) + call.word(3);
    if (call.integer(1) == 0 && end > file(call).inode.size()) {
      file(call).resize(end);
    }
  }

  private static long sync(Call call, boolean isDataSync) throws IOException {
    return call.description(0).target instanceof Device.RealFile
        ? 0
        : call.sync(file(call).inode, isDataSync, _ -> 0);
  }

  private static long syncAll(Call call) throws IOException {
    return call.sync(call.machine.volume.everything(), _ -> 0);
  }

  /// Syncs the whole file that is mapped at the given address.
  private static long syncMapping(Call call) throws IOException {
    Optional<Inode> file =
        call.guest
            .mappedInode(call.word(0))
            .flatMap(inode ->
                call.machine.volume.mappedFile(memory -> ((MemoryFile) memory).inode() == inode));
    return file.isPresent() ? call.sync(file.get(), _ -> 0) : 0;
  }

  private static void map(Call call) throws IOException {
    switch (call.description(4).target) {
      case Device.RealFile real -> {
        Errno.EACCES.failIf(isWritable(call));
        call.guest.pass(real.path);
      }
      case OpenFile file ->
          call.guest.pass(
              ((MemoryFile)
                      call.machine.volume.map(
                          file.inode, call.word(5) + call.word(1), isWritable(call)))
                  .path());
      default -> call.unsupported();
    }
  }

  private static boolean isWritable(Call mmap) {
    return mmap.has(2, PROT_WRITE) && mmap.has(3, MAP_SHARED);
  }

  /// Performs a lock command of `fcntl`. The locks of a process never conflict with each other.
  static long recordLock(Call call) throws SystemError {
    return switch (call.integer(1)) {
      case F_GETLK, F_OFD_GETLK ->
          call.put(call.word(2), Call.struct(Short.BYTES).putShort(F_UNLCK));
      case F_SETLK, F_SETLKW -> {
        Inode inode = file(call).inode;
        call.process.lockedFiles.add(inode);
        if (call.machine.processes.stream().filter(each -> each.lockedFiles.contains(inode)).count()
            > 1) {
          call.machine.unsupported("record locks between processes");
        }
        yield 0;
      }
      case F_OFD_SETLK, F_OFD_SETLKW -> {
        short type = call.get(call.word(2), Short.BYTES).getShort();
        yield lock(call, type == F_UNLCK, type == F_WRLCK, call.integer(1) == F_OFD_SETLKW);
      }
      default -> call.unsupported();
    };
  }

  /// Changes the lock that an open file description has on its whole file.
  private static long lock(Call call, boolean releases, boolean isExclusive, boolean waits)
      throws SystemError {
    OpenFile file = file(call);
    Map<OpenFile, Boolean> locks = call.machine.locks;
    locks.remove(file);
    if (releases) {
      return 0;
    }
    if (locks.entrySet().stream()
        .anyMatch(other ->
            other.getKey().inode.equals(file.inode) && (isExclusive || other.getValue()))) {
      return waits ? Call.BLOCKED : -Errno.EAGAIN.number();
    }
    locks.put(file, isExclusive);
    return 0;
  }
}
