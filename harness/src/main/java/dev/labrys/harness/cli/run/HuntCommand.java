package dev.labrys.harness.cli.run;

import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.SystemMissingException;
import dev.labrys.harness.campaign.Deadline;
import dev.labrys.harness.campaign.Hints;
import dev.labrys.harness.campaign.PlannedRun;
import dev.labrys.harness.campaign.RunExecutor;
import dev.labrys.harness.campaign.Tally;
import dev.labrys.harness.cli.output.RunText;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.Diagnosis;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.experiment.Drivers;
import dev.labrys.harness.experiment.RealDriver;
import dev.labrys.harness.experiment.spec.ClusterPlan;
import dev.labrys.harness.experiment.spec.ExperimentFile;
import dev.labrys.harness.experiment.spec.KnownFinding;
import dev.labrys.harness.experiment.spec.KnownFindings;
import dev.labrys.harness.hunt.Hunt;
import dev.labrys.harness.results.Nights;
import dev.labrys.harness.results.Origin;
import dev.labrys.harness.results.Results;
import dev.labrys.harness.results.ResultsFolder;
import dev.labrys.harness.results.Scope;
import dev.labrys.harness.scenario.Scenario;
import dev.labrys.harness.scenario.Scenarios;
import dev.labrys.harness.scenario.Swarm;
import dev.labrys.harness.systemfile.Stub;
import dev.labrys.harness.systemfile.SystemUnderTest;
import dev.labrys.history.Seed;
import dev.labrys.sdk.node.Feature;
import dev.labrys.simulator.api.NotSimulatedException;
import dev.labrys.simulator.api.SimulatedSystem;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `labrys hunt`: searches for violations with randomized runs.
@Command(
    name = "hunt",
    header = "Search for violations with many randomized runs.",
    descriptionHeading = "%n",
    description = {
      "Each run has one of the scenarios below, and a random cluster size, workload, settings"
          + " and timing of faults. Only faults that a correct Raft implementation must"
          + " tolerate are injected. Each kind of violation is printed when it is first found; the"
          + " summary says how many runs showed it.",
      "",
      "The results are also written as JSON, JUnit XML and Markdown, and to the job summary in"
          + " GitHub Actions. See docs/reference/results.md.",
      "",
      "Simulated systems run in virtual time, and their findings are shrunk within the time"
          + " limit. Other systems run in real time; use 'labrys"
          + " shrink' for their findings."
    },
    parameterListHeading = "%nArguments:%n",
    optionListHeading = "%nOptions:%n",
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Test the built-in Raft implementation for one minute",
      "  labrys hunt --time 1m",
      "",
      "  # Find a planted bug in the built-in implementation",
      "  labrys hunt --set mutant=commits-old-terms",
      "",
      "  # In a pull request: the same 500 runs every time",
      "  labrys hunt labrys/labrys.yaml --seed 1 --runs 500",
      "",
      "  # Look past the known bugs of a library, in your working tree",
      "  labrys hunt hashicorp-raft --set library=../raft --set fixes=all",
      "",
      "  # Test the current etcd",
      "  labrys hunt etcd --time 1h",
      "",
      "  # Only depose leaders",
      "  labrys hunt etcd --scenario failover,stale-leader",
      "",
      "  # Test a cluster that is already running",
      "  labrys hunt staging.yaml --time 1h",
      "",
      "  # Test your solution to the MIT Raft lab",
      "  labrys hunt ~/6.5840",
      "",
      "  # Test your own system",
      "  labrys hunt mystore.yaml --nodes 3 --time 10m"
    })
public final class HuntCommand implements Callable<Integer> {

  /// The options that don't affect what any run does.
  private static final Set<String> CONTROL_OPTIONS =
      Set.of(
          "--time",
          "--runs",
          "--seed",
          "--shard",
          "--only",
          "--parallel",
          "--fail-fast",
          "--no-shrink",
          "--coverage",
          "--out",
          "--verbose");

  private final Terminal terminal;
  private final Drivers drivers;

  @Parameters(
      arity = "0..1",
      paramLabel = "SYSTEM",
      description = ClusterArguments.SYSTEM + " Default: " + SystemUnderTest.DEFAULT + ".")
  private @Nullable String system;

  @Mixin private HuntBudget budget = new HuntBudget();

  @Spec private CommandSpec command = CommandSpec.create();

