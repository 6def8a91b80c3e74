package dev.labrys.checker.run.consistency;

import dev.labrys.checker.Checker;
import dev.labrys.checker.Verdict;
import dev.labrys.history.History;
import dev.labrys.history.ListView;
import dev.labrys.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Checks a long history whose keys are independent, a batch of keys at a time. Only that batch is
/// in memory, and each batch has the whole budget of the search.
///
/// @param all the operations of the run, by their indexes
record BatchChecker(Checker checker, List<Operation> all, int batchSize) implements Checker {
  @Override
  public String name() {
    return checker.name();
  }

  /// Returns the first counterexample, or else the first batch that is undecided.
  @Override
  public Verdict check(History history) {
    List<Verdict.Certificate> certificates = new ArrayList<>();
    Optional<Verdict> undecided = Optional.empty();
    Verdict.Effort effort = new Verdict.Effort(0, 0, 0, 0);
    for (List<List<Operation>> keys : batches(history)) {
      Verdict verdict =
          checker.check(
              new History(
                  keys.stream()
                      .flatMap(List::stream)
                      .sorted(Comparator.comparingInt(Operation::index))
                      .toList()));
      effort = effort.plus(verdict.effort());
      switch (verdict) {
        case Verdict.Valid valid ->
            valid.certificates().stream().map(this::byIndexes).forEach(certificates::add);
        case Verdict.Invalid invalid -> {
          return new Verdict.Invalid(invalid.counterexample(), effort);
        }
        case Verdict.Undecided _ -> undecided = undecided.or(() -> Optional.of(verdict));
      }
    }
    return undecided.orElse(new Verdict.Valid(certificates, effort));
  }

  private List<List<List<Operation>>> batches(History history) {
    List<List<List<Operation>>> batches = new ArrayList<>();
    int size = batchSize;
    for (List<Operation> key : ListView.groupBy(history.operations(), Operation::key).values()) {
      if (size >= batchSize) {
        batches.add(new ArrayList<>());
        size = 0;
      }
      batches.getLast().add(key);
      size += key.size();
    }
    return batches;
  }

  private Verdict.Certificate byIndexes(Verdict.Certificate certificate) {
    int[] indexes = certificate.order().stream().mapToInt(Operation::index).toArray();
    return new Verdict.Certificate(
        certificate.key(), ListView.select(all, indexes), certificate.procedure());
  }
}
