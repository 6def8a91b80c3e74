package dev.labrys.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class OutcomeTest {
  private final Cell cell =
      Samples.suite(Samples.TEXT).cells().stream()
          .filter(candidate -> candidate.expectation() == Cell.Expectation.VALID)
          .findFirst()
          .orElseThrow();

  private Status amongValidRuns(boolean isFatal) {
    Result valid = Samples.expected(cell);
    Result other =
        new Result(
            cell.id(),
            cell.system(),
            1,
            Status.INCONCLUSIVE,
            "a reason",
            isFatal,
            List.of(),
            1,
            0,
            0,
            0,
            0,
            "",
            "",
            "",
            "");
    return Outcome.of(cell, List.of(valid, other, valid), List.of(), Set.of()).status();
  }

  @Test
  void validRunsOutweighAnInconclusiveRunUnlessItIsFatal() {
    assertThat(amongValidRuns(false)).isEqualTo(Status.VALID);
    assertThat(amongValidRuns(true)).isEqualTo(Status.INCONCLUSIVE);
  }
}
