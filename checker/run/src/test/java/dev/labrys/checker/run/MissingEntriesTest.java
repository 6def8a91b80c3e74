package dev.labrys.checker.run;

import static dev.labrys.checker.run.RunScript.NODES;
import static dev.labrys.checker.run.RunScript.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.Status;
import dev.labrys.history.Value;
import dev.labrys.history.record.AuditStep;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.ReplicaHash;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.history.record.Timed;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Takes the records of failing runs on real nodes, and removes each kind of entry from each moment
/// on. What is no longer observed must not count as good news. The engine has the same test for
/// simulated runs.
final class MissingEntriesTest {
  private static final int LOAD_SECONDS = 20;
  private static final int ONSET_SECONDS = 8;

  /// What n5 does wrong.
  enum Bug {
    NONE,
    EXITS,
    /// The node keeps serving, so the line in its log is the only sign of the crash.
    LOGS_A_CRASH(Entry.CrashLogged.class),
    LEADS_THE_SAME_TERM,
    STOPS_APPLYING,
    STOPS_ANSWERING,
    HAS_ANOTHER_HASH,
    HAS_ANOTHER_VALUE;

    /// The entries without which the record is that of a correct system.
    private final Class<?> onlyEvidence;

    Bug() {
      this(Void.class);
    }

    Bug(Class<?> onlyEvidence) {
      this.onlyEvidence = onlyEvidence;
    }
  }

  @ParameterizedTest
  @EnumSource
  void failingRunDoesNotPassWithoutSomeOfItsEntries(Bug bug) {
    RunRecord record = perform(bug);
    assertThat(judge(record).conclusion().status())
        .as("%s", judge(record).conclusion().reasons())
        .isEqualTo(bug == Bug.NONE ? Status.VALID : Status.INVALID);
    SortedSet<String> passes = new TreeSet<>();

    for (Class<?> type : Entry.class.getPermittedSubclasses()) {
      for (Timed<?> first : record.events().all()) {
        if (type.isInstance(first.entry())
            && judge(without(record, first)).conclusion().status() == Status.VALID
            && bug != Bug.NONE
            && type != bug.onlyEvidence) {
          passes.add(
              "without %s from %s on"
                  .formatted(type.getSimpleName(), Timed.seconds(first.nanos())));
        }
      }
    }

    assertThat(passes).isEmpty();
  }

  private static RunRecord perform(Bug bug) {
    RunScript run = RunScript.withoutFaults();
    run.phase(Entry.Phase.LOAD);
    run.phase(Entry.Phase.QUIET);
    for (int second = 1; second <= LOAD_SECONDS; second++) {
      run.serveUntil(second);
      if (second == ONSET_SECONDS && bug == Bug.EXITS) {
        run.exit("n5", 2, "panic: index out of range", 0);
      } else if (second == ONSET_SECONDS && bug == Bug.LOGS_A_CRASH) {
        run.record(new Entry.CrashLogged("n5", "panic: index out of range", run.nanos() - SECOND));
      }
      for (String node : NODES) {
        poll(run, node, second, node.equals("n5") && second >= ONSET_SECONDS ? bug : Bug.NONE);
      }
    }
    run.phase(Entry.Phase.DRAINING);
    audit(run, bug);
    run.record(new Entry.HostMonitored(run.nanos(), 0));
    run.finish();
    return run.recorder().toRecord();
  }

  private static void poll(RunScript run, String node, long index, Bug bug) {
    switch (bug) {
      case EXITS -> run.down(node);
      case LEADS_THE_SAME_TERM -> run.status(node, new NodeStatus(true, 1, index));
      case STOPS_APPLYING -> run.status(node, new NodeStatus(false, 1, ONSET_SECONDS));
      case STOPS_ANSWERING ->
          run.record(new Entry.Polled(node, NodeState.RUNNING, Optional.empty()));
      case NONE, LOGS_A_CRASH, HAS_ANOTHER_HASH, HAS_ANOTHER_VALUE ->
          run.status(node, new NodeStatus(node.equals("n1"), 1, index));
    }
  }

  private static void audit(RunScript run, Bug bug) {
    run.phase(Entry.Phase.FINAL_READS);
    run.audited(AuditStep.CLUSTER, "", 0, 1, 0);
    run.phase(Entry.Phase.REPLICA_AUDIT);
    Value stored = Value.of(1);
    for (String node : NODES) {
      Bug own = node.equals("n5") ? bug : Bug.NONE;
      if (own == Bug.EXITS) {
        continue;
      }
      run.audited(AuditStep.PROBE, node, 0, 1, 0);
      // The audit reads a replica that differs for a whole bound.
      double seconds = own == Bug.HAS_ANOTHER_VALUE ? 6 : 0.1;
      run.after(seconds);
      Value read = own == Bug.HAS_ANOTHER_VALUE ? Value.of(2) : stored;
      run.record(
          new Entry.ReadLocally(node, "register", "read", Value.nil(), Value.nil(), read, stored));
      run.audited(AuditStep.LOCAL, node, seconds, 1, 0);
      run.record(
          new Entry.Hashed(node, new ReplicaHash("20", own == Bug.HAS_ANOTHER_HASH ? "b" : "a")));
      run.audited(AuditStep.HASH, node, 0, 1, 0);
    }
    run.record(new Entry.AuditEnded());
  }

  /// Returns a record without `first` and the later entries of its type.
  private static RunRecord without(RunRecord record, Timed<?> first) {
    AtomicLong clock = new AtomicLong();
    RunRecorder copy = RunRecorder.inMemory(record.setup(), clock::get);
    for (Timed<?> timed : record.events().all().stream().skip(1).toList()) {
      clock.set(timed.nanos());
      if (timed.nanos() < first.nanos() || timed.entry().getClass() != first.entry().getClass()) {
        copy.record(timed.entry());
      }
    }
    return new RunRecord(record.history(), copy.events(), Optional.empty());
  }

  private static Judgment judge(RunRecord record) {
    return Judgment.of(record, Optional.empty(), Map.of(), SearchBudget.standard());
  }
}
