package dev.labrys.harness.search.scenario;

import dev.labrys.cluster.Client;
import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.SupportedWorkloads;
import dev.labrys.harness.systemfile.SystemUnderTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Draws the load of a run. On a running cluster, the limits of its file apply.
///
/// @param turn see [ScenarioSwarm.Slot]
record RandomLoadPicker(RandomDraw draw, DrawnCluster cluster, long turn) {
  /// The election timeout above which simulated rates no longer decrease. Long gaps between
  /// requests would hide outages.
  private static final long MAX_SCALED_ELECTION = ClusterProfile.SECOND / 2;

  /// The election timeout above which the rates of real runs decrease, down to a minimum.
  private static final long MAX_FULL_RATE_ELECTION = 2 * ClusterProfile.SECOND;

  private static final int MIN_REAL_RATE = 25;

  /// The limit on the planned operations of a simulated run, multiplied by its nodes.
  private static final int MAX_WORK = 2_500;

  /// The equivalent of [#MAX_WORK] for nodes in a child process, where each step costs a round
  /// trip.
  private static final int MAX_CHILD_WORK = 1_000;

  /// The limit on the planned operations of simulated binaries. Most runs end earlier.
  private static final int MAX_BINARY_OPERATIONS = 1_500;

  // The load of a run with constant reads.
  private static final double READS_PER_ELECTION = 200;
  private static final int MAX_READ_RATE = 100;

  private static final double SPARSE_REQUESTS_PER_ELECTION = 1.5;

  private static final Choice READS = new Choice("register:reads=85", true);
  private static final Choice REGISTER = new Choice("register");
  private static final Choice MANY_KEYS = new Choice("register:keys=50,skew=0");
  private static final Choice CAS = new Choice("cas-register");
  private static final Choice APPEND = new Choice("append");
  private static final List<Choice> ALL_WORKLOADS =
      List.of(
          APPEND,
          APPEND,
          APPEND,
          REGISTER,
          READS,
          CAS,
          new Choice("list-append"),
          new Choice("log"),
          new Choice("kv"));

  private record Choice(String workload, boolean isMostlyReads) {
    Choice(String workload) {
      this(workload, false);
    }
  }

  Experiment.Load load(Duration time, Duration timeout, Client.Routing routing) {
    boolean isRealTime = !cluster.hasVirtualTime();
    Choice choice = workload(isRealTime);
    int clients =
        (int)
            (isRealTime || cluster.profile() == ClusterProfile.BINARIES
                ? draw.any(10, 20)
                : draw.any(2, 5, 10, 20));
    double rate =
        switch (cluster.profile()) {
          case LIBRARY, SERVERS, BINARIES -> simulatedRate(choice, time);
          // The processors are the limit, and are better spent on elections than on requests.
          case FAST -> draw.any(25, 25, 50, 100);
          case SLOW -> slowRate();
        };
    Optional<ClusterFile> file = cluster.plan().running();
    return new Experiment.Load(
        choice.workload(),
        Math.min(clients, file.map(ClusterFile::maxClients).orElse(clients)),
        file.map(limits -> Math.min(rate, limits.maxRate())).orElse(rate),
        time,
        timeout,
        routing);
  }

  /// Returns a run in which each node nearly always has a read in progress, if links are slow.
  static Experiment withConstantReads(Experiment run) {
    Experiment.Load load = run.load();
    Duration timeout = Collections.min(List.of(load.timeout(), run.cluster().electionTimeout()));
    double rate =
        Math.min(
            MAX_READ_RATE,
            Math.ceil(
                READS_PER_ELECTION
                    * ClusterProfile.SECOND
                    / run.cluster().electionTimeout().toNanos()));
    return run.toBuilder()
        .workload(READS.workload())
        .clients(20)
        .rate(rate)
        .timeout(timeout)
        .routing(Client.Routing.OWN_NODE)
        .build();
  }

  /// Returns a run whose requests are too infrequent to substitute for heartbeats.
  static Experiment withSparseRequests(Experiment run) {
    double rate =
        SPARSE_REQUESTS_PER_ELECTION
            * ClusterProfile.SECOND
            / run.cluster().electionTimeout().toNanos();
    return run.toBuilder().workload(REGISTER.workload()).rate(rate).build();
  }

