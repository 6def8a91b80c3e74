package dev.labrys.history.record;

import dev.labrys.history.Value;
import dev.labrys.history.record.node.RunawayLimit;
import dev.labrys.sdk.node.Feature;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/// An observation of the harness during a run. Together with the operations of clients and the
/// events of nodes, entries make up a [RunRecord].
///
/// Entries state what happened, never what it means: that is left to the checks. A new record in
/// this interface needs no registration; it is stored under its name, with named fields.
public sealed interface Entry {
  /// The first entry of a run.
  record Started(Setup setup) implements Entry {}

  /// What the run tests. Paths are left out, so that the record is the same in every checkout.
  ///
  /// @param version the version of the system; empty if it is unknown
  /// @param settings the values of all settings
  /// @param changed the settings that differ from their defaults, as `KEY=VALUE`
  record Configured(String version, SortedMap<String, String> settings, List<String> changed)
      implements Entry {}

  /// The system file declares that an invariant does not apply to its design.
  record InvariantWaived(String name) implements Entry {}

  /// The start of the run on other clocks. A later origin replaces an earlier one.
  ///
  /// @param monotonicNanos the start time on the clock of the nodes' events and logs
  record Origin(long monotonicNanos, long wallMillis) implements Entry {}

  /// The run has entered a phase.
  record PhaseStarted(Phase phase) implements Entry {}

  /// The run has ended, and its record is complete. The counts expose lines that were lost.
  ///
  /// @param events the number of operation events and entries before this one
  record Finished(long events, long nodeEvents) implements Entry {}

  /// A fault has reached a phase.
  ///
  /// @param id the number of the fault in the run
  /// @param fault the description of the fault, which is present only for its first phase
  /// @param detail why it failed or was missed, or a remark on its healing; otherwise empty
  record FaultChanged(long id, FaultPhase phase, Optional<FaultDescription> fault, String detail)
      implements Entry {}

  /// The run must inject each of these [requested faults][Setup#requestedFaults] to pass.
  record FaultsRequired(List<String> names) implements Entry {}

  /// The run must take a minority away for a recovery bound to pass.
  record MinorityLossPlanned() implements Entry {}

  /// The adapter of a simulated node has made a call of its library fail on purpose.
  record ErrorInjected(String node) implements Entry {}

  /// The nemesis has changed the state of a process. It is recorded as stopped or paused after that
  /// was observed, and as running before it is started or resumed, so it can't have run in between.
  record ProcessChanged(String node, NodeState state) implements Entry {}

  /// The network has changed, and these links, such as `n1>n2`, have carried traffic: since the
  /// previous change in simulation, and otherwise at any time. If a run has no such entry, traffic
  /// could not be observed.
  record LinksUsed(List<String> links) implements Entry {}

  /// A simulated server has started without some changes to its files, which a power loss has
  /// undone.
  record ChangesLost(String node) implements Entry {}

  /// The trigger of a fault has fired, so the node was terminated and restarted.
  record TriggerFired(String node) implements Entry {}

  /// A trigger has crashed a simulated server right after a file operation.
  ///
  /// @param point identifies such operations across runs; empty if it is a routine one
  record CrashedAfter(String node, String operation, String point, boolean isPowerLoss)
      implements Entry {}

  /// The crash points that the simulated servers have passed.
  record CrashPointsSeen(List<String> points) implements Entry {}

  /// The fault with this ID may make its target crash with `message`.
  record CrashArmed(long fault, String message) implements Entry {}

  /// A command of the system file has returned.
  ///
  /// @param family the name of the command, without the value of `each`
  record CommandEnded(String family, boolean hasSucceeded) implements Entry {
    /// Returns the name of the fault that runs the commands of a family.
    public static String faultName(String family) {
      return "command:name=" + family;
    }
  }

  /// The fault with the ID `fault` is a step of a user's fault, which injects it again when it is
  /// repeated.
  record FaultNested(long fault) implements Entry {}

  /// A user's fault has recorded a value for the check of a workload.
  record ValueRecorded(String name, Value value) implements Entry {}

  /// A node was still running long after it was asked to shut down, so it was killed.
  record StopTimedOut(String node) implements Entry {}

  /// A fault of a node's clock or disk has ended.
  ///
  /// @param wasNoticed whether its tracer saw the node read that clock, or make a call that it
  ///   delayed or failed
  record TracedFaultEnded(String node, boolean wasNoticed) implements Entry {}

