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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;

/// Runs the [Check] of a workload, which may itself be broken. A check that throws, hangs or can't
/// fail leaves the run inconclusive, and the result blames the check.
///
/// Whether a check can fail is shown by controls: copies of the history with wrong replies. It must
/// report a violation in one of them. An exception does not count, because it shows only that the
/// check has looked at the type of a reply.
public record WorkloadExamination(
    RunRecord record, String model, Check check, SearchBudget budget) {
  private static final Value NONSENSE = Value.keyword("nonsense");
  private static final long LARGE = 1L << 40;

  /// The time that a check gets beyond its budget, in which a search can explain its verdict.
  private static final Duration GRACE = Duration.ofSeconds(2);

  public List<CheckResult> results() {
    if (check instanceof ConsistencyLevelCheck
        || (check instanceof LinearizableModelCheck search && search.isBuiltIn())) {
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
    if (!isValid || operations().stream().noneMatch(Operation::isOk)) {
      return results;
    }
    if (!(check instanceof LinearizableModelCheck) && !examine().equals(results)) {
      return broken(
          "has another result when it examines the same history again: it must keep no state");
    }
    List<Throwable> thrown = new ArrayList<>();
    if (controls().anyMatch(control -> rejects(control, thrown))) {
      return results;
    }
    return List.of(
        new CheckResult.StatusOnly(
            model,
            Status.VACUOUS,
            "the check can't fail",
            "the test may have checked nothing: the check of %s reports no violation even if the replies are replaced by wrong ones; %s"
                .formatted(
                    model,
                    thrown.stream().anyMatch(AssertionError.class::isInstance)
                        ? "it must call review.report instead of throwing an AssertionError"
                        : "either it ignores them, or the system's replies say too little")));
  }

  /// Returns the histories with nonsense, with distinct large numbers, with one negative number,
  /// and with the results of each function in reverse order.
  private Stream<List<Operation>> controls() {
    Map<String, Deque<Value>> outputs = new HashMap<>();
    operations().stream()
        .filter(Operation::isOk)
        .forEach(each ->
            outputs.computeIfAbsent(each.function(), _ -> new ArrayDeque<>()).push(each.output()));
    return Stream.<Function<Operation, Outcome>>of(
            _ -> Outcome.ok(NONSENSE),
            ifOk(each -> distort(each.output(), LARGE - each.index(), true)),
            ifOk(each -> distort(each.output(), -1, false)),
            ifOk(each -> Objects.requireNonNull(outputs.get(each.function())).pop()))
        .map(outcome -> operations().stream().map(each -> spoil(each, outcome)).toList());
  }

  private static Function<Operation, Outcome> ifOk(Function<Operation, Value> output) {
    return each -> each.isOk() ? Outcome.ok(output.apply(each)) : each.outcome();
  }

  /// Returns a value of the same shape, with other contents.
  private static Value distort(Value value, long number, boolean truth) {
    return switch (value) {
      case Value.Bool _ -> Value.of(truth);
      case Value.Int _ -> Value.of(number);
      case Value.Text _ -> Value.of(Long.toString(number));
      case Value.Sequence(List<Value> items) ->
          new Value.Sequence(items.stream().map(item -> distort(item, number, truth)).toList());
      case Value.SetOf _ -> new Value.SetOf(Set.of(Value.of(number)));
      case Value.MapOf(Map<Value, Value> entries) -> {
        Map<Value, Value> distorted = new LinkedHashMap<>(entries);
        distorted.replaceAll((_, item) -> distort(item, number, truth));
        yield new Value.MapOf(distorted);
      }
      default -> value;
    };
  }

  /// @param thrown receives what the check throws
  private boolean rejects(List<Operation> control, List<Throwable> thrown) {
    Review review = new Review(record, model, control, budget, true);
    try {
      check.examine(review);
    } catch (RuntimeException | AssertionError e) {
      // What it has reported until then counts.
      thrown.add(e);
    }
    return review.isRejected();
  }

  private static Operation spoil(Operation operation, Function<Operation, Outcome> outcome) {
    return operation.outcome() instanceof Outcome.Unknown
        ? operation
        : new Operation(
            operation.index(),
            operation.process(),
            operation.function(),
            operation.key(),
            operation.input(),
            outcome.apply(operation),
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
