package dev.labrys.simulator.linux;

import dev.labrys.simulator.os.Descriptor;
import dev.labrys.simulator.os.Errno;
import dev.labrys.simulator.os.SystemError;
import dev.labrys.simulator.os.file.OpenFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The calls that take paths. The volume has no owners or permissions.
final class PathCalls {
  private static final int AT_FDCWD = -100;
  private static final int AT_SYMLINK_NOFOLLOW = 0x100;
  private static final int AT_REMOVEDIR = 0x200;
  private static final int AT_EMPTY_PATH = 0x1000;
  private static final int RENAME_NOREPLACE = 1;

  private static final int O_CREAT = 0x40;
  private static final int O_EXCL = 0x80;
  private static final int O_TRUNC = 0x200;

  private static final int O_DSYNC = 0x1000;
  private static final int O_DIRECTORY = 0x10000;
  private static final int O_TMPFILE = 0x400000;

  private static final Map<Integer, StandardOpenOption> OPTIONS =
      Map.of(
          OpenFileDescription.O_WRONLY,
          StandardOpenOption.WRITE,
          OpenFileDescription.O_RDWR,
          StandardOpenOption.WRITE,
          O_CREAT,
          StandardOpenOption.CREATE,
          O_CREAT | O_EXCL,
          StandardOpenOption.CREATE_NEW,
          O_TRUNC,
          StandardOpenOption.TRUNCATE_EXISTING,
          OpenFileDescription.O_APPEND,
          StandardOpenOption.APPEND,
          O_DSYNC,
          StandardOpenOption.SYNC);

  private PathCalls() {}

  static void register(CallTable table) {
    table.on("open", call -> open(call, path(call, 0), call.integer(1)));
    table.on(
        "creat",
        call -> open(call, path(call, 0), O_CREAT | O_TRUNC | OpenFileDescription.O_WRONLY));
    table.on("openat", call -> open(call, pathAt(call, 0), call.integer(2)));
    table.command("mkdir", call -> mkdir(call, path(call, 0)));
    table.command("mkdirat", call -> mkdir(call, pathAt(call, 0)));
    table.command("unlink", call -> remove(call, path(call, 0), false));
    table.command("rmdir", call -> remove(call, path(call, 0), true));
    table.command("unlinkat", call -> remove(call, pathAt(call, 0), call.has(2, AT_REMOVEDIR)));
    table.command("rename", call -> rename(call, path(call, 0), path(call, 1), 0));
    table.command("renameat", call -> rename(call, pathAt(call, 0), pathAt(call, 2), 0));
    table.command(
        "renameat2", call -> rename(call, pathAt(call, 0), pathAt(call, 2), call.integer(4)));
    table.command("link", call -> link(call, path(call, 0), path(call, 1)));
    table.command("linkat", call -> link(call, pathAt(call, 0), pathAt(call, 2)));
    table.command("symlink", call -> symlink(call, path(call, 1)));
    table.command("symlinkat", call -> symlink(call, pathAt(call, 1)));
    table.command(
        "truncate",
        call ->
            call.machine
                .volume
                .open(
                    call.machine.files.writable(locate(call, path(call, 0), true)),
                    Set.of(StandardOpenOption.WRITE))
                .resize(call.word(1)));
    table.command("access chmod chown lchown utimes", call -> status(call, path(call, 0), true));
    table.command("faccessat fchmodat fchownat", call -> status(call, pathAt(call, 0), true));
    table.on("stat", call -> status(call, path(call, 0), true).put(call, 1));
    table.on("lstat", call -> status(call, path(call, 0), false).put(call, 1));
    table.on("fstat", call -> FileStatus.ofDescriptor(call).put(call, 1));
    table.on(
        "newfstatat",
        call ->
            (call.has(3, AT_EMPTY_PATH)
                    ? FileStatus.ofDescriptor(call)
                    : status(call, pathAt(call, 0), !call.has(3, AT_SYMLINK_NOFOLLOW)))
                .put(call, 2));
    table.on("readlink", call -> readLink(call, path(call, 0), 1));
    table.on("readlinkat", call -> readLink(call, pathAt(call, 0), 2));
    table.on(
        "getcwd",
        call ->
            call.putBytes(
                call.word(0),
                call.word(1),
                (call.process.directory + "\0").getBytes(StandardCharsets.UTF_8)));
    table.command("chdir", call -> changeDirectory(call, path(call, 0)));
    table.command("fchdir", call -> changeDirectory(call, directory(call, 0)));
  }

  private static Path path(Call call, int index) throws SystemError {
    return call.process.directory.resolve(name(call, index));
  }

  /// Returns the path that a descriptor and the argument after it denote.
  private static Path pathAt(Call call, int index) throws SystemError {
    Path name = name(call, index + 1);
    return name.isAbsolute() ? name : directory(call, index).resolve(name);
  }

