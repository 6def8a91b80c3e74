package dev.labrys.harness.engine;

import dev.labrys.checker.run.coverage.FaultCoverage;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.history.io.Recorder;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.workload.ClientPool;
import dev.labrys.workload.OperationRecorder;
import dev.labrys.workload.Pace;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// The control for the network faults of a real run: while all links between the nodes are cut, no
/// write may succeed. Traffic on a link does not show that a fault on it worked, because nodes may
/// join or gossip through the proxies, and replicate through addresses of their own.
///
/// Writes can also fail for other reasons, such as a comparison that does not match. So the control
/// resumes the load, and cuts the links only once several writes have succeeded. It then waits for
/// as long as those took, and for another election timeout.
///
/// An existing cluster may have to keep a majority. Then only one follower is cut off, and its
/// commit index must stand still while a write succeeds.
///
/// If no fault was on a link, a user's client or gateway gets a control of its own: while all nodes
/// are paused, no write may succeed.
///
/// The control follows the audit, so it does not disturb the test, and its requests are not part of
/// the history.
public final class BypassControl {
  /// The number of writes that must succeed before the cut.
  private static final int MIN_WRITES = 5;

  /// The longest wait for each of those writes, in recovery bounds.
  private static final int MAX_BOUNDS = 3;

  private static final int REQUESTS_PER_SECOND = 200;
  private static final Duration STEP = Duration.ofMillis(10);
  private static final Duration STATUS_DELAY = Duration.ofSeconds(1);
  private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);

  private final RunContext context;
  private final Cluster cluster;
  private final Timeline timeline;
  private final RunRecorder recorder;

  /// The time at which the control sent its latest write that has changed the state.
  private final AtomicLong lastWriteNanos = new AtomicLong();

  BypassControl(RunContext context, Cluster cluster, Timeline timeline, RunRecorder recorder) {
    this.context = context;
    this.cluster = cluster;
    this.timeline = timeline;
    this.recorder = recorder;
  }

  /// Returns the states that cut all links between any of `nodes` and any other node of `cluster`.
  public static Map<DirectedLink, LinkState> isolating(Collection<NodeId> nodes, Cluster cluster) {
    Map<DirectedLink, LinkState> links = new HashMap<>();
    for (NodeId node : nodes) {
      for (NodeId other : cluster.nodes()) {
        if (!other.equals(node)) {
          links.put(DirectedLink.between(node, other), LinkState.Blocked.HELD);
          links.put(DirectedLink.between(other, node), LinkState.Blocked.HELD);
        }
      }
    }
    return links;
  }

  /// Performs the control, if the run relies on a fault between nodes or on a user's client.
  ///
  /// @param load the clients of the load, which have stopped
  /// @param connect opens clients like those, which record with the given recorder
  void perform(ClientPool load, Function<OperationRecorder, ClientPool> connect)
      throws IOException, InterruptedException {
    RunEvents events = recorder.events();
    boolean testsLinks =
        cluster.nodes().stream().filter(node -> !events.isRetired(node.name())).count() > 1
            && cluster.capabilities().has(Capability.CUT_LINKS)
            && FaultCoverage.countsFaultBetweenNodes(events);
    boolean testsClient =
        context.experiment().cluster().hasUsersClient()
            && context.experiment().cluster().running().isEmpty()
            && cluster.capabilities().has(Capability.PAUSE);
    if (!testsLinks && !testsClient) {
      return;
    }
    context
        .progress()
        .step(
            testsLinks
                ? "checking that the nodes can't bypass their links"
                : "checking that the clients need the nodes");
    OperationRecorder unrecorded =
        new OperationRecorder(Recorder.to(_ -> {}, timeline::nowNanos), false);
    Optional<NodeId> silent = silentNode(Optional.empty());
    if (silent.isPresent()) {
      recorder.record(
          new Entry.Deviation(
              "the links were not tested, because %s does not answer".formatted(silent.get())));
      return;
    }
    Optional<ClusterFile> existing = context.experiment().cluster().running();
    try (ClientPool pool = connect.apply(unrecorded)) {
      pool.onRequest(request -> {
        if (request.hasChangedState()) {
          lastWriteNanos.accumulateAndGet(request.interval().fromNanos(), Math::max);
        }
      });
      int rate =
          Math.min(
              REQUESTS_PER_SECOND, existing.map(ClusterFile::maxRate).orElse(Integer.MAX_VALUE));
      var _ = pool.resume(load, Pace.fixed(rate));
      Entry.LinkTest result = test(testsLinks);
      recorder.record(new Entry.LinksTested(result));
      // An existing cluster must serve again before Labrys removes its keys and leaves.
      if (existing.isPresent() && result != Entry.LinkTest.UNDECIDED && !awaitNewWrite()) {
        recorder.record(new Entry.Deviation("writes did not resume after the test of the links"));
      }
    }
  }

  /// Returns a node that the majority of the cluster may need, and that does not answer.
  private Optional<NodeId> silentNode(Optional<NodeId> isolated) {
    return cluster.constraints().minUntouched() == 0
        ? Optional.empty()
        : cluster.nodes().stream()
            .filter(
                node -> !isolated.equals(Optional.of(node)) && !cluster.answers(node, STATUS_DELAY))
            .findFirst();
  }

  private Entry.LinkTest test(boolean testsLinks) throws IOException, InterruptedException {
    long startNanos = timeline.nowNanos();
    for (int write = 0; write < MIN_WRITES; write++) {
      if (!awaitNewWrite()) {
        return Entry.LinkTest.UNDECIDED;
      }
    }
    long nanos = timeline.nowNanos() - startNanos + recorder.events().setup().electionNanos();
    if (!testsLinks) {
      return pauseAllNodes(nanos);
    }
    try {
      return cluster.constraints().minUntouched() == 0 ? cutAllLinks(nanos) : cutOffOneNode();
    } finally {
      cluster.network(Map.of());
    }
  }

  private Entry.LinkTest pauseAllNodes(long nanos) throws IOException, InterruptedException {
    try (Closeable _ =
        () -> TryAll.forEach(cluster.nodes(), node -> cluster.act(NodeAction.RESUME, node))) {
      for (NodeId node : cluster.nodes()) {
        cluster.act(NodeAction.PAUSE, node);
      }
      return awaitNewWrite(nanos) ? Entry.LinkTest.ANSWERED_BY_CLIENT : Entry.LinkTest.NEEDED;
    }
  }

  private Entry.LinkTest cutAllLinks(long nanos) throws IOException, InterruptedException {
    cluster.network(isolating(cluster.nodes(), cluster));
    return awaitNewWrite(nanos) ? Entry.LinkTest.BYPASSED : Entry.LinkTest.NEEDED;
  }

  private Entry.LinkTest cutOffOneNode() throws IOException, InterruptedException {
    Optional<NodeId> leader = cluster.leader();
    Optional<NodeId> chosen =
        cluster.nodes().reversed().stream()
            .filter(node -> !leader.equals(Optional.of(node)) && commitIndex(node).isPresent())
            .findFirst();
    if (chosen.isEmpty()) {
      return Entry.LinkTest.IMPOSSIBLE;
    }
    if (silentNode(Optional.empty()).isPresent()) {
      return Entry.LinkTest.UNDECIDED;
    }
    cluster.network(isolating(List.of(chosen.get()), cluster));
    BooleanSupplier isEndangered = () -> silentNode(chosen).isPresent();
    // The node may still have messages in its buffers.
    if (Await.until(STATUS_DELAY, isEndangered::getAsBoolean)) {
      return Entry.LinkTest.UNDECIDED;
    }
    Optional<Long> before = commitIndex(chosen.get());
    long fromNanos = timeline.nowNanos();
    Await.until(
        Duration.ofNanos(MAX_BOUNDS * recorder.events().setup().recoveryNanos()),
        () -> lastWriteNanos.get() > fromNanos || isEndangered.getAsBoolean());
    // A follower learns of a commit only with the leader's next message.
    if (lastWriteNanos.get() <= fromNanos
        || Await.until(STATUS_DELAY, isEndangered::getAsBoolean)) {
      return Entry.LinkTest.UNDECIDED;
    }
    // Some servers report no status while they are cut off.
    boolean hasAdvanced =
        before.flatMap(old -> commitIndex(chosen.get()).filter(index -> index > old)).isPresent();
    return hasAdvanced ? Entry.LinkTest.BYPASSED_BY_NODE : Entry.LinkTest.NEEDED;
  }

  private Optional<Long> commitIndex(NodeId node) {
    return cluster
        .as(Cluster.Addressable.class)
        .status(node, STATUS_TIMEOUT)
        .map(status -> status.log().committed())
        .filter(index -> index >= 0);
  }

  private boolean awaitNewWrite() throws InterruptedException {
    return awaitNewWrite(MAX_BOUNDS * recorder.events().setup().recoveryNanos());
  }

  /// Waits until a write that is sent from now on has changed the state.
  private boolean awaitNewWrite(long nanos) throws InterruptedException {
    long fromNanos = timeline.nowNanos();
    for (long waited = 0;
        waited < nanos && lastWriteNanos.get() <= fromNanos;
        waited += STEP.toNanos()) {
      // Unlike Await, this counts steps, so that a stall of the host does not use up the time.
      Thread.sleep(STEP);
    }
    return lastWriteNanos.get() > fromNanos;
  }
}
