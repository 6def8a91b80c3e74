package dev.labrys.harness.engine.observer;

import dev.labrys.checker.run.crash.CrashPatterns;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Release;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.cluster.watch.LogTail;
import dev.labrys.harness.engine.host.HostMonitor;
import dev.labrys.harness.engine.host.StallCause;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.NodePeriod;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.history.record.UnexpectedExit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// Polls each node, and records its status, exits and logged crashes, until it is closed.
public final class ClusterMonitor implements AutoCloseable {

  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Cluster cluster;
  private final Timeline timeline;
  private final RunRecorder recorder;
  private final Function<NodeId, Optional<Duration>> timeouts;

  private final Map<NodeId, Watch> watches = new ConcurrentHashMap<>();
  private volatile boolean isClosed;

  /// What is remembered about one node. Its lock orders the node's failures in the record.
  private static final class Watch {
    /// The time at which its log was last searched.
    private long searchedNanos;

    private volatile boolean hasHash;
    private volatile Optional<SortedMap<String, NodeStatus>> groups = Optional.empty();
  }

  /// @param timeouts returns the timeout for a node that needs a longer one than the default
  public ClusterMonitor(
      Cluster cluster,
      Timeline timeline,
      RunRecorder recorder,
      Function<NodeId, Optional<Duration>> timeouts) {
    this.timeouts = timeouts;
    this.cluster = cluster;
    this.timeline = timeline;
    this.recorder = recorder;
  }

  public void start() {
    Runbook runbook = cluster.runbook();
    runbook
        .startTimeout()
        .ifPresent(limit -> recorder.record(new Entry.StartTimeout(limit.toNanos())));
    if (!runbook.versions().isEmpty()) {
      cluster.nodes().forEach(node -> recordVersion(node, runbook.initial()));
      cluster.onReleaseChange(this::recordVersion);
    }
    if (cluster instanceof Cluster.Monitored local) {
      local.onStopTimeout(node -> recorder.record(new Entry.StopTimedOut(node.name())));
      local.onTracedFaultEnd((node, wasNoticed) ->
          recorder.record(new Entry.TracedFaultEnded(node.name(), wasNoticed)));
      local.onStartTimeout((node, time) ->
          recorder.record(
              new Entry.StartTimedOut(node.name(), timeline.nowNanos() - time.toNanos())));
    }
    cluster.onTriggeredCrash(node -> recorder.record(new Entry.TriggerFired(node.name())));
    // A plan may kill a leader as soon as it sees one, which is before the next poll.
    cluster.onRoleChange(node -> {
      if (!isClosed) {
        observe(node);
      }
    });
    if (cluster instanceof Cluster.Storage storage) {
      storage.onDamage((node, effect) -> recorder.record(new Entry.Damaged(node.name(), effect)));
      storage.onRepair(node -> {
        // The failed start must precede the repair in the record.
        recordFailures(node);
        recorder.record(new Entry.Repaired(node.name()));
      });
    }
    cluster.nodes().forEach(node -> poll(node, timeline.nowNanos()));
  }

  private void recordVersion(NodeId node, Release release) {
    // An exit of the previous version must precede this in the record.
    recordFailures(node);
    recorder.record(
        new Entry.VersionStarted(node.name(), cluster.runbook().version(release).name()));
  }

  private void poll(NodeId node, long dueNanos) {
    if (isClosed) {
      return;
    }
    timeline.perform(
        "monitor " + node,
        TIMEOUT_NANOS,
        () -> {
          // If this thread is late, the client threads are late too.
          HostMonitor.record(recorder, dueNanos, timeline.nowNanos() - dueNanos, StallCause.RUNNER);
          observe(node);
        },
        failure -> {
          long next = timeline.nowNanos() + cluster.constraints().pollInterval().toNanos();
          timeline.at(next, () -> poll(node, next));
          if (failure.orElse(null) instanceof RuntimeException bug) {
            throw bug;
          }
        });
  }

  private void observe(NodeId node) {
    Optional<NodeStatus> status = Optional.empty();
    Optional<SortedMap<String, NodeStatus>> groups = Optional.empty();
    NodeState state = NodeState.RUNNING;
    try {
      Optional<Duration> timeout = timeouts.apply(node);
      status =
          timeout.isPresent() && cluster instanceof Cluster.Addressable servers
              ? servers.status(node, timeout.get())
              : cluster.status(node);
      if (recorder.events().groups().topology().reportsGroups()) {
        groups = cluster.groups(node, timeout.orElse(Program.STATUS_TIMEOUT));
      }
      // An exit must precede the status of the next process in the record.
      recordFailures(node);
      state = cluster.state(node);
    } catch (UncheckedIOException _) {
      // The node's machine is unreachable.
    }
    watch(node).hasHash = status.filter(reported -> reported.hash().isPresent()).isPresent();
    if (!groups.equals(watch(node).groups)) {
      watch(node).groups = groups;
      recorder.record(new Entry.GroupsReported(node.name(), groups));
    }
    recorder.record(new Entry.Polled(node.name(), state, status));
  }

  private Watch watch(NodeId node) {
    return watches.computeIfAbsent(node, _ -> new Watch());
  }

  /// Records the exits and logged crashes of a node that are not yet recorded, even after [#close].
  public void recordFailures(NodeId node) {
    if (!(cluster instanceof Cluster.Supervised supervised)) {
      return;
    }
    Watch watch = watch(node);
    synchronized (watch) {
      for (UnexpectedExit exit : supervised.takeUnexpectedExits(node)) {
        String excerpt = CrashPatterns.excerpt(exit.output());
        recorder.record(new Entry.Exited(node.name(), exit.withOutput(excerpt)));
      }
      long nowNanos = timeline.nowNanos();
      takeCrashLine(supervised, node)
          .ifPresent(line ->
              recorder.record(new Entry.CrashLogged(node.name(), line, watch.searchedNanos)));
      watch.searchedNanos = nowNanos;
    }
  }

  private static Optional<String> takeCrashLine(Cluster.Supervised cluster, NodeId node) {
    try {
      return cluster.takeCrashLine(node).map(LogTail::truncateLine);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Describes the most recently observed leader with the highest term.
  public String leader() {
    RunEvents events = recorder.events();
    List<String> nodes = events.setup().nodes();
    if (nodes.stream().noneMatch(events::hasReportedStatus)
        && nodes.stream().anyMatch(events.groups()::hasReported)) {
      long led =
          watches.values().stream()
              .flatMap(watch -> watch.groups.stream())
              .flatMap(groups -> groups.entrySet().stream())
              .filter(group -> group.getValue().isLeader())
              .map(Map.Entry::getKey)
              .distinct()
              .count();
      return "%d of %d groups have a leader".formatted(led, events.leadershipsByGroup().size());
    }
    return nodes.stream()
        .flatMap(node -> events.current(node).stream())
        .filter(NodePeriod::isLeader)
        .max(Comparator.comparingLong(NodePeriod::term))
        .map(leader ->
            "leader "
                + leader.node()
                + (leader.term() == NodeStatus.NO_TERM ? "" : " of term " + leader.term()))
        .orElse(
            nodes.stream().anyMatch(events::hasReportedStatus) ? "no leader" : "leader not known");
  }

  /// Stops polling, and records what has happened since the last poll.
  @Override
  public void close() {
    isClosed = true;
    for (NodeId node : cluster.nodes()) {
      // Hashes are compared only at equal indexes, which nodes are most likely to have now.
      if (watch(node).hasHash) {
        observe(node);
      }
      recordFailures(node);
    }
  }
}
