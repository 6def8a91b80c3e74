package dev.labrys.checker.run;

import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.review.Check;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.io.Recorder;
import dev.labrys.history.record.AuditStep;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultDescription;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunHistory;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.history.record.Setup;
import dev.labrys.history.record.Tolerance;
import dev.labrys.history.record.UnexpectedExit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/// Writes the record of a run on five real nodes step by step. The recovery bound is five seconds.
public final class RunScript {
  public static final long SECOND = 1_000_000_000L;
  public static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");

  private final RunRecorder recorder;
  private Map<String, Check> checks = Map.of();
  private long nanos;
  private long faults;

  public RunScript() {
    this(setup(NODES, "register", true, Map.of()));
  }

  public RunScript(Setup setup) {
    recorder = RunRecorder.inMemory(setup, () -> nanos);
  }

  public static Setup setup(
      List<String> nodes,
      String model,
      boolean toleratesPowerLoss,
      Map<String, List<String>> requestedFaults) {
    return new Setup(
        nodes,
        List.of(new Setup.ModelCheck(model, "linearizable-by-key")),
        List.of(),
        5 * SECOND,
        SECOND,
        Setup.FaultSource.NEMESIS,
        requestedFaults,
        toleratesPowerLoss,
        List.of(),
        false);
  }

  /// Returns the script of a run whose only workload has its own check.
  public static RunScript checkedBy(Map<String, Check> checks) {
    RunScript run =
        new RunScript(
            new Setup(
                NODES,
                checks.keySet().stream()
                    .map(model -> new Setup.ModelCheck(model, Setup.ModelCheck.GUARANTEES))
                    .toList(),
                List.of(),
                5 * SECOND,
                SECOND,
                Setup.FaultSource.NONE,
                Map.of(),
                true,
                List.of(),
                false));
    run.checks = checks;
    return run;
  }

  public static RunScript withoutFaults() {
    Setup plain = setup(NODES, "register", true, Map.of());
    return new RunScript(
        new Setup(
            NODES,
            plain.checks(),
            List.of(),
            plain.recoveryNanos(),
            plain.electionNanos(),
            Setup.FaultSource.NONE,
            Map.of(),
            true,
            List.of(),
            false));
  }

  public static RunScript simulated(boolean toleratesPowerLoss) {
    Setup real = setup(NODES, "register", toleratesPowerLoss, Map.of());
    return new RunScript(
        new Setup(
            NODES,
            real.checks(),
            List.of(Guarantee.values()),
            real.recoveryNanos(),
            real.electionNanos(),
            real.faultSource(),
            Map.of(),
            toleratesPowerLoss,
            List.of(),
            false));
  }

  public static RunScript promising(Tolerance... promises) {
    return real(List.of(promises), false);
  }

  /// Returns the script of a run whose killed nodes are restarted by a supervisor.
  public static RunScript supervised() {
    return real(List.of(), true);
  }

  private static RunScript real(List<Tolerance> promises, boolean hasExternalRestarts) {
    Setup plain = setup(NODES, "register", true, Map.of());
    return new RunScript(
        new Setup(
            NODES,
            plain.checks(),
            List.of(),
            plain.recoveryNanos(),
            plain.electionNanos(),
            plain.faultSource(),
            Map.of(),
            true,
            promises,
            hasExternalRestarts));
  }

  /// Sets the time of the following steps.
  public RunScript at(double seconds) {
    nanos = Math.round(seconds * SECOND);
    return this;
  }

  public RunScript after(double seconds) {
    nanos += Math.round(seconds * SECOND);
    return this;
  }

  public long nanos() {
    return nanos;
  }

  public RunRecorder recorder() {
    return recorder;
  }

  public Recorder clients() {
    return recorder.operations();
  }

  public RunEvents events() {
    return recorder.events();
  }

  public void record(Entry entry) {
    recorder.record(entry);
  }

  public void phase(Entry.Phase phase) {
    record(new Entry.PhaseStarted(phase));
  }

  /// Records a step of the audit that began, and last made progress, `seconds` ago.
  public void audited(AuditStep step, String node, double seconds, int succeeded, int failed) {
    long fromNanos = nanos - Math.round(seconds * SECOND);
    record(
        new Entry.Audited(
            step, node, fromNanos, fromNanos, succeeded, failed, failed == 0 ? "" : "timed out"));
  }

