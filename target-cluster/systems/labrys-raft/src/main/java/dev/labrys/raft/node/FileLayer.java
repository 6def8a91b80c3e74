package dev.labrys.raft.node;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// The file system operations that a [Storage] needs.
///
/// No change is durable on its own. The contents and size of a file become durable with
/// [OpenFile#force]; its creation, renaming or deletion becomes durable with [#forceFolder] on its
/// folder. Until then, each change may or may not survive a power failure, independently of later
/// ones.
interface FileLayer {

  /// Creates a folder and its parents durably, unless they exist.
  void createFolders(Path folder) throws IOException;

  /// Returns the sorted names of the files in a folder.
  List<String> names(Path folder) throws IOException;

  /// Creates an empty file, which must not exist yet.
  OpenFile create(Path file) throws IOException;

  /// Opens an existing file.
  OpenFile open(Path file) throws IOException;

  /// Renames a file atomically, replacing any file with the new name.
  void rename(Path from, Path to) throws IOException;

  void delete(Path file) throws IOException;

  /// Makes all creations, renames and deletions in a folder durable.
  void forceFolder(Path folder) throws IOException;

  /// Locks a file against other processes until the returned handle is closed or this process
  /// exits.
  ///
  /// @param file the file to lock; it is not deleted afterwards
  /// @throws StorageException if another process holds the lock
  Closeable lock(Path file) throws IOException, StorageException;

  /// An open file with random access.
  interface OpenFile extends Closeable {
    long size() throws IOException;

    /// Reads `length` bytes at `position` into `target`, starting at `offset`.
    ///
    /// @throws java.io.EOFException if the file is too short
    void read(long position, byte[] target, int offset, int length) throws IOException;

    /// Writes `length` bytes of `source`, starting at `offset`, at `position`. The file grows as
    /// needed.
    void write(long position, byte[] source, int offset, int length) throws IOException;

    /// Truncates the file to `size` bytes.
    void truncate(long size) throws IOException;

    /// Makes all writes durable.
    void force() throws IOException;
  }
}
