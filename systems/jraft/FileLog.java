import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.LogEntryCodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import dev.labrys.sdk.server.KeyValues;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.zip.CRC32;

/// Replaces RocksDB, whose native code can't be simulated, with a journal of changes. The journal
/// is never compacted, because runs are short. The library writes from one thread.
final class FileLog implements LogStorage {
  private static final byte APPEND = 1;
  private static final byte TRUNCATE_PREFIX = 2;
  private static final byte TRUNCATE_SUFFIX = 3;
  private static final byte RESET = 4;

  private final Path path;
  private final NavigableMap<Long, byte[]> entries = new TreeMap<>();
  private long firstIndex = 1;
  private LogEntryCodecFactory codec;
  private RandomAccessFile file;

  static final class Factory extends DefaultJRaftServiceFactory {
    @Override
    public LogStorage createLogStorage(String uri, RaftOptions options) {
      return new FileLog(Path.of(uri));
    }
  }

  private record Change(byte kind, long index, byte[] entry) {
    private static final int OVERHEAD = Byte.BYTES + Long.BYTES + 2 * Integer.BYTES;

    byte[] encode() {
      ByteBuffer out = ByteBuffer.allocate(OVERHEAD + entry.length);
      out.put(kind).putLong(index).putInt(entry.length).put(entry);
      return out.putInt(checksum(out, 0)).array();
    }

    /// Returns the next change, or null if it is missing or torn.
    static Change decode(ByteBuffer in) {
      if (in.remaining() < OVERHEAD) {
        return null;
      }
      int start = in.position();
      byte kind = in.get();
      long index = in.getLong();
      int length = in.getInt();
      if (length < 0 || length > in.remaining() - Integer.BYTES) {
        return null;
      }
      byte[] entry = new byte[length];
      in.get(entry);
      return checksum(in, start) == in.getInt() ? new Change(kind, index, entry) : null;
    }

    private static int checksum(ByteBuffer buffer, int start) {
      CRC32 crc = new CRC32();
      crc.update(buffer.array(), start, buffer.position() - start);
      return (int) crc.getValue();
    }
  }

  private FileLog(Path path) {
    this.path = path;
  }

  @Override
  public boolean init(LogStorageOptions options) {
    codec = options.getLogEntryCodecFactory();
    try {
      recover();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    entries.keySet().stream()
        .map(this::getEntry)
        .filter(entry -> entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION)
        .forEach(entry -> options.getConfigurationManager().add(configuration(entry)));
    return true;
  }

  private void recover() throws IOException {
    file = new RandomAccessFile(path.toFile(), "rw");
    ByteBuffer journal = ByteBuffer.wrap(Files.readAllBytes(path));
    int end = 0;
    for (Change change = Change.decode(journal); change != null; change = Change.decode(journal)) {
      apply(change);
      end = journal.position();
    }
    file.setLength(end);
    file.seek(end);
    // The previous process may have been killed between a write and its sync.
    file.getFD().sync();
    KeyValues.sync(path.getParent());
  }

  private static ConfigurationEntry configuration(LogEntry entry) {
    return new ConfigurationEntry(
        entry.getId(),
        new Configuration(entry.getPeers(), entry.getLearners()),
        entry.getOldPeers() == null
            ? new Configuration()
            : new Configuration(entry.getOldPeers(), entry.getOldLearners()));
  }

  @Override
  public synchronized long getFirstLogIndex() {
    return firstIndex;
  }

  @Override
  public synchronized long getLastLogIndex() {
    return entries.isEmpty() ? 0 : entries.lastKey();
  }

  @Override
  public synchronized LogEntry getEntry(long index) {
    byte[] entry = entries.get(index);
    return entry == null ? null : codec.decoder().decode(entry);
  }

  @Deprecated
  @Override
  public long getTerm(long index) {
    LogEntry entry = getEntry(index);
    return entry == null ? 0 : entry.getId().getTerm();
  }

  @Override
  public boolean appendEntry(LogEntry entry) {
    return appendEntries(List.of(entry)) == 1;
  }

  @Override
  public int appendEntries(List<LogEntry> batch) {
    return write(batch.stream().map(entry -> change(APPEND, entry)).toList()) ? batch.size() : 0;
  }

  @Override
  public boolean truncatePrefix(long firstKept) {
    return write(List.of(new Change(TRUNCATE_PREFIX, firstKept, new byte[0])));
  }

  @Override
  public boolean truncateSuffix(long lastKept) {
    return write(List.of(new Change(TRUNCATE_SUFFIX, lastKept, new byte[0])));
  }

  /// Like `RocksDBLogStorage`, keeps the entry at `nextIndex`, or else invents one with term 0.
  @Override
  public boolean reset(long nextIndex) {
    LogEntry entry = getEntry(nextIndex);
    if (entry == null) {
      entry = new LogEntry(EntryType.ENTRY_TYPE_NO_OP);
      entry.setId(new LogId(nextIndex, 0));
    }
    return write(List.of(change(RESET, entry)));
  }

  @Override
  public void shutdown() {
    try {
      file.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Change change(byte kind, LogEntry entry) {
    return new Change(kind, entry.getId().getIndex(), codec.encoder().encode(entry));
  }

  private boolean write(List<Change> changes) {
    try {
      for (Change change : changes) {
        file.write(change.encode());
      }
      file.getFD().sync();
    } catch (IOException e) {
      e.printStackTrace();
      // Recovery would discard any change that follows a torn one.
      shutdown();
      return false;
    }
    changes.forEach(this::apply);
    return true;
  }

  private synchronized void apply(Change change) {
    switch (change.kind()) {
      case APPEND -> entries.put(change.index(), change.entry());
      case TRUNCATE_PREFIX -> {
        firstIndex = change.index();
        entries.headMap(firstIndex).clear();
      }
      case TRUNCATE_SUFFIX -> entries.tailMap(change.index(), false).clear();
      case RESET -> {
        firstIndex = change.index();
        entries.clear();
        entries.put(firstIndex, change.entry());
      }
      default -> throw new IllegalArgumentException("unknown change: " + change.kind());
    }
  }
}
