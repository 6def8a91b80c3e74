package dev.labrys.nemesis.liveness;

import static dev.labrys.nemesis.fault.FaultOption.DELAY;
import static dev.labrys.nemesis.fault.FaultOption.DIRECTION;
import static dev.labrys.nemesis.fault.FaultOption.LINKS;
import static dev.labrys.nemesis.fault.Target.Role.LEADER;
import static dev.labrys.nemesis.fault.Target.Role.MINORITY_WITHOUT_LEADER;

import dev.labrys.cluster.NodeId;
import dev.labrys.history.record.Tolerance;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.fault.FaultOption;
import dev.labrys.nemesis.fault.Link;
import dev.labrys.nemesis.fault.LinkSet;
import dev.labrys.nemesis.fault.Percentage;
import dev.labrys.nemesis.fault.TimeRange;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.nemesis.plan.Plan.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A lasting fault under which every node keeps running. A system can promise to survive some of
/// them. The others are only reported, because no Raft is sure to survive them, or because the
/// outcome depends on a client's patience.
public enum GrayFailure {
  /// One link of the leader is cut.
  LINK_CUT(3, Tolerance.PARTIAL_PARTITIONS),
  /// One link of the leader flaps.
  LINK_FLAPS(3, Tolerance.PARTIAL_PARTITIONS),
  /// One link of the leader loses most messages.
  LINK_LOSSY(3, Tolerance.PARTIAL_PARTITIONS),
  /// The leader reaches only one follower.
  BRIDGE(5, Tolerance.PARTIAL_PARTITIONS),
  /// The leader receives nothing.
  LEADER_DEAF(3, Tolerance.PARTIAL_PARTITIONS),
  /// A follower receives nothing.
  FOLLOWER_DEAF(3, Tolerance.PARTIAL_PARTITIONS),
  /// The leader's disk hangs.
  LEADER_DISK_STALL(3, Tolerance.STALLED_DISKS),
  /// A follower's disk hangs.
  FOLLOWER_DISK_STALL(3, Tolerance.STALLED_DISKS),
  /// All nodes reach only one follower.
  STAR(5, null),
  /// The leader's links are slow.
  LEADER_LINKS_SLOW(3, null),
  /// The leader's disk is slow.
  LEADER_DISK_SLOW(3, null);

  /// The election timeouts without faults before it begins. They let a leader settle.
  private static final int CALM_ELECTIONS = 5;

  private final int minNodes;
  private final @Nullable Tolerance promise;

  GrayFailure(int minNodes, @Nullable Tolerance promise) {
    this.minNodes = minNodes;
    this.promise = promise;
  }

  public static Optional<GrayFailure> named(String name) {
    return Stream.of(values()).filter(failure -> failure.toString().equals(name)).findFirst();
  }

  public int minNodes() {
    return minNodes;
  }

  /// Returns what a system must tolerate for its liveness to be judged under this failure.
  public Optional<Tolerance> promise() {
    return Optional.ofNullable(promise);
  }

  /// Returns the faults that can cause this failure, the preferred one first.
  public List<Fault> faults(int nodes, Duration electionTimeout) {
    List<NodeId> order = Link.placeholders(nodes);
    LinkSet oneLink = new LinkSet(List.of(new Link(order.get(0), order.get(1), true)));
    return switch (this) {
      case LINK_CUT -> List.of(FaultKind.CUT.with(LINKS, oneLink));
      case LINK_FLAPS ->
          List.of(
              FaultKind.FLAP
                  .with(LINKS, oneLink)
                  .with(FaultOption.PERIOD, electionTimeout.multipliedBy(3).plusMillis(100)));
      case LINK_LOSSY ->
          List.of(
              FaultKind.UNRELIABLE
                  .with(LINKS, new LinkSet(List.of(new Link(order.get(0), order.get(1), false))))
                  .with(FaultOption.DROP, Percentage.of(95))
                  .with(FaultOption.DUPLICATE, Percentage.of(0))
                  .with(FaultOption.REORDER, Percentage.of(0)),
              FaultKind.LOSE_PACKETS
                  .with(LINKS, oneLink)
                  .with(FaultOption.PACKET_LOSS, Percentage.of(50)));
      // The last node is cut off, so that a new leader needs the vote of the one that still follows
      // the old leader.
      case BRIDGE ->
          List.of(cut(order, (one, other) -> (one == 0 && other > 1) || other == nodes - 1));
      case LEADER_DEAF ->
          List.of(FaultKind.ISOLATE.on(LEADER).with(DIRECTION, Fault.Direction.INBOUND));
      case FOLLOWER_DEAF ->
          List.of(
              FaultKind.ISOLATE
                  .on(MINORITY_WITHOUT_LEADER)
                  .with(DIRECTION, Fault.Direction.INBOUND));
      case LEADER_DISK_STALL -> List.of(FaultKind.DISK_STALL.on(LEADER));
      case FOLLOWER_DISK_STALL -> List.of(FaultKind.DISK_STALL.on(MINORITY_WITHOUT_LEADER));
      case STAR -> List.of(cut(order, (one, other) -> one != 1 && other != 1));
      case LEADER_LINKS_SLOW ->
          List.of(FaultKind.LATENCY.on(LEADER).with(DELAY, electionTimeout.dividedBy(4)));
      case LEADER_DISK_SLOW ->
          List.of(FaultKind.DISK_SLOW.on(LEADER).with(DELAY, Duration.ofMillis(500)));
    };
  }

  /// Cuts the links between the nodes at the positions that `isCut` selects. It gets the lower
  /// position first.
  public static Fault cut(List<NodeId> order, BiPredicate<Integer, Integer> isCut) {
    List<Link> links = new ArrayList<>();
    for (int one = 0; one < order.size(); one++) {
      for (int other = one + 1; other < order.size(); other++) {
        if (isCut.test(one, other)) {
          links.add(new Link(order.get(one), order.get(other), true));
        }
      }
    }
    return FaultKind.CUT.with(LINKS, new LinkSet(links));
  }

  /// Returns a plan in which a settled cluster has `fault` for one and a half recovery bounds.
  ///
  /// @param startNanos a time by which the cluster has a leader
  public static Plan plan(
      Fault fault, long startNanos, Duration electionTimeout, Duration recovery) {
    long nanos = recovery.toNanos() / 2 * 3;
    Step step =
        Step.of(
            new Plan.Task.Inject(
                fault, new Plan.Length.Drawn(new TimeRange(nanos, nanos)), List.of()));
    return new Plan(
        List.of(step.at(startNanos + CALM_ELECTIONS * electionTimeout.toNanos())),
        new Plan.Ending(Plan.NEVER, List.of(), Plan.Ending.UNTIL_RECOVERED));
  }

  /// Returns the name in options and files, such as `leader-disk-stall`.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
