package dev.labrys.simulator.linux;

import dev.labrys.simulator.os.Descriptor;
import dev.labrys.simulator.os.Errno;
import dev.labrys.simulator.os.SystemError;
import dev.labrys.simulator.os.file.Inode;
import dev.labrys.simulator.os.file.OpenFile;
import dev.labrys.simulator.os.net.Pollable;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// The file descriptors of a process.
final class DescriptorTable {
  static final int LIMIT = 65_536;

  final BitSet closesOnExec = new BitSet();

  private final Machine machine;
  private final Map<Integer, OpenFileDescription> open = new HashMap<>();
  private final BitSet used = new BitSet();

  DescriptorTable(Machine machine, Descriptor console) {
    this(machine);
    OpenFileDescription standard = new OpenFileDescription(console, OpenFileDescription.O_RDWR);
    IntStream.rangeClosed(0, 2).forEach(fd -> set(fd, standard, false));
  }

  private DescriptorTable(Machine machine) {
    this.machine = machine;
  }

  DescriptorTable copy() {
    DescriptorTable copy = new DescriptorTable(machine);
    open.forEach((fd, description) -> copy.set(fd, description, closesOnExec.get(fd)));
    return copy;
  }

  Optional<OpenFileDescription> find(int fd) {
    return Optional.ofNullable(open.get(fd));
  }

  OpenFileDescription get(int fd) throws SystemError {
    return find(fd).orElseThrow(() -> new SystemError(Errno.EBADF));
  }

  /// Returns whether a descriptor has the given flags, and nothing to read.
  boolean isQuiet(int fd, int flags) {
    OpenFileDescription description = open.get(fd);
    return description != null
        && (description.flags & flags) == flags
        && description.target instanceof Pollable target
        && target.ready(Pollable.IN) == 0;
  }

  int open(Descriptor target, int flags) throws SystemError {
    return add(
        0, new OpenFileDescription(target, flags), (flags & OpenFileDescription.O_CLOEXEC) != 0);
  }

  int add(int lowest, OpenFileDescription description, boolean isClosedOnExec) throws SystemError {
    Errno.EINVAL.failIf(lowest < 0);
    int fd = used.nextClearBit(lowest);
    Errno.EMFILE.failIf(fd >= LIMIT);
    return set(fd, description, isClosedOnExec);
  }

  int set(int fd, OpenFileDescription description, boolean isClosedOnExec) {
    description.references++;
    close(fd);
    open.put(fd, description);
    used.set(fd);
    closesOnExec.set(fd, isClosedOnExec);
    return fd;
  }

  /// Returns whether the descriptor was open.
  boolean close(int fd) {
    OpenFileDescription description = open.remove(fd);
    if (description == null) {
      return false;
    }
    used.clear(fd);
    if (--description.references == 0) {
      machine.locks.remove(description.target);
      machine.clock().cancel(description.alarm);
      description.target.close();
    }
    return true;
  }

  boolean hasOpen(Inode inode) {
    return open.values().stream()
        .anyMatch(each -> each.target instanceof OpenFile file && file.inode.equals(inode));
  }

  void closeOnExec() {
    closesOnExec.stream().forEach(this::close);
  }

  void closeAll() {
    open.keySet().stream().sorted().toList().forEach(this::close);
  }
}
