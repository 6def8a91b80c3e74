package dev.labrys.lab;

import dev.labrys.record.node.Event;
import dev.labrys.record.node.Observer;
import dev.labrys.record.node.Output;
import java.util.HashMap;
import java.util.Map;

/// Records what the servers apply and send.
final class Activity implements Observer {
  private final Map<Long, Long> appliedHashes = new HashMap<>();
  private final Map<Integer, Long> lastApplied = new HashMap<>();
  private long calls;
  private long bytes;
  private long snapshotsSent;

  @Override
  public void output(long nanos, int node, Output output) {
    switch (output) {
      case Event.Apply(long index, long hash) -> {
        appliedHashes.put(index, hash);
        lastApplied.put(node, index);
      }
      case Event.Restore(long index) -> lastApplied.put(node, index);
      case Output.Send send -> sent(send);
      default -> {}
    }
  }

  private void sent(Output.Send send) {
    bytes += send.data().length;
    switch (send.summary().kind()) {
      case PREVOTE_REQUEST, VOTE_REQUEST, APPEND_REQUEST -> calls++;
      case SNAPSHOT_REQUEST -> snapshotsSent++;
      default -> {}
    }
  }

  @Override
  public void crashed(long nanos, int node) {
    lastApplied.remove(node);
  }

  /// Returns the number of running servers that have applied the entry `index`.
  long serversThatApplied(long index) {
    return lastApplied.values().stream().filter(last -> last >= index).count();
  }

  /// Returns whether any server has applied this entry, rather than another at its index.
  boolean isApplied(Event.Entry entry) {
    return Long.valueOf(entry.hash()).equals(appliedHashes.get(entry.index()));
  }

  /// Returns the number of vote and append requests, including lost ones.
  long calls() {
    return calls;
  }

  /// Returns the total size of all messages.
  long bytes() {
    return bytes;
  }

  long snapshotsSent() {
    return snapshotsSent;
  }
}
