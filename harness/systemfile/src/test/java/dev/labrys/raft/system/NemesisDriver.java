package dev.labrys.raft.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.time.RealTimeline;
import dev.labrys.history.Seed;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.NodeState;
import dev.labrys.nemesis.FaultIncident;
import dev.labrys.nemesis.Nemesis;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.nemesis.proxy.EmbeddedProxies;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/// Runs the nemesis on a real cluster, in real time.
final class NemesisDriver implements AutoCloseable {
  private static final long TIMEOUT_SECONDS = 120;

  private final Cluster cluster;
  private final List<NodeId> nodes;
  private final RealTimeline timeline;

  private final Nemesis nemesis;
  private final ConcurrentLinkedQueue<FaultIncident> incidents = new ConcurrentLinkedQueue<>();
  private final ConcurrentLinkedQueue<Throwable> bugs = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean isPlanOver = new AtomicBoolean();

  NemesisDriver(Cluster cluster, List<NodeId> nodes, Seed seed) {
    this.cluster = cluster;
    this.nodes = nodes;
    this.timeline = new RealTimeline(System.nanoTime(), bugs::add);

    this.nemesis =
        new Nemesis(cluster, nodes, timeline, seed.stream("nemesis"), _ -> {}, incidents::add);
  }

  static EmbeddedProxies proxies() {
    return new EmbeddedProxies(Optional.of("labrys"), new Seed(1), _ -> true);
  }

  long nowNanos() {
    return timeline.nowNanos();
  }

  /// Injects the faults of the schedule in `lines`.
  void play(String... lines) {
    play(Plan.parse(String.join("\n", lines)));
  }

  void play(Plan plan) {
    play(plan, () -> 0);
  }

  /// Executes `plan`.
  ///
  /// @param operations the number of completed operations
  void play(Plan plan, LongSupplier operations) {
    timeline.at(0, () -> nemesis.play(plan, new Seed(7), operations, () -> isPlanOver.set(true)));
  }

  boolean isPlanOver() {
    return isPlanOver.get();
  }

  /// The texts of the faults that have begun, in order.
  List<String> begun() {
    return incidents.stream()
        .filter(each -> each.phase() == FaultPhase.BEGINS)
        .map(incident -> incident.fault().toString())
        .toList();
  }

  /// Waits until `count` faults have reached `phase`.
  void await(FaultPhase phase, long count) {
    try {
      RaftNodes.until(
          "%d faults are %s".formatted(count, phase),
          () -> count(phase) >= count || count(FaultPhase.FAILED) > 0);
      assertThat(details(FaultPhase.FAILED)).isEmpty();
    } catch (AssertionError failed) {
      // Logs often show the message only.
      throw new AssertionError(
          "%s; there are %s, and %s".formatted(failed.getMessage(), incidents, bugs), failed);
    }
  }

  long count(FaultPhase phase) {
    return incidents.stream().filter(each -> each.phase() == phase).count();
  }

  /// Returns the details of all faults that have reached `phase`.
  List<String> details(FaultPhase phase) {
    return incidents.stream()
        .filter(each -> each.phase() == phase)
        .map(FaultIncident::detail)
        .toList();
  }

  /// Returns the first fault, with its targets.
  String firstFault() {
    return begun().stream().findFirst().orElse("none");
  }

  /// Returns the only target of the first fault.
  NodeId hitFirst() {
    return Fault.parse(firstFault()).nodes().getFirst();
  }

  /// Heals all faults, and asserts that none remains.
  void heal() {
    CompletableFuture<List<String>> failures = new CompletableFuture<>();
    timeline.at(0, () -> nemesis.healAll(failures::complete));
    assertThat(failures.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join()).isEmpty();
    assertThat(nodes.stream().map(cluster::state)).allMatch(state -> state == NodeState.RUNNING);
    assertThat(incidents).noneMatch(each -> each.phase() == FaultPhase.FAILED);
    assertThat(entries(FaultPhase.HEALED)).containsAll(entries(FaultPhase.BEGINS));
    assertThat(bugs).isEmpty();
  }

  /// Returns the faults that have reached `phase`, except instantaneous ones, which need no
  /// healing.
  private Set<Long> entries(FaultPhase phase) {
    return incidents.stream()
        .filter(each -> each.phase() == phase && !each.fault().isEvent())
        .map(FaultIncident::entry)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Override
  public void close() throws IOException {
    timeline.close();
  }
}
