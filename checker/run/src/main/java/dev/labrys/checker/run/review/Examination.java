package dev.labrys.checker.run.review;

import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.Status;
import dev.labrys.checker.model.MalformedCallException;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.Timed;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// Runs the [Check] of a workload, which may itself be broken. A check that throws, hangs or can't
/// fail leaves the run inconclusive, and the result blames the check.
///
/// Whether a check can fail is shown by a control: a copy of the history in which every reply is a
/// success with the same meaningless result. A check that looks at results at all reports a
/// violation in it, or throws.
public record Examination(RunRecord record, String model, Check check, SearchBudget budget) {
  private static final Outcome NONSENSE = Outcome.ok(Value.keyword("nonsense"));

  /// The time that a check gets beyond its budget, in which a search can explain its verdict.
  private static final Duration GRACE = Duration.ofSeconds(2);

  public List<CheckResult> results() {
    if (check instanceof Linearizable linearizable && linearizable.isBuiltIn()) {
      return examine();
    }
    FutureTask<List<CheckResult>> task = new FutureTask<>(this::examineWithControl);
    // Nothing can stop a loop in the check, so its thread may have to be abandoned.
    Thread thread = Thread.ofPlatform().daemon().name("check of " + model).start(task);
    long timeoutNanos = budget.timeout().multipliedBy(2).plus(GRACE).toNanos();
    try {
      return task.get(timeoutNanos, TimeUnit.NANOSECONDS);
    } catch (TimeoutException _) {
      return broken(
          "did not finish within " + Timed.seconds(timeoutNanos) + place(thread.getStackTrace()));
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNull(e.getCause());
      String place = place(cause.getStackTrace());
      return cause instanceof Value.TypeMismatchException || cause instanceof MalformedCallException
          ? List.of(
              CheckResult.StatusOnly.anomaly(
                  "replies",
                  "malformed replies",
                  "either a reply is malformed, or the check of %s misreads it: %s%s"
                      .formatted(model, cause.getMessage(), place)))
          : broken("threw " + cause + place);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return List.of(new CheckResult.StatusOnly(model, Status.UNKNOWN, "it was interrupted"));
    } finally {
      thread.interrupt();
    }
  }

  private List<CheckResult> examine() {
    Review review = new Review(record, model, operations(), budget, false);
    check.examine(review);
    return review.results();
  }

  private List<CheckResult> examineWithControl() {
    List<CheckResult> results = examine();
    boolean isValid = results.stream().allMatch(result -> result.status() == Status.VALID);
    // The check of coverage explains a run without successes.
    if (!isValid || operations().stream().noneMatch(Operation::isOk) || rejectsControl()) {
      return results;
    }
    return List.of(
        new CheckResult.StatusOnly(
            model,
            Status.VACUOUS,
            "the check can't fail",
            "the test has checked nothing: the check of %s also accepts this history with every reply replaced by nonsense"
                .formatted(model)));
  }

  private boolean rejectsControl() {
    Review review =
        new Review(
            record, model, operations().stream().map(Examination::spoil).toList(), budget, true);
    try {
      check.examine(review);
      return review.isRejected();
    } catch (RuntimeException | AssertionError _) {
      return true;
    }
  }

  private static Operation spoil(Operation operation) {
    return operation.outcome() instanceof Outcome.Unknown
        ? operation
        : new Operation(
            operation.index(),
            operation.process(),
            operation.function(),
            operation.key(),
            operation.input(),
            NONSENSE,
            operation.callTime(),
            operation.returnTime(),
            operation.callPosition(),
            operation.returnPosition());
  }

  private List<Operation> operations() {
    return record.history().of(model).operations();
  }

  private List<CheckResult> broken(String failure) {
    return List.of(
        CheckResult.StatusOnly.anomaly(
            model,
            "broken check",
            "the test is at fault, not the system: the check of %s %s".formatted(model, failure)));
  }

  /// Returns the innermost line of a stack that belongs to the check, and not to what it calls.
  private static String place(StackTraceElement[] stack) {
    return Stream.of(stack)
        .filter(frame ->
            frame.getModuleName() == null
                && !frame.getClassName().matches("dev\\.labrys\\.(history|checker)\\..*"))
        .findFirst()
        .map(frame -> ", at %s:%d".formatted(frame.getFileName(), frame.getLineNumber()))
        .orElse("");
  }
}
