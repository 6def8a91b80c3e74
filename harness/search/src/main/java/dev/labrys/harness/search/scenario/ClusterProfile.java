package dev.labrys.harness.search.scenario;

import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.systemfile.settings.TestSetting;
import dev.labrys.harness.systemfile.settings.TestSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// How runs differ between kinds of clusters.
///
/// Simulated runs are cheap, so they are short and many. Real clusters are slow to start and to
/// recover, so their runs have several phases.
enum ClusterProfile {
  LIBRARY(1.7, 0, 15, 45, 95),
  /// Java servers on the patched JDK, whose steps the simulator can observe.
  SERVERS(1.7, 50, 50, 75, 100),
  /// Simulated binaries, whose requests cost much more.
  BINARIES(0, 50, 50, 35, 100),
  /// A real cluster whose election timeout is at most a second.
  FAST(0, 65, 75, 35, 100),
  /// Any other real cluster.
  SLOW(0, 65, 75, 35, 100);

  static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  // Limits for real clusters, whose election timeouts differ by a factor of 100.
  private static final long MIN_RECOVERY = 5 * SECOND;
  private static final long MAX_RECOVERY = 40 * SECOND;
  private static final long MAX_FAULT_TIME = 40 * SECOND;
  private static final long MAX_TIMEOUT = 10 * SECOND;

  /// The minimum client timeout. Clients that give up sooner can queue more requests than a slow
  /// system serves, which would look like an outage.
  private static final long MIN_TIMEOUT = SECOND / 2;

  /// The election timeouts until there is a first leader. A run of binaries or real nodes begins
  /// with one.
  final double warmUp;

  /// The percentage of phases with a slow network. On loopback, the time between a message and its
  /// reply is too short for a fault to hit.
  final int slowNetworkPercent;

  /// The percentage of random endings with a partial partition, if the system tolerates that.
  final int partialPartitionPercent;

  /// The percentage of the other random endings in which a minority is killed and stays down.
  final int lostMinorityPercent;

  /// The percentage of runs that end on recovery. The others can show a later outage.
  final int earlyEndPercent;

  ClusterProfile(
      double warmUp, int slowNetwork, int partialPartition, int lostMinority, int earlyEnd) {
    this.warmUp = warmUp;
    this.slowNetworkPercent = slowNetwork;
    this.partialPartitionPercent = partialPartition;
    this.lostMinorityPercent = lostMinority;
    this.earlyEndPercent = earlyEnd;
  }

  /// The timing of a run.
  ///
  /// @param timeoutNanos the client timeout
  /// @param recoveryNanos the recovery bound, including the time that clients may spend waiting for
  ///   a lost response
  /// @param isBoundChosen whether the user has chosen the bound, so that nothing may be added to it
  /// @param phaseLength the length of each phase, in election timeouts
  /// @param maxLength the limit on the length of all phases, in election timeouts
  record Timing(
      long timeoutNanos,
      long recoveryNanos,
      boolean isBoundChosen,
      double phaseLength,
      int phases,
      double maxLength) {
    Timing with(TestSettings chosen) {
      Optional<Long> bound = chosen.find(TestSetting.RECOVERY).map(Duration::toNanos);
      // A client may time out on several failed nodes in turn.
      long timeout =
          chosen
              .find(TestSetting.CLIENT_TIMEOUT)
              .map(Duration::toNanos)
              .orElse(Math.min(timeoutNanos, bound.orElse(Long.MAX_VALUE) / 5));
      return new Timing(
          timeout,
          bound.orElse(recoveryNanos + 2 * Math.max(0, timeout - timeoutNanos)),
          bound.isPresent(),
          phaseLength,
          phases,
          maxLength);
    }
  }

  /// @throws InvalidInputException if the settings of `cluster` conflict
  static ClusterProfile of(ClusterPlan cluster) {
    ClusterProfile real = ifReal(cluster);
    if (cluster.deployment() != Deployment.SIMULATION) {
      return real;
    }
    if (cluster.tested().simulatesBinaries(cluster.deployment())) {
      return BINARIES;
    }
    return cluster.tested().simulatesServers(cluster.deployment()) ? SERVERS : LIBRARY;
  }

  static ClusterProfile ifReal(ClusterPlan cluster) {
    return cluster.electionTimeout().toNanos() <= SECOND ? FAST : SLOW;
  }

  boolean simulatesServers() {
    return this == SERVERS || this == BINARIES;
  }

  static List<Integer> sizes(ClusterPlan cluster) {
    return of(cluster) != LIBRARY
        ? List.of(3, 3, 3, 3, 4, 5)
        : List.of(3, 3, 3, 5, 5, 5, 4, 4, 2, 7, 1);
  }

  /// Returns whether membership changes are among the faults of a [FaultMix]. A real node may be
  /// unable to join during other faults.
  boolean mixesMembershipChanges() {
    return this == LIBRARY;
  }

  Timing timing(RandomDraw draw, DrawnCluster cluster) {
    long recovery = draw.nanos(10);
    if (cluster.hasVirtualTime()) {
      long timeout = this == BINARIES ? shortTimeout(draw) : draw.nanos(draw.any(2, 5, 10));
      // Each step of a child process costs a round trip.
      double length =
          cluster.hasKeyValueClients() || this == BINARIES
              ? draw.any(6, 6, 10, 15)
              : draw.any(8, 15, 25);
      if (simulatesServers()) {
        recovery = Math.max(recovery, MIN_RECOVERY);
      }
      return new Timing(timeout, recovery + timeout, false, length, 1, Double.POSITIVE_INFINITY);
    }
    long timeout = shortTimeout(draw);
    recovery = Math.max(draw.nanos(4), Math.clamp(recovery, MIN_RECOVERY, MAX_RECOVERY));
    double maxLength = (double) MAX_FAULT_TIME / draw.nanos(1);
    double length = Math.min(draw.any(8, 15, 25), maxLength);
    int phases = 2 * length <= maxLength ? 2 : 1;
    return new Timing(timeout, recovery + timeout, false, length, phases, maxLength);
  }

  /// Draws a client timeout that is usually shorter than a failover. Otherwise, the clients of a
  /// deposed leader would all be waiting, and send it no new requests.
  private static long shortTimeout(RandomDraw draw) {
    return Math.clamp(draw.nanos(draw.any(0.3, 0.5, 1, 5)), MIN_TIMEOUT, MAX_TIMEOUT);
  }
}
