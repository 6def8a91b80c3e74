package dev.labrys.harness.search.scenario;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.VariedSetting;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.ExperimentBuilder;
import dev.labrys.harness.engine.spec.HuntContext;
import dev.labrys.harness.engine.spec.KnownFindings;
import dev.labrys.harness.engine.spec.SupportedWorkloads;
import dev.labrys.harness.systemfile.SystemUnderTest;
import dev.labrys.harness.systemfile.settings.TestSetting;
import dev.labrys.harness.systemfile.settings.TestSettings;
import dev.labrys.history.Seed;
import dev.labrys.history.record.Guarantee;
import dev.labrys.workload.Workload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.IntToDoubleFunction;
import java.util.random.RandomGenerator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Draws the runs of a hunt on one system, each with its own scenario, cluster size, settings, load
/// and faults. On a running cluster, the nodes and settings are fixed.
///
/// Each run enables only a subset of the features, which finds more bugs than enabling all of them
/// (Groce et al., Swarm Testing, 2012).
public final class ScenarioSwarm {
  /// The number of clusters from which it is estimated how often the needs of a scenario are met.
  private static final int SAMPLE_SIZE = 100;

  private static final int MAX_ATTEMPTS = 100;

  /// The first simulated run of a rare scenario is due as if it had this weight. At the very start,
  /// those runs would take half of a short hunt.
  private static final int MIN_FIRST_WEIGHT = 12;

  private final ClusterPlan cluster;
  private final OptionalInt nodes;
  private final Capabilities capabilities;
  private final Choices choices;
  private final List<DrawnCluster> sample;

  /// The clusters of the sample that meet the needs of each applicable scenario.
  private final Map<Scenario, List<DrawnCluster>> applicable = new LinkedHashMap<>();

  private final Map<Scenario, String> inapplicable = new LinkedHashMap<>();

  /// The place of a run in a hunt.
  ///
  /// @param number its position among all runs, from 1
  /// @param seed the seed from which to [draw][#draw] it
  /// @param turn selects the workload of a real run. It is one more than that of the previous slot
  public record Slot(long number, Scenario scenario, long seed, long turn) {}

  /// What the user has chosen for all runs, besides their cluster.
  ///
  /// @param restricted the varied settings that are limited to some values
  /// @param workloads the workloads that replace those of the scenarios, if any
  record Choices(
      List<VariedSetting> restricted,
      KnownFindings known,
      TestSettings testSettings,
      List<String> workloads) {
    static final Choices NONE =
        new Choices(List.of(), KnownFindings.NONE, TestSettings.NONE, List.of());
  }

  /// Creates a swarm on this machine. A varied setting of `cluster` may list several values,
  /// separated by commas.
  ///
  /// @throws InvalidInputException if a setting is invalid, or no scenario applies
  /// @throws IOException if the system can't be built, or no container engine is available
  public static ScenarioSwarm of(
      ClusterPlan cluster, OptionalInt nodes, KnownFindings known, Drivers drivers)
      throws IOException {
    List<VariedSetting> restricted = cluster.alternatives();
    ClusterPlan base = cluster.withFirstAlternatives();
    drivers.of(base).check();
    for (VariedSetting setting : restricted) {
      for (String value : setting.values()) {
        Settings _ = base.tested().resolve(base.settings().with(setting.name(), value));
      }
    }
    List<String> own = base.userCode().workloads().stream().map(Workload::name).toList();
    own.forEach(SupportedWorkloads.of(base)::require);
    return new ScenarioSwarm(
        base,
        nodes,
        drivers.of(base).capabilities(),
        Scenarios.ALL,
        new Choices(restricted, known, TestSettings.NONE, own));
  }

  /// Creates a swarm of all scenarios that apply.
  ///
  /// @param cluster the system, its deployment, and the settings common to all runs
  /// @param nodes the number of nodes; empty to draw it
  /// @throws InvalidInputException if none applies
  public ScenarioSwarm(ClusterPlan cluster, OptionalInt nodes, Capabilities capabilities) {
    this(cluster, nodes, capabilities, Scenarios.ALL, Choices.NONE);
  }

  ScenarioSwarm(
      ClusterPlan cluster,
      OptionalInt nodes,
      Capabilities capabilities,
      List<Scenario> table,
      Choices choices) {
    this.choices = choices;
    this.cluster = cluster;
    this.nodes = nodes;
    this.capabilities = capabilities;
    this.sample =
        clusters(new RandomDraw(new Seed(0).stream("sample"), 0)).limit(SAMPLE_SIZE).toList();
    table.forEach(this::classify);
    if (applicable.isEmpty()) {
      throw new InvalidInputException(
          cluster
              .running()
              .map(file ->
                  "a hunt needs faults, but none is possible in %s: see 'labrys systems check %s'"
                      .formatted(file.name(), file.file()))
              .orElse(
                  "no fault that %s tolerates is possible in this cluster: use more nodes, or remove an entry from 'does-not-tolerate'"
                      .formatted(cluster.tested().name())));
    }
  }

