package dev.labrys.harness.engine.audit;

import dev.labrys.checker.isolation.Level;
import dev.labrys.checker.run.audit.ReplicaAuditCheck;
import dev.labrys.checker.run.consistency.LostWriteFinder;
import dev.labrys.cluster.Action;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.Value;
import dev.labrys.history.io.Recorder;
import dev.labrys.history.record.AuditStep;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.ReplicaHash;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.sdk.node.Feature;
import dev.labrys.workload.ClientPool;
import dev.labrys.workload.OperationRecorder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Reads all data back at the end of a run, from the cluster and from each replica.
///
/// The load may never read a key again after a write to it was lost, and reads that the leader
/// serves say nothing about the data of a follower. The audit closes both gaps, on new connections
/// from a [Connector]:
///
/// 1. It performs the final reads of the workload on the cluster. They are part of the history. If
///    they lack a write, it repeats them after a recovery bound, in case the write is only late.
/// 2. It probes the running nodes, and leaves those that hang out of the later steps.
/// 3. If the system has local reads, it reads each replica until that agrees with the cluster or
///    stops catching up. Local reads may be stale, so they are recorded outside the history.
/// 4. It collects the hashes of the replicas, if the system reports them.
/// 5. For data that can't be read locally, it makes each node the leader in turn, if it may, and
///    reads through that node.
///
/// For example, the cluster returns 7 for a key, and the replica of n3 returns 5. That proves
/// nothing yet: n3 may be lagging, or a write of 5 with an unknown outcome may have just taken
/// effect. The audit therefore reads both again until they agree, or its [RetryBudget] runs out,
/// and records the last pair of values. The budget limits the time without progress, so a slow
/// replica is not mistaken for a stuck one. [ReadBack] retries the individual reads.
///
/// The audit only records what it sees. [dev.labrys.checker.run.audit.AuditCheck] judges the
/// record.
public final class Audit {

  private static final int MAX_CLIENTS = 16;

  /// The number of recovery bounds for which a replica may make no progress. A follower can take
  /// longer to recover than the service, because its leader backs off.
  private static final int REPLICA_BOUNDS = 2;

  /// The time that remains for the final reads of a run that is stopped early.
  private static final long STOP_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Experiment experiment;
  private final Cluster cluster;
  private final Connector connector;
  private final RunRecorder recorder;
  private final RunEvents events;
  private final Timeline timeline;
  private final Clock clock;
  private final Load load;
  private final AtomicLong deadlineNanos;

  /// The cluster's latest result of each read that changes nothing.
  private final Map<Action, Value> expected = new LinkedHashMap<>();

  /// Advances time by sleeping or by simulation.
  @FunctionalInterface
  public interface Clock {
    void advance(long nanos) throws InterruptedException;
  }

  /// The load that has preceded the audit.
  ///
  /// @param clients the client pool of the load, which is closed
  /// @param operations the number of its operations
  /// @param isStopped whether the run should end early, and so skip the replicas
  /// @param isCancelled whether the run was stopped from outside, rather than by a violation
  public record Load(
      ClientPool clients,
      List<Action> finalReads,
      long operations,
      BooleanSupplier isStopped,
      BooleanSupplier isCancelled) {}

  public Audit(
      Experiment experiment,
      Cluster cluster,
      Connector connector,
      RunRecorder recorder,
      Timeline timeline,
      Clock clock,
      Load load) {
    this.experiment = experiment;
    this.cluster = cluster;
    // A read of a whole object can take much longer than the requests of the load.
    this.connector = connector.allowing(experiment.nemesis().recovery());
    this.recorder = recorder;
    this.events = recorder.events();
    this.timeline = timeline;
    this.clock = clock;
    this.load = load;
    this.deadlineNanos = new AtomicLong(timeline.nowNanos() + timeout(experiment).toNanos());
  }

