import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;
import org.apache.kafka.common.record.internal.UnalignedRecords;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;

/// A snapshot in memory. Its file has the end offset and the epoch, followed by the records.
record Snapshot(OffsetAndEpoch snapshotId, byte[] bytes) implements RawSnapshotReader {
  static Snapshot decode(byte[] file) {
    ByteBuffer in = ByteBuffer.wrap(file);
    return new Snapshot(new OffsetAndEpoch(in.getLong(), in.getInt()), Utils.toArray(in));
  }

  byte[] encode() {
    return ByteBuffer.allocate(Long.BYTES + Integer.BYTES + bytes.length)
        .putLong(snapshotId.offset())
        .putInt(snapshotId.epoch())
        .put(bytes)
        .array();
  }

  @Override
  public long sizeInBytes() {
    return bytes.length;
  }

  @Override
  public Records records() {
    return MemoryRecords.readableRecords(ByteBuffer.wrap(bytes));
  }

  @Override
  public UnalignedRecords slice(long position, int size) {
    int length = (int) Math.min(size, bytes.length - position);
    return new UnalignedMemoryRecords(ByteBuffer.wrap(bytes).slice((int) position, length));
  }

  static final class Writer implements RawSnapshotWriter {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final OffsetAndEpoch id;
    private final Consumer<Snapshot> onFrozen;
    private boolean isFrozen;

    Writer(OffsetAndEpoch id, Consumer<Snapshot> onFrozen) {
      this.id = id;
      this.onFrozen = onFrozen;
    }

    @Override
    public OffsetAndEpoch snapshotId() {
      return id;
    }

    @Override
    public long sizeInBytes() {
      return bytes.size();
    }

    @Override
    public void append(MemoryRecords records) {
      bytes.writeBytes(Utils.toArray(records.buffer()));
    }

    @Override
    public void append(UnalignedMemoryRecords records) {
      bytes.writeBytes(Utils.toArray(records.buffer()));
    }

    @Override
    public boolean isFrozen() {
      return isFrozen;
    }

    @Override
    public void freeze() {
      isFrozen = true;
      onFrozen.accept(new Snapshot(id, bytes.toByteArray()));
    }

    @Override
    public void close() {}
  }
}
