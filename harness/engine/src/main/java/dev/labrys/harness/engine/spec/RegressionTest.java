package dev.labrys.harness.engine.spec;

import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.raft.Invariant;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.YamlReader;
import dev.labrys.harness.systemfile.settings.TestSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.StringNode;

/// A regression test, as `labrys keep` writes it: a few plans that showed a finding, and how many
/// other seeds to try with them.
///
/// @param labrysTest the version of the format
/// @param finding the finding, in the syntax of a [KnownFinding]
/// @param cause the bug on record to which it was attributed
/// @param description its first violation
/// @param invariant the invariant that it violated, which must be checked for a pass
/// @param system the name of a built-in system, or a path relative to the file
/// @param label the [system][KnownFindings#system] to which the IDs of known findings refer
/// @param known the findings that don't fail the test
/// @param seeds the number of runs with new seeds, which the plans share
/// @param measured how often such runs showed the finding when the test was written
public record RegressionTest(
    int labrysTest,
    String finding,
    Optional<String> cause,
    String description,
    Optional<Invariant> invariant,
    String system,
    String label,
    List<String> known,
    int seeds,
    FailureRate measured,
    List<Plan> plans) {
  public static final int MAX_SEEDS = 100_000;

  private static final int VERSION = 4;

  /// A simulated run, with a seed that showed the finding.
  public record Plan(
      String name,
      boolean shrunk,
      long seed,
      int nodes,
      List<String> settings,
      TestSettings load,
      ExperimentFile.Nemesis nemesis) {}

  public RegressionTest {
    if (plans.isEmpty() || seeds < 0 || seeds > MAX_SEEDS) {
      throw new IllegalArgumentException(
          "a test needs a plan, and from 0 to %d seeds".formatted(MAX_SEEDS));
    }
  }

  /// Returns the test for a file in `directory`.
  public static RegressionTest of(
      Violation violation,
      Optional<String> cause,
      Optional<Invariant> invariant,
      List<Experiment> runs,
      int seeds,
      FailureRate measured,
      Path directory) {
    Experiment first = runs.getFirst();
    List<Plan> plans = new ArrayList<>();
    for (Experiment run : runs) {
      Settings settings = run.cluster().settings();
      if (settings.has(SourcePaths.LIBRARY)) {
        settings =
            settings.with(
                SourcePaths.LIBRARY, relative(settings.text(SourcePaths.LIBRARY), directory));
      }
      plans.add(
          new Plan(
              run.name(),
              run.isShrunk(),
              run.seed(),
              run.cluster().nodes(),
              settings.assignments(),
              run.load().settings(),
              ExperimentFile.Nemesis.of(run.nemesis())));
    }
    return new RegressionTest(
        VERSION,
        KnownFinding.of(violation).toString(),
        cause,
        violation.describe(),
        invariant,
        relative(first.cluster().system(), directory),
        first.huntContext().known().system(),
        first.huntContext().known().entries().stream().map(KnownFinding::toString).toList(),
        seeds,
        measured,
        plans);
  }

  private static String relative(String name, Path directory) {
    return SourcePaths.isPath(name) ? directory.relativize(Path.of(name)).toString() : name;
  }

  public static RegressionTest read(Path file) throws IOException {
    return JsonFiles.read(file, "labrys-test", VERSION, RegressionTest.class);
  }

  /// Returns whether a violation may be the one for which the test was written.
  ///
  /// @param provenCause the bug on record that has caused it; without one, its symptom decides
  public boolean isFor(Violation violation, Optional<String> provenCause) {
    return provenCause.isPresent()
        ? provenCause.equals(cause)
        : KnownFinding.parse(YamlReader.read(finding)).equals(KnownFinding.of(violation));
  }

  /// Says how to make a test look past a finding.
  ///
  /// @param entry its description, in the syntax of a [KnownFinding]
  public static String howToAccept(String entry) {
    return "add %s to \"known\" in the file".formatted(StringNode.valueOf(entry));
  }

  /// Returns the runs of the plans.
  ///
  /// @param file the file from which this test was read
  /// @throws MalformedRunException if a value is invalid
  public List<Experiment> experiments(Path file) throws MalformedRunException {
    Path directory = file.toAbsolutePath().resolveSibling("");
    try {
      String tested =
          system.contains("/") || system.contains(".")
              ? directory.resolve(system).normalize().toString()
              : system;
      List<KnownFinding> entries =
          known.stream().map(YamlReader::read).map(KnownFinding::parse).toList();
      HuntContext context = HuntContext.pinned(new KnownFindings(label, entries));
      if (entries.contains(KnownFinding.parse(YamlReader.read(finding)))) {
        throw new IllegalArgumentException("it lists its own finding as known");
      }
      return plans.stream()
          .map(plan ->
              Experiment.builder(
                      new ClusterPlan(
                          tested,
                          Deployment.SIMULATION,
                          plan.nodes(),
                          SourcePaths.resolve(Settings.parse(plan.settings()), directory)))
                  .name(plan.name())
                  .shrunk(plan.shrunk())
                  .seed(plan.seed())
                  .load(new Experiment.Load(plan.load()))
                  .nemesis(plan.nemesis().plan())
                  .huntContext(context)
                  .build())
          .toList();
    } catch (IllegalArgumentException e) {
      throw new MalformedRunException(file + ": invalid test: " + e.getMessage(), e);
    }
  }
}
