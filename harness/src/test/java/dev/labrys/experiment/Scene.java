package dev.labrys.experiment;

import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeId;
import dev.labrys.experiment.events.ClusterSnapshot;
import dev.labrys.experiment.events.Liveness;
import dev.labrys.experiment.events.LivenessVerdict;
import dev.labrys.experiment.events.Requirement;
import dev.labrys.history.Seed;
import dev.labrys.raft.RaftOptions;
import dev.labrys.raft.ReplicaFactory;
import dev.labrys.raft.mutant.RaftSetup;
import dev.labrys.raft.store.RaftVariant;
import dev.labrys.record.NodeState;
import dev.labrys.record.NodeStatus;
import dev.labrys.record.node.Output;
import dev.labrys.sim.SimCluster;
import dev.labrys.sim.Simulation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// A simulated cluster with a client that asks whoever leads its healthy nodes, and somebody who
/// looks at all nodes every 20 ms.
public final class Scene {
  public static final long MILLI = 1_000_000;
  private static final long LOOK = 20 * MILLI;
  private static final long GIVEN_UP = 1_000 * MILLI;
  private static final int TIMEOUT = 10;

  final Simulation simulation;
  public final SimCluster cluster;
  private final RaftOptions raft;
  private final List<ClusterSnapshot> snapshots = new ArrayList<>();
  private final List<Question> questions = new ArrayList<>();
  private SortedSet<NodeId> healthy;

  /// What the client has asked, and what it was told so far.
  private static final class Question {
    private final long nanos;
    private boolean isAnswered;
    private boolean isDone;

    Question(long nanos) {
      this.nanos = nanos;
    }
  }

  public Scene(int servers, RaftOptions raft, ReplicaFactory replicas, long seed) {
    this.raft = raft;
    this.simulation =
        ScriptedCluster.create(
            new RaftSetup(raft, RaftVariant.of(replicas)), servers, servers, new Seed(seed));
    simulation.start();
    this.cluster = new SimCluster(simulation);
    this.healthy = new TreeSet<>(cluster.nodes());
  }

  NodeId node(int number) {
    return NodeId.numbered(number);
  }

  /// All others are outsiders from now on.
  public void healthy(NodeId... nodes) {
    healthy = new TreeSet<>(List.of(nodes));
  }

  SortedSet<NodeId> healthy() {
    return healthy;
  }

  /// Whoever leads, once all have applied what it has.
  public NodeId settle() {
    for (int i = 0; i < 1_000; i++) {
      simulation.run(LOOK);
      ClusterSnapshot snapshot = snapshot();
      Optional<NodeStatus> leader =
          snapshot
              .leader(healthy)
              .map(ClusterSnapshot.Leader::status)
              .filter(each -> each.log().last() > 0);
      if (leader.isPresent()
          && snapshot.nodes().values().stream()
              .allMatch(each -> each.log().applied() == leader.get().log().last())) {
        return snapshot.leader(healthy).orElseThrow().node();
      }
    }
    throw new AssertionError("no leader in 20 s: " + snapshot());
  }

  /// Cuts these ways, in addition to none.
  public void cut(DirectedLink... ways) {
    Map<DirectedLink, LinkState> shut = new HashMap<>();
    for (DirectedLink way : ways) {
      shut.put(way, LinkState.Blocked.HELD);
    }
    cluster.network(shut);
  }

  /// Cuts off the first few of `nodes`, as many as the others can do without.
  public void cutOff(Minority minority, List<NodeId> nodes) {
    int few = (nodes.size() - 1) / 2;
    List<NodeId> majority = nodes.subList(few, nodes.size());
    cut(minority.ways(nodes.subList(0, few), majority).toArray(DirectedLink[]::new));
    healthy(majority.toArray(NodeId[]::new));
  }

  /// Cuts both ways between each of the first and each of the others.
  public static List<DirectedLink> between(List<NodeId> some, List<NodeId> others) {
    List<DirectedLink> ways = new ArrayList<>();
    for (NodeId one : some) {
      for (NodeId other : others) {
        if (!one.equals(other)) {
          ways.add(DirectedLink.between(one, other));
          ways.add(DirectedLink.between(other, one));
        }
      }
    }
    return ways;
  }

  /// The verdict on what happens from now on, if `operations` are demanded.
  public LivenessVerdict judge(int operations) {
    return judge(operations, () -> {});
  }

  /// The same; `meanwhile` happens after a second.
  LivenessVerdict judge(int operations, Runnable meanwhile) {
    snapshots.clear();
    questions.clear();
    long from = simulation.nowNanos();
    Requirement requirement = new Requirement(healthy, from, raft.electionMaxNanos(), TIMEOUT);
    boolean isBefore = true;
    LivenessVerdict verdict = new LivenessVerdict.Undecided("nothing was seen");
    while (simulation.nowNanos() < from + 4 * requirement.nanos()) {
      snapshots.add(snapshot());
      if (operations > 0) {
        ask();
      }
      boolean isTime = simulation.nowNanos() >= from + requirement.nanos();
      if (isTime || isEnough(operations)) {
        verdict = Liveness.judge(requirement, snapshots, done() < operations);
        if (!(verdict instanceof LivenessVerdict.Undecided)) {
          return verdict;
        }
      }
      simulation.run(LOOK);
      if (isBefore && simulation.nowNanos() > from + 1_000 * MILLI) {
        isBefore = false;
        meanwhile.run();
      }
    }
    return verdict;
  }

  private long done() {
    return questions.stream().filter(question -> question.isDone).count();
  }

  private boolean isEnough(int operations) {
    return done() >= operations && simulation.nowNanos() - snapshots.getFirst().nanos() > GIVEN_UP;
  }

  public ClusterSnapshot snapshot() {
    TreeMap<NodeId, NodeStatus> standings = new TreeMap<>();
    for (NodeId node : cluster.nodes()) {
      cluster.status(node).ifPresent(status -> standings.put(node, status));
    }
    return new ClusterSnapshot(simulation.nowNanos(), standings);
  }

  /// Unless it waits for an answer.
  private void ask() {
    long now = simulation.nowNanos();
    boolean isWaiting =
        !questions.isEmpty()
            && !questions.getLast().isAnswered
            && now - questions.getLast().nanos < GIVEN_UP;
    Optional<ClusterSnapshot.Leader> leader = snapshot().leader(healthy);
    if (!isWaiting && leader.isPresent()) {
      Question question = new Question(now);
      questions.add(question);
      propose(leader.get().node(), question);
    }
  }

  /// Hands a command to `node`, and does not care for the answer.
  void propose(NodeId node) {
    propose(node, new Question(simulation.nowNanos()));
  }

  private void propose(NodeId node, Question question) {
    if (cluster.state(node) == NodeState.RUNNING) {
      ScriptedCluster.put(
          simulation.node(cluster.nodes().indexOf(node) + 1),
          "1",
          reply -> {
            question.isAnswered = true;
            question.isDone = reply.result() == Output.Result.OK;
          });
    }
  }
}
