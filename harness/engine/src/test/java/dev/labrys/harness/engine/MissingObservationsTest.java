package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.Judgment;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.history.record.Timed;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.time.Duration;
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          plan: [{fault: 'isolate:target=leader', at: 1s, for: 5s}] | reads=local | STALE_READ
          {plan: [{wait: 2s}], end: {permanent: 'isolate:target=leader,direction=inbound'}} | check-quorum=false | NO_RECOVERY
          plan: [{fault: 'kill:target=leader', at: 1s, for: 2s}] | mutant=never-sends-snapshots snapshot-entries=5 | STUCK_REPLICA
          """)
  void failingRunDoesNotPassWithoutSomeOfItsEntries(
      String plan, String settings, Violation.Kind kind) throws IOException {
    RunRecord record = failingRecord(plan, settings, kind);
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

  private static RunRecord failingRecord(String plan, String settings, Violation.Kind kind)
      throws IOException {
    Experiment.NemesisPlan nemesis =
        new Experiment.NemesisPlan(Plan.parse(plan, Duration.ofSeconds(1)), Duration.ofSeconds(5));
    RunContext context =
        new RunContext(Samples.simulated("register", nemesis, 1, settings.split(" ", -1)));
    RunRecord record =
        new SimulatedRun(context, Samples.DRIVERS.of(context.experiment().cluster()))
            .perform(RunRecorder::inMemory, _ -> {})
            .recorder()
            .toRecord();
    assertThat(CheckResult.violations(judge(record).checkResults()))
        .extracting(Violation::kind)
        .contains(kind);
    return record;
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
