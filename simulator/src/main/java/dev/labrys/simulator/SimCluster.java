package dev.labrys.simulator;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Tactic;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.node.Situation;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// A [Simulation] behind the interface of a real cluster. Its methods take no virtual time.
public final class SimCluster implements Cluster, Cluster.Storage, Cluster.Remarks {
  static final String NO_BANDWIDTH =
      "the simulated network has no bandwidth: use --deploy processes or containers";

  static final String NO_PACKETS = "the simulated network carries messages, not packets";

  private final Simulation simulation;
  private final Capabilities capabilities;
  private final Map<NodeId, FaultyNode> machines = new LinkedHashMap<>();
  private final CrashPoints crashPoints = new CrashPoints();
  private final List<String> remarks = new ArrayList<>();
  private Consumer<NodeId> onTriggeredCrash = _ -> {};
  private Consumer<NodeId> onRepair = _ -> {};
  private MembershipChange change = new MembershipChange(List.of(), List.of());

  private record FaultyNode(SimNode node, FileFaults files, CrashFaults crashes) {}

  /// The latest requested set of voters.
  private static final class MembershipChange {
    private final List<Integer> voters;
    private final List<Integer> learners;
    private boolean wasRequested;
    private boolean isCommitted;

    private MembershipChange(List<Integer> voters, List<Integer> learners) {
      this.learners = learners;
      this.voters = voters;
    }
  }

  public SimCluster(Simulation simulation) {
    this.simulation = simulation;
    this.capabilities = capabilities(simulation.features());
    if (capabilities.has(Capability.OBSERVE_FILES)) {
      simulation.observe(crashPoints);
    }
    for (SimNode node : simulation.nodes()) {
      NodeId id = NodeId.numbered(node.number());
      CrashFaults crashes =
          new CrashFaults(simulation, node, crashPoints, () -> onTriggeredCrash.accept(id));
      machines.put(id, new FaultyNode(node, new FileFaults(node), crashes));
    }
  }

  public CrashPoints crashPoints() {
    return crashPoints;
  }

  /// Returns the capabilities of a simulated cluster whose adapter has these features.
  public static Capabilities capabilities(Set<Feature> features) {
    Capabilities all =
        Capabilities.all()
            .without(Capability.DROP_PACKETS, NO_PACKETS)
            .without(Capability.LIMIT_BANDWIDTH, NO_BANDWIDTH)
            .without(Capability.CLOSE_CONNECTIONS, "this needs real nodes: use 'isolate'")
            .without(Capability.STALL_THREADS, "this needs a simulated binary")
            .probed(
                Capability.OBSERVE_FILES,
                features.contains(Feature.PROCESS)
                    ? Optional.empty()
                    : Optional.of("this needs simulated servers"))
            .probed(
                Set.of(Capability.RUN_COMMANDS, Capability.CHANGE_VERSIONS),
                Optional.of("this needs processes or containers"))
            .without(
                Capability.SHIFT_CLOCK, "a simulated library has no wall clock; use timer-drift");
    all = require(all, Capability.CHANGE_MEMBERS, features, Feature.MEMBERS, Feature.STATE);
    all = require(all, Capability.TRANSFER_LEADERSHIP, features, Feature.TRANSFER, Feature.STATE);
    all =
        require(
            all,
            Capability.DEMOTE_VOTERS,
            features,
            Feature.LEARNERS,
            Feature.MEMBERS,
            Feature.STATE);
    all = require(all, Capability.START_ELECTIONS, features, Feature.CAMPAIGN);
    all = require(all, Capability.TAKE_SNAPSHOTS, features, Feature.SNAPSHOT);
    all = require(all, Capability.CLASSIFY_MESSAGES, features, Feature.MESSAGES);
    return require(all, Capability.DAMAGE_FILES, features, Feature.CHECKSUMS);
  }

  private static Capabilities require(
      Capabilities all, Capability capability, Set<Feature> features, Feature... needed) {
    for (Feature feature : needed) {
      if (!feature.isAvailableWith(features)) {
        return all.without(
            capability,
            "the adapter does not declare the feature '%s'"
                .formatted(feature.name().toLowerCase(Locale.ROOT)));
      }
    }
    return all;
  }

  @Override
  public void onTriggeredCrash(Consumer<NodeId> listener) {
    onTriggeredCrash = listener;
  }

  @Override
  public void onDamage(BiConsumer<NodeId, FaultEffect> listener) {
    machines.forEach(
        (id, machine) -> machine.node().onDamage(effect -> listener.accept(id, effect)));
  }

  @Override
  public void onRepair(Consumer<NodeId> listener) {
    onRepair = listener;
  }

  @Override
  public List<NodeId> nodes() {
    return List.copyOf(machines.keySet());
  }

  @Override
  public Capabilities capabilities() {
    return capabilities;
  }

  private FaultyNode machine(NodeId id) {
    FaultyNode machine = machines.get(id);
    if (machine == null) {
      throw new IllegalArgumentException(
          "unknown node %s; the nodes are %s".formatted(id, nodes()));
    }
    return machine;
  }

