package dev.labrys.raft.node;

import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.keyvalue.wire.WireWriter;
import java.io.IOException;
import java.nio.ByteBuffer;

/// A buffered writer of records.
final class RecordWriter {
  private static final int MAX_BUFFERED_BYTES = 1 << 18;

  private final FileLayer.OpenFile file;
  private final RecordFile type;
  private WireWriter buffer = new WireWriter(1 << 10);

  /// The file position at which the buffered records start.
  private long flushed;

  /// @param end the position of the next record
  RecordWriter(FileLayer.OpenFile file, RecordFile type, long end) {
    this.file = file;
    this.type = type;
    this.flushed = end;
  }

  /// Returns the position of the next record.
  long end() {
    return flushed + buffer.length();
  }

  void add(Bytes body) throws IOException {
    byte[] bytes = body.toArray();
    int checksum = RecordFile.checksum(bytes, 0, bytes.length);
    ByteBuffer header =
        ByteBuffer.allocate(RecordFile.HEADER_BYTES)
            .putInt(bytes.length)
            .putInt(checksum)
            .putInt(type.headerChecksum(end(), bytes.length, checksum));
    buffer.rest(Bytes.copyOf(header.array())).rest(body);
    if (buffer.length() > MAX_BUFFERED_BYTES) {
      flush();
    }
  }

  /// Writes all buffered records to the operating system.
  void flush() throws IOException {
    if (buffer.length() > 0) {
      file.write(flushed, buffer.toBytes().toArray(), 0, buffer.length());
      flushed = end();
      buffer = new WireWriter(1 << 10);
    }
  }
}
