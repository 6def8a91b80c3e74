package dev.labrys.harness.suite;

import dev.labrys.cluster.Settings;
import dev.labrys.cluster.VariedSetting;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.HuntContext;
import dev.labrys.harness.engine.spec.KnownFindings;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.search.campaign.Finding;
import dev.labrys.harness.search.campaign.ProgressMonitor;
import dev.labrys.harness.suite.results.Nights;
import dev.labrys.harness.suite.results.Part;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A finding of a recent night, with the smallest run that showed it.
///
/// @param original the run from which that was shrunk
record OpenFinding(String id, Experiment plan, Optional<Experiment> original) {

  /// Returns the findings that were last saved in a combination, if their runs still exist.
  static List<OpenFinding> in(MatrixCell cell, Nights nights, ProgressMonitor monitor) {
    List<OpenFinding> open = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (Nights.Stored night : nights.all().reversed()) {
      for (Part part : night.results().tests()) {
        for (Finding finding : part.tally().findings()) {
          Optional<RunFolder> run =
              finding.directories().reversed().stream()
                  .flatMap(name -> night.folder().run(name).stream())
                  .findFirst();
          if (run.isPresent() && seen.add(finding.id()) && part.label().equals(cell.label())) {
            read(finding.id(), run.get(), monitor).ifPresent(open::add);
          }
        }
      }
    }
    return open;
  }

  private static Optional<OpenFinding> read(String id, RunFolder run, ProgressMonitor monitor) {
    try {
      Experiment plan = run.readExperiment();
      return Optional.of(new OpenFinding(id, plan, Retest.original(plan, run.readOthers())));
    } catch (IOException e) {
      monitor.log("cannot rerun %s: %s".formatted(id, e.getMessage()));
      return Optional.empty();
    }
  }

  /// Returns the stored load and faults on tonight's cluster. Only the values that a hunt could
  /// draw are taken from the stored settings, so no stored command is run.
  static Experiment moved(Experiment stored, ClusterPlan current, KnownFindings known) {
    ClusterPlan tonight = current.withFirstAlternatives();
    Settings settings =
        drawnFrom(current.variedSettings(), stored)
            .with(tonight.settings())
            .with(drawnFrom(current.alternatives(), stored));
    return stored.toBuilder()
        .huntContext(HuntContext.pinned(known))
        .cluster(current.running().isPresent() ? tonight : tonight.with(tonight.nodes(), settings))
        .build();
  }

  /// Returns the settings of `stored` that have one of the values of `choices`.
  private static Settings drawnFrom(List<VariedSetting> choices, Experiment stored) {
    return stored
        .cluster()
        .settings()
        .filter((name, value) ->
            choices.stream()
                .anyMatch(varied -> varied.name().equals(name) && varied.values().contains(value)));
  }
}
