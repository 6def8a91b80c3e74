package dev.labrys.raft.node;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/// What a node tells its operator: a log with one JSON object per line, and its exit code.
record NodeLog(int node) {
  static final int USAGE = 64;
  static final int UNAVAILABLE = 69;

  private static final int BUG = 70;
  private static final PrintStream OUT = stream(FileDescriptor.out);
  private static final PrintStream ERR = stream(FileDescriptor.err);

  private static PrintStream stream(FileDescriptor descriptor) {
    return new PrintStream(new FileOutputStream(descriptor), true, StandardCharsets.UTF_8);
  }

  /// @param fields alternating names and values
  void event(String event, Object... fields) {
    String common =
        json("time", Instant.now(), "nanos", System.nanoTime(), "node", "n" + node, "event", event);
    synchronized (ERR) {
      ERR.println("{" + common + (fields.length == 0 ? "" : ",") + json(fields) + "}");
    }
  }

  static void ready(Object... fields) {
    OUT.println("{" + json("event", "READY") + "," + json(fields) + "}");
  }

  /// Ends the process normally.
  void stop() {
    synchronized (ERR) {
      event("stopped");
      Runtime.getRuntime().halt(0);
    }
  }

  /// Ends the process because of an error. A failed write is never retried, because the operating
  /// system may have dropped the data and would report success.
  void fail(Throwable error) {
    if (error instanceof IOException) {
      event("storage-failed", "why", error);
      exit(UNAVAILABLE, "the disk failed: " + error.getMessage());
    } else {
      error.printStackTrace(ERR);
      exit(BUG, "internal error: " + error);
    }
  }

  /// Ends the process, with `message` as the last line.
  static void exit(int code, String message) {
    synchronized (ERR) {
      ERR.println("raft-node: " + message.lines().findFirst().orElse(""));
      Runtime.getRuntime().halt(code);
    }
  }

  private static String json(Object... fields) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < fields.length; i += 2) {
      text.append(i == 0 ? "\"" : ",\"").append(fields[i]).append("\":");
      text.append(fields[i + 1] instanceof Number number ? number : quote(fields[i + 1]));
    }
    return text.toString();
  }

  private static String quote(Object value) {
    String escaped = value.toString().replace("\\", "\\\\").replace("\"", "\\\"");
    return '"' + escaped.replaceAll("\\p{Cntrl}", " ") + '"';
  }
}
