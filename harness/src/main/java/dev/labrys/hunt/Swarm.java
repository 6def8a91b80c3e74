package dev.labrys.hunt;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.SystemUnderTest;
import dev.labrys.cluster.Tolerance;
import dev.labrys.cluster.VariedSetting;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.running.ClusterFile;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.spec.Experiment.ClusterPlan;
import dev.labrys.experiment.spec.Faults;
import dev.labrys.history.Seed;
import dev.labrys.nemesis.Plan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/// Generates random runs of one system, each with its own cluster size, settings, load and faults.
///
/// Each run enables only a subset of the features, which finds more bugs than enabling all of them
/// (Groce et al., Swarm Testing, 2012). Times are multiples of the election timeout.
///
/// On a running cluster, the nodes and settings are fixed, and the limits of its file apply.
///
/// @param cluster the system, its deployment, and the settings common to all runs
/// @param nodes the number of nodes; empty to draw it
/// @param capabilities the capabilities of that cluster
public record Swarm(ClusterPlan cluster, OptionalInt nodes, Capabilities capabilities) {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  // Limits for real clusters, whose election timeouts differ by a factor of 100.
  private static final long MIN_RECOVERY = 5 * SECOND;
  private static final long MAX_RECOVERY = 40 * SECOND;
  private static final long MAX_TIMEOUT = 10 * SECOND;

  /// Clients that give up sooner can queue more requests than a slow system serves, which would
  /// look like an outage.
  private static final long MIN_TIMEOUT = SECOND / 2;

  /// The maximum duration of the fault phase on a real cluster.
  private static final long MAX_FAULT_TIME = 40 * SECOND;

  /// The percentage of runs on a real cluster that damage a file, if the system tolerates that.
  private static final int DAMAGE_PERCENT = 15;

  /// The percentage of runs on a real cluster that mainly change its membership.
  private static final int MEMBERSHIP_PERCENT = 20;

  /// The percentage of runs that end with a permanent fault, if partial partitions are tolerated.
  private static final int PERMANENT_PERCENT = 50;

  private static final int REAL_PERMANENT_PERCENT = 75;

  /// The percentage of the other runs on a real cluster whose leader is killed and stays down.
  /// Restarting it could hide that the others can't elect a leader by themselves.
  private static final int LOST_LEADER_PERCENT = 35;

  /// The length of a classic scenario, in election timeouts.
  private static final double CLASSIC_ELECTIONS = 12;

  /// The percentage of runs in which the clients are disconnected after a fault.
  private static final int IDLE_PERCENT = 8;

  /// The election timeout above which simulated rates no longer decrease. Long gaps between
  /// requests would hide outages.
  private static final long MAX_SCALED_ELECTION = SECOND / 2;

  /// The limit on the planned operations of a simulated run, multiplied by its nodes.
  private static final int MAX_WORK = 2_500;

  /// The same limit for a child process, where each step costs a round trip.
  private static final int MAX_CHILD_WORK = 1_000;

  private static final int MAX_PHASES = 2;
  private static final int MAX_ATTEMPTS = 100;

  /// The recovery bound and its minimum for slow systems, in election timeouts.
  private static final double RECOVERY_ELECTIONS = 10;

  private static final double MIN_RECOVERY_ELECTIONS = 4;

  /// Checks that runs can be drawn.
  ///
  /// @throws InvalidInputException if the system tolerates none of the possible faults
  public void check() {
    try {
      Experiment _ = draw(0);
    } catch (InvalidInputException e) {
      ClusterFile file = cluster.running().orElseThrow(() -> e);
      throw new InvalidInputException(
          "a hunt needs faults, but none is possible in %s: see 'labrys cluster check %s'"
              .formatted(file.name(), file.file()),
          e);
    }
  }

