package dev.labrys.raft;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.raft.Message.InstallSnapshot;
import java.io.ByteArrayOutputStream;

/// A snapshot that is being received in chunks.
final class IncomingSnapshot {
  private final LogPosition last;
  private final Configuration configuration;
  private final int size;
  private final ByteArrayOutputStream state = new ByteArrayOutputStream();

  IncomingSnapshot(InstallSnapshot install) {
    this.last = install.last();
    this.configuration = install.configuration();
    this.size = install.size();
  }

  boolean matches(InstallSnapshot install) {
    return last.equals(install.last()) && size == install.size();
  }

  /// Appends the chunk if it is the next one. Duplicate and out-of-order chunks are ignored.
  void add(InstallSnapshot install) {
    if (install.offset() == state.size() && state.size() + install.chunk().length() <= size) {
      state.writeBytes(install.chunk().toArray());
    }
  }

  int length() {
    return state.size();
  }

  boolean isComplete() {
    return state.size() == size;
  }

  Snapshot snapshot() {
    return new Snapshot(last, configuration, Bytes.copyOf(state.toByteArray()));
  }
}
