package dev.labrys.simulator.linux;

import dev.labrys.simulator.os.SystemError;
import dev.labrys.simulator.os.file.Inode;
import dev.labrys.simulator.os.file.OpenFile;
import dev.labrys.simulator.os.net.Endpoint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/// The result of `stat`.
record FileStatus(int device, long inode, int links, int mode, long size, long modifiedMillis) {
  private static final int TYPE_SHIFT = 12;
  private static final int PIPE = 1;
  private static final int CHARACTER_DEVICE = 2;
  private static final int DIRECTORY = 4;
  private static final int REGULAR = 8;
  private static final int LINK = 10;
  private static final int SOCKET = 12;
  private static final int OWNER_ONLY = 0x1c0;
  private static final int STRUCT_BYTES = 144;
  private static final int BLOCK_BYTES = 512;

  static FileStatus of(Machine machine, Inode inode) {
    return new FileStatus(
        1,
        Integer.toUnsignedLong(inode.number),
        machine.volume.links(inode.number),
        mode(inode.isDirectory() ? DIRECTORY : inode.destination().isEmpty() ? REGULAR : LINK),
        inode.size() + inode.destination().length(),
        inode.modifiedMillis());
  }

  /// Describes a real file, without what changes when it is built again.
  static FileStatus of(Machine machine, Path path, boolean followsLink) throws IOException {
    LinkOption[] options =
        followsLink ? new LinkOption[0] : new LinkOption[] {LinkOption.NOFOLLOW_LINKS};
    BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class, options);
    String real = path.toRealPath(options).toString();
    String name = machine.installation.inside(real);
    int type = file.isDirectory() ? DIRECTORY : file.isSymbolicLink() ? LINK : REGULAR;
    // Python checks its compiled modules by the times of their sources.
    long modified = type == REGULAR && name.equals(real) ? file.lastModifiedTime().toMillis() : 0;
    return new FileStatus(
        2,
        Integer.toUnsignedLong(name.hashCode()),
        1,
        mode(type),
        type == DIRECTORY ? 0 : file.size(),
        modified);
  }

  /// Describes the descriptor in the first argument.
  static FileStatus ofDescriptor(Call call) throws IOException {
    return switch (call.description(0).target) {
      case OpenFile file -> of(call.machine, file.inode);
      case Device.RealFile file -> of(call.machine, file.path, true);
      case Device.Source _ -> special(CHARACTER_DEVICE);
      case Endpoint _ -> special(SOCKET);
      // Programs color their logs on a character device.
      default -> special(PIPE);
    };
  }

  private static FileStatus special(int type) {
    return new FileStatus(0, 1, 1, mode(type), 0, 0);
  }

  private static int mode(int type) {
    return type << TYPE_SHIFT | OWNER_ONLY;
  }

  /// Returns the type as in a directory entry.
  int type() {
    return mode >> TYPE_SHIFT;
  }

  boolean isDirectory() {
    return type() == DIRECTORY;
  }

  boolean isLink() {
    return type() == LINK;
  }

  /// Stores this at the address in an argument.
  long put(Call call, int index) throws SystemError {
    ByteBuffer out =
        Call.struct(STRUCT_BYTES).putLong(device).putLong(inode).putLong(links).putInt(mode);
    out.putInt(ProcessCalls.USER).putLong(ProcessCalls.USER).putLong(0);
    out.putLong(size).putLong(Inode.PAGE_BYTES).putLong(Math.ceilDiv(size, BLOCK_BYTES));
    for (int times = 0; times < 3; times++) {
      out.putLong(modifiedMillis / 1000).putLong(modifiedMillis % 1000 * 1_000_000);
    }
    return call.put(call.word(index), out);
  }
}
