package dev.labrys.harness.results;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.coverage.Coverage;
import dev.labrys.harness.campaign.Finding;
import dev.labrys.harness.campaign.Statistics;
import dev.labrys.harness.campaign.Tally;
import dev.labrys.harness.experiment.spec.KnownFinding;
import dev.labrys.harness.report.Seconds;
import dev.labrys.harness.report.Summary.Badge;
import dev.labrys.harness.report.Summary.Cell;
import dev.labrys.harness.report.Summary.Count;
import dev.labrys.harness.report.Summary.Mark;
import dev.labrys.harness.report.Summary.Marks;
import dev.labrys.harness.report.Summary.Table;
import dev.labrys.harness.report.Summary.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The tables of the summary page. Those without rows are not shown.
record SummaryTables(Results results, Nights earlier) {
  List<Table> all() {
    List<Table> tables = new ArrayList<>();
    if (results.night().isPresent()) {
      List<Results> nights = Stream.concat(earlier.results().stream(), Stream.of(results)).toList();
      tables.addAll(List.of(matrix(), history(nights), nights(nights)));
    }
    Tally total = results.total();
    tables.addAll(List.of(undecided(total), known(total), coverage(total.statistics())));
    for (Part part : results.tests()) {
      tables.addAll(List.of(situations(part), scenarios(part)));
    }
    return tables;
  }

  private Table matrix() {
    List<String> faults =
        results.parts().stream().map(part -> part.label().faults()).distinct().toList();
    Map<List<String>, Map<String, Cell>> cells = new LinkedHashMap<>();
    for (Part part : results.parts()) {
      Part.Label label = part.label();
      cells
          .computeIfAbsent(
              List.of(label.system() + ", " + label.cluster(), label.workload()),
              _ -> new HashMap<>())
          .put(
              label.faults(),
              new Badge(
                  part.verdict().status(),
                  part.outcome(),
                  CheckResult.count(part.tally().runs(), "run")));
    }
    List<List<Cell>> rows = new ArrayList<>();
    cells.forEach((head, row) ->
        rows.add(
            Stream.<Cell>concat(
                    head.stream().map(Text::new),
                    faults.stream().map(column -> row.getOrDefault(column, new Text(""))))
                .toList()));
    return new Table(
        "matrix",
        "All combinations",
        "Each must pass by itself.",
        Stream.concat(Stream.of("System", "Workload"), faults.stream()).toList(),
        rows);
  }

  private Table history(List<Results> nights) {
    List<List<Cell>> rows = new ArrayList<>();
    for (String id :
        nights.stream()
            .flatMap(night -> night.total().findings().stream())
            .map(Finding::id)
            .distinct()
            .toList()) {
      rows.add(row(id, new Marks(nights.stream().map(night -> mark(id, night)).toList())));
    }
    for (Part part : results.parts()) {
      rows.add(
          row(
              part.label().toString(),
              new Marks(nights.stream().map(night -> mark(part.label(), night)).toList())));
    }
    return new Table(
        "history",
        "History",
        "Tonight is on the right. ✓ passed, ✕ violation, ? no verdict; an empty box was not run or"
            + " not seen.",
        List.of("Finding or combination", "Nights"),
        rows);
  }

  private static Mark mark(String finding, Results night) {
    long runs = night.tests().stream().mapToLong(part -> part.tally().runsWith(finding)).sum();
    return new Mark(
        Optional.of(Status.INVALID).filter(_ -> runs > 0),
        Nights.date(night) + ": seen in " + CheckResult.count(runs, "run"));
  }

  private static Mark mark(Part.Label label, Results night) {
    Optional<Part> part = night.part(label).filter(each -> !each.tally().equals(Tally.EMPTY));
    return new Mark(
        part.map(each -> each.verdict().status()),
        Nights.date(night) + ": " + part.map(Part::outcome).orElse("not run"));
  }

  private static Table nights(List<Results> nights) {
    List<List<Cell>> rows = new ArrayList<>();
    for (Results night : nights.reversed()) {
      Tally total = night.total();
      Statistics statistics = total.statistics();
      rows.add(
          row(
              Nights.date(night),
              new Badge(night.status(), night.status().name().toLowerCase(Locale.ROOT), ""),
              new Count(total.findings().size()),
              new Count(total.runs()),
              new Count(statistics.operations()),
              new Count(statistics.coverage().leaderChanges()),
              new Text(
                  statistics.slowestRecoveryNanos() == 0
                      ? ""
                      : Seconds.format(statistics.slowestRecoveryNanos(), 2)),
              new Text(Nights.versions(night))));
    }
    return new Table(
        "nights",
        "Recent nights",
        "The numbers leave out canaries and expected violations.",
        List.of(
            "Night",
            "Verdict",
            "Findings",
            "Runs",
            "Operations",
            "Leader changes",
            "Slowest recovery",
            "Tested"),
        rows);
  }

  private static Table undecided(Tally total) {
    return new Table(
        "undecided",
        "Runs without a verdict",
        "They are no evidence for a pass.",
        List.of("Cause", "Verdict", "Runs", "Example"),
        total.undecided().stream()
            .map(runs ->
                row(
                    runs.cause(),
                    new Text(runs.outcome().label()),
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
    rows.add(row("operations", new Count(statistics.operations())));
    rows.add(row("leader changes", new Count(coverage.leaderChanges())));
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
    for (Scope.Row situation : part.scope().situations()) {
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
    for (Scope.Row scenario : part.scope().scenarios()) {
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

  private static List<Cell> row(String header, Cell... cells) {
    return Stream.<Cell>concat(Stream.of(new Text(header)), Stream.of(cells)).toList();
  }
}
