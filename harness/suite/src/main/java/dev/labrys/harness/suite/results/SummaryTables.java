package dev.labrys.harness.suite.results;

import dev.labrys.checker.run.coverage.Coverage;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.report.Summary.Cell;
import dev.labrys.harness.report.Summary.Count;
import dev.labrys.harness.report.Summary.Table;
import dev.labrys.harness.report.Summary.Text;
import dev.labrys.harness.search.campaign.Finding;
import dev.labrys.harness.search.campaign.Statistics;
import dev.labrys.harness.search.campaign.Tally;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The tables of the summary page. Those without rows are not shown.
record SummaryTables(Results results) {
  List<Table> all() {
    List<Table> tables = new ArrayList<>();

    Tally total = results.total();
    tables.addAll(List.of(undecided(total), known(total), coverage(total.statistics())));
    for (Part part : results.tests()) {
      tables.addAll(List.of(situations(part), scenarios(part)));
    }
    // The page of a night would be too long with all of them.
    return results.night().isEmpty() ? tables : tables.stream().map(Table::folded).toList();
  }

  private static Table undecided(Tally total) {
    return new Table(
        "undecided",
        "Inconclusive runs",
        "They are no evidence for a pass.",
        List.of("Cause", "Runs", "Example"),
        total.undecided().stream()
            .map(runs ->
                row(
                    runs.cause(),
                    new Count(runs.runs()),
                    new Text(runs.firstRun() + ": " + runs.reason())))
            .toList());
  }

  private Table known(Tally total) {
    List<List<Cell>> rows = new ArrayList<>();
    for (KnownFinding entry : results.origin().known()) {
      long matches =
          total.findings().stream()
              .filter(finding -> finding.labels().known().equals(Optional.of(entry)))
              .mapToLong(Finding::runs)
              .sum();
      rows.add(row(entry.toString(), new Count(matches)));
    }
    return new Table(
        "known",
        "Known entries",
        "An entry without matches may have expired, or be out of date.",
        List.of("Entry", "Matches"),
        rows);
  }

  private static Table coverage(Statistics statistics) {
    Coverage coverage = statistics.coverage();
    List<List<Cell>> rows = new ArrayList<>();
    rows.add(row("operations, including final reads", new Count(statistics.operations())));
    rows.add(row("failovers that were seen", new Count(coverage.leaderChanges())));
    rows.add(row("restarts", new Count(coverage.restarts())));
    rows.add(row("snapshots that nodes reported", new Count(coverage.snapshots())));
    coverage
        .milestones()
        .forEach((milestone, count) ->
            rows.add(row(milestone.noun() + "s of real nodes", new Count(count))));
    coverage.faults().forEach((kind, count) -> rows.add(row(kind + " faults", new Count(count))));
    return new Table(
        "coverage", "Coverage", "What happened in the runs.", List.of("Event", "Count"), rows);
  }

  private Table situations(Part part) {
    Map<String, Long> counts = part.tally().statistics().coverage().situations();
    List<List<Cell>> rows = new ArrayList<>();
    for (CampaignScope.Row situation : part.scope().situations()) {
      long count = counts.getOrDefault(situation.name(), 0L);
      rows.add(
          row(
              situation.name(),
              new Count(count),
              new Text(
                  situation.description(), count == 0 ? "Not seen: " + situation.need() : "")));
    }
    String hint =
        "The runs reached %d of %d states in which Raft implementations tend to have bugs."
            .formatted(counts.values().stream().filter(count -> count > 0).count(), rows.size());
    return new Table(
        "situations-" + part.position(),
        title("Situations", part),
        hint,
        List.of("Situation", "Reached", "Description"),
        rows);
  }

  private Table scenarios(Part part) {
    List<List<Cell>> rows = new ArrayList<>();
    for (CampaignScope.Row scenario : part.scope().scenarios()) {
      String name = scenario.name();
      rows.add(
          row(
              name,
              new Count(part.tally().runs(count -> count.group().equals(name))),
              new Count(
                  part.tally().found().stream()
                      .filter(found -> found.groups().contains(name))
                      .count()),
              new Text(
                  scenario.description(),
                  scenario.need().isEmpty() ? "" : "Not applicable: " + scenario.need())));
    }
    return new Table(
        "scenarios-" + part.position(),
        title("Scenarios", part),
        "Each run of a hunt has one of these.",
        List.of("Scenario", "Runs", "Findings", "Description"),
        rows);
  }

  private String title(String subject, Part part) {
    return results.night().isEmpty()
        ? subject
        : "%s of %s, %s".formatted(subject, part.label().system(), part.label().cluster());
  }

  static List<Cell> row(String header, Cell... cells) {
    return Stream.<Cell>concat(Stream.of(new Text(header)), Stream.of(cells)).toList();
  }
}
