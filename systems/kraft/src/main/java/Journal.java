import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Output;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.ControlRecordUtils;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.LogAppendInfo;
import org.apache.kafka.raft.LogFetchInfo;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;

/// KRaft's log, as one file of record batches and one snapshot. The record at offset N is the
/// simulator's entry N + 1, so an end offset is also the index of the last entry.
final class Journal implements RaftLog {
  private static final String LOG_FILE = "log";
  private static final String SNAPSHOT_FILE = "snapshot";

  private final NavigableMap<Long, RecordBatch> batches = new TreeMap<>();
  private final NavigableMap<Long, VoterSet> voters = new TreeMap<>();
  private final Reporter out;
  private final boolean skipsFlush;
  private Snapshot snapshot;
  private OffsetAndEpoch start = new OffsetAndEpoch(0, 0);
  private long highWatermark;

  Journal(Reporter out, boolean skipsFlush) {
    this.out = out;
    this.skipsFlush = skipsFlush;
  }

  /// Reads the files, and removes an incomplete last batch.
  void recover(Map<String, byte[]> files) {
    ByteBuffer file = ByteBuffer.wrap(files.getOrDefault(LOG_FILE, new byte[0]));
    for (RecordBatch batch : MemoryRecords.readableRecords(file).batches()) {
      batches.put(batch.baseOffset(), batch);
    }
    if (files.containsKey(SNAPSHOT_FILE)) {
      snapshot = Snapshot.decode(files.get(SNAPSHOT_FILE));
      if (!truncateToLatestSnapshot()) {
        deleteBeforeSnapshot(snapshot.snapshotId());
      }
    } else {
      rewrite();
    }
    batches.values().forEach(this::report);
    flush(true);
  }

  /// Returns the last voters in the log or the snapshot. A static quorum has none there.
  Optional<VoterSet> lastVoters() {
    return Optional.ofNullable(voters.lastEntry()).map(Map.Entry::getValue);
  }

  @Override
  public LogAppendInfo appendAsLeader(Records records, int epoch) {
    return appendAsFollower(records, epoch);
  }

  @Override
  public LogAppendInfo appendAsFollower(Records records, int epoch) {
    long first = end();
    for (RecordBatch batch : records.batches()) {
      if (batch.partitionLeaderEpoch() > epoch) {
        break;
      }
      if (batch.baseOffset() != end()) {
        throw new IllegalArgumentException(
            "append at %d to a log that ends at %d".formatted(batch.baseOffset(), end()));
      }
      batches.put(batch.baseOffset(), batch);
      report(batch);
      out.accept(new Output.Append(LOG_FILE, encode(List.of(batch))));
    }
    if (first == end()) {
      throw new CorruptRecordException("nothing was appended");
    }
    return new LogAppendInfo(first, end() - 1);
  }

  private void report(RecordBatch batch) {
    for (Record record : batch) {
      trackVoters(record.offset(), record);
      String command = batch.isControlBatch() ? KeyValueMachine.NO_OP : Utils.utf8(record.value());
      out.accept(
          new Event.Entry(record.offset() + 1, batch.partitionLeaderEpoch(), command.hashCode()));
    }
  }

  private void trackVoters(long offset, Record record) {
    if (record.hasKey()
        && ControlRecordType.parse(record.key()) == ControlRecordType.KRAFT_VOTERS) {
      voters.put(
          offset,
          VoterSet.fromVotersRecord(ControlRecordUtils.deserializeVotersRecord(record.value())));
    }
  }

  @Override
  public void flush(boolean forceFlushActiveSegment) {
    if (!skipsFlush) {
      out.accept(new Output.Fsync());
      out.accept(new Event.Durable(end(), lastFetchedEpoch()));
    }
  }

  @Override
  public LogFetchInfo read(long offset, Isolation isolation, int maxBytes) {
    if (offset < start.offset() || offset > end()) {
      throw new OffsetOutOfRangeException(
          "read at %d from a log of %d to %d".formatted(offset, start.offset(), end()));
    }
    long limit = isolation == Isolation.COMMITTED ? highWatermark : end();
    List<RecordBatch> result = new ArrayList<>();
    long size = 0;
    if (offset < limit) {
      for (RecordBatch batch : batches.tailMap(batches.floorKey(offset)).values()) {
        size += batch.sizeInBytes();
        if (batch.nextOffset() > limit || (size > maxBytes && !result.isEmpty())) {
          break;
        }
        result.add(batch);
      }
    }
    return new LogFetchInfo(
        MemoryRecords.readableRecords(ByteBuffer.wrap(encode(result))),
        new LogOffsetMetadata(offset));
  }

  @Override
  public void truncateTo(long offset) {
    if (offset < highWatermark) {
      throw new IllegalArgumentException(
          "truncation to %d, below the high watermark %d".formatted(offset, highWatermark));
    }
    if (offset < end()) {
      long base = batches.floorKey(offset);
      batches.tailMap(base).clear();
      voters.tailMap(base).clear();
      out.accept(new Event.Truncate(base + 1));
      rewrite();
    }
  }

