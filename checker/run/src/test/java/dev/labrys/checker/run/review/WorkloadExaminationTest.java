package dev.labrys.checker.run.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.Status;
import dev.labrys.checker.model.Call;
import dev.labrys.checker.model.Model;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Rule;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.RunScript;
import dev.labrys.checker.run.Symptom;
import dev.labrys.history.Value;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

final class WorkloadExaminationTest {
  private static final Rule SMALL = Rule.of("large value", "No value exceeds 5.");
  private static final Check AT_MOST_FIVE =
      review ->
          review.successes("read").stream()
              .filter(read -> read.output().asLong() > 5)
              .forEach(read -> review.report(SMALL, new Clue(read, "returned " + read.output())));

  @Test
  void violationHasTheNameOfItsRule() {
    Violation violation = examine(AT_MOST_FIVE, 1, 7, 9).violation().orElseThrow();

    assertThat(violation.describe()).isEqualTo("large value: the read at 2.00 s returned 7");
    assertThat(Symptom.of(violation).name()).isEqualTo("large-value");
    assertThat(violation.kind().isSafety()).isTrue();
  }

  @Test
  void passesWithoutViolations() {
    assertThat(examine(AT_MOST_FIVE, 1, 2).status()).isEqualTo(Status.VALID);
  }

  @Test
  void passSaysWhichRulesHadNothingToExamine() {
    RunScript run =
        RunScript.checkedBy(
            Map.of(
                "own",
                review -> {
                  AT_MOST_FIVE.examine(review);
                  review
                      .successes("scan")
                      .forEach(scan -> review.report(SMALL, new Clue(scan, "")));
                }));
    run.clients().invoke(1, "read", Value.nil(), Value.nil());
    run.clients().ok(1, Value.of(1));

    assertThat(run.results("own"))
        .extracting(CheckResult::label)
        .containsExactly("valid", "unchecked");
    assertThat(run.results("own").getLast().reason()).endsWith("successful 'scan' operations");
  }

  @Test
  void checkThatThrowsIsBlamed() {
    CheckResult result =
        examine(
            _ -> {
              throw new AssertionError("oops");
            },
            1);

    assertThat(result.isAnomaly()).isTrue();
    assertThat(result.reason()).contains("the test is at fault", "oops");
  }

  @Test
  void checkThatHangsIsBlamed() {
    Semaphore never = new Semaphore(0);
    CheckResult result = examine(_ -> never.acquireUninterruptibly(), Duration.ofMillis(1), 1);
    never.release(2);

    assertThat(result.isAnomaly()).isTrue();
    assertThat(result.reason()).contains("the test is at fault", "did not finish");
  }

  @Test
  void checkThatCannotFailDoesNotPass() {
    Check misspelled =
        review ->
            review.successes("raed").forEach(read -> review.report(SMALL, new Clue(read, "")));

    Check onlyTypes = review -> review.successes("read").forEach(read -> read.output().asLong());

    assertThat(List.of(_ -> {}, misspelled, onlyTypes, Check.linearizable(new Constant(true))))
        .extracting(check -> examine(check, 1, 1))
        .allMatch(result -> result.status() == Status.VACUOUS)
        .allMatch(result -> result.reason().startsWith("the test may have checked nothing"));
  }

  @Test
  void checkThatKeepsStateIsBlamed() {
    Set<Value> seen = new HashSet<>();
    CheckResult result =
        examine(
            review ->
                review.successes("read").stream()
                    .filter(read -> !seen.add(read.output()))
                    .forEach(read -> review.report(SMALL, new Clue(read, "repeated a value"))),
            1,
            2);

    assertThat(result.isAnomaly()).isTrue();
    assertThat(result.reason()).contains("the test is at fault", "must keep no state");
  }

  @Test
  void modelOfAUserIsSearched() {
    Check check = Check.linearizable(new Constant(false));

    assertThat(examine(check, 1, 1).status()).isEqualTo(Status.VALID);
    assertThat(examine(check, 1, 2).status()).isEqualTo(Status.INVALID);
  }

  /// An object that always has the value 1.
  private record Constant(boolean acceptsAll) implements Model<Value> {
    @Override
    public String name() {
      return "constant";
    }

    @Override
    public Set<String> functions() {
      return Set.of("read");
    }

    @Override
    public Value initial() {
      return Value.of(1);
    }

    @Override
    public List<Value> step(Value state, Call call) {
      return acceptsAll || call.mayReturn(state) ? List.of(state) : List.of();
    }
  }

  private static CheckResult examine(Check check, long... reads) {
    return examine(check, Duration.ofMinutes(5), reads);
  }

  private static CheckResult examine(Check check, Duration timeout, long... reads) {
    RunScript run = RunScript.checkedBy(Map.of("own", check));
    for (long value : reads) {
      run.clients().invoke(1, "read", Value.nil(), Value.nil());
      run.after(1).clients().ok(1, Value.of(value));
    }
    return new WorkloadExamination(
            run.recorder().toRecord(), "own", check, SearchBudget.standard().withTimeout(timeout))
        .results()
        .getFirst();
  }
}