  private static Path name(Call call, int index) throws SystemError {
    String name = call.string(call.word(index));
    Errno.ENOENT.failIf(name.isEmpty());
    try {
      return Path.of(name);
    } catch (InvalidPathException _) {
      throw call.machine.gap("uses a file name outside the character set of this locale");
    }
  }

  private static Path directory(Call call, int index) throws SystemError {
    if (call.integer(index) == AT_FDCWD) {
      return call.process.directory;
    }
    OpenFileDescription description = call.description(index);
    return description.target instanceof Device.RealFile file
        ? Path.of(call.machine.installation.inside(file.path.toString()))
        : call.machine.volume.pathOf(description.as(OpenFile.class, Errno.ENOTDIR).inode);
  }

  private static GuestPathResolver.Place locate(Call call, Path path, boolean followsLink)
      throws SystemError {
    return call.machine.files.locate(path, followsLink, call.process);
  }

  static Path writable(Call call, Path path) throws SystemError {
    return call.machine.files.writable(locate(call, path, false));
  }

  private static FileStatus status(Call call, Path path, boolean followsLink) throws IOException {
    GuestPathResolver.Place place = locate(call, path, followsLink);
    return place.isReal()
        ? FileStatus.of(call.machine, place.path(), followsLink)
        : FileStatus.of(call.machine, call.machine.volume.get(place.path()));
  }

  private static long open(Call call, Path path, int flags) throws IOException {
    call.refuseIf((flags & O_TMPFILE) != 0, Errno.EOPNOTSUPP);
    Errno.ENOTDIR.failIf((flags & O_DIRECTORY) != 0 && !status(call, path, true).isDirectory());
    DescriptorTable table = call.process.descriptors;
    return switch (path.toString()) {
      case "/dev/random", "/dev/urandom" ->
          call.open(new Device.Source(call.machine.random), flags);
      case "/dev/zero" -> call.open(new Device.Source(() -> 0), flags);
      case "/dev/stdout" -> table.add(0, table.get(1), true);
      case "/dev/stderr" -> table.add(0, table.get(2), true);
      default -> call.open(openFile(call, locate(call, path, true), flags), flags);
    };
  }

  private static Descriptor openFile(Call call, GuestPathResolver.Place place, int flags)
      throws IOException {
    Set<StandardOpenOption> options =
        OPTIONS.keySet().stream()
            .filter(bits -> (flags & bits) == bits)
            .map(OPTIONS::get)
            .collect(Collectors.toSet());
    if (!place.isReal() || !options.isEmpty()) {
      return call.machine.volume.open(call.machine.files.writable(place), options);
    }
    // Reading a real pipe or device could block.
    Errno.EACCES.failIf(
        Files.readAttributes(place.path(), BasicFileAttributes.class).isOther()
            || !Files.isReadable(place.path()));
    return new Device.RealFile(place.path());
  }

  private static void mkdir(Call call, Path path) throws SystemError {
    GuestPathResolver.Place place = locate(call, path, false);
    Errno.EEXIST.failIf(place.isReal() && Files.exists(place.path()));
    call.machine.volume.create(call.machine.files.writable(place), true);
  }

  private static void remove(Call call, Path path, boolean isDirectory) throws IOException {
    (isDirectory ? Errno.ENOTDIR : Errno.EISDIR)
        .failIf(status(call, path, false).isDirectory() != isDirectory);
    call.machine.volume.remove(writable(call, path));
  }

  private static void rename(Call call, Path from, Path to, int flags) throws SystemError {
    if ((flags & ~RENAME_NOREPLACE) != 0) {
      call.unsupported();
    }
    Errno.EEXIST.failIf(flags != 0 && call.machine.volume.find(writable(call, to)).isPresent());
    call.machine.volume.rename(writable(call, from), writable(call, to));
  }

  private static void link(Call call, Path from, Path to) throws SystemError {
    call.machine.volume.link(writable(call, from), writable(call, to));
  }

  private static void symlink(Call call, Path path) throws SystemError {
    call.machine.volume.createSymbolicLink(writable(call, path), name(call, 0).toString());
  }

  private static long readLink(Call call, Path path, int index) throws IOException {
    Path target = call.process.program;
    if (!path.equals(Path.of("/proc/self/exe"))) {
      Errno.EINVAL.failIf(!status(call, path, false).isLink());
      GuestPathResolver.Place link = locate(call, path, false);
      target =
          link.isReal()
              ? Files.readSymbolicLink(link.path())
              : Path.of(call.machine.volume.get(link.path()).destination());
    }
    return call.putBytes(
        call.word(index),
        call.integer(index + 1),
        call.machine.installation.inside(target.toString()).getBytes(StandardCharsets.UTF_8));
  }

  private static void changeDirectory(Call call, Path path) throws IOException {
    Errno.ENOTDIR.failIf(!status(call, path, true).isDirectory());
    call.process.directory = path.normalize();
  }
}
