import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Output;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RestoredRaftState;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// MicroRaft's store, as one append-only file of length-prefixed records. Runs are short, so the
/// file is never compacted.
final class Journal implements RaftStore {
  static final String FILE = "journal";
  private static final RaftModelFactory MODELS = new DefaultRaftModelFactory();

  private final Reporter out;
  private final Contract contract;

  record Truncation(long index) implements Serializable {}

  Journal(Reporter out, Contract contract) {
    this.out = out;
    this.contract = contract;
  }

  /// Replays the file, and removes an incomplete last record.
  Optional<RestoredRaftState> recover(byte[] file) {
    RaftEndpointPersistentState endpoint = null;
    RaftGroupMembersView members = null;
    RaftTermPersistentState term = MODELS.createRaftTermPersistentStateBuilder().build();
    SnapshotEntry snapshot = null;
    TreeMap<Long, LogEntry> entries = new TreeMap<>();
    Map<Long, Map<Integer, SnapshotChunk>> chunks = new HashMap<>();
    ByteBuffer in = ByteBuffer.wrap(file);
    while (in.remaining() >= 4 && in.remaining() - 4 >= in.getInt(in.position())) {
      byte[] record = new byte[in.getInt()];
      in.get(record);
      Object value = Codec.decode(record);
      contract.stored(value);
      switch (value) {
        case RaftEndpointPersistentState state -> endpoint = state;
        case RaftGroupMembersView view -> members = view;
        case RaftTermPersistentState state -> term = state;
        case LogEntry entry -> entries.put(entry.getIndex(), entry);
        case Truncation(long index) -> entries.tailMap(index).clear();
        case SnapshotChunk chunk -> {
          var parts = chunks.computeIfAbsent(chunk.getIndex(), _ -> new TreeMap<>());
          parts.put(chunk.getSnapshotChunkIndex(), chunk);
          if (parts.size() == chunk.getSnapshotChunkCount()
              && (snapshot == null || snapshot.getIndex() < chunk.getIndex())) {
            snapshot = assemble(List.copyOf(parts.values()));
          }
        }
        case Object other -> throw new IllegalStateException("unknown record: " + other);
      }
    }
    if (in.hasRemaining()) {
      out.accept(new Output.Replace(FILE, Arrays.copyOf(file, in.position())));
    }
    out.accept(new Output.Fsync());
    return members == null
        ? Optional.empty()
        : Optional.of(
            new RestoredRaftState(
                endpoint, members, term, snapshot, List.copyOf(entries.values())));
  }

  private static SnapshotEntry assemble(List<SnapshotChunk> chunks) {
    return MODELS
        .createSnapshotEntryBuilder()
        .setIndex(chunks.getFirst().getIndex())
        .setTerm(chunks.getFirst().getTerm())
        .setGroupMembersView(chunks.getFirst().getGroupMembersView())
        .setSnapshotChunks(chunks)
        .build();
  }

  private void write(Object value) {
    byte[] record = Codec.encode(value);
    ByteBuffer framed = ByteBuffer.allocate(4 + record.length).putInt(record.length).put(record);
    out.accept(new Output.Append(FILE, framed.array()));
    contract.stored(value);
  }

  @Override
  public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState endpoint) {
    write(endpoint);
    flush();
  }

  @Override
  public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) {
    write(members);
    flush();
  }

  @Override
  public void persistAndFlushTerm(RaftTermPersistentState term) {
    write(term);
    flush();
  }

  @Override
  public void persistLogEntries(List<LogEntry> entries) {
    for (LogEntry entry : entries) {
      out.appended(entry);
      write(entry);
    }
  }

  @Override
  public void persistSnapshotChunk(SnapshotChunk chunk) {
    write(chunk);
  }

  @Override
  public void truncateLogEntriesFrom(long index) {
    out.accept(new Event.Truncate(index));
    write(new Truncation(index));
  }

  @Override
  public void truncateLogEntriesUntil(long index) {
    contract.deletedEntriesUntil(index);
  }

  @Override
  public void deleteSnapshotChunks(long index, int count) {
    contract.deletedChunks(index);
  }

  @Override
  public void flush() {
    out.accept(new Output.Fsync());
    out.durable();
    contract.flushed();
  }
}
