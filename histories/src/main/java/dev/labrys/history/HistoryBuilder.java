package dev.labrys.history;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Builds a history from journal events, and rejects ill-formed journals (see [JournalRules]).
///
/// This class is not thread-safe.
public final class HistoryBuilder {
  private static final int INITIAL_CAPACITY = 256;

  private final OperationPairer pairer;
  private final int maxOnHeap;
  private Operation[] operations = new Operation[INITIAL_CAPACITY];
  private @Nullable OperationFile overflow;

  public HistoryBuilder() {
    this("");
  }

  /// Creates a builder for events from a file or stream.
  ///
  /// @param source the name of the file or stream, used in error messages
  public HistoryBuilder(String source) {
    this(source, Integer.MAX_VALUE);
  }

  /// Creates a builder that keeps the operations after the first `maxOnHeap` in a temporary file.
  /// If there are any, it can be [built][#build] only once.
  public HistoryBuilder(String source, int maxOnHeap) {
    this.maxOnHeap = maxOnHeap;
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
    if (operation.index() >= maxOnHeap) {
      spill(operation);
      return;
    }
    if (operation.index() >= operations.length) {
      operations = Arrays.copyOf(operations, 2 * operation.index());
    }
    operations[operation.index()] = operation;
  }

  private void spill(Operation operation) {
    try {
      if (overflow == null) {
        overflow = new OperationFile();
      }
      overflow.add(operation);
    } catch (IOException e) {
      throw cannotSpill(e);
    }
  }

  private static UncheckedIOException cannotSpill(IOException cause) {
    return new UncheckedIOException(
        "a long history needs space in the temporary directory: " + cause.getMessage(), cause);
  }

  /// Returns the history so far. Operations without a completion have an unknown outcome.
  public History build() {
    // A later completion replaces each of these.
    pairer.pending().forEach(this::keep);
    List<Operation> first =
        List.of(Arrays.copyOf(operations, Math.min(maxOnHeap, pairer.invocations())));
    if (overflow == null) {
      return new History(first, pairer.annotations());
    }
    try {
      IntFunction<Operation> rest = overflow.finish();
      return new History(
          ListView.of(pairer.invocations(), i -> i < first.size() ? first.get(i) : rest.apply(i)),
          pairer.annotations());
    } catch (IOException e) {
      throw cannotSpill(e);
    }
  }
}
