package dev.labrys.harness.engine.preflight;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeFiles;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.container.ComposeCluster;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.cluster.time.RealTimeline;
import dev.labrys.harness.engine.ProgramConnector;
import dev.labrys.harness.engine.StartedCluster;
import dev.labrys.harness.engine.TimedTask;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.SupportedWorkloads;
import dev.labrys.history.Outcome;
import dev.labrys.history.Seed;
import dev.labrys.history.Value;
import dev.labrys.history.io.Recorder;
import dev.labrys.history.record.OperationEffects;
import dev.labrys.workload.ClientPool;
import dev.labrys.workload.OperationRecorder;
import dev.labrys.workload.WorkloadPlan;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Checks that data is really read from the nodes' files. It writes data and reads it through every
/// node, restarts all nodes without their files while the gateways keep running, and expects all of
/// the data to be gone. If any is not, runs could not notice its loss.
final class WipeCheck {

  private static final int OPERATIONS = 60;
  private static final int MAX_ELECTION_TIMEOUTS = 10;
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration BACKOFF = Duration.ofMillis(100);

  private final StartedCluster started;
  private final Cluster cluster;
  private final ClusterPlan plan;

  /// A final read, and the route to the node that receives it.
  private record Read(Action action, NodeId node, boolean isLocal) {

    boolean isDestructive() {
      return action.isWrite();
    }

    boolean findsData(Value output) {
      return OperationEffects.hasData(action.function(), output);
    }
  }

  WipeCheck(StartedCluster started, ClusterPlan plan) {
    this.started = started;
    this.cluster = started.cluster();
    this.plan = plan;
  }

  SystemCheck.Observation perform() throws IOException {
    List<Read> reads = new ArrayList<>();
    for (String workload : workloads()) {
      for (Action action : write(SupportedWorkloads.of(plan).require(workload))) {
        for (NodeId node : cluster.nodes()) {
          reads.add(new Read(action, node, false));
          if (started.program() instanceof Program.Replicas replicas
              && replicas.readsLocally(action.model())) {
            reads.add(new Read(action, node, true));
          }
        }
      }
    }
    if (reads.isEmpty()) {
      return new SystemCheck.Observation(
          false,
          "no workload has final reads, so the deletion of its data can't be tested: add them, or"
              + " add a broken configuration under 'verify' and use --verify");
    }
    Map<Read, Value> before =
        readAll(reads.stream().filter(read -> !read.isDestructive()).toList());
    reads.removeIf(
        read -> !read.isDestructive() && !read.findsData(before.getOrDefault(read, Value.nil())));
    if (reads.isEmpty()) {
      return new SystemCheck.Observation(
          false, "no data could be written and read back, so its deletion can't be tested");
    }
    restartWithoutFiles();
    Map<Read, Value> after = readAll(reads);
    Set<String> unanswered = new TreeSet<>();
    reads.forEach(read -> unanswered.add(read.action().model()));
    after.keySet().forEach(read -> unanswered.remove(read.action().model()));
    if (!unanswered.isEmpty()) {
      return new SystemCheck.Observation(
          false,
          "no read of %s succeeded after the files of all nodes were deleted, so it is unknown whether the data is gone; a gateway must reconnect"
              .formatted(String.join(" or ", unanswered)));
    }
    return after.entrySet().stream()
        .filter(read -> read.getKey().findsData(read.getValue()))
        .findFirst()
        .map(read -> failure(read.getKey(), read.getValue()))
        .orElseGet(() ->
            new SystemCheck.Observation(
                true,
                "the data is gone when the files of all nodes are deleted (%d of %d reads were answered)"
                    .formatted(after.size(), reads.size())));
  }