  /// Returns a run of a hunt. On a real cluster, the first ones are the classic scenarios.
  ///
  /// @param number its position in the hunt, from 1
  public Experiment draw(long seed, long number) {
    RealPlan.Classic[] scenarios = RealPlan.Classic.values();
    if (cluster.deployment() == Deployment.SIMULATION || number > scenarios.length) {
      return draw(seed);
    }
    RealPlan.Classic scenario = scenarios[(int) number - 1];
    Seed root = new Seed(seed);
    List<Integer> sizes = cluster.tested().clusterSizes();
    int size = nodes.orElse(scenario == RealPlan.Classic.LEADER_IN_MINORITY ? 5 : 3);
    boolean isAllowed = size >= 3 && (nodes.isPresent() || sizes.isEmpty() || sizes.contains(size));
    ClusterPlan drawn =
        new Swarm(cluster, OptionalInt.of(size), capabilities)
            .cluster(new Draw(root.stream("cluster"), 0));
    Draw draw = new Draw(root.stream("run"), drawn.electionTimeout().toNanos());
    Timing timing = Timing.ofRealCluster(draw);
    double elections = Math.min(CLASSIC_ELECTIONS, (double) MAX_FAULT_TIME / draw.nanos(1));
    return realPlan(draw, drawn, capabilities)
        .classic(scenario, elections)
        .filter(_ -> isAllowed)
        .map(plan ->
            experiment(
                seed,
                drawn,
                plan,
                timing,
                load(
                    draw,
                    drawn.nodes(),
                    timing.total(plan),
                    timing,
                    Optional.of(Client.Routing.OWN_NODE))))
        .orElseGet(() -> draw(seed));
  }

  /// Returns the random run with the given seed.
  public Experiment draw(long seed) {
    Seed root = new Seed(seed);
    ClusterPlan drawn = cluster(new Draw(root.stream("cluster"), 0));
    Draw draw = new Draw(root.stream("run"), drawn.electionTimeout().toNanos());
    boolean isReal = cluster.deployment() != Deployment.SIMULATION;
    Timing timing =
        isReal ? Timing.ofRealCluster(draw) : Timing.ofSimulation(draw, hasKeyValueClients());
    Set<Tolerance> tolerances = drawn.tolerances();
    boolean isIdle =
        tolerances.contains(Tolerance.IDLE_PERIODS)
            && capabilities.has(Capability.CUT_CLIENTS)
            && !sparesMajority()
            && new Draw(root.stream("idle"), 0).chance(IDLE_PERCENT);
    Capabilities allowed = capabilities(tolerances);
    boolean canLoseNode = isReal && !isIdle && drawn.nodes() > 2;
    boolean changesMembers =
        canLoseNode && allowed.has(Capability.CHANGE_MEMBERS) && draw.chance(MEMBERSHIP_PERCENT);
    boolean allowsPermanentFault =
        !isIdle
            && !changesMembers
            && tolerances.contains(Tolerance.PARTIAL_PARTITIONS)
            && draw.chance(isReal ? REAL_PERMANENT_PERCENT : PERMANENT_PERCENT);
    boolean losesLeader =
        canLoseNode && !changesMembers && !allowsPermanentFault && draw.chance(LOST_LEADER_PERCENT);
    if (isIdle) {
      timing = timing.idle(draw);
    } else if (allowsPermanentFault || losesLeader) {
      timing = timing.withFailedNodes((drawn.nodes() - 1) / 2);
    }
    RealPlan real =
        realPlan(
            draw,
            drawn,
            isReal
                ? allowed.without(Capability.CHANGE_MEMBERS, "it has runs of its own")
                : allowed);
    Plan plan;
    if (isIdle) {
      plan = real.faults().idle(timing.elections);
    } else if (changesMembers) {
      plan =
          real.membershipChanges(timing.phases * timing.elections, drawn.program().rejoinsEmpty());
    } else if (isReal) {
      boolean damagesFile =
          canLoseNode
              && tolerances.contains(Tolerance.DAMAGED_FILES)
              && draw.chance(DAMAGE_PERCENT);
      plan = real.phases(timing.phases, timing.elections, allowsPermanentFault, damagesFile);
      plan = losesLeader && !damagesFile ? real.losingLeader(plan) : plan;
    } else {
      Draw admin = new Draw(root.stream("admin"), draw.electionNanos());
      plan = real.faults().withFailover(timing.elections, allowsPermanentFault, admin);
    }
    // The node that a client is pinned to must not fail permanently.
    Optional<Client.Routing> routing =
        Optional.of(Client.Routing.LEADER).filter(_ -> allowsPermanentFault || losesLeader);
    return experiment(
        seed, drawn, plan, timing, load(draw, drawn.nodes(), timing.total(plan), timing, routing));
  }

  private RealPlan realPlan(Draw draw, ClusterPlan drawn, Capabilities allowed) {
    SystemUnderTest system = cluster.tested();
    return new RealPlan(
        draw,
        new RandomPlan(draw, drawn.nodes(), allowed, system, sparesMajority()),
        system.reportsStatus());
  }

