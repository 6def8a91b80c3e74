package dev.labrys.harness.api;

import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.SystemMissingException;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.ClusterSelection;
import dev.labrys.harness.engine.spec.ExperimentFile;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.engine.spec.KnownFindings;
import dev.labrys.harness.explain.RunText;
import dev.labrys.harness.search.campaign.Deadline;
import dev.labrys.harness.search.campaign.PlannedRun;
import dev.labrys.harness.search.campaign.ProgressMonitor;
import dev.labrys.harness.search.campaign.RunExecutor;
import dev.labrys.harness.search.campaign.SuspectFunctionFinder;
import dev.labrys.harness.search.campaign.Tally;
import dev.labrys.harness.search.hunt.Hunt;
import dev.labrys.harness.search.scenario.Scenario;
import dev.labrys.harness.search.scenario.ScenarioSwarm;
import dev.labrys.harness.search.scenario.Scenarios;
import dev.labrys.harness.suite.results.CampaignOrigin;
import dev.labrys.harness.suite.results.CampaignScope;
import dev.labrys.harness.suite.results.Nights;
import dev.labrys.harness.suite.results.PublishedResults;
import dev.labrys.harness.suite.results.Results;
import dev.labrys.harness.suite.results.ResultsFolder;
import dev.labrys.harness.suite.results.ResultsPublisher;
import dev.labrys.harness.systemfile.SyscallStub;
import dev.labrys.harness.systemfile.SystemUnderTest;
import dev.labrys.harness.systemfile.settings.TestSettings;
import dev.labrys.history.Seed;
import dev.labrys.history.record.Guarantee;
import dev.labrys.sdk.node.Feature;
import dev.labrys.simulator.api.NotSimulatedException;
import dev.labrys.simulator.api.SimulatedSystem;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/// A hunt as a user asks for it, through `labrys hunt` or [RaftTest#hunt]. [#prepare] builds the
/// system, and [#perform] searches it.
///
/// @param scenarios the names of the scenarios to draw from; empty for all that apply
/// @param workloads the workloads to draw from; empty for those that suit the system
/// @param parallel the max number of concurrent runs, if not the default of the deployment
/// @param out the directory in which failing runs and the results are saved
/// @param arguments the arguments of a command that draws the same runs, for the report
public record HuntRequest(
    ClusterSelection cluster,
    TestSettings settings,
    HuntBudget budget,
    List<String> scenarios,
    List<String> workloads,
    List<KnownFinding> known,
    Set<Option> options,
    Optional<Integer> parallel,
    Path out,
    List<String> arguments) {

  /// A choice that is off by default.
  public enum Option {
    /// Start no further run after the first new violation.
    FAIL_FAST,
    /// Spend all the time on the search: no shrinking, and no hints.
    NO_SHRINKING,
    /// Report which lines of a simulated library ran.
    COVERAGE
  }

  /// Builds the system, and returns the source of the hunt's runs. It uses processes if a server
  /// can't be simulated here, unless the user has chosen the deployment and the server is the
  /// obstacle.
  ///
  /// @throws InvalidInputException if the request is invalid
  /// @throws IOException if the system can't be built or started here
  public ScenarioSwarm prepare(Drivers drivers, ProgressMonitor monitor) throws IOException {
    ClusterPlan plan = cluster.plan(SystemUnderTest::fastestDeployment);
    if (!plan.tested().reportsProbes(plan.deployment())
        && known.stream().anyMatch(entry -> entry.finding().equals(KnownFindings.REPORTED))) {
      monitor.log(
          "'reported' has no effect: without a simulation of the patched %s, no finding's cause can be proven"
              .formatted(plan.system()));
    }
    known.stream()
        .filter(KnownFinding::hasExpired)
        .forEach(entry -> monitor.log("expired: " + entry));
    if (options.contains(Option.COVERAGE)) {
      plan = withCoverage(plan, drivers);
    }
    try {
      return swarm(plan, drivers, monitor);
    } catch (NotSimulatedException e) {
      boolean isUnsupportedHere =
          plan.tested().simulatesBinaries(plan.deployment()) && SyscallStub.obstacle().isPresent();
      if (cluster.deployment().isPresent() && !isUnsupportedHere) {
        throw e;
      }
      monitor.log(
          "hunting on real processes, which is much slower, because %s can't be simulated: %s"
              .formatted(plan.system(), Objects.requireNonNull(e.getCause()).getMessage()));
      return swarm(plan.with(Deployment.PROCESSES), drivers, monitor);
    }
  }

  private static ClusterPlan withCoverage(ClusterPlan plan, Drivers drivers) {
    InvalidInputException.require(
        drivers
            .of(plan.withFirstAlternatives())
            .simulated()
            .filter(SimulatedSystem::supportsCoverage)
            .isPresent(),
        "can't measure the coverage of %s: it must be simulated, and have a system file with the field 'coverage'"
            .formatted(plan.system()));
    return plan.with(plan.nodes(), plan.settings().with(SimulatedSystem.COVERAGE_SETTING, "true"));
  }

  private ScenarioSwarm swarm(ClusterPlan plan, Drivers drivers, ProgressMonitor monitor)
      throws IOException {
    List<Scenario> selected = scenarios.stream().map(Scenarios::named).toList();
    CampaignScope.logSources(plan.withFirstAlternatives(), drivers, monitor);
    KnownFindings accepted = new KnownFindings(plan.label(cluster.settings()), known).current();
    OptionalInt nodes = plan.hosts().isEmpty() ? cluster.nodes() : OptionalInt.of(plan.nodes());
    ScenarioSwarm swarm = ScenarioSwarm.of(plan, nodes, accepted, drivers).with(settings);
    swarm = workloads.isEmpty() ? swarm : swarm.running(workloads);
    return selected.isEmpty() ? swarm : swarm.only(selected);
  }

  /// Searches for violations, and writes the results.
  ///
  /// @param swarm the result of [#prepare]
  /// @param stop ends the hunt early if it is interrupted
  public PublishedResults perform(
      ScenarioSwarm swarm, Drivers drivers, ProgressMonitor monitor, Deadline stop)
      throws IOException {
    ClusterPlan plan = swarm.cluster();
    boolean failsFast = options.contains(Option.FAIL_FAST);
    RunExecutor executor =
        new RunExecutor(
                out,
                drivers,
                plan,
                parallel.orElseGet(() -> RunExecutor.defaultParallel(drivers, plan)))
            .adaptingToLoad(parallel.isEmpty())
            // Otherwise, a frequent violation would end runs before they reach any other.
            .endingAtViolation(failsFast);
    CampaignOrigin origin = origin(plan, drivers);
    CampaignScope scope = CampaignScope.of(swarm, drivers);
    boolean isReal = !executor.has(Guarantee.REPEATABLE);
    boolean shrinks =
        !options.contains(Option.NO_SHRINKING) && (isReal || executor.isDeterministic());
    Hunt.Shrinking shrinking =
        shrinks
            ? budget.shrinking(plan.deployment(), isLibrary(plan, drivers))
            : Hunt.Shrinking.NONE;
    Deadline deadline = budget.start(plan.deployment(), stop);
    ResultsFolder folder = ResultsFolder.create(out, origin);
    ResultsPublisher publisher = new ResultsPublisher(folder, origin, monitor);
    try (Closeable _ = publisher.list();
        SuspectFunctionFinder hints =
            new SuspectFunctionFinder(
                drivers, PlannedRun.drawnFrom(swarm, new Seed(budget.seed())))) {
      monitor.log(
          "hunting for violations in %s %s for %s"
              .formatted(
                  plan.system(),
                  RunText.place(plan.deploymentText()),
                  budget.describe(plan.deployment())));
      Optional<SuspectFunctionFinder> wanted =
          shrinks && SuspectFunctionFinder.supports(plan) ? Optional.of(hints) : Optional.empty();
      Tally tally =
          new Hunt(executor, publisher, failsFast, shrinking, wanted)
              .perform(budget.select(swarm), deadline);
      if (tally.equals(Tally.EMPTY) && !deadline.isInterrupted()) {
        monitor.log("no run finished within the time limit; increase --time");
      }
      return publisher.publish(
          Results.of(origin, budget.shard(), scope, tally, deadline),
          Nights.NONE,
          options.contains(Option.COVERAGE) && tally.runs() > 0
              ? writeCoverage(plan, folder, drivers, monitor)
              : Map.of());
    }
  }

  private CampaignOrigin origin(ClusterPlan plan, Drivers drivers) {
    return new CampaignOrigin(
        CampaignOrigin.Kind.HUNT,
        plan.tested().name(),
        drivers.of(plan).version().orElse(""),
        ExperimentFile.Versions.ofLabrys(),
        arguments,
        Optional.of(budget.seed()),
        budget.runs(),
        known);
  }

  private static boolean isLibrary(ClusterPlan plan, Drivers drivers) throws IOException {
    Optional<SimulatedSystem> system = drivers.of(plan).simulated();
    return system.isPresent() && !system.get().features().contains(Feature.PROCESS);
  }

  /// Returns the page with the coverage of the library, by its summary.
  private static Map<String, Path> writeCoverage(
      ClusterPlan plan, ResultsFolder folder, Drivers drivers, ProgressMonitor monitor)
      throws IOException {
    Path directory = folder.path().resolve("coverage");
    try {
      String total = drivers.of(plan).simulated().orElseThrow().writeCoverage(directory);
      return Map.of("Library coverage: " + total, directory.resolve("index.html"));
    } catch (SystemMissingException e) {
      // The verdict stands, and must remain the exit code.
      monitor.log(String.valueOf(e.getMessage()));
      return Map.of();
    }
  }
}
