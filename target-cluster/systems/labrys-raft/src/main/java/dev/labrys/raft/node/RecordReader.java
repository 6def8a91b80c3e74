package dev.labrys.raft.node;

import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.keyvalue.wire.WireFormatException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/// Reads the records of a file and detects corruption.
final class RecordReader {
  private final Path path;
  private final RecordFile type;
  private final byte[] bytes;

  /// The position at which the next record is expected.
  private int next;

  private RecordReader(Path path, RecordFile type, byte[] bytes) {
    this.path = path;
    this.type = type;
    this.bytes = bytes;
  }

  /// Reads the file, which must exist.
  static RecordReader open(StorageFolder folder, RecordFile type) throws IOException {
    try (FileLayer.OpenFile file = folder.open(type)) {
      byte[] bytes = new byte[Math.toIntExact(file.size())];
      file.read(0, bytes, 0, bytes.length);
      return new RecordReader(folder.file(type), type, bytes);
    }
  }

  /// The result of reading a record.
  sealed interface ReadResult {
    /// A valid record.
    ///
    /// @param end the position of the next one
    record Valid(Bytes body, int end) implements ReadResult {}

    /// An invalid record.
    ///
    /// @param problem what was expected and what was found
    record Invalid(String problem) implements ReadResult {}
  }

  int size() {
    return bytes.length;
  }

  /// Returns the position at which the next record is expected.
  int position() {
    return next;
  }

  /// Reads the next record, which must exist.
  Bytes next() throws StorageException {
    return switch (poll()) {
      case ReadResult.Valid(Bytes body, int _) -> body;
      case ReadResult.Invalid(String problem) -> throw corrupt(next, problem);
    };
  }

  /// Reads the next record, if there is one.
  ReadResult poll() {
    ReadResult found = at(next);
    if (found instanceof ReadResult.Valid(Bytes _, int end)) {
      next = end;
    }
    return found;
  }

  /// Throws an exception unless the end of the file has been reached.
  void end() throws StorageException {
    if (next != bytes.length) {
      throw corrupt(next, "expected the end of the file");
    }
  }

  /// Returns an exception that reports `problem` at `offset`.
  StorageException corrupt(long offset, String problem) {
    return StorageException.corrupt(path, offset, problem);
  }

  /// Returns an exception for an intact record at `offset` whose content cannot be decoded.
  StorageException corrupt(long offset, WireFormatException cause) {
    return corrupt(offset, "cannot decode the record: " + cause.getMessage());
  }

  /// Reads the record at `offset`.
  ReadResult at(int offset) {
    int remaining = bytes.length - offset - RecordFile.HEADER_BYTES;
    if (remaining < 1) {
      return new ReadResult.Invalid("expected a record, found the end of the file");
    }
    ByteBuffer header = ByteBuffer.wrap(bytes, offset, RecordFile.HEADER_BYTES);
    int length = header.getInt();
    int checksum = header.getInt();
    if (length < 1
        || length > remaining
        || header.getInt() != type.headerChecksum(offset, length, checksum)) {
      return new ReadResult.Invalid("expected a record, found other bytes");
    }
    int start = offset + RecordFile.HEADER_BYTES;
    int found = RecordFile.checksum(bytes, start, length);
    return found == checksum
        ? new ReadResult.Valid(Bytes.copyOf(bytes, start, start + length), start + length)
        : new ReadResult.Invalid(
            "expected a record of %d bytes with checksum %08x, found %08x"
                .formatted(length, checksum, found));
  }

  /// Returns the position of the first record at `offset` or later; [#size] if there is none.
  int seek(int offset) {
    int at = offset;
    while (at < bytes.length && !(at(at) instanceof ReadResult.Valid)) {
      at++;
    }
    return at;
  }

  /// Returns whether the file contains only zeros from `offset` to the end.
  boolean isZeroFrom(int offset) {
    for (int i = offset; i < bytes.length; i++) {
      if (bytes[i] != 0) {
        return false;
      }
    }
    return true;
  }
}