  /// Draws the operations per second for a real cluster with a long election timeout. The longer it
  /// is, the more of a run is spent waiting, and a lighter load lets more runs share the
  /// processors.
  private double slowRate() {
    double scale = Math.min(1, (double) MAX_FULL_RATE_ELECTION / draw.nanos(1));
    return Math.max(MIN_REAL_RATE, Math.ceil(scale * draw.any(50, 100, 300)));
  }

  private Choice workload(boolean isRealTime) {
    SystemUnderTest system = cluster.system();
    List<String> own = SupportedWorkloads.of(cluster.plan()).own();
    boolean ownsAll =
        ALL_WORKLOADS.stream()
            .allMatch(each -> each.isMostlyReads() || own.contains(each.workload()));
    if (!own.isEmpty() && !ownsAll && isRealTime) {
      return inTurn(own);
    }
    if (!own.isEmpty()
        && !ownsAll
        && (!cluster.plan().operations().hasKeyValue()
            || draw.chance(cluster.profile() == ClusterProfile.BINARIES ? 50 : 75))) {
      return new Choice(draw.anyOf(own));
    }
    // Without events, a write that one node lacks shows only until its key is written again.
    if (cluster.profile().simulatesServers()
        && draw.chance(cluster.profile() == ClusterProfile.SERVERS ? 50 : 25)) {
      return MANY_KEYS;
    }
    if (system.defaultWorkload().equals(REGISTER.workload())) {
      // The system may not support compare-and-set.
      return draw.anyOf(List.of(REGISTER, READS));
    }
    // With only get, put and cas, other workloads read and rewrite an ever-growing value.
    if (cluster.hasKeyValueClients()
        || cluster.profile() == ClusterProfile.BINARIES
        || (isRealTime && !ownsAll && draw.chance(60))) {
      return draw.anyOf(List.of(REGISTER, REGISTER, READS, CAS, CAS));
    }
    return isRealTime && draw.chance(40) ? READS : draw.anyOf(ALL_WORKLOADS);
  }

  /// Returns the workload whose turn it is. Real runs are so few that independent draws would often
  /// leave a whole interface of the system untested.
  private Choice inTurn(List<String> own) {
    List<Choice> choices = new ArrayList<>(own.stream().map(Choice::new).toList());
    if (cluster.plan().operations().hasKeyValue()) {
      choices.add(draw.anyOf(List.of(REGISTER, READS)));
      if (!cluster.system().defaultWorkload().equals(REGISTER.workload())) {
        choices.add(CAS);
      }
    }
    return choices.get(Math.floorMod(turn, choices.size()));
  }

  /// Draws the operations per second. The rate is relative to the election timeout, and is limited
  /// in long runs of large clusters, which would otherwise take most of a hunt's time.
  private double simulatedRate(Choice choice, Duration time) {
    double election = (double) Math.min(draw.nanos(1), MAX_SCALED_ELECTION) / ClusterProfile.SECOND;
    // Recovery is detected by successful writes, so a mostly read-only load needs a higher rate.
    double drawn = (choice.isMostlyReads() ? 20 : draw.any(4, 10, 20)) / election;
    double min = (choice.isMostlyReads() ? 10 : 4) / election;
    if (cluster.profile() == ClusterProfile.BINARIES) {
      // Up to this load, most of their time goes to heartbeats and starts.
      return Math.ceil(
          Math.clamp(MAX_BINARY_OPERATIONS / (time.toMillis() / 1000.0), 3 / election, drawn));
    }
    if (cluster.profile() == ClusterProfile.SERVERS) {
      // A request costs a whole server as much as many timers.
      return Math.ceil(draw.chance(10) ? drawn : (choice.isMostlyReads() ? 5 : 3) / election);
    }
    double work = cluster.hasKeyValueClients() ? MAX_CHILD_WORK : MAX_WORK;
    return Math.ceil(Math.clamp(work / cluster.nodes() / (time.toMillis() / 1000.0), min, drawn));
  }
}
