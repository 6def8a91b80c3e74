package dev.labrys.checker.run.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Checker;
import dev.labrys.checker.LinearizabilityChecker;
import dev.labrys.checker.Verdict;
import dev.labrys.checker.model.Models;
import dev.labrys.history.Event;
import dev.labrys.history.History;
import dev.labrys.history.HistoryBuilder;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BatchCheckerTest {
  private static final int KEYS = 20;
  private static final Checker WHOLE = LinearizabilityChecker.of(Models.register());

  @Test
  void hasTheCertificatesOfTheWholeHistory() {
    History history = history(-1);

    Verdict.Valid verdict = (Verdict.Valid) inBatches(history);

    assertThat(verdict.certificates())
        .isEqualTo(((Verdict.Valid) WHOLE.check(history)).certificates());
    assertThat(verdict.effort().operations()).isEqualTo(history.size());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 7, KEYS - 1})
  void findsAStaleReadInAnyBatch(int key) {
    assertThat(inBatches(history(key)))
        .isInstanceOfSatisfying(
            Verdict.Invalid.class,
            invalid -> assertThat(invalid.counterexample().key()).isEqualTo(Value.of(key)));
  }

  private static Verdict inBatches(History history) {
    return new BatchChecker(WHOLE, history.operations(), 5).check(history);
  }

  /// Writes all keys, and then reads them, so that no key lies within one part of the history.
  private static History history(int staleKey) {
    HistoryBuilder history = new HistoryBuilder("", 3);
    for (int key = 0; key < KEYS; key++) {
      history.add(new Event.Invoked(0, "write", Value.of(key), Value.of(key), 0));
      history.add(new Event.Completed(0, Outcome.ok(Value.nil()), 0));
    }
    for (int key = 0; key < KEYS; key++) {
      history.add(new Event.Invoked(0, "read", Value.of(key), Value.nil(), 0));
      history.add(
          new Event.Completed(0, Outcome.ok(key == staleKey ? Value.nil() : Value.of(key)), 0));
    }
    return history.build();
  }
}