  @Option(
      names = {"-p", "--parallel"},
      paramLabel = "N",
      description =
          "Max number of concurrent runs. More real clusters than CPUs run only while the CPUs are"
              + " partly idle. Default: one per CPU in simulation; otherwise "
              + RealDriver.CLUSTERS_PER_CPU
              + " per CPU, at most "
              + RealDriver.MAX_CLUSTERS
              + " in all; one on a running cluster.")
  private @Nullable Integer parallel;

  @Option(
      names = "--scenario",
      paramLabel = "NAME",
      split = ",",
      description = "Draw runs only from these scenarios. Default: all that apply to the system.")
  private List<String> scenarios = new ArrayList<>();

  @Option(
      names = {"-w", "--workload"},
      paramLabel = "NAME",
      description =
          "Draw runs only with this workload. May be repeated. Default: those of --java, or else"
              + " the ones that suit the system.")
  private List<String> workloads = new ArrayList<>();

  @Option(
      names = "--fail-fast",
      description =
          "Start no further run after the first new violation. A simulated one is then shrunk.")
  private boolean failFast;

  @Option(
      names = "--no-shrink",
      hidden = true,
      description = "Spend all the time on the search: no shrinking, and no hints.")
  private boolean noShrink;

  @Option(
      names = "--coverage",
      description = "Report which lines of a simulated library ran, with its language's own tool.")
  private boolean coverage;

  @Mixin private KnownOptions knownOptions = new KnownOptions();

  @Option(
      names = {"-o", "--out"},
      paramLabel = "DIR",
      defaultValue = "runs",
      description =
          "Directory in which to save failing runs and the summary. Default: ${DEFAULT-VALUE}.")
  private String out = "runs";

  @ArgGroup(validate = false, heading = "%nCluster:%n")
  private ClusterArguments cluster = new ClusterArguments();

  @ArgGroup(
      validate = false,
      heading = "%nBound and load (default: from the system file, or drawn for each run):%n")
  private HuntTuning tuning = new HuntTuning();

  public HuntCommand(Terminal terminal, Drivers drivers) {
    this.terminal = terminal;
    this.drivers = drivers;
  }

  /// Appends the table of scenarios to the help.
  @Spec
  void describeScenarios(CommandSpec spec) {
    List<String> lines = new ArrayList<>(List.of(spec.usageMessage().description()));
    lines.addAll(List.of("", "Scenarios:"));
    Scenarios.ALL.forEach(each -> lines.add("  %-19s  %s".formatted(each, each.description())));
    spec.usageMessage().description(lines.toArray(String[]::new));
  }

  @Override
  public Integer call() throws IOException {
    budget.validate();
    ClusterPlan plan = cluster.plan(terminal, system, SystemUnderTest::fastestDeployment);
    List<KnownFinding> known = knownOptions.read(terminal);
    if (!plan.tested().reportsProbes(plan.deployment())
        && known.stream().anyMatch(entry -> entry.finding().equals(KnownFindings.REPORTED))) {
      terminal.warn(
          "labrys: 'reported' has no effect: without a simulation of the patched %s, no finding's cause can be proven%n"
              .formatted(plan.system()));
    }
    new CampaignScreen(terminal).showExpired(known);
    return hunt(swarmWithFallback(coverage ? withCoverage(plan) : plan, known), known);
  }

  /// Uses processes if a server can't be simulated here, unless the user has chosen the deployment
  /// and the server is the obstacle.
  private Swarm swarmWithFallback(ClusterPlan plan, List<KnownFinding> known) throws IOException {
    try {
      return swarm(plan, known);
    } catch (NotSimulatedException e) {
      boolean isUnsupportedHere =
          plan.tested().simulatesBinaries(plan.deployment()) && Stub.obstacle().isPresent();
      if (cluster.hasDeployment() && !isUnsupportedHere) {
        throw CommandFailure.unavailable(Diagnosis.messageOf(e));
      }
      terminal.warn(
          "labrys: hunting on real processes, which is much slower, because %s can't be simulated: %s%n"
              .formatted(plan.system(), Objects.requireNonNull(e.getCause()).getMessage()));
      return swarm(plan.with(Deployment.PROCESSES), known);
    }
  }

  private ClusterPlan withCoverage(ClusterPlan plan) {
    if (drivers
        .of(plan.withFirstAlternatives())
        .simulated()
        .filter(SimulatedSystem::supportsCoverage)
        .isEmpty()) {
      throw CommandFailure.usage(
          "can't measure the coverage of %s: it must be simulated, and have a system file with the field 'coverage'"
              .formatted(plan.system()));
    }
    return plan.with(plan.nodes(), plan.settings().with(SimulatedSystem.COVERAGE_SETTING, "true"));
  }