  /// Returns the longest time that an audit takes. The amount of data grows with the length of the
  /// load, and each replica is read in turn.
  public static Duration timeout(Experiment experiment) {
    return experiment
        .nemesis()
        .recovery()
        .multipliedBy(REPLICA_BOUNDS)
        .plus(experiment.load().time())
        .multipliedBy(experiment.cluster().nodes() + 1L)
        .plusMinutes(2);
  }

  public void perform() throws InterruptedException {
    boolean permitsStaleReads =
        experiment.workload().level().filter(Level::permitsStaleReads).isPresent();
    boolean isVisible = !permitsStaleReads || awaitVisibility();
    recorder.record(new Entry.PhaseStarted(Entry.Phase.FINAL_READS));
    if (!isVisible) {
      return;
    }
    ReadBack all = readCluster(load.finalReads());
    // A system may also serve stale reads against its promise.
    if (!permitsStaleReads && LostWriteFinder.lacksWrites(recorder.toRecord())) {
      recorder.record(new Entry.PhaseStarted(Entry.Phase.FINAL_READS));
      if (!awaitVisibility()) {
        return;
      }
      all = readCluster(load.finalReads().stream().filter(read -> !read.isWrite()).toList());
    }
    recorder.record(all.toEntry(AuditStep.CLUSTER, ""));
    if (all.isComplete() && cluster.nodes().size() > 1 && !load.isStopped().getAsBoolean()) {
      expected.putAll(all.outputs());
      expected.keySet().removeIf(Action::isWrite);
      recorder.record(new Entry.PhaseStarted(Entry.Phase.REPLICA_AUDIT));
      auditReplicas();
      if (!isOver()) {
        recorder.record(new Entry.AuditEnded());
      }
    }
  }

  private ReadBack readCluster(List<Action> reads) throws InterruptedException {
    return new ReadBack(reads, retryBudget(1))
        .continuing(experiment.workload(), load.operations())
        .perform(this::connectToCluster);
  }

  /// Lets a recovery bound pass, so that a write that is not yet visible is not taken for lost.
  /// Returns false if the run is cancelled first.
  private boolean awaitVisibility() throws InterruptedException {
    RetryBudget budget =
        new RetryBudget(
            events, timeline, clock, load.isCancelled(), events.setup().recoveryNanos());
    while (budget.awaitRetry()) {
      // The budget is extended if the host stalls.
    }
    // Restart the deadline: a run that has stopped at a violation may have passed it by waiting.
    deadlineNanos.set(timeline.nowNanos() + timeout(experiment).toNanos());
    return !load.isCancelled().getAsBoolean();
  }

  private void auditReplicas() throws InterruptedException {
    List<Action> local =
        expected.keySet().stream().filter(read -> connector.readsLocally(read.model())).toList();
    List<Action> others =
        expected.keySet().stream().filter(read -> !connector.readsLocally(read.model())).toList();
    List<NodeId> nodes = probe(probes(others), local.stream().limit(1).toList());
    if (!local.isEmpty()) {
      for (NodeId node : nodes) {
        readLocally(node, local);
      }
    }
    // Nodes that withhold the status that their system declares don't report hashes either.
    if (hasStatuses() || !experiment.cluster().tested().reportsStatus()) {
      collectHashes(nodes);
    }
    if (!others.isEmpty()) {
      for (NodeId node : nodes) {
        if (mayTransfer()) {
          readAsLeader(node, others);
        } else {
          readIfLeader(node, others);
        }
      }
    }
  }

  /// Returns the reads that are sent to every node.
  ///
  /// @param nonLocal the reads that can't be performed locally
  private List<Action> probes(List<Action> nonLocal) {
    if ((events.setup().has(Guarantee.VIRTUAL_TIME)
            || experiment.cluster().tested().clientsFindLeader())
        && experiment.load().routing() != Client.Routing.OWN_NODE) {
      return List.of();
    }
    // Without transfers, this is the only chance to reach the data of a follower.
    return mayTransfer() || nonLocal.isEmpty()
        ? expected.keySet().stream().limit(1).toList()
        : nonLocal;
  }

