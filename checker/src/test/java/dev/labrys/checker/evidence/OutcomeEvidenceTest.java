package dev.labrys.checker.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.checker.LinearizabilityChecker;
import dev.labrys.checker.Status;
import dev.labrys.checker.Verdict;
import dev.labrys.checker.evidence.OutcomeEvidence.Fact;
import dev.labrys.checker.evidence.OutcomeEvidence.NeverHappened;
import dev.labrys.checker.evidence.OutcomeEvidence.TookEffect;
import dev.labrys.checker.model.Models;
import dev.labrys.history.Event;
import dev.labrys.history.History;
import dev.labrys.history.HistoryBuilder;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OutcomeEvidenceTest {
  private final HistoryBuilder history = new HistoryBuilder();
  private long time;

  @Test
  void requiresOperationKnownToHaveHappened() {
    lose(1, "write", Value.of(7));
    answer(2, "write", Value.of(8), Value.nil());
    answer(3, "read", Value.nil(), Value.of(8));
    answer(4, "read", Value.nil(), Value.of(8));
    History recorded = history.build();
    OutcomeEvidence log = ops -> List.of(fact(ops.get(0), new TookEffect(4, 5)));

    Verdict alone = LinearizabilityChecker.of(Models.register()).check(recorded);
    Verdict informed = LinearizabilityChecker.of(Models.register()).with(log).check(recorded);

    assertThat(alone).isInstanceOf(Verdict.Valid.class);
    Verdict.Counterexample why = ((Verdict.Invalid) informed).counterexample();
    assertThat(why.minimal())
        .anySatisfy(part -> assertThat(part.evidence()).isEqualTo("the log says so"));
  }

  @Test
  void excludesOperationKnownNotToHaveHappened() {
    lose(1, "write", Value.of(7));
    answer(3, "read", Value.nil(), Value.of(7));
    History recorded = history.build();
    OutcomeEvidence log = ops -> List.of(fact(ops.get(0), new NeverHappened()));

    assertThat(LinearizabilityChecker.of(Models.register()).decide(recorded))
        .isEqualTo(Status.VALID);
    assertThat(LinearizabilityChecker.of(Models.register()).with(log).decide(recorded))
        .isEqualTo(Status.INVALID);
  }

  @Test
  void reportsViolationProvenByHistoryAlone() {
    lose(1, "write", Value.of(7));
    answer(3, "read", Value.nil(), Value.of(7));
    answer(3, "write", Value.of(8), Value.nil());
    answer(3, "read", Value.nil(), Value.of(7));

    Verdict verdict = LinearizabilityChecker.of(Models.register()).check(history.build());

    Verdict.Counterexample why = ((Verdict.Invalid) verdict).counterexample();
    assertThat(why.minimal())
        .filteredOn(part -> !part.operation().isOk())
        .extracting(Verdict.Contribution::evidence)
        .containsExactly(
            "took effect: operation 1 observed a value that only this operation writes");
  }

  @Test
  void evidenceDoesNotOverrideKnownOutcomes() {
    answer(1, "write", Value.of(7), Value.nil());
    Operation known = history.build().operations().get(0);

    assertThatThrownBy(() -> fact(known, new NeverHappened()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("operation 0 has a known outcome");
  }

  @Test
  void operationCannotTakeEffectBeforeInvocation() {
    answer(1, "write", Value.of(6), Value.nil());
    lose(2, "write", Value.of(7));
    Operation unknown = history.build().operations().get(1);

    assertThatThrownBy(() -> fact(unknown, new TookEffect(0, 1)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("called at 2");
  }

  private static Fact fact(Operation operation, OutcomeEvidence.Resolution resolution) {
    return new Fact(operation, resolution, "the log says so");
  }

  private void answer(int process, String function, Value input, Value output) {
    history.add(new Event.Invoked(process, function, Value.nil(), input, time++));
    history.add(new Event.Completed(process, Outcome.ok(output), time++));
  }

  private void lose(int process, String function, Value input) {
    history.add(new Event.Invoked(process, function, Value.nil(), input, time++));
    history.add(new Event.Completed(process, Outcome.unknown(), time++));
  }
}
