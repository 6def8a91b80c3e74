package dev.labrys.nemesis;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.Release;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.Tactic;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.node.Situation;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// A cluster that fails some operations on demand.
final class UnreliableCluster implements Cluster {
  private final Cluster cluster;
  private Map<DirectedLink, LinkState> links = Map.of();
  private int refusals;
  private Optional<NodeId> unresponsive = Optional.empty();
  private boolean isSilent;
  private Runbook runbook = Runbook.NONE;
  private final Map<NodeId, Release> selected = new HashMap<>();
  private final Map<NodeId, Release> started = new HashMap<>();
  private boolean completesRemovals;
  private Constraints constraints;

  UnreliableCluster(Cluster cluster) {
    this.cluster = cluster;
    this.constraints = cluster.constraints();
  }

  /// Fails the next `count` operations.
  void refuse(int count) {
    refusals = count;
  }

  /// Fails all requests to `node` while it is running.
  void makeUnresponsive(NodeId node) {
    unresponsive = Optional.of(node);
  }

  void claimToCompleteRemovals() {
    completesRemovals = true;
  }

  /// Makes this a cluster that must keep its majority, like an existing one.
  void protectMajority() {
    constraints =
        new Constraints(nodes().size() / 2 + 1, Duration.ZERO, constraints.pollInterval());
  }

  @Override
  public Constraints constraints() {
    return constraints;
  }

  @Override
  public boolean completesRemovals() {
    return completesRemovals;
  }

  /// Stops reporting node statuses.
  void silence() {
    isSilent = true;
  }

  /// Returns the links that are not healthy.
  Map<DirectedLink, LinkState> links() {
    return links;
  }

  private void maybeFail() throws IOException {
    if (refusals > 0) {
      refusals--;
      throw new IOException("refused");
    }
  }

  @Override
  public List<NodeId> nodes() {
    return cluster.nodes();
  }

  @Override
  public Capabilities capabilities() {
    return cluster.capabilities().with(runbook.capabilities());
  }

  void use(Runbook other) {
    runbook = other;
  }

  @Override
  public Runbook runbook() {
    return runbook;
  }

  @Override
  public void select(NodeId node, Release release) {
    selected.put(node, release);
  }

  @Override
  public Runbook.Access access(NodeId node) {
    return new Runbook.Access() {
      @Override
      public NodeId id() {
        return node;
      }

      @Override
      public List<NodeId> nodes() {
        return cluster.nodes();
      }

      @Override
      public Address address(String port) {
        throw new UnsupportedOperationException();
      }

      @Override
      public Release release() {
        return started.getOrDefault(node, runbook.initial());
      }

      @Override
      public String run(Function<NodeSetup, List<String>> command, Duration timeout) {
        throw new UnsupportedOperationException();
      }
    };
  }

  @Override
  public NodeState state(NodeId node) {
    return cluster.state(node);
  }

  @Override
  public void act(NodeAction action, NodeId node) throws IOException {
    maybeFail();
    if (action == NodeAction.START && state(node) == NodeState.STOPPED) {
      started.put(node, selected.getOrDefault(node, runbook.initial()));
    }
    cluster.act(action, node);
  }

  @Override
  public void network(Map<DirectedLink, LinkState> links) throws IOException {
    maybeFail();
    cluster.network(links);
    this.links = Map.copyOf(links);
  }

  @Override
  public void transfer(NodeId node) throws IOException {
    maybeFail();
    cluster.transfer(node);
  }

  @Override
  public boolean members(SortedSet<NodeId> voters, SortedSet<NodeId> learners) throws IOException {
    maybeFail();
    return cluster.members(voters, learners);
  }

  @Override
  public void setConditions(NodeId node, NodeConditions conditions) throws IOException {
    boolean isDeaf = unresponsive.equals(Optional.of(node));
    if (isDeaf && cluster.state(node) == NodeState.RUNNING) {
      throw new IOException("the node does not respond");
    }
    cluster.setConditions(node, conditions);
  }

  @Override
  public Optional<NodeStatus> status(NodeId node) {
    return isSilent ? Optional.empty() : cluster.status(node);
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }

  @Override
  public void afterNext(Optional<Situation> situation, BiConsumer<NodeId, NodeId> listener) {
    cluster.afterNext(situation, listener);
  }

  @Override
  public void setTactics(List<Tactic> tactics) {
    cluster.setTactics(tactics);
  }

  @Override
  public void campaign(NodeId node) throws IOException {
    cluster.campaign(node);
  }

  @Override
  public boolean owesReplies() {
    return cluster.owesReplies();
  }

  @Override
  public void onReleaseChange(BiConsumer<NodeId, Release> listener) {}
}
