package dev.labrys.harness.engine.spec;

import dev.labrys.checker.run.review.Check;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.harness.systemfile.settings.TestSetting;
import dev.labrys.harness.systemfile.settings.TestSettings;
import dev.labrys.history.Seed;
import dev.labrys.history.record.Guarantee;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.workload.Generator;
import dev.labrys.workload.Pace;
import dev.labrys.workload.Preload;
import dev.labrys.workload.WorkloadPlan;
import dev.labrys.workload.Workloads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// The configuration of a run. Simulated runs of equal experiments produce identical histories.
///
/// @param name the display name
/// @param seed the seed for all random choices
/// @param cluster the cluster under test
/// @param load the workload and client options
/// @param nemesis the faults
/// @param huntContext what it inherits from a hunt
/// @param isShrunk whether everything that one violation does not need has been removed
public record Experiment(
    String name,
    long seed,
    ClusterPlan cluster,
    Load load,
    NemesisPlan nemesis,
    HuntContext huntContext,
    boolean isShrunk) {
  private static final long MAX_QUIET = TimeUnit.MINUTES.toNanos(1);

  public Experiment {
    InvalidInputException.require(!name.isBlank(), "the run name must not be blank");
    InvalidInputException.require(
        (load.valueSize() == 0 && load.preload() == 0)
            || !cluster.deployment().has(Guarantee.VIRTUAL_TIME),
        "'value-size' and 'preload' need real nodes: use --deploy processes or containers");
  }

  /// Creates an experiment that is not part of a hunt.
  public Experiment(String name, long seed, ClusterPlan cluster, Load load, NemesisPlan nemesis) {
    this(name, seed, cluster, load, nemesis, HuntContext.NONE, false);
  }

  /// Returns a builder of experiments on `cluster`.
  public static ExperimentBuilder builder(ClusterPlan cluster) {
    return new ExperimentBuilder(cluster);
  }

  /// Returns a builder that is initialized from this experiment.
  public ExperimentBuilder toBuilder() {
    return builder(cluster)
        .name(name)
        .seed(seed)
        .load(load)
        .nemesis(nemesis)
        .huntContext(huntContext)
        .shrunk(isShrunk);
  }

  /// The value of each [TestSetting], except the recovery bound, which belongs to the faults.
  public record Load(TestSettings settings) {
    /// A generous estimate of the size of a request without padding, in any protocol.
    public static final int REQUEST_BYTES = 1 << 10;

    public Load {
      settings = settings.without(TestSetting.RECOVERY).withDefaults();
    }

    /// Creates a load whose other settings have their defaults.
    public Load(
        String workload,
        int clients,
        double rate,
        Duration time,
        Duration timeout,
        Client.Routing routing) {
      this(
          TestSettings.NONE
              .with(TestSetting.WORKLOAD, workload)
              .with(TestSetting.CLIENTS, clients)
              .with(TestSetting.RATE, rate)
              .with(TestSetting.TIME, time)
              .with(TestSetting.CLIENT_TIMEOUT, timeout)
              .with(TestSetting.ROUTE, routing));
    }

    /// Returns a copy with another value of one setting.
    public <T> Load with(TestSetting<T> setting, T value) {
      return new Load(settings.with(setting, value));
    }

    public String workload() {
      return settings.get(TestSetting.WORKLOAD);
    }

    public int clients() {
      return settings.get(TestSetting.CLIENTS);
    }

    public double rate() {
      return settings.get(TestSetting.RATE);
    }

    public Duration time() {
      return settings.get(TestSetting.TIME);
    }

    public Duration timeout() {
      return settings.get(TestSetting.CLIENT_TIMEOUT);
    }

    public Client.Routing routing() {
      return settings.get(TestSetting.ROUTE);
    }

    /// Returns the bytes to which values are padded; 0 if they are not.
    public int valueSize() {
      return Math.toIntExact(settings.find(TestSetting.VALUE_SIZE).orElse(0L));
    }

    /// Returns the bytes to write before the load.
    public long preload() {
      return settings.find(TestSetting.PRELOAD).orElse(0L);
    }

    /// Estimates the bytes per second of the requests; 0 if their rate has no limit.
    public long bytesPerSecond() {
      return Math.round(rate() * (valueSize() + REQUEST_BYTES));
    }
  }

  /// What a run requires besides its plan.
  public enum Demand {
    /// Each kind of fault in the plan must be injected, because the user has asked for it.
    EVERY_FAULT,
    /// A minority must be unavailable for a recovery bound. A plan of random faults begins with
    /// such a step, if the run is long enough.
    MINORITY_LOSS,
    /// The system is held to the promise `idle-periods`, whether or not it makes it.
    IDLE_PERIODS,
    /// The only fault is a gray failure, during which the outage and the latency are measured.
    SURVIVAL_FIGURES
  }

  /// The faults of a run.
  ///
  /// @param recovery the time within which a healthy majority must make progress
  /// @param maxOutage the user's own limit on any outage, even outside the rule of liveness
  public record NemesisPlan(
      Plan plan, Duration recovery, List<Demand> demands, Optional<Duration> maxOutage) {
    public NemesisPlan(Plan plan, Duration recovery, List<Demand> demands) {
      this(plan, recovery, demands, Optional.empty());
    }

    public NemesisPlan(Plan plan, Duration recovery, Demand... demands) {
      this(plan, recovery, List.of(demands));
    }

    public NemesisPlan {
      InvalidInputException.require(recovery.isPositive(), "the recovery time must be positive");
      demands = List.copyOf(demands);
    }

    /// Returns a copy with another plan, without the demands that concern the current plan.
    NemesisPlan with(Plan other) {
      return new NemesisPlan(
          other,
          recovery,
          demands.stream().filter(Demand.IDLE_PERIODS::equals).toList(),
          maxOutage);
    }

    /// Returns whether there are any faults.
    public boolean isAny() {
      return !plan.equals(Plan.NONE);
    }
  }

  /// Returns the time at which all faults are healed, which leaves time to recover under load.
  public long quietNanos() {
    return quietNanos(load.time().toNanos());
  }

  private long quietNanos(long total) {
    long recovery = nemesis.recovery().toNanos();
    long quiet = Math.max(Math.min(total / 5, MAX_QUIET), recovery + recovery / 5);
    return total - Math.min(quiet, total / 2);
  }

  /// Returns the time at which the plan ends if nothing delays it.
  public long planNanos() {
    return nemesis.plan().lengthNanos(new Seed(seed));
  }

  /// Returns the shortest time, in whole seconds, that fits the plan and the recovery from it.
  public Duration timeForPlan() {
    long planNanos = planNanos();
    Duration time = Duration.ofSeconds(TimeUnit.NANOSECONDS.toSeconds(planNanos));
    while (quietNanos(time.toNanos()) <= planNanos) {
      time = time.plusSeconds(1);
    }
    return time;
  }

  /// Returns the workload, as the cluster runs it.
  ///
  /// @throws InvalidInputException if there is no such workload, or the cluster can't run it
  public WorkloadPlan workload() {
    WorkloadPlan workload = withPreload(SupportedWorkloads.of(cluster)::require);
    return cluster.running().isPresent() ? workload.confined() : workload;
  }

  /// Returns whether the workload comes with Labrys, so that its check needs neither the system nor
  /// any code of the user.
  public boolean hasBuiltInWorkload() {
    return Workloads.BUILT_IN.names().contains(Workloads.nameIn(load.workload()));
  }

  /// Returns the check of each model of the workload.
  public Map<String, Check> checks() {
    return (hasBuiltInWorkload() ? withPreload(Workloads.BUILT_IN::named) : workload()).checks();
  }

  private WorkloadPlan withPreload(Function<String, WorkloadPlan> byName) {
    WorkloadPlan workload = byName.apply(load.workload());
    try {
      return load.preload() == 0 ? workload : workload.checking(byName.apply(Preload.WORKLOAD));
    } catch (InvalidInputException e) {
      throw InvalidInputException.in("'preload' writes to registers", e);
    }
  }

  /// Limits `work` to the configured rate. A healthy real server answers so quickly that requests
  /// would rarely overlap, and its races would stay hidden, unless they come in bursts.
  public Generator paced(Generator work) {
    if (load.rate() == 0) {
      return work;
    }
    boolean isSimulated = cluster.deployment() == Deployment.SIMULATION;
    return work.paced(isSimulated ? Pace.poisson(load.rate()) : Pace.bursts(load.rate()));
  }
}
