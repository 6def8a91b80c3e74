package dev.labrys.harness.engine.spec;

import dev.labrys.cluster.Client;
import dev.labrys.cluster.ClientFactory;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.harness.engine.spec.Experiment.Load;
import dev.labrys.harness.engine.spec.Experiment.NemesisPlan;
import dev.labrys.harness.systemfile.settings.TestSetting;
import dev.labrys.harness.systemfile.settings.TestSettings;
import dev.labrys.history.Seed;
import dev.labrys.nemesis.plan.Plan;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Builds an [Experiment] and defines its defaults.
///
/// By default, an experiment has a random seed, runs the default workload of its system, is named
/// after that workload, and injects no faults. For a running cluster, the limits in the cluster
/// file are the default rate and number of clients, and cannot be exceeded.
public final class ExperimentBuilder {
  private static final double SIMULATED_SERVER_RATE = 30;

  private static final int LIGHT_CLIENTS = 10;
  private static final int LIGHT_RATE = 300;
  private static final Duration LIGHT_TIMEOUT = Duration.ofSeconds(1);

  private ClusterPlan cluster;
  private @Nullable String name;
  private @Nullable Long seed;
  private TestSettings settings = TestSettings.NONE;

  /// The settings that the user has chosen. Unlike the others, they determine the recovery bound.
  private TestSettings chosen = TestSettings.NONE;

  /// Whether [#settings] needs no defaults. Those of the cluster would load its system, which a
  /// saved run must not do before it is trusted.
  private boolean isComplete;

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

  public <T> ExperimentBuilder set(TestSetting<T> setting, T value) {
    settings = settings.with(setting, value);
    return this;
  }

  /// Sets the workload by name, optionally with options, as in `register:keys=5`.
  public ExperimentBuilder workload(String workload) {
    return set(TestSetting.WORKLOAD, workload);
  }

  public ExperimentBuilder clients(int clients) {
    return set(TestSetting.CLIENTS, clients);
  }

  public ExperimentBuilder rate(double rate) {
    return set(TestSetting.RATE, rate);
  }

  public ExperimentBuilder time(Duration time) {
    return set(TestSetting.TIME, time);
  }

  public ExperimentBuilder timeout(Duration timeout) {
    return set(TestSetting.CLIENT_TIMEOUT, timeout);
  }

  public ExperimentBuilder routing(Client.Routing routing) {
    return set(TestSetting.ROUTE, routing);
  }

  /// Replaces all settings.
  public ExperimentBuilder load(Load load) {
    settings = load.settings();
    isComplete = true;
    return this;
  }

  /// Sets the values that the user has chosen. Their recovery bound applies only to faults that are
  /// set after this call.
  public ExperimentBuilder with(TestSettings values) {
    chosen = values;
    settings = values.or(settings);
    return this;
  }

  /// Reduces the load to a level that slow systems and shared machines can sustain.
  public ExperimentBuilder lightLoad() {
    Load load = load();
    return clients(Math.min(load.clients(), LIGHT_CLIENTS))
        .rate(Math.min(load.rate(), LIGHT_RATE))
        .timeout(LIGHT_TIMEOUT)
        .with(chosen.or(cluster.testSettings()));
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
            cluster.recovery(chosen),
            Experiment.Demand.EVERY_FAULT));
  }

  /// Returns the experiment.
  ///
  /// @throws InvalidInputException if a value is out of range
  public Experiment build() {
    Load load = load();
    cluster.running().ifPresent(file -> checkLimits(load, file));
    return new Experiment(
        name == null ? load.workload() : name,
        seed == null ? Seed.random().number() : seed,
        cluster,
        load,
        nemesis == null ? withDefaultRecovery(Plan.NONE) : nemesis,
        huntContext,
        isShrunk);
  }

  private Load load() {
    return new Load(isComplete ? settings : settings.or(clusterDefaults()));
  }

  private TestSettings clusterDefaults() {
    TestSettings defaults =
        TestSettings.NONE
            .with(TestSetting.WORKLOAD, cluster.defaultWorkload())
            .with(TestSetting.ROUTE, defaultRouting());
    if (cluster.running().isPresent()) {
      ClusterFile file = cluster.running().get();
      defaults =
          defaults
              .with(TestSetting.RATE, (double) file.maxRate())
              .with(TestSetting.CLIENTS, file.maxClients());
    } else if (cluster.tested().simulatesServers(cluster.deployment())) {
      defaults = defaults.with(TestSetting.RATE, SIMULATED_SERVER_RATE);
    }
    return cluster.testSettings().or(defaults);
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
    return new NemesisPlan(plan, cluster.recovery(chosen));
  }

  private static void checkLimits(Load load, ClusterFile file) {
    String message = "%s: the cluster file allows at most %d; raise '%s' to allow more";
    if (load.rate() == 0 || load.rate() > file.maxRate()) {
      throw new InvalidInputException(message.formatted("--rate", file.maxRate(), "max-rate"));
    }
    if (load.clients() > file.maxClients()) {
      throw new InvalidInputException(
          message.formatted("--clients", file.maxClients(), "max-clients"));
    }
  }
}
