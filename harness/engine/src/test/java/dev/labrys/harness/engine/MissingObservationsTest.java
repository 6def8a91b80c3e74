package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.Judgment;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.history.Event;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.history.record.Timed;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Takes the records of failing runs, and removes each kind of entry or operation from some moment
/// on. What is no longer observed must not count as good news.
///
/// The events of the nodes are left out, because their invariants would find each bug regardless.
final class MissingObservationsTest {
  private static final int MOMENTS = 6;

  @TempDir private Path folder;

  private final List<Event> events = new ArrayList<>();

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
  void failingRunDoesNotPassWithoutSomeOfItsObservations(
      String plan, String settings, Violation.Kind kind) throws IOException {
    RunRecord record = failingRecord(plan, settings, kind);
    SortedSet<String> observations = new TreeSet<>();
    record.events().all().forEach(timed -> observations.add(kindOf(timed)));
    record.operations().forEach(operation -> observations.add(operation.function()));
    SortedSet<String> passes = new TreeSet<>();

    for (String observation : observations) {
      for (int moment = 0; moment < MOMENTS; moment++) {
        long fromNanos = record.events().endNanos() / MOMENTS * moment;
        if (judge(without(record, observation, fromNanos)).conclusion().status() == Status.VALID) {
          passes.add("without %s from %s on".formatted(observation, Timed.seconds(fromNanos)));
        }
      }
    }

    assertThat(passes).isEmpty();
  }

  private static String kindOf(Timed<?> timed) {
    return timed.entry().getClass().getSimpleName();
  }

  private RunRecord failingRecord(String plan, String settings, Violation.Kind kind)
      throws IOException {
    Experiment.NemesisPlan nemesis =
        new Experiment.NemesisPlan(Plan.parse(plan, Duration.ofSeconds(1)), Duration.ofSeconds(5));
    RunContext context =
        new RunContext(Samples.simulated("register", nemesis, 1, settings.split(" ", -1)));
    RunFolder run = new RunFolder(folder);
    new SimulatedRun(context, Samples.DRIVERS.of(context.experiment().cluster()))
        .ignoringViolations()
        .perform(run, events::add, _ -> {});
    RunRecord record = RunRecord.read(run.files());
    assertThat(CheckResult.violations(judge(record).checkResults()))
        .extracting(Violation::kind)
        .contains(kind);
    return record;
  }

  /// @param observation a type of entry, or the function of operations
  private RunRecord without(RunRecord record, String observation, long fromNanos) {
    AtomicLong clock = new AtomicLong();
    RunRecorder entries = RunRecorder.inMemory(record.setup(), clock::get);
    for (Timed<?> timed : record.events().all().stream().skip(1).toList()) {
      clock.set(timed.nanos());
      if (timed.nanos() < fromNanos || !kindOf(timed).equals(observation)) {
        entries.record(timed.entry());
      }
    }
    clock.set(0);
    RunRecorder history = RunRecorder.inMemory(record.setup(), clock::get);
    Set<Integer> pending = new HashSet<>();
    for (Event event : events) {
      clock.set(event.time());
      if (event instanceof Event.Invoked call
          && (call.time() < fromNanos || !call.function().equals(observation))) {
        pending.add(call.process());
        history
            .operations()
            .invoke(call.process(), call.function(), call.key(), call.input(), call.extras());
      } else if (event instanceof Event.Completed end && pending.remove(end.process())) {
        history.operations().complete(end.process(), end.outcome(), end.extras());
      }
    }
    return new RunRecord(history.toRecord().history(), entries.events(), Optional.empty());
  }

  private static Judgment judge(RunRecord record) {
    return Judgment.of(record, Optional.empty(), Map.of(), RunResult.BUDGET);
  }
}
