package dev.labrys.sdk.server;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Writes `log` and `apply` events for a library that does not announce changes to its log. An
/// entry is reported when it is applied, or earlier if [#sample] sees it. Reporting votes and
/// acknowledgments is optional.
public final class EventFile {
  private final OutputStream out;

  /// The reported entries that have not been applied.
  private final NavigableMap<Long, Entry> pending = new TreeMap<>();

  private long appliedIndex;
  private long appliedTerm;

  /// An entry of the log.
  ///
  /// @param command empty for the library's own entries
  public record Entry(long term, String command) {
    long hash() {
      return (term << Integer.SIZE) | Integer.toUnsignedLong(command.hashCode());
    }
  }

  /// The library's log.
  public interface Log {
    /// Returns an entry, or null if it is missing or compacted.
    @Nullable Entry get(long index) throws IOException;
  }

  /// Opens the file that the placeholder `{events}` names.
  public EventFile(String path) throws IOException {
    this(path, false);
  }

  /// @param reportsAcknowledgments whether the server calls [#grantVote], [#acknowledge] and
  ///   [#propose] without exception
  public EventFile(String path, boolean reportsAcknowledgments) throws IOException {
    // Unlike a channel, this stream stays open when the library interrupts a thread.
    out = new FileOutputStream(path, true);
    step("\nlabrys 1 log apply votes" + (reportsAcknowledgments ? " acknowledgments" : ""));
  }

  /// Reports the entries after the last applied one. The caller must keep the log from changing.
  public synchronized void sample(Log log) throws IOException {
    if (appliedIndex > 0) {
      // Around the installation of a snapshot, the log may not continue the applied entries.
      Entry applied = log.get(appliedIndex);
      if (applied == null || applied.term() != appliedTerm) {
        return;
      }
    }
    Entry entry;
    for (long index = appliedIndex + 1; (entry = log.get(index)) != null; index++) {
      append(index, entry);
    }
  }

  /// Reports an applied entry. Call it for every index in order, also for entries without a
  /// command.
  public synchronized void apply(long index, Entry entry) {
    append(index, entry);
    step("apply " + index + " " + entry.hash());
    pending.remove(index);
    appliedIndex = index;
    appliedTerm = entry.term();
  }

  /// Returns the last index that was applied or restored.
  public synchronized long appliedIndex() {
    return appliedIndex;
  }

  /// Reports a snapshot of all applied entries.
  public synchronized void snapshot() {
    step("snapshot " + appliedIndex + " " + appliedTerm);
  }

  /// Reports a loaded snapshot. Pending entries are withdrawn first, because they may conflict with
  /// it.
  public synchronized void restore(long index, long term) {
    String truncation = pending.isEmpty() ? "" : "truncate " + pending.firstKey() + "\n";
    step(truncation + "snapshot " + index + " " + term + "\nrestore " + index);
    pending.clear();
    appliedIndex = index;
    appliedTerm = term;
  }

  /// Reports the term and vote after a start. The caller must keep them from changing.
  ///
  /// @param vote the number of a node, or 0
  public synchronized void recover(long term, int vote) {
    step("state " + term + " " + vote + " follower -1");
  }

  /// Reports the last index that the log or a snapshot has after a start.
  public synchronized void recoverLog(long lastIndex) {
    step("durable " + Math.max(0, lastIndex) + " 0");
  }

  /// Reports a vote request that is about to be sent. Pre-votes don't count.
  public synchronized void requestVote(int voter, long term, long lastIndex, long lastTerm) {
    step("send " + voter + " - vote-request " + term + " " + lastIndex + " " + lastTerm + " 0");
  }

  /// Reports a vote that is about to be sent, with the last entry that the candidate has named.
  public synchronized void grantVote(int candidate, long term, long lastIndex, long lastTerm) {
    accept(candidate, "vote-response", term, lastIndex, lastTerm);
  }

  /// Reports a response that is about to be sent, and that accepts entries up to the given one.
  public synchronized void acknowledge(int leader, long term, long lastIndex, long lastTerm) {
    accept(leader, "append-response", term, lastIndex, lastTerm);
  }

  private void accept(int to, String kind, long term, long index, long logTerm) {
    step(
        "send " + to + " - " + kind + " " + term + " " + Math.max(0, index) + " " + logTerm + " 1");
  }

  /// Reports voters that are about to be proposed, by their numbers.
  public synchronized void propose(List<Integer> voters) {
    String list = voters.stream().map(String::valueOf).collect(Collectors.joining(","));
    step("voters " + (list.isEmpty() ? "-" : list) + " -");
  }

  /// Reports a violation unless the library has kept a promise of its API.
  ///
  /// @param property the name of the promise, such as `Read Index`
  /// @param evidence a format string for one sentence
  @SuppressWarnings("AnnotateFormatMethod") // The SDK has no dependencies.
  public void require(boolean isKept, String property, String evidence, Object... values) {
    if (!isKept) {
      synchronized (this) {
        step("violation " + property.replace(' ', '_') + " " + evidence.formatted(values));
      }
    }
  }

  private void append(long index, Entry entry) {
    if (!entry.equals(pending.put(index, entry))) {
      pending.tailMap(index, false).clear();
      step("entry " + index + " " + entry.term() + " " + entry.hash());
    }
  }

  private void step(String events) {
    try {
      out.write((events + "\ndone\n").getBytes(StandardCharsets.US_ASCII));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
