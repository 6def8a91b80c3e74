package dev.labrys.harness.suite.results;

import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.VariedSetting;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.SourcePaths;
import dev.labrys.harness.search.campaign.ProgressMonitor;
import dev.labrys.harness.search.campaign.RunExecutor;
import dev.labrys.harness.search.scenario.ScenarioSwarm;
import dev.labrys.history.record.node.Situation;
import dev.labrys.sdk.node.Feature;
import dev.labrys.simulator.api.SimulatedSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What a campaign can reach.
///
/// @param scenarios all of them, if it is a hunt, with the reason why some don't apply
/// @param situations all of them, if it is a simulated hunt, with what each takes
/// @param variedSettings the settings that are drawn from several values
/// @param caveats further limits of the verdict
/// @param placeholder a warning, if the system still has the code of its template
/// @param possibleFaults the requested faults that remain, if some are left out
public record CampaignScope(
    Deployment deployment,
    List<Row> scenarios,
    List<Row> situations,
    List<String> variedSettings,
    List<String> caveats,
    Optional<String> placeholder,
    Optional<String> possibleFaults) {
  public CampaignScope(
      Deployment deployment,
      List<Row> scenarios,
      List<Row> situations,
      List<String> variedSettings,
      List<String> caveats,
      Optional<String> placeholder) {
    this(deployment, scenarios, situations, variedSettings, caveats, placeholder, Optional.empty());
  }

  /// A scenario or a situation.
  public record Row(String name, String description, String need) {}

  /// Returns the scope of a campaign that repeats fixed plans.
  public static CampaignScope of(RunExecutor executor, List<String> caveats) {
    return new CampaignScope(
        executor.deployment(),
        List.of(),
        List.of(),
        List.of(),
        Stream.concat(executor.waivers().describe().stream(), caveats.stream()).toList(),
        Optional.empty());
  }

  /// Returns the scope of a hunt.
  public static CampaignScope of(ScenarioSwarm swarm, Drivers drivers) throws IOException {
    ClusterPlan cluster = swarm.cluster();
    List<Row> scenarios = new ArrayList<>();
    swarm.scenarios().forEach(each -> scenarios.add(new Row(each.name(), each.description(), "")));
    swarm
        .inapplicable()
        .forEach((each, reason) -> scenarios.add(new Row(each.name(), each.description(), reason)));
    List<String> caveats = new ArrayList<>(cluster.waivers().describe());
    caveats.addAll(swarm.exclusions());
    caveats.addAll(cluster.userCode().describeEmulations(cluster.operations()));
    List<Row> situations = new ArrayList<>();
    Optional<SimulatedSystem> simulated = drivers.of(cluster).simulated();
    if (simulated.isPresent()) {
      Set<Feature> features = simulated.get().features();
      for (Situation each : Situation.values()) {
        situations.add(new Row(each.toString(), each.description(), each.need(features)));
      }
      caveats.addAll(describeRejectedPatches(cluster, drivers));
      if (features.contains(Feature.INEXACT)) {
        caveats.add(Feature.INEXACT_REPLAY);
      }
    }
    List<String> varied =
        cluster.variedSettings().stream()
            .filter(setting -> cluster.running().isEmpty() && setting.values().size() > 1)
            .map(VariedSetting::name)
            .filter(name ->
                !cluster.settings().has(name) && !name.equals(SimulatedSystem.FILE_SYSTEM_SETTING))
            .toList();
    return new CampaignScope(
        swarm.cluster().deployment(),
        scenarios,
        situations,
        varied,
        caveats,
        describePlaceholder(cluster));
  }

  /// Says if the system still has the code that `labrys systems new` has written.
  public static Optional<String> describePlaceholder(ClusterPlan cluster) throws IOException {
    Path file = cluster.sources().get(SourcePaths.SYSTEM);
    return file == null || !Files.isRegularFile(file)
        ? Optional.empty()
        : TemplateNodeDetector.findBeside(file)
            .map(name ->
                "%s still has every line of the template's placeholder; if your system runs it, this tests the placeholder and not your Raft"
                    .formatted(name));
  }

  /// Names each patch that does not apply to the library under test.
  public static List<String> describeRejectedPatches(ClusterPlan cluster, Drivers drivers)
      throws IOException {
    if (!cluster.tested().reportsProbes(cluster.deployment())) {
      return List.of();
    }
    return drivers.of(cluster).simulated().orElseThrow().rejectedPatches().stream()
        .map(bug ->
            "the patch for the known bug %s does not apply to this version, and was skipped"
                .formatted(bug))
        .toList();
  }

  /// Logs the version and each path of the code under test.
  public static void logSources(ClusterPlan cluster, Drivers drivers, ProgressMonitor monitor)
      throws IOException {
    drivers
        .of(cluster)
        .version()
        .ifPresent(
            version -> monitor.log("testing %s %s".formatted(cluster.tested().name(), version)));
    cluster.sources().values().forEach(path -> monitor.log("testing " + monitor.displayPath(path)));
    describePlaceholder(cluster).ifPresent(monitor::log);
    describeRejectedPatches(cluster, drivers).forEach(monitor::log);
  }

  public CampaignScope withPossibleFaults(List<String> names) {
    return new CampaignScope(
        deployment,
        scenarios,
        situations,
        variedSettings,
        caveats,
        placeholder,
        Optional.of(String.join(",", names)));
  }
}
