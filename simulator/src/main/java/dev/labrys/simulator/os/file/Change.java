package dev.labrys.simulator.os.file;

/// An entry in the journal of a [Volume]. Files and directories are identified by their inodes.
public sealed interface Change {
  /// The inode of a [Sync] that covers everything.
  int ALL = 0;

  /// Returns the file or directory whose sync makes this change durable.
  int inode();

  /// Gives a name to a file or directory.
  ///
  /// @param destination the text of a symbolic link; empty for a file or directory
  record Link(int inode, String name, int target, boolean isDirectory, String destination)
      implements Change {
    public Link(int inode, String name, int target, boolean isDirectory) {
      this(inode, name, target, isDirectory, "");
    }
  }

  record Unlink(int inode, String name) implements Change {}

  record Rename(Unlink from, Link to) implements Change {
    @Override
    public int inode() {
      return to.inode;
    }
  }

  /// Data within one page. Without data, it only extends the file.
  // Changes are never compared.
  @SuppressWarnings("ArrayRecordComponent")
  record Write(int inode, long position, byte[] data) implements Change {}

  record Resize(int inode, long size) implements Change {}

  record Touch(int inode, long millis) implements Change {}

  /// The file replaces another, or its own contents. ext4 then orders its data before the next
  /// commit of metadata (`auto_da_alloc`).
  record Replace(int inode) implements Change {}

  /// A completed sync.
  ///
  /// @param covered the number of changes in the journal when it began
  /// @param isDataOnly whether it is an `fdatasync` of a file whose blocks were only overwritten
  record Sync(int inode, int covered, boolean isDataOnly) implements Change {}
}