  /// A simulated node has started an election without a pre-vote, although its system promises to
  /// tolerate partial partitions.
  record ElectionForced(String node, long term) implements Entry {}

  /// The user allows no outage that is longer than this, whatever the faults.
  record OutageLimited(long nanos) implements Entry {}

  /// An upgrade or a downgrade has failed, or has moved the whole cluster.
  record RolloutEnded(String kind, boolean hasSucceeded) implements Entry {}

  /// A node runs this version from now on. Only a run with two versions has such entries.
  record VersionStarted(String node, String version) implements Entry {}

  /// Clients reach the nodes through gateways or a Java client, which may choose another node.
  record GatewaysUsed() implements Entry {}

  /// Each client is tied to one node, and these nodes have none.
  record NodesWithoutClients(List<String> nodes) implements Entry {}

  /// The system file allows a node this much time to start.
  record StartTimeout(long nanos) implements Entry {}

  /// A node that was restarted at `fromNanos` is running, but has not become ready in time.
  record StartTimedOut(String node, long fromNanos) implements Entry {}

  /// A fault has changed the files of a node. A real power loss is not recorded, because what it
  /// loses can't be observed.
  record Damaged(String node, FaultEffect effect) implements Entry {}

  /// A node refused to start with damaged files, and they were restored.
  record Repaired(String node) implements Entry {}

  /// An admin request has failed, or has succeeded after failures.
  ///
  /// @param nodes the requested members, or the requested leader
  /// @param fromNanos the time of the request
  /// @param error the reason for the failure; empty if the request succeeded
  record AdminRequest(
      AdminOperation operation, List<String> nodes, long fromNanos, Optional<String> error)
      implements Entry {}

  /// A condition that the plan was waiting for holds.
  record ConditionMet(String condition) implements Entry {}

  /// A node was asked for its status.
  ///
  /// @param status the reported status; empty if the node did not answer
  record Polled(String node, NodeState state, Optional<NodeStatus> status) implements Entry {}

  /// The cluster has roles, or reports groups.
  record TopologyDeclared(Topology topology) implements Entry {}

  /// A node's status in each of its groups has changed. This holds for its following polls.
  ///
  /// @param statuses empty if the node did not answer
  record GroupsReported(String node, Optional<SortedMap<String, NodeStatus>> statuses)
      implements Entry {}

  /// A simulated node has gained or lost the leadership. Polling would miss short terms.
  record RoleChanged(String node, boolean isLeader, long term) implements Entry {}

  /// A node's events show that it has taken or installed a snapshot.
  record SnapshotSeen(String node, long index) implements Entry {}

  /// The log of a real node shows a milestone `count` times. Without such an entry, it could not be
  /// observed.
  record MilestoneLogged(String node, ServerMilestone milestone, long count) implements Entry {}

  /// The nodes have declared these features.
  record FeaturesDeclared(SortedSet<Feature> features) implements Entry {}

  /// A node has reported the first event of a feature.
  record FeatureReported(Feature feature) implements Entry {}

  /// How often a simulation has reached each situation so far, by its name.
  record Reached(SortedMap<String, Long> situations) implements Entry {}

  /// A simulation has continued past a violation of `property` that the user already knows.
  record Continued(String property) implements Entry {}

  /// A running node that promises to answer every request has not answered this one.
  ///
  /// @param fromNanos the time at which it arrived
  record Unanswered(String node, String request, long fromNanos) implements Entry {}

  /// A simulated client has received a successful reply from `node` that it no longer awaited.
  record SucceededLate(String node) implements Entry {}

  /// A real node has exited without being asked to.
  record Exited(String node, UnexpectedExit exit) implements Entry {}

  /// A simulated node has panicked or failed an assertion, and is down.
  record Panicked(String node, String reason) implements Entry {}

  /// A simulation has exceeded a limit while `node` was handling an input, which ends the run.
  record LimitExceeded(String node, RunawayLimit limit, String evidence) implements Entry {}

  /// A node has logged a line that its system declares to be a crash. It may still be running.
  ///
  /// @param fromNanos the earliest time at which it may have been written
  record CrashLogged(String node, String line, long fromNanos) implements Entry {}

  /// Runnable threads of the host were not scheduled for `nanos`.
  record HostStalled(long fromNanos, long nanos, String cause) implements Entry {
    public HostStalled {
      if (fromNanos < 0 || nanos < 0) {
        throw new IllegalArgumentException(
            "negative time in a stall: %d, %d".formatted(fromNanos, nanos));
      }
    }
  }

