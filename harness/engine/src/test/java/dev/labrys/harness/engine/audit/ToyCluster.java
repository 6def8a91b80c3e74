package dev.labrys.harness.engine.audit;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.AsyncClient;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.AuditStep;
import dev.labrys.history.record.FailureReason;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.ReplicaHash;
import dev.labrys.workload.ClientPool;
import dev.labrys.workload.OperationRecorder;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Three replicas of a map in virtual time, which tests damage. The leader serves all ordinary
/// reads.
final class ToyCluster implements Cluster, Connector, Timeline {

  private static final long MILLISECOND = 1_000_000;

  final Replica n1 = new Replica();
  final Replica n2 = new Replica();
  final Replica n3 = new Replica();
  final Set<AuditStep> offers = EnumSet.noneOf(AuditStep.class);
  boolean followersRefuseReads;
  boolean ignoresTransfers;
  boolean hasStatus = true;

  private final List<Replica> replicas = List.of(n1, n2, n3);
  private final TreeMap<Long, List<Runnable>> tasks = new TreeMap<>();
  private Replica leader = n1;
  private long term = 1;
  private long nanos;

  static final class Replica {
    final Map<Long, Value> values = new HashMap<>();
    final Set<Long> unreadable = new HashSet<>();
    long applied;
    boolean hangs;
    boolean isWitness;
    NodeState state = NodeState.RUNNING;
  }

  void put(long key, Value value) {
    for (Replica replica : replicas) {
      replica.values.put(key, value);
      replica.applied++;
    }
  }

  void advance(long step) {
    long end = nanos + step;
    while (!tasks.isEmpty() && tasks.firstKey() <= end) {
      nanos = tasks.firstKey();
      tasks.pollFirstEntry().getValue().forEach(Runnable::run);
    }
    nanos = end;
  }

  @Override
  public long nowNanos() {
    return nanos;
  }

  @Override
  public void at(long timeNanos, Runnable task) {
    tasks.computeIfAbsent(Math.max(nanos, timeNanos), _ -> new ArrayList<>()).add(task);
  }

  @Override
  public ClientPool connect(
      List<NodeId> nodes,
      Client.Routing routing,
      OperationRecorder recorder,
      ClientPool.Listener listener) {
    return ClientPool.simulated(
        nodes.stream()
            .map(node -> client(routing == Client.Routing.LEADER ? leader : replica(node), leader))
            .toList(),
        this,
        recorder,
        listener);
  }

  @Override
  public ClientPool connectLocally(
      List<NodeId> nodes, OperationRecorder recorder, ClientPool.Listener listener) {
    return ClientPool.simulated(
        nodes.stream().map(node -> client(replica(node), replica(node))).toList(),
        this,
        recorder,
        listener);
  }

  private AsyncClient client(Replica contacted, Replica source) {
    return (action, callback) ->
        at(
            nanos + (contacted.hangs ? 1000 : 1) * MILLISECOND,
            () -> callback.accept(reply(contacted, source, action)));
  }

  private Reply reply(Replica contacted, Replica source, Action action) {
    long key = action.key().asLong();
    if (contacted.hangs) {
      return Reply.unknown("timed out");
    } else if (contacted.isWitness) {
      return Reply.failed("no state machine").because(FailureReason.NO_STATE_MACHINE);
    } else if (followersRefuseReads && contacted != source) {
      return Reply.failed("refused");
    } else if (source.unreadable.contains(key)) {
      return Reply.failed("bad checksum");
    } else if (action.function().equals("write")) {
      put(key, action.input());
      return Reply.of(Outcome.ok(Value.nil()));
    }
    return Reply.of(Outcome.ok(source.values.getOrDefault(key, Value.nil())));
  }

  @Override
  public boolean readsLocally(String model) {
    return offers.contains(AuditStep.LOCAL);
  }

  @Override
  public Optional<ReplicaHash> hash(NodeId node) {
    Replica replica = replica(node);
    return Optional.of(new ReplicaHash(Long.toString(replica.applied), replica.values.toString()))
        .filter(_ -> offers.contains(AuditStep.HASH));
  }

  private Replica replica(NodeId node) {
    return replicas.get(nodes().indexOf(node));
  }

  @Override
  public List<NodeId> nodes() {
    return IntStream.rangeClosed(1, 3).mapToObj(NodeId::numbered).toList();
  }

  @Override
  public Capabilities capabilities() {
    return offers.contains(AuditStep.TRANSFER) ? Capabilities.all() : Capabilities.none();
  }

  @Override
  public void transfer(NodeId node) {
    if (!ignoresTransfers) {
      leader = replica(node);
      term++;
    }
  }

  @Override
  public NodeState state(NodeId node) {
    return replica(node).state;
  }

  @Override
  public Optional<NodeStatus> status(NodeId node) {
    Replica replica = replica(node);
    return Optional.of(
            new NodeStatus(
                replica == leader, term, new NodeStatus.Log(-1, -1, -1, replica.applied, -1)))
        .filter(_ -> hasStatus && !replica.hangs);
  }

  @Override
  public void perform(
      String lane, long timeoutNanos, Timeline.Work work, Consumer<Optional<Exception>> callback) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void act(NodeAction action, NodeId node) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void network(Map<DirectedLink, LinkState> links) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void setConditions(NodeId node, NodeConditions conditions) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void close() {}
}
