package dev.labrys.raft.node;

import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.keyvalue.wire.WireFormatException;
import dev.labrys.raft.RaftOptions.Fsync;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// The data folder of one server, with durable file operations.
///
/// @param preallocationSize the number of bytes to preallocate each time the log grows
record StorageFolder(Path path, FileLayer files, Fsync fsync, int preallocationSize) {
  private static final String TEMPORARY = ".tmp";

  StorageFolder(Path path, FileLayer files, Fsync fsync) {
    this(path, files, fsync, 1 << 20);
  }

  /// Writes the records of a new file.
  interface Content {
    void writeTo(RecordWriter records) throws IOException;
  }

  /// Decodes a record.
  interface Decoder<T> {
    T decode(Bytes record) throws WireFormatException;
  }

  Path file(RecordFile type) {
    return path.resolve(type.fileName());
  }

  boolean has(RecordFile type) throws IOException {
    return files.names(path).contains(type.fileName());
  }

  FileLayer.OpenFile open(RecordFile type) throws IOException {
    return files.open(file(type));
  }

  void force(FileLayer.OpenFile file) throws IOException {
    if (isFsyncEnabled()) {
      file.force();
    }
  }

  /// Makes all creations, renames and deletions durable.
  void force() throws IOException {
    if (isFsyncEnabled()) {
      files.forceFolder(path);
    }
  }

  /// Returns whether writes are synced.
  boolean isFsyncEnabled() {
    return fsync == Fsync.ALWAYS;
  }

  /// Replaces or creates a file atomically and durably.
  void replace(RecordFile type, Content content) throws IOException {
    Path temporary = path.resolve(type.fileName() + TEMPORARY);
    try (FileLayer.OpenFile file = files.create(temporary)) {
      RecordWriter records = new RecordWriter(file, type, 0);
      content.writeTo(records);
      records.flush();
      force(file);
    }
    files.rename(temporary, file(type));
    force();
  }

  /// Reads the only record of a file.
  <T> T read(RecordFile type, Decoder<T> decoder) throws IOException, StorageException {
    if (!has(type)) {
      throw StorageException.inconsistent(file(type), "is missing");
    }
    RecordReader records = RecordReader.open(this, type);
    Bytes record = records.next();
    records.end();
    try {
      return decoder.decode(record);
    } catch (WireFormatException e) {
      throw records.corrupt(0, e);
    }
  }

  /// Syncs all files in the folder, and deletes temporary files left by an interrupted [#replace].
  ///
  /// Data that a killed process had not synced is still readable, but any part of it could be lost
  /// in a later power failure.
  void syncAndCleanUp() throws IOException {
    List<String> names = files.names(path);
    for (RecordFile type : RecordFile.values()) {
      if (names.contains(type.fileName() + TEMPORARY)) {
        files.delete(path.resolve(type.fileName() + TEMPORARY));
      }
      if (names.contains(type.fileName())) {
        try (FileLayer.OpenFile file = open(type)) {
          force(file);
        }
      }
    }
    force();
  }
}
