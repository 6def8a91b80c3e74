package dev.labrys.harness.report;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Conclusion;
import dev.labrys.checker.result.Violation;
import dev.labrys.history.History;
import dev.labrys.history.Interval;
import dev.labrys.history.ListView;
import dev.labrys.history.Operation;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Everything that a run's report shows: its parameters, events and verdicts.
///
/// All times are in nanoseconds since the start of the run, on the history's clock. Text from nodes
/// and histories is untrusted: it is displayed but never interpreted. Latency and throughput are
/// computed from the history; see [Latencies].
///
/// @param run the parameters of the run
/// @param conclusion the overall verdict
/// @param checkResults the verdict of each checker, in display order
/// @param history the client operations
/// @param faults the injected faults, in schedule order
/// @param nodes the nodes, ordered by name
/// @param leaderTerms the observed leaders, in time order
/// @param availability the availability of the cluster as a whole
/// @param stalls the stalls of the host machine
/// @param setup the configuration and software versions
/// @param stories the story of each of the [#violations], in the same order
/// @param audit the last phase of the run
public record RunReport(
    Header run,
    Conclusion conclusion,
    List<CheckResult> checkResults,
    History history,
    List<Fault> faults,
    List<NodeReport> nodes,
    List<LeaderTerm> leaderTerms,
    Availability availability,
    Stalls stalls,
    Setup setup,
    List<Story> stories,
    Audit audit) {

  /// The time of an event that never happened, such as the healing of a missed fault.
  public static final long NEVER = Operation.NEVER_TIME;

  public RunReport {
    checkResults = List.copyOf(checkResults);
    faults = List.copyOf(faults);
    nodes = List.copyOf(nodes);
    leaderTerms = List.copyOf(leaderTerms);
    stories = List.copyOf(stories);
  }

  public RunReport withStories(List<Story> all) {
    return new RunReport(
        run,
        conclusion,
        checkResults,
        history,
        faults,
        nodes,
        leaderTerms,
        availability,
        stalls,
        setup,
        all,
        audit);
  }

  public RunReport withRemark(String remark) {
    Setup more =
        new Setup(
            setup.configuration(),
            setup.versions(),
            Stream.concat(setup.remarks().stream(), Stream.of(remark)).toList(),
            setup.invariants(),
            setup.coverage());
    return new RunReport(
        run,
        conclusion,
        checkResults,
        history,
        faults,
        nodes,
        leaderTerms,
        availability,
        stalls,
        more,
        stories,
        audit);
  }

  /// Returns the latencies of the load. The reads of the audit are not paced, and would distort
  /// them.
  public Latencies latencies() {
    return Latencies.of(
        new History(
            ListView.filter(history.operations(), each -> each.callTime() < audit.fromNanos())),
        run.rate());
  }

  /// Returns how many terms had a leader during the load, not counting the first of each group.
  public long failovers() {
    return leaderTerms.stream()
        .filter(term -> term.interval().fromNanos() < audit.fromNanos())
        .collect(
            Collectors.groupingBy(
                LeaderTerm::group,
                Collectors.mapping(
                    term -> Map.entry(term.node(), term.term()), Collectors.toSet())))
        .values()
        .stream()
        .mapToLong(terms -> terms.size() - 1L)
        .sum();
  }

  /// Returns the time for which the load ran.
  public long loadNanos() {
    return Math.min(run.durationNanos(), audit.fromNanos());
  }

  /// Returns all violations, data loss first.
  public List<Violation> violations() {
    return CheckResult.violations(checkResults);
  }

  /// The parameters of a run.
  ///
  /// @param name the name of the run folder
  /// @param started the wall-clock start time
  /// @param system the system under test: `labrys-raft`
  /// @param deployment the kind of cluster: `processes`, `containers`, `simulation`
  /// @param nodes the number of nodes
  /// @param workload the workload, in command-line syntax
  /// @param rate the target rate in operations per second, or 0 for unlimited
  /// @param faults the requested faults, in command-line syntax; empty for none
  /// @param seed the seed, as given on the command line
  /// @param durationNanos the time from the first invocation to the last response
  /// @param replay the command that replays the run
  /// @param replayFaults the command that repeats exactly the same faults, whatever the plan was;
  ///   empty if there were none
  /// @param shrink the command that shrinks the run, if it has a violation
  public record Header(
      String name,
      Instant started,
      String system,
      String deployment,
      int nodes,
      String workload,
      double rate,
      String faults,
      String seed,
      long durationNanos,
      String replay,
      String replayFaults,
      String shrink) {}

  /// What happened to a scheduled fault.
  public enum FaultOutcome {
    /// The fault was injected and healed.
    HEALED,
    /// The fault was injected and lasted until the end of the run.
    LASTED,
    /// The fault was not injected, because it had no target or the cluster does not support it.
    MISSED,
    /// Injecting or healing the fault failed, at least in part.
    FAILED
  }

  /// A scheduled fault and its actual effect.
  ///
  /// @param text the fault in schedule syntax
  /// @param label the same in words
  /// @param startNanos the actual start time, or the scheduled one if it never started
  /// @param activeNanos the time at which it became active; [#NEVER] if that never happened
  /// @param healingNanos the time at which healing began; [#NEVER] if that never happened
  /// @param healedNanos the time at which healing finished; [#NEVER] if that never happened
  /// @param reason why it was missed or failed; otherwise empty
  public record Fault(
      String text,
      String label,
      long startNanos,
      long activeNanos,
      long healingNanos,
      long healedNanos,
      FaultOutcome outcome,
      String reason) {}

  /// A cluster node, with its states over time and its log.
  ///
  /// @param name the node name, such as `n1`
  /// @param states non-overlapping states in time order; gaps are shown as unknown
  /// @param log the log lines in time order
  /// @param versions the versions that it ran, in time order; empty if the run had only one
  public record NodeReport(
      String name,
      List<StateInterval> states,
      List<LogLine> log,
      List<Version> versions,
      List<Series> resources) {
    public NodeReport {
      versions = List.copyOf(versions);
      states = List.copyOf(states);
      log = List.copyOf(log);
    }

    public NodeReport(String name, List<StateInterval> states, List<LogLine> log) {
      this(name, states, log, List.of(), List.of());
    }
  }

  /// The measurements of a resource, such as `memory`, in time order.
  public record Series(String name, boolean isBytes, List<Point> points) {}

  /// A measurement.
  public record Point(long nanos, long value) {}

  /// A period with a healthy and undisturbed majority.
  ///
  /// @param isJudged whether it lasted for the bound
  /// @param recoveryNanos the time until a write succeeded, or [#NEVER] if that is not known
  public record Window(Interval interval, boolean isJudged, long recoveryNanos) {}

  /// A version that a node ran from the given time.
  public record Version(String name, long fromNanos) {}

  /// The state of a node during an interval.
  public record StateInterval(NodeHealth health, Interval interval) {}

  /// The observed state of a node.
  public enum NodeHealth {
    /// The node responds to requests.
    SERVING,
    /// The node is running but unresponsive.
    UNRESPONSIVE,
    /// The node's processes are paused.
    PAUSED,
    /// The node is not running.
    DOWN,
    /// The node is running but does not report its status.
    UNKNOWN
  }

  /// A line of a node's log.
  public record LogLine(long timeNanos, Level level, String text) {}

  /// The level of a log line, the most severe first.
  public enum Level {
    ERROR,
    WARNING,
    INFO,
    DEBUG
  }

  /// An interval during which `node` was observed to be the leader of `term`.
  ///
  /// @param group the group that it led; empty if the cluster reports none
  public record LeaderTerm(String group, String node, long term, Interval interval) {
    public LeaderTerm(String node, long term, Interval interval) {
      this("", node, term, interval);
    }
  }

  /// The audit that ends a run.
  ///
  /// @param fromNanos the time at which it began; [#NEVER] if the run ended before it
  /// @param losses the acknowledged writes that it did not find
  /// @param coversAllReplicas whether it has examined the data of each node
  public record Audit(long fromNanos, List<Loss> losses, boolean coversAllReplicas) {
    public static final Audit NONE = new Audit(NEVER, List.of(), false);

    public Audit {
      losses = List.copyOf(losses);
    }
  }

  /// The lost writes of one replica.
  ///
  /// @param replica the name of its node; empty if the whole cluster has lost them
  /// @param acknowledgedNanos the time at which each was acknowledged
  public record Loss(String replica, List<Long> acknowledgedNanos) {
    public Loss {
      acknowledgedNanos = List.copyOf(acknowledgedNanos);
    }
  }

  /// The availability of the system as a whole.
  ///
  /// @param outages the long intervals without a successful operation, in time order
  /// @param recoveries the recovery times after faults
  /// @param boundNanos the maximum acceptable recovery time, or [#NEVER] if there is no bound
  /// @param judgedNanos the time for which the bound applied, without stalls of the host
  public record Availability(
      List<Interval> outages,
      List<Recovery> recoveries,
      long boundNanos,
      List<Window> windows,
      long judgedNanos) {
    /// Stands in for measurements that have failed. It does not mean that there was no outage.
    public static final Availability UNMEASURED =
        new Availability(List.of(), List.of(), NEVER, List.of(), 0);

    public Availability {
      outages = List.copyOf(outages);
      recoveries = List.copyOf(recoveries);
    }

    public boolean isMeasured() {
      return !equals(UNMEASURED);
    }

    /// Returns the recovery from the fault with the given index, if it was measured.
    Optional<Recovery> recoveryFrom(int fault) {
      return recoveries.stream().filter(each -> each.fault() == fault).findFirst();
    }

    public Optional<Recovery> slowestRecovery() {
      return recoveries.stream().max(Comparator.comparingLong(Recovery::nanos));
    }

    /// Returns the longest outage, if there was any.
    public Optional<Interval> longestOutage() {
      return outages.stream().max(Comparator.comparingLong(Interval::nanos));
    }
  }

  /// The time that the system took to recover from a fault.
  ///
  /// @param fault the index of the fault in [RunReport#faults]
  /// @param nanos the longer of the times from its injection and from its healing to the first
  ///   successful write, or [#NEVER]
  /// @param isCutShort whether the next fault began first, so that the time is only a lower bound
  public record Recovery(int fault, long nanos, boolean isCutShort) {
    public Recovery(int fault, long nanos) {
      this(fault, nanos, false);
    }
  }

  /// The stalls of the host machine.
  ///
  /// @param longestNanos the longest stall, even if it is too short to be listed
  /// @param intervals the stalls that were long enough to affect the run
  public record Stalls(long longestNanos, List<Interval> intervals) {
    public Stalls {
      intervals = List.copyOf(intervals);
    }
  }

  /// The configuration and software versions of a run.
  ///
  /// @param configuration every effective option, in display order
  /// @param versions the versions of all programs involved
  /// @param remarks notes for the reader, such as warnings
  /// @param invariants the number of Raft's invariants that were checked
  /// @param coverage sentences that name those invariants, and the others
  public record Setup(
      List<Setting> configuration,
      List<Setting> versions,
      List<String> remarks,
      int invariants,
      List<String> coverage) {
    public Setup(List<Setting> configuration, List<Setting> versions, List<String> remarks) {
      this(configuration, versions, remarks, 0, List.of());
    }

    public Setup {
      configuration = List.copyOf(configuration);
      versions = List.copyOf(versions);
      remarks = List.copyOf(remarks);
    }

    public List<String> allRemarks() {
      return Stream.concat(remarks.stream(), coverage.stream()).toList();
    }
  }

  /// An option and its value.
  public record Setting(String key, String value) {}
}