  @Override
  public boolean truncateToLatestSnapshot() {
    if (snapshot == null
        || snapshot.snapshotId().compareTo(new OffsetAndEpoch(end(), lastFetchedEpoch())) <= 0) {
      return false;
    }
    batches.clear();
    voters.clear();
    deleteBeforeSnapshot(snapshot.snapshotId());
    out.accept(new Event.Durable(end(), lastFetchedEpoch()));
    return true;
  }

  @Override
  public boolean deleteBeforeSnapshot(OffsetAndEpoch id) {
    if (id.offset() > 0) {
      out.accept(new Event.Snapshot(id.offset(), id.epoch()));
    }
    start = id;
    highWatermark = Math.max(highWatermark, id.offset());
    batches.headMap(id.offset()).clear();
    List<Integer> logged = votersBefore(id.offset());
    voters.headMap(id.offset()).clear();
    snapshot.records().records().forEach(record -> trackVoters(id.offset() - 1, record));
    // A fetched or recovered snapshot has no log to compare it with.
    if (!logged.isEmpty() && !logged.equals(votersBefore(id.offset()))) {
      out.fail(
          "Latest Voters",
          "stores the voters %s in a snapshot, but its log has %s there"
              .formatted(votersBefore(id.offset()), logged));
    }
    rewrite();
    return true;
  }

  private List<Integer> votersBefore(long offset) {
    Map.Entry<Long, VoterSet> last = voters.lowerEntry(offset);
    return last == null ? List.of() : Reporter.numbers(last.getValue());
  }

  private void rewrite() {
    out.accept(new Output.Replace(LOG_FILE, encode(batches.values())));
  }

  private static byte[] encode(Collection<RecordBatch> batches) {
    int size = 0;
    for (RecordBatch batch : batches) {
      size += batch.sizeInBytes();
    }
    ByteBuffer buffer = ByteBuffer.allocate(size);
    batches.forEach(batch -> batch.writeTo(buffer));
    return buffer.array();
  }

  @Override
  public Optional<RawSnapshotWriter> createNewSnapshot(OffsetAndEpoch id) {
    return createNewSnapshotUnchecked(id);
  }

  @Override
  public Optional<RawSnapshotWriter> createNewSnapshotUnchecked(OffsetAndEpoch id) {
    return readSnapshot(id).isPresent()
        ? Optional.empty()
        : Optional.of(new Snapshot.Writer(id, this::save));
  }

  private void save(Snapshot frozen) {
    snapshot = frozen;
    out.accept(new Output.Replace(SNAPSHOT_FILE, frozen.encode()));
    out.accept(new Output.Fsync());
  }

  @Override
  public Optional<RawSnapshotReader> readSnapshot(OffsetAndEpoch id) {
    return latestSnapshot().filter(latest -> latest.snapshotId().equals(id));
  }

  @Override
  public Optional<RawSnapshotReader> latestSnapshot() {
    return Optional.ofNullable(snapshot);
  }

  @Override
  public Optional<OffsetAndEpoch> latestSnapshotId() {
    return latestSnapshot().map(RawSnapshotReader::snapshotId);
  }

  @Override
  public Optional<OffsetAndEpoch> earliestSnapshotId() {
    return latestSnapshotId();
  }

  @Override
  public int lastFetchedEpoch() {
    return batches.isEmpty()
        ? start.epoch()
        : batches.lastEntry().getValue().partitionLeaderEpoch();
  }

  @Override
  public OffsetAndEpoch endOffsetForEpoch(int epoch) {
    for (RecordBatch batch : batches.descendingMap().values()) {
      if (batch.partitionLeaderEpoch() <= epoch) {
        return new OffsetAndEpoch(batch.nextOffset(), batch.partitionLeaderEpoch());
      }
    }
    return start;
  }

  @Override
  public long startOffset() {
    return start.offset();
  }

  @Override
  public LogOffsetMetadata endOffset() {
    return new LogOffsetMetadata(end());
  }

  private long end() {
    return batches.isEmpty() ? start.offset() : batches.lastEntry().getValue().nextOffset();
  }

  @Override
  public LogOffsetMetadata highWatermark() {
    return new LogOffsetMetadata(highWatermark);
  }

  @Override
  public void updateHighWatermark(LogOffsetMetadata offset) {
    highWatermark = Math.max(start.offset(), offset.offset());
  }

  @Override
  public TopicPartition topicPartition() {
    return Topic.CLUSTER_METADATA_TOPIC_PARTITION;
  }

  @Override
  public Uuid topicId() {
    return Uuid.METADATA_TOPIC_ID;
  }

  @Override
  public boolean maybeClean() {
    return false;
  }

  @Override
  public void initializeLeaderEpoch(int epoch) {}

  @Override
  public void onSnapshotFrozen(OffsetAndEpoch id) {}
}
