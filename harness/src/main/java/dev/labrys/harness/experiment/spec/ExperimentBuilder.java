package dev.labrys.harness.experiment.spec;

import dev.labrys.cluster.Client;
import dev.labrys.cluster.ClientFactory;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.Tuning;
import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.harness.experiment.spec.Experiment.Load;
import dev.labrys.harness.experiment.spec.Experiment.NemesisPlan;
import dev.labrys.history.Seed;
import dev.labrys.nemesis.Plan;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Builds an [Experiment] and defines its defaults.
///
/// By default, an experiment has a random seed, runs the default workload of its system, is named
/// after that workload, and injects no faults. For a running cluster, the limits in the cluster
/// file are the default rate and number of clients, and cannot be exceeded.
public final class ExperimentBuilder {
  public static final int DEFAULT_CLIENTS = 20;
  public static final int DEFAULT_RATE = 1_000;
  public static final int SIMULATED_SERVER_RATE = 30;
  public static final int DEFAULT_TIME_SECONDS = 30;
  public static final int DEFAULT_TIMEOUT_SECONDS = 2;

  private static final int LIGHT_CLIENTS = 10;
  private static final int LIGHT_RATE = 300;
  private static final Duration LIGHT_TIMEOUT = Duration.ofSeconds(1);

  private ClusterPlan cluster;
  private @Nullable String name;
  private @Nullable Long seed;
  private @Nullable String workload;
  private @Nullable Integer clients;
  private @Nullable Double rate;
  private Duration time = Duration.ofSeconds(DEFAULT_TIME_SECONDS);
  private @Nullable Duration timeout;
  private Tuning tuning = Tuning.NONE;
  private Client.@Nullable Routing routing;
  private @Nullable NemesisPlan nemesis;
  private HuntContext huntContext = HuntContext.NONE;
  private boolean isShrunk;

  ExperimentBuilder(ClusterPlan cluster) {
    this.cluster = cluster;
  }

  public ExperimentBuilder name(String name) {
    this.name = name;
    return this;
  }

  public ExperimentBuilder seed(long seed) {
    this.seed = seed;
    return this;
  }

  public ExperimentBuilder cluster(ClusterPlan cluster) {
    this.cluster = cluster;
    return this;
  }

  /// Sets the workload by name, optionally with options, as in `register:keys=5`.
  public ExperimentBuilder workload(String workload) {
    this.workload = workload;
    return this;
  }

  public ExperimentBuilder clients(int clients) {
    this.clients = clients;
    return this;
  }

  /// Sets the total number of operations per second; 0 means unlimited.
  public ExperimentBuilder rate(double rate) {
    this.rate = rate;
    return this;
  }

  public ExperimentBuilder time(Duration time) {
    this.time = time;
    return this;
  }

  public ExperimentBuilder timeout(Duration timeout) {
    this.timeout = timeout;
    return this;
  }

  public ExperimentBuilder routing(Client.Routing routing) {
    this.routing = routing;
    return this;
  }

  /// Sets the workload and all client options.
  public ExperimentBuilder load(Load load) {
    this.workload = load.workload();
    return clients(load.clients())
        .rate(load.rate())
        .time(load.time())
        .timeout(load.timeout())
        .routing(load.routing());
  }

  /// Sets the values that are present in `chosen`. Its recovery bound applies only to faults that
  /// are set after this call.
  public ExperimentBuilder tuned(Tuning chosen) {
    tuning = chosen;
    chosen.clientTimeout().ifPresent(this::timeout);
    chosen.rate().ifPresent(this::rate);
    chosen.clients().ifPresent(this::clients);
    return this;
  }

  /// Reduces the load to a level that slow systems and shared machines can sustain.
  public ExperimentBuilder lightLoad() {
    return clients(Math.min(clientsOrDefault(), LIGHT_CLIENTS))
        .rate(Math.min(rateOrDefault(), LIGHT_RATE))
        .timeout(LIGHT_TIMEOUT)
        .tuned(tuning.or(cluster.tuning()));
  }

  public ExperimentBuilder nemesis(NemesisPlan nemesis) {
    this.nemesis = nemesis;
    return this;
  }

  public ExperimentBuilder shrunk(boolean isShrunk) {
    this.isShrunk = isShrunk;
    return this;
  }

  public ExperimentBuilder huntContext(HuntContext huntContext) {
    this.huntContext = huntContext;
    return this;
  }

  /// Sets the plan, and keeps the recovery time.
  public ExperimentBuilder plan(Plan plan) {
    return nemesis(nemesis == null ? withDefaultRecovery(plan) : nemesis.with(plan));
  }

  /// Sets random faults in the syntax of `--faults`, with the cluster's default recovery time.
  public ExperimentBuilder faults(String kinds) {
    return nemesis(
        new NemesisPlan(
            Plan.select(kinds, cluster.electionTimeout()),
            cluster.recovery(tuning),
            Experiment.Demand.EVERY_FAULT));
  }

  /// Returns the experiment.
  ///
  /// @throws InvalidInputException if a value is out of range
  public Experiment build() {
    String selectedWorkload = workload == null ? cluster.defaultWorkload() : workload;
    cluster.running().ifPresent(this::checkLimits);
    return new Experiment(
        name == null ? selectedWorkload : name,
        seed == null ? Seed.random().number() : seed,
        cluster,
        new Load(
            selectedWorkload,
            clientsOrDefault(),
            rateOrDefault(),
            time,
            timeout == null
                ? cluster
                    .tuning()
                    .clientTimeout()
                    .orElse(Duration.ofSeconds(DEFAULT_TIMEOUT_SECONDS))
                : timeout,
            routing == null ? defaultRouting() : routing),
        nemesis == null ? withDefaultRecovery(Plan.NONE) : nemesis,
        huntContext,
        isShrunk);
  }

  /// Returns the request rate. The default is computed only if it is needed, because that loads the
  /// system, which a saved run must not do before it is trusted.
  private double rateOrDefault() {
    if (rate != null) {
      return rate;
    }
    boolean simulatesServers = cluster.tested().simulatesServers(cluster.deployment());
    return cluster
        .running()
        .map(ClusterFile::maxRate)
        .or(() -> cluster.tuning().rate().map(Long::intValue))
        .orElse(simulatesServers ? SIMULATED_SERVER_RATE : DEFAULT_RATE);
  }

  private Client.Routing defaultRouting() {
    return cluster
        .systemSettings()
        .extensions()
        .client()
        .map(ClientFactory::routing)
        .orElse(
            cluster.tested().clientsFindLeader() ? Client.Routing.LEADER : Client.Routing.OWN_NODE);
  }

  private NemesisPlan withDefaultRecovery(Plan plan) {
    return new NemesisPlan(plan, cluster.recovery(tuning));
  }

  private int clientsOrDefault() {
    return clients == null
        ? cluster
            .running()
            .map(ClusterFile::maxClients)
            .or(cluster.tuning()::clients)
            .orElse(DEFAULT_CLIENTS)
        : clients;
  }

  private void checkLimits(ClusterFile file) {
    String message = "%s: the cluster file allows at most %d; raise '%s' to allow more";
    if (rateOrDefault() == 0 || rateOrDefault() > file.maxRate()) {
      throw new InvalidInputException(message.formatted("--rate", file.maxRate(), "max-rate"));
    }
    if (clientsOrDefault() > file.maxClients()) {
      throw new InvalidInputException(
          message.formatted("--clients", file.maxClients(), "max-clients"));
    }
  }
}
