package dev.labrys.raft.node;

import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.keyvalue.wire.WireFormatException;
import dev.labrys.keyvalue.wire.WireReader;
import dev.labrys.keyvalue.wire.WireWriter;
import dev.labrys.raft.Configuration;
import dev.labrys.raft.HardState;
import dev.labrys.raft.LogPosition;
import dev.labrys.raft.PersistentState;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.Snapshot;
import dev.labrys.raft.wire.Wire;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Recovers or initializes the data folder of a server.
record StorageOpener(StorageFolder folder, Identity identity) {

  /// The recovered state and the open log.
  ///
  /// @param repairs descriptions of the repairs
  record Opened(PersistentState stored, LogFile log, List<String> repairs) {}

  Opened open(Configuration initial) throws IOException, StorageException {
    folder.syncAndCleanUp();
    if (!folder.has(RecordFile.IDENTITY)) {
      create(initial);
    }
    return read();
  }

  /// Creates the files. A folder without an identity is accepted only if its creation was
  /// interrupted, so that it holds no data.
  private void create(Configuration initial) throws IOException, StorageException {
    boolean isNew =
        folder.has(RecordFile.STATE)
            ? folder.read(RecordFile.STATE, Wire::hardState).equals(HardState.INITIAL)
            : !folder.has(RecordFile.SNAPSHOT) && !folder.has(RecordFile.LOG);
    if (!isNew) {
      throw StorageException.inconsistent(
          folder.file(RecordFile.IDENTITY), "is missing, but the folder contains data");
    }
    folder.replace(RecordFile.STATE, records -> records.add(Wire.encode(HardState.INITIAL)));
    folder.replace(
        RecordFile.SNAPSHOT, records -> records.add(Wire.encode(Snapshot.initial(initial))));
    LogFile.replace(folder, LogPosition.ZERO, List.of());
    Bytes encodedIdentity =
        new WireWriter(64).text(identity.cluster()).number(identity.server().number()).toBytes();
    folder.replace(RecordFile.IDENTITY, records -> records.add(encodedIdentity));
  }

  private static Identity identity(Bytes record) throws WireFormatException {
    WireReader reader = new WireReader(record);
    return new Identity(
        reader.text(), new ServerId((int) reader.numberWithin(1, Integer.MAX_VALUE)));
  }

  private Opened read() throws IOException, StorageException {
    Identity found = folder.read(RecordFile.IDENTITY, StorageOpener::identity);
    if (!found.equals(identity)) {
      throw new StorageException(
          "%s belongs to %s, but this is %s".formatted(folder.path(), found, identity),
          "Use a different folder");
    }
    HardState state = folder.read(RecordFile.STATE, Wire::hardState);
    Snapshot snapshot = folder.read(RecordFile.SNAPSHOT, Wire::snapshot);
    if (!folder.has(RecordFile.LOG)) {
      throw StorageException.inconsistent(folder.file(RecordFile.LOG), "is missing");
    }
    List<String> repairs = new ArrayList<>();
    LogFile log = LogRecovery.recover(folder, repairs);
    LogPosition first = log.base();
    LogPosition last = log.last();
    if (first.index() > snapshot.last().index() || last.term() > state.term()) {
      log.close();
      throw StorageException.inconsistent(
          folder.path(),
          "inconsistent files: the log runs from %s to %s, the snapshot ends at %s, term is %d"
              .formatted(first, last, snapshot.last(), state.term()));
    }
    log.compact(snapshot.last());
    return new Opened(
        new PersistentState(state, snapshot, log.entries()), log, List.copyOf(repairs));
  }
}