  /// Records an audit in which the cluster and each node have served a read.
  public void audit() {
    Map<String, Entry.Polled> last = new HashMap<>();
    events().entries(Entry.Polled.class).forEach(poll -> last.put(poll.node(), poll));
    for (String node : events().setup().nodes()) {
      record(last.getOrDefault(node, new Entry.Polled(node, NodeState.RUNNING, Optional.empty())));
    }
    phase(Entry.Phase.FINAL_READS);
    audited(AuditStep.CLUSTER, "", 0, 1, 0);
    phase(Entry.Phase.REPLICA_AUDIT);
    events().setup().nodes().forEach(node -> audited(AuditStep.PROBE, node, 0, 1, 0));
    record(new Entry.AuditEnded());
  }

  public void finish() {
    record(new Entry.Finished(0, 0));
  }

  /// Injects a fault that has its effects on one node, and returns its ID.
  public long inject(String node, FaultEffect... effects) {
    long id = injectWithoutDamage(node, effects);
    Stream.of(effects)
        .filter(effect ->
            effect == FaultEffect.CORRUPTS_DATA || effect == FaultEffect.LOSES_DURABLE_DATA)
        .forEach(effect -> record(new Entry.Damaged(node, effect)));
    return id;
  }

  public long injectWithoutDamage(String node, FaultEffect... effects) {
    return inject(
        new FaultDescription(
            "fault:target=" + node, "fault", List.of(node), List.of(), Set.of(effects), 0));
  }

  public long inject(FaultDescription fault) {
    long id = begin(fault);
    change(id, FaultPhase.IN_FORCE, "");
    return id;
  }

  public long begin(FaultDescription fault) {
    record(new Entry.FaultChanged(++faults, FaultPhase.BEGINS, Optional.of(fault), ""));
    return faults;
  }

  public void change(long fault, FaultPhase phase, String detail) {
    record(new Entry.FaultChanged(fault, phase, Optional.empty(), detail));
  }

  public void heal(long fault) {
    change(fault, FaultPhase.HEALING, "");
    change(fault, FaultPhase.HEALED, "");
  }

  public void status(String node, NodeStatus status) {
    record(new Entry.Polled(node, NodeState.RUNNING, Optional.of(status)));
  }

  public void leader(String node, long term) {
    status(node, new NodeStatus(true, term, -1));
  }

  public void follower(String node, long term) {
    status(node, new NodeStatus(false, term, -1));
  }

  public void down(String node) {
    record(new Entry.Polled(node, NodeState.STOPPED, Optional.empty()));
  }

  /// @param start the incarnation of the node; 0 if it is unknown
  public void exit(String node, int code, String output, long start) {
    record(new Entry.Exited(node, new UnexpectedExit(OptionalInt.of(code), false, output, start)));
  }

  public void stall(double fromSeconds, double seconds) {
    record(
        new Entry.HostStalled(
            Math.round(fromSeconds * SECOND), Math.round(seconds * SECOND), "CPU contention"));
  }

  /// Records a successful write that takes no time.
  public void write() {
    clients().invoke(1, "write", Value.nil(), Value.of(nanos));
    clients().ok(1, Value.nil());
  }

  /// Records ten successful writes a second until `seconds`, each of which is read back.
  public void serveUntil(double seconds) {
    while (nanos < Math.round(seconds * SECOND)) {
      write();
      clients().invoke(1, "read", Value.nil(), Value.nil());
      clients().ok(1, Value.of(nanos));
      after(0.1);
    }
  }

  /// Starts a write that the script may leave unanswered.
  public void beginWrite(int process) {
    clients().invoke(process, "write", Value.nil(), Value.of(-1 - nanos - process));
  }

  /// Records a write whose reply violates the protocol.
  public void writeWithMalformedReply(int process, boolean isMismatched) {
    Map<Value, Value> extras =
        new HashMap<>(
            Map.of(
                RunHistory.ERROR,
                Value.of("malformed reply"),
                RunHistory.MALFORMED,
                Value.of(true)));
    if (isMismatched) {
      extras.put(RunHistory.MISMATCHED, Value.of(true));
    }
    beginWrite(process);
    clients().complete(process, Outcome.unknown(), new Value.MapOf(extras));
  }

  public Judgment check() {
    return Judgment.of(recorder.toRecord(), Optional.empty(), checks, SearchBudget.standard());
  }

  /// Returns the check results of the given checkers.
  public List<CheckResult> results(String... checkers) {
    return check().checkResults().stream()
        .filter(result -> List.of(checkers).contains(result.checker()))
        .toList();
  }

  public CheckResult result(String checker) {
    return results(checker).getFirst();
  }
}