  private static Experiment experiment(
      long seed, ClusterPlan cluster, Plan plan, Timing timing, Experiment.Load load) {
    return Experiment.builder(cluster)
        .name("hunt")
        .seed(seed)
        .load(load)
        .nemesis(
            new Experiment.NemesisPlan(new Faults.Planned(plan), Duration.ofNanos(timing.recovery)))
        .build();
  }

  /// Describes the faults and conditions that are not generated for this system.
  public List<String> exclusions() {
    SystemUnderTest system = cluster.tested();
    List<String> exclusions = new ArrayList<>(system.exclusions().stream().toList());
    if (sparesMajority()) {
      exclusions.add("no fault affects a majority, because 'allow-majority-loss' is not set");
    }
    if (!system.reportsStatus()) {
      exclusions.add(
          "no fault waits for an election, because %s does not declare 'status: true'"
              .formatted(system.name()));
    }
    if (capabilities.has(Capability.CHANGE_MEMBERS)
        && LongStream.range(0, MAX_ATTEMPTS)
            .mapToObj(seed -> cluster(new Draw(new Seed(seed).stream("cluster"), 0)))
            .noneMatch(drawn -> drawn.tolerances().contains(Tolerance.MEMBERSHIP_CHANGES))) {
      exclusions.add(
          "no node is removed, because %s does not declare that it tolerates '%s' with these settings"
              .formatted(system.name(), Tolerance.MEMBERSHIP_CHANGES));
    }
    return exclusions;
  }

  /// The timing parameters of a run.
  ///
  /// @param timeout the client timeout, in nanoseconds
  /// @param recovery the recovery bound in nanoseconds, including the time that clients may spend
  ///   waiting for lost responses
  /// @param elections the length of each phase of the plan, in election timeouts
  /// @param phases the number of phases
  private record Timing(long timeout, long recovery, double elections, int phases) {
    /// @param isShort whether to prefer short runs, because each event is expensive
    static Timing ofSimulation(Draw draw, boolean isShort) {
      long timeout = draw.nanos(draw.any(2, 5, 10));
      double elections = isShort ? draw.any(6, 6, 10, 15) : draw.any(8, 15, 25);
      return new Timing(timeout, draw.nanos(RECOVERY_ELECTIONS) + timeout, elections, 1);
    }

    /// Real clusters are slow to start and to recover, so their runs have several phases. Times are
    /// capped for systems with long election timeouts.
    static Timing ofRealCluster(Draw draw) {
      long timeout = Math.clamp(draw.nanos(draw.any(0.3, 0.5, 1, 5)), MIN_TIMEOUT, MAX_TIMEOUT);
      long recovery =
          Math.max(
              draw.nanos(MIN_RECOVERY_ELECTIONS),
              Math.clamp(draw.nanos(RECOVERY_ELECTIONS), MIN_RECOVERY, MAX_RECOVERY));
      double elections = Math.min(draw.any(8, 15, 25), (double) MAX_FAULT_TIME / draw.nanos(1));
      int phases = Math.clamp(MAX_FAULT_TIME / draw.nanos(elections), 1, MAX_PHASES);
      return new Timing(timeout, recovery + timeout, elections, phases);
    }

    /// Extends the recovery bound for `nodes` permanently failed nodes, on each of which a client
    /// may time out in turn.
    Timing withFailedNodes(int nodes) {
      return new Timing(timeout, recovery + nodes * timeout, elections, phases);
    }

    /// Returns the timing for a cluster that stays idle for longer than the recovery bound.
    Timing idle(Draw draw) {
      return new Timing(
          timeout, recovery, RandomPlan.BEFORE_IDLE + 1.3 * recovery / draw.nanos(1), 1);
    }

    /// Returns the length of a run with `plan` and then time to recover.
    Duration total(Plan plan) {
      long faults = plan.ending().atNanos();
      return Duration.ofNanos(faults + Math.max(recovery * 13 / 10, faults * 3 / 10 + SECOND));
    }
  }

  private Capabilities capabilities(Set<Tolerance> tolerances) {
    return tolerances.contains(Tolerance.MEMBERSHIP_CHANGES)
        ? capabilities
        : capabilities.without(Capability.CHANGE_MEMBERS, "the system does not tolerate it");
  }

  private boolean sparesMajority() {
    return cluster.running().filter(file -> !file.allowMajorityLoss()).isPresent();
  }

