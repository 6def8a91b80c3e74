package dev.labrys.history;

import java.util.Arrays;
import java.util.List;

/// Builds a history from journal events, and rejects ill-formed journals (see [JournalRules]).
///
/// This class is not thread-safe.
public final class HistoryBuilder {
  private static final int INITIAL_CAPACITY = 256;

  private final OperationPairer pairer;
  private Operation[] operations = new Operation[INITIAL_CAPACITY];

  public HistoryBuilder() {
    this("");
  }

  /// Creates a builder for events from a file or stream.
  ///
  /// @param source the name of the file or stream, used in error messages
  public HistoryBuilder(String source) {
    pairer = new OperationPairer(source, this::keep);
  }

  /// Adds the next event of the journal.
  ///
  /// @throws IllFormedHistoryException if the event contradicts earlier events
  public HistoryBuilder add(Event event) {
    return add(event, pairer.events());
  }

  /// Adds the next event, which was read from the given line of the source.
  ///
  /// @throws IllFormedHistoryException if the event contradicts earlier events
  public HistoryBuilder add(Event event, long line) {
    pairer.add(event, line);
    return this;
  }

  private void keep(Operation operation) {
    if (operation.index() >= operations.length) {
      operations = Arrays.copyOf(operations, 2 * operation.index());
    }
    operations[operation.index()] = operation;
  }

  /// Returns the history so far. Operations without a completion have an unknown outcome.
  public History build() {
    Operation[] all = Arrays.copyOf(operations, pairer.invocations());
    pairer.pending().forEach(operation -> all[operation.index()] = operation);
    return new History(List.of(all), pairer.annotations());
  }
}
