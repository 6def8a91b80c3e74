package dev.labrys.cli.run;

import dev.labrys.cli.terminal.Terminal;
import dev.labrys.cluster.SimulatedSystem;
import dev.labrys.cluster.SystemMissingException;
import dev.labrys.experiment.store.RunFolder;
import dev.labrys.hunt.Hunt;
import dev.labrys.record.node.Situation;
import dev.labrys.report.HuntPage;
import dev.labrys.scenario.Scenario;
import dev.labrys.scenario.Swarm;
import dev.labrys.sdk.node.Feature;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Writes the page of a simulated hunt, and the report on its coverage.
///
/// @param folders the saved runs of each new finding: the original, and then the shrunk one
record HuntReport(Swarm swarm, long seed, Hunt.State state, Map<Hunt.Key, List<Path>> folders) {
  private static final String INDEX = "index.html";
  private static final String COVERAGE = "coverage";

  /// Writes them to a new folder beside the saved runs in `parent`, and prints their paths.
  void write(Terminal terminal, Path parent, boolean hasCoverage) throws IOException {
    SimulatedSystem system = swarm.cluster().simulated().orElseThrow();
    Path folder = RunFolder.create(parent, "summary", Instant.now()).path();
    terminal.print("\n");
    HuntPage page =
        new HuntPage(
            "hunt in %s, seed %d".formatted(swarm.cluster().system(), seed),
            verdict(),
            Stream.concat(state.found().stream(), state.known().stream())
                .map(this::finding)
                .toList(),
            situations(system.features()),
            scenarios(),
            hasCoverage
                ? writeCoverage(terminal, system, folder.resolve(COVERAGE))
                : Optional.empty());
    try (OutputStream out = Files.newOutputStream(folder.resolve(INDEX))) {
      page.write(out);
    }
    terminal.print("  summary: %s\n".formatted(terminal.displayPath(folder.resolve(INDEX))));
  }

  private static Optional<HuntPage.Link> writeCoverage(
      Terminal terminal, SimulatedSystem system, Path folder) throws IOException {
    try {
      String total = system.writeCoverage(folder);
      terminal.print(
          "  library coverage: %s: %s\n"
              .formatted(total, terminal.displayPath(folder.resolve(INDEX))));
      return Optional.of(new HuntPage.Link(total, COVERAGE + "/" + INDEX));
    } catch (SystemMissingException e) {
      // The verdict stands, and must remain the exit code.
      terminal.warn("labrys: %s%n".formatted(e.getMessage()));
      return Optional.empty();
    }
  }

  private HuntPage.Verdict verdict() {
    List<String> notes = new ArrayList<>();
    HuntText.caveat(state).ifPresent(notes::add);
    notes.addAll(swarm.exclusions());
    return new HuntPage.Verdict(
        state.verdict(),
        HuntText.verdict(state),
        HuntText.runsByVerdict(state),
        state.problems(),
        notes);
  }

  private HuntPage.Finding finding(Hunt.Found found) {
    List<HuntPage.Link> reports = new ArrayList<>();
    for (Path saved : folders.getOrDefault(found.key(), List.of())) {
      RunFolder run = new RunFolder(saved);
      reports.add(
          new HuntPage.Link(
              reports.isEmpty() ? "Run report" : "Shrunk run",
              "../%s/%s".formatted(run.name(), run.report().getFileName())));
    }
    return new HuntPage.Finding(
        HuntText.title(found.violation()) + " in " + HuntText.runs(found.times()),
        found.known().isPresent(),
        found.violation().describe()
            + found
                .report()
                .map(report -> ". It matches the symptoms of " + report.issue())
                .orElse(""),
        reports);
  }

  private List<HuntPage.Row> situations(Set<Feature> features) {
    List<HuntPage.Row> rows = new ArrayList<>();
    for (Situation situation : Situation.values()) {
      long count = state.coverage().count(situation);
      String gap = count == 0 ? "Not reached: " + situation.need(features) : "";
      rows.add(
          new HuntPage.Row(situation.toString(), List.of(count), situation.description(), gap));
    }
    return rows;
  }

  private List<HuntPage.Row> scenarios() {
    List<HuntPage.Row> rows = new ArrayList<>();
    state.runsByScenario().forEach((scenario, runs) -> rows.add(row(scenario, runs, "")));
    swarm
        .inapplicable()
        .forEach((scenario, reason) -> rows.add(row(scenario, 0, "Not applicable: " + reason)));
    return rows;
  }

  private HuntPage.Row row(Scenario scenario, long runs, String gap) {
    return new HuntPage.Row(
        scenario.toString(),
        List.of(runs, HuntText.findings(state, scenario)),
        scenario.description(),
        gap);
  }
}