  private void classify(Scenario scenario) {
    List<DrawnCluster> remaining = sample;
    for (ScenarioRequirement need : scenario.needs()) {
      DrawnCluster example = remaining.getFirst();
      remaining = remaining.stream().filter(each -> need.unmetBy(each).isEmpty()).toList();
      if (remaining.isEmpty()) {
        inapplicable.put(scenario, need.unmetBy(example).orElseThrow());
        return;
      }
    }
    applicable.put(scenario, remaining);
  }

  /// Returns a swarm of only the `selected` scenarios.
  ///
  /// @throws InvalidInputException if one of them does not apply
  public ScenarioSwarm only(List<Scenario> selected) {
    for (Scenario scenario : selected) {
      if (inapplicable.containsKey(scenario)) {
        throw new InvalidInputException(
            "the scenario %s does not apply to %s: %s; choose from: %s"
                .formatted(
                    scenario,
                    cluster.tested().name(),
                    inapplicable.get(scenario),
                    Scenarios.names(scenarios())));
      }
    }
    return new ScenarioSwarm(cluster, nodes, capabilities, selected, choices);
  }

  /// Returns a swarm of all scenarios whose runs have the values of `testSettings`.
  ///
  /// @throws InvalidInputException if one is out of range
  public ScenarioSwarm with(TestSettings testSettings) {
    if (testSettings.equals(choices.testSettings())) {
      return this;
    }
    Experiment _ = Experiment.builder(cluster).with(testSettings).build();
    return new ScenarioSwarm(
        cluster,
        nodes,
        capabilities,
        Scenarios.ALL,
        new Choices(choices.restricted(), choices.known(), testSettings, choices.workloads()));
  }

  /// Returns a swarm of all scenarios whose runs have one of `workloads`.
  ///
  /// @throws InvalidInputException if the cluster can't run one of them
  public ScenarioSwarm running(List<String> workloads) {
    workloads.forEach(SupportedWorkloads.of(cluster)::require);
    return new ScenarioSwarm(
        cluster,
        nodes,
        capabilities,
        Scenarios.ALL,
        new Choices(choices.restricted(), choices.known(), choices.testSettings(), workloads));
  }

  public ClusterPlan cluster() {
    return cluster;
  }

  /// Returns the scenarios that apply.
  public List<Scenario> scenarios() {
    return List.copyOf(applicable.keySet());
  }

  /// Returns why each of the other scenarios does not apply.
  public Map<Scenario, String> inapplicable() {
    return Collections.unmodifiableMap(inapplicable);
  }

  /// Describes the faults and conditions that no scenario draws for this system.
  public List<String> exclusions() {
    SystemUnderTest system = cluster.tested();
    List<String> exclusions = new ArrayList<>(cluster.exclusions());
    if (sample.getFirst().sparesMajority()) {
      exclusions.add("no fault affects a majority, because 'allow-majority-loss' is not set");
    }
    if (!system.reportsStatus()) {
      exclusions.add(
          "no fault waits for an election, because %s does not declare 'status: true'"
              .formatted(system.name()));
    }
    return exclusions;
  }

  /// Returns the endless sequence of a hunt's runs. It interleaves the scenarios in proportion to
  /// their weights (stride scheduling), but gives each its first run early: on a real cluster,
  /// before any has a second.
  ///
  /// In simulation, the k-th run of a scenario depends only on `seed`, the name of the scenario and
  /// k.
  public Stream<Slot> slots(Seed seed) {
    List<Scenario> scenarios = scenarios();
    double[] weights = scenarios.stream().mapToDouble(each -> weights(each).sum()).toArray();
    if (ClusterProfile.of(cluster).simulatesServers()) {
      limitHeaviest(weights);
    }
    long[] counts = new long[weights.length];
    double firstPass =
        cluster.deployment().has(Guarantee.VIRTUAL_TIME)
            ? 1.0 / (MIN_FIRST_WEIGHT * SAMPLE_SIZE)
            : 0;
    IntToDoubleFunction pass =
        i -> counts[i] == 0 ? Math.min(firstPass, 0.5 / weights[i]) : counts[i] / weights[i];
    int firstTurn = seed.stream("turn").nextInt(Integer.MAX_VALUE);
    return Stream.generate(() -> {
      int next = 0;
      for (int i = 1; i < counts.length; i++) {
        next = pass.applyAsDouble(i) < pass.applyAsDouble(next) ? i : next;
      }
      Scenario scenario = scenarios.get(next);
      RandomGenerator random = seed.stream(scenario.name() + " " + ++counts[next]);
      long number = LongStream.of(counts).sum();
      return new Slot(number, scenario, random.nextInt(Integer.MAX_VALUE), firstTurn + number);
    });
  }