  @Override
  public NodeState state(NodeId id) {
    SimNode node = machine(id).node();
    if (!node.isUp()) {
      return NodeState.STOPPED;
    }
    return node.isPaused() ? NodeState.PAUSED : NodeState.RUNNING;
  }

  @Override
  public void act(NodeAction action, NodeId id) throws IOException {
    SimNode node = machine(id).node();
    NodeState before = state(id);
    if (action != NodeAction.CUT_POWER && action.after(before) == before) {
      return;
    }
    switch (action) {
      case START ->
          machine(id)
              .files()
              .start(reason -> {
                remarks.add("restored its files: " + reason);
                onRepair.accept(id);
              });
      case STOP, KILL -> node.kill();
      case PAUSE -> node.pause();
      case RESUME -> node.resume();
      case CUT_POWER -> node.losePower();
      case DELETE -> capabilities.require(Capability.DELETE_PODS);
    }
  }

  @Override
  public void network(Map<DirectedLink, LinkState> links) {
    if (links.values().stream().anyMatch(LinkState.Lossy.class::isInstance)) {
      capabilities.require(Capability.DROP_PACKETS);
    }
    simulation.network().set(links);
  }

  @Override
  public Optional<Set<DirectedLink>> usedLinks() {
    return Optional.of(simulation.network().takeUsed());
  }

  @Override
  public void setConditions(NodeId id, NodeConditions conditions) throws IOException {
    conditions.require(capabilities);
    machine(id).files().set(conditions.files());
    machine(id).crashes().set(conditions.crash());
    SimNode node = machine(id).node();
    node.disk().set(conditions.disk(), conditions.syncDelayNanos());
    node.clock().drift(Math.toIntExact(conditions.timers().driftMillionths()));
    node.stallTimers(conditions.timers().areStalled());
  }

  @Override
  public boolean mayHaveDisabledItself(NodeId id) {
    return machine(id).node().hasDiskError();
  }

  @Override
  public boolean owesReplies() {
    return simulation.features().contains(Feature.ALWAYS_REPLIES)
        && simulation.nodes().stream().anyMatch(SimNode::hasCallers);
  }

  @Override
  public List<String> takeRemarks() {
    List<String> taken = List.copyOf(remarks);
    remarks.clear();
    return taken;
  }

  @Override
  public void transfer(NodeId target) throws IOException {
    capabilities.require(Capability.TRANSFER_LEADERSHIP);
    int number = machine(target).node().number();
    leadingNode().call(id -> new Input.Transfer(id, number), _ -> {});
  }

  /// Counts the request to transfer a server's leadership, which the simulator sees only as bytes.
  public void reportHandover(NodeId leader, NodeId target) {
    simulation
        .situations()
        .count(
            Situation.HANDOVER, machine(leader).node().number(), machine(target).node().number());
  }

  @Override
  public void takeSnapshot(NodeId id) {
    capabilities.require(Capability.TAKE_SNAPSHOTS);
    crashPoints.begin(CrashPoints.Activity.SNAPSHOT);
    machine(id).node().call(Input.TakeSnapshot::new, _ -> {});
  }

  @Override
  public void campaign(NodeId id) throws IOException {
    capabilities.require(Capability.START_ELECTIONS);
    if (!machine(id).node().isUp()) {
      throw new IOException("the target is down");
    }
    machine(id).node().call(Input.Campaign::new, _ -> {});
  }

  @Override
  public void setTactics(List<Tactic> tactics) {
    simulation.adversary().set(tactics, node -> onTriggeredCrash.accept(NodeId.numbered(node)));
  }

  @Override
  public void afterNext(Optional<Situation> situation, BiConsumer<NodeId, NodeId> listener) {
    simulation
        .situations()
        .afterNext(
            situation,
            (actor, peer) -> listener.accept(NodeId.numbered(actor), NodeId.numbered(peer)));
  }

  @Override
  public boolean completesRemovals() {
    return false;
  }

  @Override
  public boolean members(SortedSet<NodeId> members, SortedSet<NodeId> demoted) throws IOException {
    capabilities.require(Capability.CHANGE_MEMBERS);
    List<Integer> voters = members.stream().map(id -> machine(id).node().number()).toList();
    List<Integer> learners = demoted.stream().map(id -> machine(id).node().number()).toList();
    if (!voters.equals(change.voters) || !learners.equals(change.learners)) {
      change = new MembershipChange(voters, learners);
      crashPoints.begin(CrashPoints.Activity.MEMBERSHIP_CHANGE);
    }
    MembershipChange current = change;
    if (!current.isCommitted && !simulation.adversary().withholdsChanges()) {
      SimNode leader = leadingNode();
      if (!current.wasRequested) {
        current.wasRequested = true;
        simulation.adversary().beforeMembershipChange(leader.number(), voters);
      }
      leader.call(
          id -> new Input.SetMembers(id, voters, learners),
          reply -> current.isCommitted |= reply.result() == Output.Result.OK);
    }
    return current.isCommitted;
  }

  private SimNode leadingNode() throws IOException {
    return machine(leader().orElseThrow(() -> new IOException("there is no leader"))).node();
  }

  @Override
  public Optional<NodeStatus> status(NodeId id) {
    return machine(id).node().status();
  }

  @Override
  public void close() {
    simulation.close();
  }
}