  /// Returns whether the audit may transfer the leadership. The leadership of an existing cluster
  /// is left alone by a run without faults. Without statuses, there is no leader to ask.
  private boolean mayTransfer() {
    return cluster.capabilities().has(Capability.TRANSFER_LEADERSHIP)
        && events.entries(Entry.FeaturesDeclared.class).stream()
            .noneMatch(declared -> declared.features().contains(Feature.RESIGNS))
        && (experiment.cluster().running().isEmpty() || !events.faults().isEmpty())
        && hasStatuses();
  }

  private boolean hasStatuses() {
    return events.setup().nodes().stream().anyMatch(events::hasReportedStatus);
  }

  /// Sends `reads` to each node that is up, and returns those that don't hang, the leader first.
  ///
  /// @param local a local read, by which a node without a state machine is recognized
  private List<NodeId> probe(List<Action> reads, List<Action> local) throws InterruptedException {
    List<NodeId> nodes = new ArrayList<>(cluster.servingNodes());
    nodes.removeIf(node -> isDown(node) || events.isRetired(node.name()));
    for (NodeId node : List.copyOf(nodes)) {
      if (readOwnReplica(node, local, retryBudget(0)).lacksStateMachine()) {
        recorder.record(new Entry.ReplicaAbsent(node.name()));
        nodes.remove(node);
      }
    }
    List<NodeId> suspects = new ArrayList<>();
    for (NodeId node : probeOnce(nodes, reads)) {
      BooleanSupplier isCleared = () -> !ReplicaAuditCheck.mustPassProbe(events, node.name());
      if (!isCleared.getAsBoolean()
          && !probe(node, reads, retryBudget(REPLICA_BOUNDS).until(isCleared))
          && !isCleared.getAsBoolean()) {
        suspects.add(node);
      }
    }
    if (nodes.removeAll(suspects)) {
      // A suspect is at fault only if the others still serve reads.
      probeOnce(nodes, reads);
      suspects.stream()
          .filter(node -> !ReplicaAuditCheck.mustPassProbe(events, node.name()))
          .forEach(nodes::add);
    }
    cluster.leader().filter(nodes::remove).ifPresent(nodes::addFirst);
    return nodes;
  }

  private boolean isDown(NodeId node) {
    try {
      return cluster.state(node) == NodeState.STOPPED;
    } catch (UncheckedIOException _) {
      // Its machine can't be asked, but clients may still reach it.
      return false;
    }
  }

  /// Returns the nodes that fail a read at the first attempt.
  private List<NodeId> probeOnce(List<NodeId> nodes, List<Action> reads)
      throws InterruptedException {
    List<NodeId> failing = new ArrayList<>();
    for (NodeId node : nodes) {
      if (!probe(node, reads, retryBudget(0))) {
        failing.add(node);
      }
    }
    return failing;
  }

  private boolean probe(NodeId node, List<Action> reads, RetryBudget budget)
      throws InterruptedException {
    ReadBack probe = readThrough(node, reads, budget);
    recorder.record(probe.toEntry(AuditStep.PROBE, node.name()));
    return probe.isComplete();
  }

