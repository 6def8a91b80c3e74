package dev.labrys.raft.node;

import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.zip.CRC32C;

/// A file that consists of checksummed records.
///
/// A record is a header of three 32-bit integers (the length of the body, the checksum of the body,
/// and a checksum of these two) followed by the body. The header checksum also covers the file and
/// the offset, so a record is invalid anywhere else, and a header can be recognized without reading
/// the body. Records are never empty, so zeros do not form a valid record.
enum RecordFile {
  /// The identity of the server. Written last, so a folder with this file is complete.
  IDENTITY(1),
  /// The term and the vote.
  STATE(2),
  SNAPSHOT(3),
  LOG(4);

  static final int HEADER_BYTES = 12;

  private final int number;

  RecordFile(int number) {
    this.number = number;
  }

  /// Returns the name of the file in the folder.
  String fileName() {
    return name().toLowerCase(Locale.ROOT);
  }

  static int checksum(byte[] bytes, int from, int length) {
    CRC32C checksum = new CRC32C();
    checksum.update(bytes, from, length);
    return (int) checksum.getValue();
  }

  int headerChecksum(long offset, int length, int bodyChecksum) {
    ByteBuffer header =
        ByteBuffer.allocate(20).putInt(number).putLong(offset).putInt(length).putInt(bodyChecksum);
    return checksum(header.array(), 0, header.capacity());
  }
}