  /// A machine of the nodes has become unreachable, which ends the run.
  record HostLost(String reason) implements Entry {}

  /// The host has almost run out of a resource, such as `memory`.
  record HostExhausted(String resource) implements Entry {}

  /// The processes and files of a real node have been measured.
  ///
  /// @param process the ID of its first process, which changes with each restart
  record ResourcesUsed(String node, long process, SortedMap<Resource, Long> amounts)
      implements Entry {}

  /// The bytes that have reached each node since the cluster started.
  record TrafficCounted(SortedMap<String, Long> receivedBytes) implements Entry {}

  /// The rate of the load is limited, so that its requests carry about this many bytes per second.
  record LoadLimited(long bytesPerSecond) implements Entry {}

  /// The writes before the load have ended.
  ///
  /// @param lastError that of the last write that failed, if not all were written
  record Preloaded(int written, int planned, String lastError) implements Entry {}

  /// All host stalls until `untilNanos` have been recorded.
  ///
  /// @param longestNanos the longest stall so far, including those too short to be recorded
  record HostMonitored(long untilNanos, long longestNanos) implements Entry {}

  /// The adapter of a simulated system has failed or violated the protocol, which ends the run.
  record AdapterFailed(String reason) implements Entry {}

  /// The run did not go as its experiment prescribes.
  record Deviation(String reason) implements Entry {}

  /// Labrys has failed, or a node has violated its protocol. No load on the host explains that.
  record Malfunction(String reason) implements Entry {}

  /// The system file has declared that real nodes report something, such as their status.
  ///
  /// @param isReported whether any of them did
  record ReportsDeclared(String name, boolean isReported) implements Entry {}

  /// A step of the audit has ended. The operations since `fromNanos` belong to it.
  ///
  /// @param node the audited node; empty for [AuditStep#CLUSTER]
  /// @param progressNanos the last time at which it made progress
  /// @param succeeded the number of distinct requests that succeeded
  /// @param failed the number of requests that never succeeded
  /// @param error the last failure; empty if `failed` is 0
  record Audited(
      AuditStep step,
      String node,
      long fromNanos,
      long progressNanos,
      int succeeded,
      int failed,
      String error)
      implements Entry {}

  /// The audit's last result of a read from a node's own replica. Such a read may be stale, so it
  /// is not an operation of the history.
  ///
  /// @param expected what the same read last returned from the cluster
  record ReadLocally(
      String node,
      String model,
      String function,
      Value key,
      Value input,
      Value output,
      Value expected)
      implements Entry {}

  /// A node has told the audit that it has no state machine to read, as a witness does.
  record ReplicaAbsent(String node) implements Entry {}

  /// The audit has attempted all its steps.
  record AuditEnded() implements Entry {}

  /// After the audit, the load was resumed without being recorded, first with healthy links, and
  /// then with all links between the nodes cut, or those of one node if a majority must remain. If
  /// no fault was on a link, all nodes were paused instead.
  record LinksTested(LinkTest result) implements Entry {}

  /// Whether writes need the links between the nodes.
  enum LinkTest {
    /// Writes succeeded, and the cut stopped them, or kept them from the isolated node.
    NEEDED,
    /// A write succeeded while the links were cut.
    BYPASSED,
    /// A write succeeded while all nodes were paused.
    ANSWERED_BY_CLIENT,
    /// Writes did not succeed even with healthy links.
    UNDECIDED,
    /// The commit index of a node advanced while that node alone was cut off.
    BYPASSED_BY_NODE,
    /// The cluster must keep a majority, and no node reports its commit index.
    IMPOSSIBLE
  }

  /// The last hash that a node has reported to the audit.
  record Hashed(String node, ReplicaHash hash) implements Entry {}

  /// A sentence for readers of the report. No check reads it.
  record Remark(String text) implements Entry {}

  /// A phase of a run.
  enum Phase {
    /// Clients send requests while faults are injected.
    LOAD,
    /// Clients send requests after all faults have been healed, except permanent ones.
    QUIET,
    /// The permanent faults are healed, and clients finish their last requests.
    DRAINING,
    /// The audit reads all data back from the cluster.
    FINAL_READS,
    /// The audit reads and compares the replicas, for which it may transfer the leadership.
    REPLICA_AUDIT
  }

  /// An operation that administers the cluster.
  enum AdminOperation {
    MEMBERSHIP_CHANGE,
    LEADERSHIP_TRANSFER;

    /// Returns the display name, such as `membership change`.
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }
}
