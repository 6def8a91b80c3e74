package dev.labrys.checker;

import dev.labrys.checker.internal.SearchLimits;
import dev.labrys.checker.isolation.AmbiguousWriteException;
import dev.labrys.checker.isolation.Level;
import dev.labrys.checker.isolation.LevelFinding;
import dev.labrys.checker.isolation.ListIsolationChecker;
import dev.labrys.checker.isolation.SequentialRegisterChecker;
import dev.labrys.checker.isolation.Sessions;
import dev.labrys.checker.isolation.Transactions;
import dev.labrys.history.Event;
import dev.labrys.history.History;
import dev.labrys.history.OmittedHistoryField;
import dev.labrys.history.Operation;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// Checks a history for a [Level] that may be weaker than linearizability.
///
/// ```java
/// LevelChecker checker = new LevelChecker(Level.SNAPSHOT_ISOLATION, SearchBudget.standard());
/// LevelVerdict verdict = checker.checkLists(history);
/// ```
///
/// All methods throw an [AmbiguousWriteException] if a value was written to the same key twice.
///
/// @param budget its timeout limits the one search, that of snapshot isolation for unread appends
public record LevelChecker(Level required, SearchBudget budget, Sessions sessions) {

  /// Creates a checker for which each process is one session.
  public LevelChecker(Level required, SearchBudget budget) {
    this(required, budget, Sessions.PROCESSES);
  }

  /// Decides every level of transactions for a history of the model `list-append`.
  public LevelVerdict checkLists(History history) {
    Transactions transactions = new Transactions(sessions);
    history.operations().stream()
        .sorted(Comparator.comparingInt(Operation::returnPosition))
        .forEach(transactions::add);
    return checkLists(transactions, history.annotations());
  }

  /// Does the same for a history that is too large to be held as operations. `transactions` has its
  /// own sessions.
  public LevelVerdict checkLists(Transactions transactions, List<Event> annotations) {
    if (!Level.TRANSACTIONAL.contains(required)) {
      throw new IllegalArgumentException(required + " is no level of transactions");
    }
    long start = System.nanoTime();
    List<OmittedHistoryField> omissions = OmittedHistoryField.in(annotations);
    Map<Level, LevelFinding> findings = inapplicable(Level.TRANSACTIONAL, omissions);
    List<Level> others =
        Level.TRANSACTIONAL.stream().filter(level -> !findings.containsKey(level)).toList();
    findings.putAll(
        ListIsolationChecker.decide(
            transactions, others, SearchLimits.within(budget.timeout(), budget.memoryBytes())));
    return new LevelVerdict(
        required, findings, omissions, transactions.size(), System.nanoTime() - start);
  }

  /// Checks each key of a history of the model `register`. That is for sequential consistency if
  /// the required level implies it, and otherwise only for reads of values that were written.
  public LevelVerdict checkRegisters(History history) {
    long start = System.nanoTime();
    Level level = required.implies(Level.SEQUENTIAL) ? Level.SEQUENTIAL : Level.READ_COMMITTED;
    List<OmittedHistoryField> omissions = OmittedHistoryField.in(history.annotations());
    Map<Level, LevelFinding> findings = inapplicable(List.of(level), omissions);
    findings.computeIfAbsent(
        level, same -> SequentialRegisterChecker.decide(history.operations(), level, sessions));
    return new LevelVerdict(level, findings, omissions, history.size(), System.nanoTime() - start);
  }

  private static Map<Level, LevelFinding> inapplicable(
      List<Level> levels, List<OmittedHistoryField> omissions) {
    Map<Level, LevelFinding> findings = new EnumMap<>(Level.class);
    for (OmittedHistoryField omission : omissions) {
      Level.Order order =
          omission == OmittedHistoryField.PROCESSES ? Level.Order.SESSION : Level.Order.REAL_TIME;
      levels.stream()
          .filter(level -> level.order() == order)
          .forEach(level -> findings.put(level, new LevelFinding.Inapplicable(omission.reason())));
    }
    return findings;
  }
}
