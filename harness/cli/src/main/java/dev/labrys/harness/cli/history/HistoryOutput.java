package dev.labrys.harness.cli.history;

import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.ErrorDiagnosis;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.history.io.HistoryFormat;
import dev.labrys.history.io.HistoryWriter;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Writes a history to a file, or to standard output for `-`.
final class HistoryOutput {
  /// The name for standard output.
  static final String STANDARD_OUTPUT = "-";

  private final Terminal terminal;
  private final String name;
  private final HistoryFormat format;

  /// @param format the format, or null to infer it from the file extension, falling back to jsonl
  HistoryOutput(Terminal terminal, String name, @Nullable HistoryFormat format) {
    this.terminal = terminal;
    this.name = name;
    this.format = format == null ? HistoryFormat.ofName(name).orElse(HistoryFormat.JSONL) : format;
  }

  /// Writes the events of a history.
  interface EventSource {
    void writeTo(HistoryWriter writer) throws IOException;
  }

  HistoryFormat format() {
    return format;
  }

  boolean isStandardOutput() {
    return name.equals(STANDARD_OUTPUT);
  }

  /// Writes a history. If that fails, no incomplete file remains.
  void write(EventSource source) throws IOException {
    if (isStandardOutput()) {
      try (HistoryWriter writer = HistoryWriter.to(unclosable(terminal.out()), format)) {
        write(source, writer);
      }
      return;
    }
    Path file = terminal.newFile(name);
    boolean isComplete = false;
    try (HistoryWriter writer = HistoryWriter.create(file, format)) {
      write(source, writer);
      isComplete = true;
    } finally {
      if (!isComplete && Files.isRegularFile(file)) {
        Files.delete(file);
      }
    }
  }

  private void write(EventSource source, HistoryWriter writer) throws IOException {
    try {
      source.writeTo(writer);
    } catch (IllegalArgumentException e) {
      throw CommandFailure.usage("%s: %s".formatted(format.title(), ErrorDiagnosis.messageOf(e)));
    }
  }

  /// Returns a stream whose `close` only flushes.
  private static OutputStream unclosable(OutputStream out) {
    return new FilterOutputStream(out) {
      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        out.write(bytes, offset, length);
      }

      @Override
      public void close() throws IOException {
        flush();
      }
    };
  }
}
