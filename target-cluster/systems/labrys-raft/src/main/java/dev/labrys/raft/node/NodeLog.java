package dev.labrys.raft.node;

import java.io.PrintStream;
import java.time.Instant;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/// The machine-readable log of a node, with one JSON object per line.
///
/// A separate thread writes it, so that the server never blocks on a slow reader.
final class NodeLog implements AutoCloseable {
  private static final int MAX_QUEUED_LINES = 10_000;
  private static final long TIMEOUT_MILLIS = 1_000;
  private static final String END = "";

  private final PrintStream target;
  private final String node;
  private final BlockingQueue<String> queue = new LinkedBlockingQueue<>(MAX_QUEUED_LINES);
  private final Thread writer;
  private volatile TermAndRole state = new TermAndRole(0, "follower");

  /// The state that is included in every line.
  private record TermAndRole(long term, String role) {}

  /// Creates a log that writes to `target`, which stays open.
  NodeLog(PrintStream target, String node) {
    this.target = target;
    this.node = node;
    this.writer = Thread.ofPlatform().daemon().name(node + "-log").start(this::write);
  }

  /// Sets the term and role for all later lines.
  void setRole(long term, String role) {
    state = new TermAndRole(term, role);
  }

  /// Logs `event`, or drops it if the queue is full.
  ///
  /// @param fields alternating names and values
  void event(String event, Object... fields) {
    TermAndRole current = state;
    Object[] common = {
      "time",
      Instant.now(),
      "nanos",
      System.nanoTime(),
      "node",
      node,
      "term",
      current.term(),
      "role",
      current.role(),
      "event",
      event
    };
    queue.offer("{%s%s}".formatted(json(common), fields.length == 0 ? "" : "," + json(fields)));
  }

  /// Formats alternating names and values as the members of a JSON object.
  static String json(Object... fields) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < fields.length; i += 2) {
      text.append(i == 0 ? "\"" : ",\"").append(fields[i]).append("\":");
      if (fields[i + 1] instanceof Number number) {
        text.append(number);
      } else {
        text.append('"');
        fields[i + 1].toString().chars().forEach(c -> append((char) c, text));
        text.append('"');
      }
    }
    return text.toString();
  }

  private static void append(char c, StringBuilder text) {
    if (c == '"' || c == '\\') {
      text.append('\\').append(c);
    } else if (c < ' ' || Character.isSurrogate(c)) {
      text.append("\\u%04x".formatted((int) c));
    } else {
      text.append(c);
    }
  }

  private void write() {
    try {
      for (String line = queue.take(); !line.equals(END); line = queue.take()) {
        target.println(line);
        if (queue.isEmpty()) {
          target.flush();
        }
      }
      target.flush();
    } catch (InterruptedException _) {
      // The log was closed while its reader was not reading.
    }
  }

  /// Flushes the queued lines, unless the reader has stopped reading.
  @Override
  public void close() {
    try {
      if (queue.offer(END)) {
        writer.join(TIMEOUT_MILLIS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    writer.interrupt();
  }
}