  private int size(Draw draw) {
    List<Integer> sizes = cluster.tested().clusterSizes();
    if (!sizes.isEmpty()) {
      return sizes.get(draw.random().nextInt(sizes.size()));
    }
    return cluster.deployment() == Deployment.SIMULATION
        ? (int) draw.any(3, 3, 3, 5, 5, 5, 4, 4, 2, 7, 1)
        : (int) draw.any(3, 3, 3, 3, 4, 5);
  }

  private ClusterPlan cluster(Draw draw) {
    if (cluster.running().isPresent()) {
      return cluster;
    }
    int size = nodes.orElseGet(() -> size(draw));
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      ClusterPlan drawn = cluster.with(size, settings(draw));
      try {
        drawn.electionTimeout();
        return drawn;
      } catch (InvalidInputException _) {
        // The settings conflict, so draw again.
      }
    }
    return cluster.with(size, cluster.settings());
  }

  /// Returns the user's settings, preceded by random values of the other settings that may vary.
  private List<String> settings(Draw draw) {
    List<String> settings = new ArrayList<>();
    for (VariedSetting varied : cluster.tested().variedSettings(cluster.systemSettings())) {
      String value = draw.any(varied.values().toArray(String[]::new));
      if (cluster.settings().stream().noneMatch(varied::isSetBy)) {
        settings.add(varied.name() + "=" + value);
      }
    }
    settings.addAll(cluster.settings());
    return settings;
  }

  /// @param routing empty to draw it
  private Experiment.Load load(
      Draw draw, int size, Duration time, Timing timing, Optional<Client.Routing> routing) {
    boolean isReal = cluster.deployment() != Deployment.SIMULATION;
    String workload = workload(draw, isReal);
    double simulatedRate = simulatedRate(draw, workload, size, time);
    int clients = (int) (isReal ? draw.any(10, 20) : draw.any(2, 5, 10, 20));
    double rate = isReal ? RealPlan.rate(draw) : simulatedRate;
    return new Experiment.Load(
        workload,
        cluster.running().map(file -> Math.min(clients, file.maxClients())).orElse(clients),
        cluster.running().map(file -> Math.min(rate, file.maxRate())).orElse(rate),
        time,
        Duration.ofNanos(timing.timeout),
        routing.orElseGet(() -> draw.chance(75) ? Client.Routing.OWN_NODE : Client.Routing.LEADER));
  }

  /// Draws the operations per second. The rate is relative to the election timeout, and is limited
  /// in long runs of large clusters, which would otherwise take most of a hunt's time.
  private double simulatedRate(Draw draw, String workload, int size, Duration time) {
    double election = (double) Math.min(draw.nanos(1), MAX_SCALED_ELECTION) / SECOND;
    // Recovery is detected by successful writes, so a mostly read-only load needs a higher rate.
    boolean isMostlyReads = workload.endsWith("reads=85");
    double drawn = (isMostlyReads ? 20 : draw.any(4, 10, 20)) / election;
    double min = (isMostlyReads ? 10 : 4) / election;
    double work = hasKeyValueClients() ? MAX_CHILD_WORK : MAX_WORK;
    return Math.ceil(Math.clamp(work / size / (time.toMillis() / 1000.0), min, drawn));
  }

  private String workload(Draw draw, boolean isReal) {
    SystemUnderTest tested = cluster.tested();
    if (!tested.workloads().isEmpty()) {
      return draw.any(tested.workloads().toArray(String[]::new));
    }
    if (tested.defaultWorkload().equals("register")) {
      // The system may not support compare-and-set.
      return draw.any("register", "register:reads=85");
    }
    // With only get, put and cas, other workloads read and rewrite an ever-growing value.
    if (hasKeyValueClients() || (isReal && !tested.hasNativeWorkloads() && draw.chance(60))) {
      return draw.any("register", "register", "register:reads=85", "cas-register", "cas-register");
    }
    return isReal && draw.chance(40)
        ? "register:reads=85"
        : draw.any(
            "append",
            "append",
            "append",
            "register",
            "register:reads=85",
            "cas-register",
            "list-append",
            "log",
            "kv");
  }

  /// Returns whether the system is simulated and its clients send only `get`, `put` and `cas`, as
  /// for adapters in a child process.
  private boolean hasKeyValueClients() {
    return cluster
        .simulated()
        .filter(system -> system.client((_, _, _) -> {}).isEmpty())
        .isPresent();
  }
}
