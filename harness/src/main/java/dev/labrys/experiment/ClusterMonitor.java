package dev.labrys.experiment;

import dev.labrys.checker.run.crash.CrashPatterns;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.LogTail;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeLog;
import dev.labrys.cluster.Timeline;
import dev.labrys.experiment.host.HostMonitor;
import dev.labrys.experiment.host.StallCause;
import dev.labrys.record.Entry;
import dev.labrys.record.NodePeriod;
import dev.labrys.record.NodeState;
import dev.labrys.record.NodeStatus;
import dev.labrys.record.RunEvents;
import dev.labrys.record.RunRecorder;
import dev.labrys.record.UnexpectedExit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// Polls each node ten times a second, and records its status, exits and logged crashes, until it
/// is closed.
final class ClusterMonitor implements AutoCloseable {
  static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Cluster cluster;
  private final Timeline timeline;
  private final RunRecorder recorder;

  /// The time at which each node's log was last searched.
  private final Map<NodeId, Long> searchedNanos = new HashMap<>();

  private final Set<NodeId> nodesWithHash = ConcurrentHashMap.newKeySet();
  private boolean isClosed;

  ClusterMonitor(Cluster cluster, Timeline timeline, RunRecorder recorder) {
    this.cluster = cluster;
    this.timeline = timeline;
    this.recorder = recorder;
  }

  void start() {
    cluster.onTriggeredCrash(node -> recorder.record(new Entry.TriggerFired(node.name())));
    cluster.onRepair(node -> {
      // The failed start must precede the repair in the record.
      recordFailures(node);
      recorder.record(new Entry.Repaired(node.name()));
    });
    cluster.nodes().forEach(node -> poll(node, timeline.nowNanos()));
  }

  private void poll(NodeId node, long dueNanos) {
    if (isClosed()) {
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
          long next = timeline.nowNanos() + INTERVAL_NANOS;
          timeline.at(next, () -> poll(node, next));
          if (failure.orElse(null) instanceof RuntimeException bug) {
            throw bug;
          }
        });
  }

  private void observe(NodeId node) {
    try {
      Optional<NodeStatus> status = cluster.status(node);
      if (status.filter(reported -> reported.hash().isPresent()).isPresent()) {
        nodesWithHash.add(node);
      } else {
        nodesWithHash.remove(node);
      }
      recordFailures(node);
      record(new Entry.Polled(node.name(), cluster.state(node), status));
    } catch (UncheckedIOException _) {
      record(new Entry.Polled(node.name(), NodeState.RUNNING, Optional.empty()));
    }
  }

  private synchronized void recordFailures(NodeId node) {
    for (UnexpectedExit exit : cluster.takeUnexpectedExits(node)) {
      record(
          new Entry.Exited(
              node.name(),
              new UnexpectedExit(
                  exit.code(),
                  exit.isMemoryKill(),
                  CrashPatterns.excerpt(exit.output()),
                  exit.start())));
    }
    Optional<NodeLog> log = cluster.liveLog(node);
    if (log.isPresent()) {
      long fromNanos = searchedNanos.getOrDefault(node, 0L);
      try {
        log.get()
            .takeCrashLine()
            .ifPresent(line ->
                record(new Entry.CrashLogged(node.name(), LogTail.truncateLine(line), fromNanos)));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      searchedNanos.put(node, timeline.nowNanos());
    }
  }

  /// A poll that is in progress when the monitor is closed records nothing.
  private synchronized void record(Entry entry) {
    if (!isClosed) {
      recorder.record(entry);
    }
  }

  private synchronized boolean isClosed() {
    return isClosed;
  }

  /// Describes the most recently observed leader with the highest term.
  String leader() {
    RunEvents events = recorder.events();
    List<String> nodes = events.setup().nodes();
    return nodes.stream()
        .flatMap(node -> events.current(node).stream())
        .filter(NodePeriod::isLeader)
        .max(Comparator.comparingLong(NodePeriod::term))
        .map(leader -> "leader %s of term %d".formatted(leader.node(), leader.term()))
        .orElse(
            nodes.stream().anyMatch(events::hasReportedStatus) ? "no leader" : "leader not known");
  }

  /// Stops polling, and records what has happened since the last poll.
  @Override
  public synchronized void close() {
    for (NodeId node : cluster.nodes()) {
      // Hashes are compared only at equal indexes, which nodes are most likely to have now.
      if (nodesWithHash.contains(node)) {
        observe(node);
      }
      recordFailures(node);
    }
    isClosed = true;
  }
}
