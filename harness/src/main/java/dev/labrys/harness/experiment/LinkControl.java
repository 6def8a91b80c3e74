package dev.labrys.harness.experiment;

import dev.labrys.checker.run.coverage.FaultCoverage;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Timeline;
import dev.labrys.history.io.Recorder;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.history.record.Setup;
import dev.labrys.workload.ClientPool;
import dev.labrys.workload.OperationRecorder;
import dev.labrys.workload.Pace;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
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
/// The control follows the audit, so it does not disturb the test, and its requests are not part of
/// the history.
final class LinkControl {
  /// The number of writes that must succeed before the cut.
  private static final int MIN_WRITES = 5;

  /// The longest wait for each of those writes, in recovery bounds.
  private static final int MAX_BOUNDS = 3;

  private static final int REQUESTS_PER_SECOND = 200;
  private static final Duration STEP = Duration.ofMillis(10);

  private final RunContext context;
  private final Cluster cluster;
  private final Timeline timeline;
  private final RunRecorder recorder;

  /// The number of writes of the control that have changed the state.
  private final AtomicInteger writes = new AtomicInteger();

  /// The time at which the latest of those writes was sent.
  private final AtomicLong lastWriteNanos = new AtomicLong();

  LinkControl(RunContext context, Cluster cluster, Timeline timeline, RunRecorder recorder) {
    this.context = context;
    this.cluster = cluster;
    this.timeline = timeline;
    this.recorder = recorder;
  }

  /// Returns the states that cut all links between any of `nodes` and any other node of `cluster`.
  static Map<DirectedLink, LinkState> isolating(Collection<NodeId> nodes, Cluster cluster) {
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

  /// Performs the control, if the run relies on a fault between nodes.
  ///
  /// @param load the clients of the load, which have stopped
  /// @param connect opens clients like those, which record with the given recorder
  void perform(ClientPool load, Function<OperationRecorder, ClientPool> connect)
      throws IOException, InterruptedException {
    RunEvents events = recorder.events();
    if (cluster.nodes().stream().filter(node -> !events.isRetired(node.name())).count() < 2
        || !cluster.capabilities().has(Capability.CUT_LINKS)
        || !FaultCoverage.countsFaultBetweenNodes(events)) {
      return;
    }
    if (cluster.constraints().minUntouched() > 0) {
      recorder.record(new Entry.LinksTested(Entry.LinkTest.FORBIDDEN));
      return;
    }
    context.progress().step("checking that the nodes can't bypass their links");
    OperationRecorder unrecorded =
        new OperationRecorder(Recorder.to(_ -> {}, timeline::nowNanos), false);
    try (ClientPool pool = connect.apply(unrecorded)) {
      pool.onRequest(request -> {
        if (request.hasChangedState()) {
          lastWriteNanos.accumulateAndGet(request.interval().fromNanos(), Math::max);
          writes.incrementAndGet();
        }
      });
      var _ = pool.resume(load, Pace.fixed(REQUESTS_PER_SECOND));
      recorder.record(new Entry.LinksTested(test(events.setup())));
      // An existing cluster must serve again before Labrys removes its keys and leaves.
      if (context.experiment().cluster().running().isPresent()) {
        long healedNanos = timeline.nowNanos();
        if (!await(() -> lastWriteNanos.get() > healedNanos, patienceNanos(events.setup()))) {
          recorder.record(
              new Entry.Deviation("no write succeeded after all links had been cut and healed"));
        }
      }
    }
  }

  private Entry.LinkTest test(Setup setup) throws IOException, InterruptedException {
    long startNanos = timeline.nowNanos();
    while (writes.get() < MIN_WRITES) {
      int before = writes.get();
      if (!await(() -> writes.get() > before, patienceNanos(setup))) {
        return Entry.LinkTest.UNDECIDED;
      }
    }
    long waitNanos = timeline.nowNanos() - startNanos + setup.electionNanos();
    try {
      cluster.network(isolating(cluster.nodes(), cluster));
      long cutNanos = timeline.nowNanos();
      return await(() -> lastWriteNanos.get() > cutNanos, waitNanos)
          ? Entry.LinkTest.BYPASSED
          : Entry.LinkTest.NEEDED;
    } finally {
      cluster.network(Map.of());
    }
  }

  private static long patienceNanos(Setup setup) {
    return MAX_BOUNDS * setup.recoveryNanos();
  }

  private static boolean await(BooleanSupplier condition, long nanos) throws InterruptedException {
    for (long waited = 0; waited < nanos && !condition.getAsBoolean(); waited += STEP.toNanos()) {
      // Unlike Await, this counts steps, so that a stall of the host does not use up the time.
      Thread.sleep(STEP);
    }
    return condition.getAsBoolean();
  }
}