  private static SystemCheck.Observation failure(Read read, Value output) {
    Action action = read.action();
    return new SystemCheck.Observation(
        false,
        "the files of all nodes were deleted, but %s of key %s of %s through %s still returns %s: nodes must keep their data in {data} (for an image that uses its working directory, add 'WORKDIR /data'), and a gateway must not answer from its own memory"
            .formatted(
                read.isLocal() ? "local-get" : action.function(),
                action.key(),
                action.model(),
                read.node(),
                output.brief()));
  }

  /// Returns a workload for each family of requests.
  private List<String> workloads() {
    SupportedWorkloads supported = SupportedWorkloads.of(plan);
    return Stream.concat(
            Stream.of("register").filter(supported.names()::contains), supported.own().stream())
        .distinct()
        .toList();
  }

  /// Runs the start of a workload, and returns its final reads.
  private List<Action> write(WorkloadPlan workload) {
    try (RealTimeline timeline = new RealTimeline(System.nanoTime(), _ -> {});
        ClientPool pool =
            new ProgramConnector(
                    started.program(), started.cluster(), TIMEOUT, TIMEOUT, 0, timeline)
                .connect(
                    cluster.nodes(),
                    Client.Routing.LEADER,
                    new OperationRecorder(Recorder.to(_ -> {}, timeline::nowNanos), false),
                    (_, _, _) -> {})) {
      timeline.at(phaseTimeout().toNanos(), pool::stop);
      pool.run(workload.load().limit(OPERATIONS), new Seed(1).stream("workload")).join();
      return pool.finalReads().toList();
    }
  }

  private void restartWithoutFiles() throws IOException {
    if (cluster instanceof ComposeCluster compose) {
      compose.recreate();
    } else {
      wipeNodes();
    }
    StartedCluster.setUp(started.program(), cluster);
  }

  private void wipeNodes() throws IOException {
    for (NodeId node : cluster.nodes()) {
      cluster.act(NodeAction.KILL, node);
      cluster.setConditions(node, NodeConditions.DEFAULT.with(NodeFiles.Whole.WIPED));
    }
    startAll(cluster);
  }

  /// Starts the nodes concurrently, because one may not be ready without the others.
  static void startAll(Cluster cluster) throws IOException {
    List<TimedTask<NodeId>> starts =
        cluster.nodes().stream()
            .map(node ->
                TimedTask.start(
                    "start " + node,
                    () -> {
                      cluster.act(NodeAction.START, node);
                      return node;
                    }))
            .toList();
    // Each start has its own timeout.
    if (!Await.until(Duration.ofDays(1), () -> starts.stream().allMatch(TimedTask::isDone))) {
      starts.forEach(TimedTask::interrupt);
      throw new InterruptedIOException("interrupted");
    }
    TryAll.forEach(starts, TimedTask::result);
  }

  /// Returns the results of the reads that succeed within ten election timeouts.
  private Map<Read, Value> readAll(List<Read> reads) throws IOException {
    Map<Read, Value> outputs = new LinkedHashMap<>();
    Queue<Read> pending = new ArrayDeque<>(reads);
    long deadline = System.nanoTime() + phaseTimeout().toNanos();
    while (!pending.isEmpty() && System.nanoTime() - deadline < 0) {
      Read read = pending.remove();
      try (Client client = connect(read)) {
        if (client.invoke(read.action(), TIMEOUT).outcome() instanceof Outcome.Ok(Value output)) {
          outputs.put(read, output);
        } else if (Await.sleep(BACKOFF)) {
          pending.add(read);
        } else {
          throw new InterruptedIOException("interrupted");
        }
      }
    }
    return outputs;
  }

  private Client connect(Read read) {
    return read.isLocal()
        ? started
            .program()
            .as(Program.Replicas.class)
            .localClient(
                read.node(),
                cluster.as(Cluster.Addressable.class).address(read.node(), new Party.Clients()))
        : started.client(cluster.nodes().indexOf(read.node()), Client.Routing.LEADER);
  }

  private Duration phaseTimeout() {
    return plan.electionTimeout().multipliedBy(MAX_ELECTION_TIMEOUTS).plus(TIMEOUT);
  }
}
