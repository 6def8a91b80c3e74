package dev.labrys.harness.cli.history;

import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.HistoryFiles;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.cli.terminal.TerminalEscaper;
import dev.labrys.history.Event;
import dev.labrys.history.History;
import dev.labrys.history.Operation;
import dev.labrys.history.io.HistoryReader;
import dev.labrys.history.io.ReadOptions;
import dev.labrys.history.io.TornTailPolicy;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.function.Consumer;

/// Reads histories from files, or from standard input for `-`.
///
/// An incomplete last line, as written by a killed recorder, is dropped with a warning.
final class HistoryInput {
  private final Terminal terminal;
  private final ReadOptions options;

  HistoryInput(Terminal terminal, ReadOptions options) {
    this.terminal = terminal;
    this.options = options.withTail(TornTailPolicy.RECOVER);
  }

  /// Reads the whole history `name`.
  History read(String name) throws IOException {
    try (HistoryReader reader = open(name)) {
      History history = reader.readAll();
      history.annotations().forEach(annotation -> warnIfTorn(name, annotation));
      return history;
    }
  }

  /// Passes the operations of the history `name` to `consumer`, and returns its annotations.
  List<Event> readEach(String name, Consumer<Operation> consumer) throws IOException {
    try (HistoryReader reader = open(name)) {
      List<Event> annotations = reader.readEach(consumer);
      annotations.forEach(annotation -> warnIfTorn(name, annotation));
      return annotations;
    }
  }

  /// Opens the history `name` for reading event by event.
  HistoryReader open(String name) throws IOException {
    try {
      InputStream in =
          name.equals(HistoryFiles.STANDARD_INPUT)
              ? terminal.in()
              : Files.newInputStream(terminal.path(name));
      return HistoryReader.open(in, name, options);
    } catch (NoSuchFileException e) {
      throw CommandFailure.usage("no such file: " + TerminalEscaper.line(name));
    }
  }

  /// Prints a warning if `event` indicates that the last line was dropped.
  void warnIfTorn(String name, Event event) {
    if (TornTailPolicy.isTorn(event)) {
      terminal.warn(
          "labrys: %s: ignoring the incomplete last line; the recorder may have crashed%n"
              .formatted(TerminalEscaper.line(name)));
    }
  }
}
