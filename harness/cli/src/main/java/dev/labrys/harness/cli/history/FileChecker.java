package dev.labrys.harness.cli.history;

import dev.labrys.checker.Checker;
import dev.labrys.checker.LevelChecker;
import dev.labrys.checker.LevelVerdict;
import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.Verdict;
import dev.labrys.checker.isolation.AmbiguousWriteException;
import dev.labrys.checker.isolation.Level;
import dev.labrys.checker.isolation.LevelFinding;
import dev.labrys.checker.isolation.Transactions;
import dev.labrys.checker.model.Call;
import dev.labrys.checker.model.Model;
import dev.labrys.checker.result.CheckedHistory;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.harness.cli.output.FileVerdict;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.ErrorDiagnosis;
import dev.labrys.harness.cli.terminal.TerminalEscaper;
import dev.labrys.harness.report.LevelReport;
import dev.labrys.history.Event;
import dev.labrys.history.FaultInterval;
import dev.labrys.history.History;
import dev.labrys.history.OmittedHistoryField;
import dev.labrys.history.Operation;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Reads and checks history files. An error in one file is reported as its result and does not stop
/// the others.
final class FileChecker {
  private static final String NO_READS = "no read has a result, so there is nothing to check";

  private final HistoryInput input;
  private final ModelChoice models;
  private final KeyRule keys;
  private final Function<Model<?>, Checker> checkers;
  private final Optional<Level> level;
  private final SearchBudget budget;

  /// @param level the level to check instead of linearizability
  FileChecker(
      HistoryInput input,
      ModelChoice models,
      KeyRule keys,
      Function<Model<?>, Checker> checkers,
      Optional<Level> level,
      SearchBudget budget) {
    this.input = input;
    this.models = models;
    this.keys = keys;
    this.checkers = checkers;
    this.level = level;
    this.budget = budget;
  }

  /// @throws RuntimeException only in case of a bug
  FileVerdict check(String name) {
    try {
      return models.isListAppend() ? checkLists(name) : check(name, input.read(name));
    } catch (IOException | RuntimeException | OutOfMemoryError | StackOverflowError e) {
      ErrorDiagnosis diagnosis = ErrorDiagnosis.of(e);
      return new FileVerdict.Failed(name, diagnosis, e);
    }
  }

  /// Checks transactions without holding them as operations, which would take ten times the memory.
  private FileVerdict checkLists(String name) throws IOException {
    Transactions transactions = new Transactions();
    List<Event> annotations = input.readEach(name, operation -> add(operation, transactions));
    if (transactions.successes() == 0) {
      return vacuous(name, transactions.size());
    }
    if (!transactions.hasReads()) {
      return new FileVerdict.Vacuous(name, NO_READS);
    }
    try {
      return leveled(
          name,
          new LevelChecker(level.orElse(Level.STRICT_SERIALIZABLE), budget)
              .checkLists(transactions, annotations),
          new History(List.of(transactions.operation(transactions.size() - 1)), annotations));
    } catch (AmbiguousWriteException e) {
      if (level.orElse(Level.STRICT_SERIALIZABLE) != Level.STRICT_SERIALIZABLE) {
        throw new InvalidInputException(e);
      }
      List<Operation> operations =
          IntStream.range(0, transactions.size())
              .mapToObj(transactions::operation)
              .sorted(Comparator.comparingInt(Operation::index))
              .toList();
      return check(name, new History(operations, annotations));
    }
  }

  private void add(Operation operation, Transactions transactions) {
    try {
      transactions.add(operation);
    } catch (IllegalArgumentException e) {
      History sample = new History(List.of(operation));
      requireSupportedOperations(models.modelFor(sample), sample);
      throw e;
    }
  }

  /// @param ending has the annotations of the history, and at least its last operation
  private static FileVerdict leveled(String name, LevelVerdict verdict, History ending) {
    if (verdict.finding() instanceof LevelFinding.Inapplicable) {
      throw CommandFailure.usage(
          verdict.reason() + "; choose another --level, such as serializable");
    }
    return new FileVerdict.Leveled(name, new LevelReport(name, verdict, FaultInterval.of(ending)));
  }

  private static FileVerdict vacuous(String name, int operations) {
    return new FileVerdict.Vacuous(
        name,
        operations == 0
            ? "the history has no operations"
            : "none of its %d operations succeeded, so there is nothing to check"
                .formatted(operations));
  }

  private FileVerdict check(String name, History read) {
    if (read.operations().isEmpty()) {
      return vacuous(name, 0);
    }
    Model<?> model = models.modelFor(read);
    History history = keys.apply(read, model);
    if (history.operations().stream().noneMatch(Operation::isOk)) {
      return vacuous(name, history.size());
    }
    if (level.equals(Optional.of(Level.SEQUENTIAL))) {
      if (history.operations().stream()
          .noneMatch(each -> each.isOk() && each.function().equals("read"))) {
        return new FileVerdict.Vacuous(name, NO_READS);
      }
      try {
        return leveled(
            name, new LevelChecker(Level.SEQUENTIAL, budget).checkRegisters(history), history);
      } catch (AmbiguousWriteException e) {
        throw new InvalidInputException(e);
      }
    }
    for (OmittedHistoryField omission : OmittedHistoryField.in(history.annotations())) {
      if (omission != OmittedHistoryField.PROCESSES) {
        throw CommandFailure.usage(
            "linearizability can't be checked, because " + omission.reason());
      }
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
                    TerminalEscaper.line(ErrorDiagnosis.messageOf(e)),
                    models.suggestion(history)));
      }
    }
  }
}