  /// Reads the replica of `node` until it agrees with the cluster, or has stopped catching up.
  private void readLocally(NodeId node, List<Action> reads) throws InterruptedException {
    RetryBudget budget = retryBudget(REPLICA_BOUNDS);

    BooleanSupplier hasAdvanced = catchUpOf(List.of(node));
    Map<Action, Value> actual = new HashMap<>();
    Set<Action> pending = new LinkedHashSet<>(reads);
    ReadBack round;
    do {
      round = readOwnReplica(node, pending, retryBudget(REPLICA_BOUNDS));
      Map<Action, Value> outputs = round.outputs();
      actual.keySet().removeAll(pending);
      actual.putAll(outputs);
      Predicate<Action> agrees = read -> Objects.equals(outputs.get(read), expected.get(read));
      // A write with an unknown outcome may have taken effect since the cluster was read.
      expected.putAll(
          new ReadBack(outputs.keySet().stream().filter(agrees.negate()).toList(), retryBudget(1))
              .perform(this::connectToCluster)
              .outputs());
      if (pending.removeIf(agrees) || hasAdvanced.getAsBoolean()) {
        budget.renew();
      }
    } while (!pending.isEmpty() && round.isComplete() && budget.awaitRetry());
    expected.forEach((read, value) ->
        Optional.ofNullable(actual.get(read))
            .ifPresent(output ->
                recorder.record(
                    new Entry.ReadLocally(
                        node.name(),
                        read.model(),
                        read.function(),
                        read.key(),
                        read.input(),
                        output,
                        value))));
    recorder.record(
        round.isComplete()
            ? budget.toEntry(AuditStep.LOCAL, node.name(), reads.size(), 0, "")
            : round.toEntry(AuditStep.LOCAL, node.name()));
  }

  private ReadBack readOwnReplica(NodeId node, Collection<Action> reads, RetryBudget budget)
      throws InterruptedException {
    OperationRecorder unrecorded =
        new OperationRecorder(Recorder.to(_ -> {}, timeline::nowNanos), false);
    return new ReadBack(reads, budget)
        .perform(
            listener -> connector.connectLocally(clientsOf(List.of(node)), unrecorded, listener));
  }

  /// Returns a test of whether `nodes` have made progress since its previous call. Progress counts
  /// only up to the highest index that any node has applied now.
  private BooleanSupplier catchUpOf(List<NodeId> nodes) {
    long target = cluster.nodes().stream().mapToLong(this::applied).max().orElseThrow();
    AtomicLong best = new AtomicLong();
    return () -> {
      long sum = nodes.stream().mapToLong(node -> Math.min(applied(node), target)).sum();
      return best.getAndAccumulate(sum, Math::max) < sum;
    };
  }

  private long applied(NodeId node) {
    return cluster.status(node).map(status -> status.log().applied()).orElse(-1L);
  }

  /// Requests transfers to `node` until it has led for as long as `reads` take.
  private void readAsLeader(NodeId node, List<Action> reads) throws InterruptedException {
    // It is enough to wait once for a leader that never returns, or for any simulated transfer.
    boolean hasWaited =
        events.entries(Entry.Audited.class).stream()
                .anyMatch(step -> step.step() == AuditStep.TRANSFER)
            && (events.setup().has(Guarantee.VIRTUAL_TIME) || cluster.leader().isEmpty());
    RetryBudget budget = retryBudget(hasWaited ? 0 : REPLICA_BOUNDS);
    String error = "";
    long nextRequestNanos = 0;
    do {
      if (readIfLeader(node, reads)) {
        return;
      }
      if (timeline.nowNanos() >= nextRequestNanos) {
        try {
          cluster.transfer(node);
          error = "the transfer was requested";
          nextRequestNanos = timeline.nowNanos() + events.setup().electionNanos();
        } catch (IOException e) {
          error = String.valueOf(e.getMessage());
        }
      }
    } while (budget.awaitRetry());
    recorder.record(budget.toEntry(AuditStep.TRANSFER, node.name(), 0, 1, error));
  }

  /// Returns whether `node` has led one term from before the reads until after them.
  private boolean readIfLeader(NodeId node, List<Action> reads) throws InterruptedException {
    Optional<Long> term = ledTerm(node);
    if (term.isEmpty()) {
      return false;
    }
    if (events.setup().has(Guarantee.VIRTUAL_TIME)) {
      awaitCommit(node);
    }
    ReadBack pass = readThrough(node, reads, retryBudget(1));
    boolean hasLed = ledTerm(node).equals(term);
    if (hasLed) {
      recorder.record(pass.toEntry(AuditStep.LEADER, node.name()));
    }
    return hasLed;
  }

