package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.Judgment;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.history.record.Timed;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Takes the records of failing runs, and removes each kind of entry from some moment on. What is
/// no longer observed must not count as good news.
final class MissingObservationsTest {
  private static final int MOMENTS = 6;
  private static final int MAX_SEED = 10;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          register | partition | reads=local | STALE_READ
          set | power-loss:target=all | fsync=never | LOST_WRITE
          register | isolate:target=leader,direction=inbound,duration=9s | check-quorum=false | NO_RECOVERY
          register | kill | mutant=never-sends-snapshots snapshot-entries=5 | STUCK_REPLICA
          """)
  void failingRunDoesNotPassWithoutSomeOfItsEntries(
      String workload, String faults, String settings, Violation.Kind kind) throws IOException {
    RunRecord record = failingRecord(workload, faults, settings, kind);
    SortedSet<String> passes = new TreeSet<>();

    for (Class<?> type : Entry.class.getPermittedSubclasses()) {
      for (int moment = 0; moment < MOMENTS; moment++) {
        long fromNanos = record.events().endNanos() / MOMENTS * moment;
        Predicate<Timed<?>> isRemoved =
            timed -> type.isInstance(timed.entry()) && timed.nanos() >= fromNanos;
        if (record.events().all().stream().anyMatch(isRemoved)
            && judge(without(record, isRemoved)).conclusion().status() == Status.VALID) {
          passes.add(
              "without %s from %s on".formatted(type.getSimpleName(), Timed.seconds(fromNanos)));
        }
      }
    }

    assertThat(passes).isEmpty();
  }

  /// Returns the record of the first seed that has a violation of this kind.
  private static RunRecord failingRecord(
      String workload, String faults, String settings, Violation.Kind kind) throws IOException {
    for (int seed = 1; seed <= MAX_SEED; seed++) {
      RunContext context =
          new RunContext(Samples.small(workload, faults, seed, settings.split(" ", -1)));
      RunRecord record =
          new SimulatedRun(context, Samples.DRIVERS.of(context.experiment().cluster()))
              .perform(RunRecorder::inMemory, _ -> {})
              .recorder()
              .toRecord();
      if (CheckResult.violations(judge(record).checkResults()).stream()
          .anyMatch(found -> found.kind() == kind)) {
        return record;
      }
    }
    throw new AssertionError("no seed shows a " + kind.label());
  }

  private static RunRecord without(RunRecord record, Predicate<Timed<?>> isRemoved) {
    AtomicLong clock = new AtomicLong();
    RunRecorder copy = RunRecorder.inMemory(record.setup(), clock::get);
    record.events().all().stream()
        .skip(1)
        .filter(isRemoved.negate())
        .forEach(timed -> {
          clock.set(timed.nanos());
          copy.record(timed.entry());
        });
    return new RunRecord(record.history(), copy.events(), Optional.empty());
  }

  private static Judgment judge(RunRecord record) {
    return Judgment.of(record, Optional.empty(), Map.of(), RunResult.BUDGET);
  }
}
