package dev.labrys.cluster.watch;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/// Reads the tail of a log file.
public final class LogTail {
  private static final int BRIEF_BYTES = 2_000;
  private static final int MAX_LINE_LENGTH = 400;

  /// The size of a tail that is long enough to include the cause of a crash even if it is followed
  /// by a thread dump.
  private static final int STACK_TRACE_BYTES = 1 << 16;

  private LogTail() {}

  /// Returns the last lines of `log`, truncated for use in an error message.
  ///
  /// @param offset the file position before which nothing is read
  public static String brief(Path log, long offset) {
    return read(log, offset, BRIEF_BYTES);
  }

  /// Returns the tail of `log`, long enough to include the cause of a crash.
  ///
  /// @param offset the file position before which nothing is read
  public static String withStackTraces(Path log, long offset) {
    return read(log, offset, STACK_TRACE_BYTES);
  }

  /// Truncates a line for use in a message.
  public static String truncateLine(String line) {
    return line.substring(0, Math.min(line.length(), MAX_LINE_LENGTH));
  }

  private static String read(Path log, long offset, int limit) {
    try (FileChannel file = FileChannel.open(log)) {
      long size = file.size();
      long from = Math.min(size, Math.max(offset, size - limit));
      return new String(NodeLog.read(file, from, size), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      return "(%s can't be read: %s)".formatted(log, e.getMessage());
    }
  }
}
