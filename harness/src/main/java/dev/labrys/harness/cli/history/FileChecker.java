package dev.labrys.harness.cli.history;

import dev.labrys.checker.Checker;
import dev.labrys.checker.Verdict;
import dev.labrys.checker.model.Call;
import dev.labrys.checker.model.Model;
import dev.labrys.checker.result.CheckedHistory;
import dev.labrys.harness.cli.output.FileVerdict;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.Diagnosis;
import dev.labrys.harness.cli.terminal.Printable;
import dev.labrys.history.History;
import dev.labrys.history.Operation;
import java.io.IOException;
import java.util.function.Function;

/// Reads and checks history files. An error in one file is reported as its result and does not stop
/// the others.
final class FileChecker {
  private final HistoryInput input;
  private final ModelChoice models;
  private final KeyRule keys;
  private final Function<Model<?>, Checker> checkers;

  FileChecker(
      HistoryInput input, ModelChoice models, KeyRule keys, Function<Model<?>, Checker> checkers) {
    this.input = input;
    this.models = models;
    this.keys = keys;
    this.checkers = checkers;
  }

  /// @throws RuntimeException only in case of a bug
  FileVerdict check(String name) {
    try {
      return readAndCheck(name);
    } catch (IOException | RuntimeException | OutOfMemoryError | StackOverflowError e) {
      Diagnosis diagnosis = Diagnosis.of(e);
      return new FileVerdict.Failed(name, diagnosis, e);
    }
  }

  private FileVerdict readAndCheck(String name) throws IOException {
    History read = input.read(name);
    if (read.operations().isEmpty()) {
      return new FileVerdict.Vacuous(name, "the history has no operations");
    }
    Model<?> model = models.modelFor(read);
    History history = keys.apply(read, model);
    if (history.operations().stream().noneMatch(Operation::isOk)) {
      return new FileVerdict.Vacuous(
          name,
          "none of its %d operations succeeded, so there is nothing to check"
              .formatted(history.size()));
    }
    Checker checker = checkers.apply(model);
    return new FileVerdict.Checked(
        name, new CheckedHistory(name, checker.name(), history, verdict(checker, model, history)));
  }

  private Verdict verdict(Checker checker, Model<?> model, History history) {
    try {
      return checker.check(history);
    } catch (IllegalArgumentException e) {
      requireSupportedOperations(model, history);
      throw e;
    }
  }

  /// Throws a usage error for the first operation that `model` does not support.
  private <S> void requireSupportedOperations(Model<S> model, History history) {
    for (Operation operation : history.operations()) {
      try {
        model.step(model.initial(), Call.of(operation));
      } catch (IllegalArgumentException e) {
        throw CommandFailure.usage(
            "operation %d of process %d is not valid for the model %s: %s; %s"
                .formatted(
                    operation.index(),
                    operation.process(),
                    model.name(),
                    Printable.line(Diagnosis.messageOf(e)),
                    models.suggestion(history)));
      }
    }
  }
}