  private int hunt(Swarm swarm, List<KnownFinding> known) throws IOException {
    ClusterPlan plan = swarm.cluster();
    RunExecutor executor =
        new RunExecutor(
                terminal.folder(out),
                drivers,
                plan,
                parallel == null ? RunExecutor.defaultParallel(drivers, plan) : parallel)
            // Otherwise, a frequent violation would end runs before they reach any other.
            .endingAtViolation(failFast);
    Origin origin = origin(plan, known);
    Scope scope = Scope.of(swarm, drivers);
    Hunt.Shrinking shrinking =
        noShrink || !executor.isDeterministic()
            ? Hunt.Shrinking.NONE
            : budget.shrinking(plan.deployment(), isLibrary(plan));
    CampaignScreen screen = new CampaignScreen(terminal);
    Deadline deadline = budget.start(plan.deployment());
    ResultsFolder folder = ResultsFolder.create(terminal.folder(out), origin);
    try (Closeable _ = terminal.stopOnInterrupt(deadline::interrupt);
        Closeable _ = screen.list(folder, origin);
        Hints hints = new Hints(drivers, PlannedRun.drawnFrom(swarm, new Seed(budget.seed())))) {
      screen.log(
          "hunting for violations in %s %s for %s"
              .formatted(
                  plan.system(),
                  RunText.place(plan.deploymentText()),
                  budget.describe(plan.deployment())));
      Tally tally =
          new Hunt(
                  executor,
                  screen,
                  failFast,
                  shrinking,
                  Optional.of(hints)
                      .filter(_ -> !shrinking.equals(Hunt.Shrinking.NONE) && Hints.supports(plan)))
              .perform(budget.select(swarm), deadline);
      if (tally.equals(Tally.EMPTY) && !deadline.isInterrupted()) {
        screen.log("no run finished within the time limit; increase --time");
      }

      return screen.conclude(
          Results.of(origin, budget.shard(), scope, tally, deadline),
          Nights.NONE,
          folder,
          coverage && tally.runs() > 0 ? writeCoverage(plan, folder) : Map.of());
    }
  }

  private boolean isLibrary(ClusterPlan plan) throws IOException {
    Optional<SimulatedSystem> system = drivers.of(plan).simulated();
    return system.isPresent() && !system.get().features().contains(Feature.PROCESS);
  }

  /// Returns the page with the coverage of the library, by its summary.
  private Map<String, Path> writeCoverage(ClusterPlan plan, ResultsFolder folder)
      throws IOException {
    Path directory = folder.path().resolve("coverage");
    try {
      String total = drivers.of(plan).simulated().orElseThrow().writeCoverage(directory);
      Path page = directory.resolve("index.html");
      terminal.print("library coverage: %s: %s%n".formatted(total, terminal.displayPath(page)));
      return Map.of("Library coverage: " + total, page);
    } catch (SystemMissingException e) {
      // The verdict stands, and must remain the exit code.
      terminal.warn("labrys: %s%n".formatted(e.getMessage()));
      return Map.of();
    }
  }

  private Origin origin(ClusterPlan plan, List<KnownFinding> known) {
    List<String> arguments = new ArrayList<>(Stream.ofNullable(system).toList());
    for (OptionSpec option : command.options()) {
      if (!CONTROL_OPTIONS.contains(option.longestName())) {
        option
            .originalStringValues()
            .forEach(value -> arguments.addAll(List.of(option.longestName(), value)));
      }
    }
    return new Origin(
        Origin.Kind.HUNT,
        plan.tested().name(),
        drivers.of(plan).version().orElse(""),
        ExperimentFile.Versions.ofLabrys(),
        arguments,
        Optional.of(budget.seed()),
        budget.runs(),
        known);
  }

  private Swarm swarm(ClusterPlan plan, List<KnownFinding> known) throws IOException {
    List<Scenario> selected = scenarios.stream().map(Scenarios::named).toList();
    new CampaignScreen(terminal).showSources(plan.withFirstAlternatives(), drivers);
    KnownFindings accepted = new KnownFindings(plan.label(cluster.settings()), known).current();
    Swarm swarm =
        Swarm.of(
                plan,
                plan.hosts().isEmpty() ? cluster.chosenNodes() : OptionalInt.of(plan.nodes()),
                accepted,
                drivers)
            .tuned(tuning.tuning());
    swarm = workloads.isEmpty() ? swarm : swarm.running(workloads);
    return selected.isEmpty() ? swarm : swarm.only(selected);
  }
}