  /// Caps the largest weight at the second largest. A weight that makes up for a rare kind of
  /// cluster would crowd out all other scenarios in a system that has only that kind.
  private static void limitHeaviest(double[] weights) {
    double[] sorted = DoubleStream.of(weights).sorted().toArray();
    double limit = sorted[Math.max(0, sorted.length - 2)];
    Arrays.setAll(weights, i -> Math.min(weights[i], limit));
  }

  public Experiment draw(Slot slot) {
    return draw(slot.scenario(), slot.seed(), slot.turn());
  }

  /// Returns the run of an applicable scenario with the given seed.
  public Experiment draw(Scenario scenario, long seed) {
    return draw(scenario, seed, seed);
  }

  private Experiment draw(Scenario scenario, long seed, long turn) {
    Seed root = new Seed(seed);
    RandomDraw choice = new RandomDraw(root.stream("cluster"), 0);
    int maxWeight = weights(scenario).max().orElseThrow();
    // The settings may determine the profile, so a cluster is accepted in proportion to its weight.
    DrawnCluster drawn =
        clusters(choice)
            .limit(MAX_ATTEMPTS)
            .filter(each -> choice.random().nextInt(maxWeight) < scenario.weight().of(each))
            .filter(
                each -> scenario.needs().stream().allMatch(need -> need.unmetBy(each).isEmpty()))
            .findFirst()
            .orElseGet(() -> choice.anyOf(examples(scenario)));
    TestSettings testSettings = choices.testSettings().or(cluster.testSettings());
    if (scenario.tuning() == Scenario.Tuning.OWN_LOAD) {
      drawn = drawn(cluster.with(drawn.nodes(), cluster.settings()));
      testSettings = testSettings.without(TestSetting.RATE).without(TestSetting.VALUE_SIZE);
    }
    RandomDraw draw = new RandomDraw(root.stream("run"), drawn.plan().electionTimeout().toNanos());
    ClusterProfile.Timing timing = drawn.profile().timing(draw, drawn).with(testSettings);
    List<String> drawnKeys =
        drawn.plan().settings().names().stream()
            .filter(key -> !cluster.settings().has(key))
            .toList();
    ExperimentBuilder run =
        scenario
            .draw()
            .apply(
                new ScenarioRunBuilder("hunt-" + scenario.name(), seed, turn, draw, drawn, timing))
            .toBuilder()
            .with(testSettings)
            .huntContext(new HuntContext(drawnKeys, nodes.isPresent(), choices.known()));
    if (!choices.workloads().isEmpty()) {
      run.workload(new RandomDraw(root.stream("workload"), 0).anyOf(choices.workloads()));
    }
    return run.build();
  }

  private List<DrawnCluster> examples(Scenario scenario) {
    return Objects.requireNonNull(applicable.get(scenario), () -> scenario + " does not apply");
  }

  private IntStream weights(Scenario scenario) {
    return examples(scenario).stream().mapToInt(each -> scenario.weight().of(each));
  }

  private Stream<DrawnCluster> clusters(RandomDraw draw) {
    return Stream.generate(
        () -> drawn(cluster.running().isPresent() ? cluster : withSize(withSettings(draw), draw)));
  }

  private DrawnCluster drawn(ClusterPlan plan) {
    return new DrawnCluster(
        plan, plan.tested(), capabilities, plan.tolerances(), ClusterProfile.of(plan));
  }

  private ClusterPlan withSize(ClusterPlan plan, RandomDraw draw) {
    List<Integer> declared = cluster.tested().clusterSizes();
    List<Integer> sizes = declared.isEmpty() ? ClusterProfile.sizes(plan) : declared;
    return plan.with(nodes.orElseGet(() -> draw.anyOf(sizes)), plan.settings());
  }

  /// Precedes the user's settings with random values of the other settings that may vary.
  private ClusterPlan withSettings(RandomDraw draw) {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      Map<String, String> values = new LinkedHashMap<>();
      cluster
          .variedSettings()
          .forEach(varied -> values.put(varied.name(), draw.anyOf(varied.values())));
      values.keySet().removeAll(cluster.settings().names());
      values.putAll(cluster.settings().values());
      choices
          .restricted()
          .forEach(varied -> values.put(varied.name(), draw.anyOf(varied.values())));
      ClusterPlan drawn = cluster.with(cluster.nodes(), new Settings(values));
      try {
        drawn.electionTimeout();
        return drawn;
      } catch (InvalidInputException _) {
        // The settings conflict, so draw again.
      }
    }
    return cluster;
  }
}