  /// Gives a new leader time for its first commit. It may drop reads until then, and simulating
  /// their timeouts would cost as much as the faults of the run.
  private void awaitCommit(NodeId node) throws InterruptedException {
    RetryBudget budget = retryBudget(0);
    long endNanos = timeline.nowNanos() + events.setup().electionNanos() / 2;
    while (timeline.nowNanos() < endNanos
        && cluster
            .status(node)
            .map(NodeStatus::log)
            .filter(log -> log.isKnown() && log.committed() < log.last())
            .isPresent()) {
      clock.advance(budget.backoffNanos());
    }
  }

  private Optional<Long> ledTerm(NodeId node) {
    return cluster.status(node).filter(NodeStatus::isLeader).map(NodeStatus::term);
  }

  /// Asks the nodes for their hashes until all agree, because some may still be catching up.
  private void collectHashes(List<NodeId> nodes) throws InterruptedException {
    RetryBudget budget = retryBudget(1);
    Map<NodeId, ReplicaHash> hashes = new TreeMap<>();
    Map<NodeId, String> errors = new TreeMap<>();
    BooleanSupplier hasAdvanced = catchUpOf(nodes);
    do {
      for (NodeId node : nodes) {
        try {
          connector
              .hash(node)
              .or(() -> cluster.status(node).flatMap(ReplicaHash::of))
              .ifPresent(hash -> hashes.put(node, hash));
        } catch (IOException e) {
          errors.put(node, String.valueOf(e.getMessage()));
        }
      }
      if (hashes.isEmpty() && errors.isEmpty()) {
        return;
      }
      if (hasAdvanced.getAsBoolean()) {
        budget.renew();
      }
    } while ((hashes.size() < nodes.size() || Set.copyOf(hashes.values()).size() > 1)
        && budget.awaitRetry());
    hashes.forEach((node, hash) -> recorder.record(new Entry.Hashed(node.name(), hash)));
    for (NodeId node : nodes) {
      int succeeded = hashes.containsKey(node) ? 1 : 0;
      recorder.record(
          budget.toEntry(
              AuditStep.HASH,
              node.name(),
              succeeded,
              1 - succeeded,
              errors.getOrDefault(node, "its status has none")));
    }
  }

  private ReadBack readThrough(NodeId node, List<Action> reads, RetryBudget budget)
      throws InterruptedException {
    return new ReadBack(reads, budget)
        .perform(listener -> connect(List.of(node), Client.Routing.OWN_NODE, listener));
  }

  private ClientPool connectToCluster(ClientPool.Listener listener) {
    return connect(
        cluster.leader().map(List::of).orElseGet(cluster::servingNodes),
        Client.Routing.LEADER,
        listener);
  }

  private ClientPool connect(
      List<NodeId> nodes, Client.Routing routing, ClientPool.Listener listener) {
    OperationRecorder operations =
        new OperationRecorder(
            recorder.operations(),
            events.setup().checks().size() > 1,
            routing == Client.Routing.LEADER ? List.of() : List.of(nodes.getFirst().name()));
    ClientPool pool = connector.connect(clientsOf(nodes), routing, operations, listener);
    pool.continueAfter(load.clients());
    return pool;
  }

  /// Assigns `nodes` to the audit's clients round-robin.
  private List<NodeId> clientsOf(List<NodeId> nodes) {
    return IntStream.range(0, Math.min(MAX_CLIENTS, experiment.load().clients()))
        .mapToObj(client -> nodes.get(client % nodes.size()))
        .toList();
  }

  private RetryBudget retryBudget(int bounds) {
    return new RetryBudget(
        events, timeline, clock, this::isOver, bounds * events.setup().recoveryNanos());
  }

  private boolean isOver() {
    if (load.isStopped().getAsBoolean()) {
      deadlineNanos.accumulateAndGet(timeline.nowNanos() + STOP_TIMEOUT_NANOS, Math::min);
    }
    return timeline.nowNanos() >= deadlineNanos.get();
  }
}
