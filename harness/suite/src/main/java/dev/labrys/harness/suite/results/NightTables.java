package dev.labrys.harness.suite.results;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.coverage.Coverage;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.report.Seconds;
import dev.labrys.harness.report.Summary.Badge;
import dev.labrys.harness.report.Summary.Cell;
import dev.labrys.harness.report.Summary.Count;
import dev.labrys.harness.report.Summary.Mark;
import dev.labrys.harness.report.Summary.Marks;
import dev.labrys.harness.report.Summary.Sparkline;
import dev.labrys.harness.report.Summary.Table;
import dev.labrys.harness.report.Summary.Text;
import dev.labrys.harness.search.campaign.Finding;
import dev.labrys.harness.search.campaign.RunCategory;
import dev.labrys.harness.search.campaign.Statistics;
import dev.labrys.harness.search.campaign.Tally;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The tables that only the page of a night has: its matrix, and its comparison with earlier
/// nights.
record NightTables(Nights.Stored tonight, Nights earlier) {
  /// Returns a table of workloads and faults for each cluster, and one of the expected violations.
  List<Table> matrix() {
    Map<String, List<Part>> clusters =
        tonight.results().tests().stream()
            .filter(part -> part.survival().isEmpty())
            .collect(
                Collectors.groupingBy(
                    part -> part.label().system() + ", " + part.label().cluster(),
                    LinkedHashMap::new,
                    Collectors.toList()));
    List<Table> tables = new ArrayList<>();
    clusters.forEach((name, parts) -> tables.add(matrix(name, parts)));
    tables.add(grayFailures());
    tables.add(
        new Table(
            "canaries",
            "Canaries and expected violations",
            "These configurations are unsafe on purpose. Each is valid only if its violation is"
                + " found.",
            List.of("Configuration", "Verdict"),
            tonight.results().parts().stream()
                .filter(part -> part.goal().expectsViolation())
                .map(part ->
                    SummaryTables.row(part.label().toString(), badge(part, part.describe())))
                .toList()));
    return tables;
  }

  private Table grayFailures() {
    List<List<Cell>> rows = new ArrayList<>();
    for (Part part : tonight.results().tests()) {
      part.survival()
          .ifPresent(worst ->
              rows.add(
                  SummaryTables.row(
                      part.label().faults(),
                      new Text(part.label().system() + ", " + part.label().cluster()),
                      new Text(worst.wasJudged() ? "yes" : "no"),
                      new Text(worst.describeOutage()),
                      new Text(worst.describeLatency()),
                      new Text(Long.toString(worst.elections())),
                      badge(part, ""))));
    }
    return new Table(
        "gray-failures",
        "Gray failures",
        "The figures are those of the run with the longest outage. An outage is a violation only if"
            + " the system promises to survive that failure, or if it exceeds the suite's"
            + " 'max-outage'.",
        List.of(
            "Failure",
            "Cluster",
            "Judged",
            "Longest outage",
            "Median latency",
            "Elections",
            "Verdict"),
        rows);
  }

  private Table matrix(String name, List<Part> parts) {
    List<String> columns =
        Stream.concat(Stream.of("Workload"), parts.stream().map(NightTables::heading).distinct())
            .toList();
    Map<String, List<Cell>> rows = new LinkedHashMap<>();
    for (Part part : parts) {
      List<Cell> row =
          rows.computeIfAbsent(
              part.label().workload(),
              _ -> new ArrayList<>(Collections.nCopies(columns.size(), new Text(""))));
      row.set(0, new Text(part.label().workload()));
      row.set(columns.indexOf(heading(part)), badge(part, effort(part.tally())));
    }
    String place =
        switch (parts.getFirst().scope().deployment()) {
          case PROCESSES -> "as processes";
          case CONTAINERS -> "in containers";
          case SIMULATION -> "in simulation";
          case RUNNING -> "in an existing cluster";
        };
    return new Table(
        "matrix-" + parts.getFirst().position(),
        name,
        "The nodes ran %s. A verdict links to one of its runs, until the disk quota removes that."
            .formatted(place),
        columns,
        List.copyOf(rows.values()));
  }

  private static String heading(Part part) {
    return part.scope().possibleFaults().orElse(part.label().faults());
  }

  private static String effort(Tally tally) {
    Coverage coverage = tally.statistics().coverage();
    return "%s, %s, %s seen"
        .formatted(
            CheckResult.count(tally.runs(), "run"),
            CheckResult.count(
                coverage.faults().values().stream().mapToLong(Long::longValue).sum(), "fault"),
            CheckResult.count(coverage.leaderChanges(), "failover"));
  }

  private Badge badge(Part part, String details) {
    // A finding is saved only for the first combination that shows it.
    Stream<String> failed =
        part.tally().found().stream()
            .flatMap(finding ->
                Stream.concat(
                        Stream.of(finding),
                        tonight.results().tests().stream()
                            .flatMap(other -> other.tally().found().stream())
                            .filter(other -> other.key().equals(finding.key())))
                    .flatMap(each -> each.directories().stream()));
    Stream<String> runs =
        switch (part.verdict().status()) {
          case VALID -> part.sample().stream();
          case INVALID ->
              part.tally().runs(RunCategory.VALID) == 0
                  ? Stream.concat(part.sample().stream(), failed)
                  : failed;
          case VACUOUS, UNKNOWN, INCONCLUSIVE ->
              Stream.concat(
                  part.tally().undecided().stream().flatMap(each -> each.directory().stream()),
                  part.sample().stream());
        };
    return new Badge(
        part.verdict().status(),
        part.outcome(),
        details,
        runs.flatMap(name -> tonight.folder().run(name).stream())
            .map(RunFolder::report)
            .findFirst());
  }

  List<Table> history() {
    List<Nights.Stored> nights = Stream.concat(earlier.all().stream(), Stream.of(tonight)).toList();
    return List.of(nights(nights), trends(nights), findings(nights));
  }

  private Table trends(List<Nights.Stored> nights) {
    List<List<Cell>> rows = new ArrayList<>();
    for (Part part : tonight.results().tests()) {
      rows.add(
          SummaryTables.row(
              part.label().toString(),
              new Marks(nights.stream().map(night -> mark(part.label(), night)).toList()),
              trend(part, Metric.RECOVERY),
              trend(part, Metric.THROUGHPUT),
              trend(part, Metric.LATENCY)));
    }
    return new Table(
        "trends",
        "Trends",
        "Tonight is on the right: ✓ valid, ✕ invalid, ? inconclusive. The figures are averages of"
            + " the valid runs, and the suite's rate limits the throughput. A regression is at"
            + " least twice as bad as each of the last three to seven nights, and worse by at least"
            + " 1 s for a recovery, or 5 ms for the latency.",
        List.of("Combination", "Nights", "Slowest recovery", "Throughput", "Median latency"),
        rows);
  }

  private Cell trend(Part part, Metric metric) {
    if (part.tally().runs(RunCategory.VALID) > 0
        && part.tally().statistics().performance().runs() == 0) {
      return new Text("", "the host was overloaded");
    }
    List<Double> series = metric.series(part, earlier);
    return series.isEmpty()
        ? new Text("")
        : new Sparkline(series, metric.format(series.getLast()), metric.isRegression(series));
  }

  private static Table findings(List<Nights.Stored> nights) {
    return new Table(
        "history",
        "History of the findings",
        "Tonight is on the right. ✕ marks the nights that showed a finding.",
        List.of("Finding", "Nights"),
        nights.stream()
            .flatMap(night -> night.results().total().findings().stream())
            .map(Finding::id)
            .distinct()
            .map(id ->
                SummaryTables.row(
                    id, new Marks(nights.stream().map(night -> mark(id, night)).toList())))
            .toList());
  }

  private static Mark mark(String finding, Nights.Stored night) {
    long runs =
        night.results().tests().stream().mapToLong(part -> part.tally().runsWith(finding)).sum();
    return new Mark(
        runs > 0 ? Optional.of(Status.INVALID) : Optional.empty(),
        Nights.date(night.results()) + ": seen in " + CheckResult.count(runs, "run"),
        night.folder().page());
  }

  private static Mark mark(Part.Label label, Nights.Stored night) {
    Optional<Part> part =
        night.results().part(label).filter(each -> !each.tally().equals(Tally.EMPTY));
    return new Mark(
        part.map(each -> each.verdict().status()),
        Nights.date(night.results()) + ": " + part.map(Part::outcome).orElse("not run"),
        night.folder().page());
  }

  private static Table nights(List<Nights.Stored> nights) {
    List<List<Cell>> rows = new ArrayList<>();
    for (Nights.Stored stored : nights.reversed()) {
      Results night = stored.results();
      Tally total = night.total();
      Statistics statistics = total.statistics();
      rows.add(
          SummaryTables.row(
              Nights.date(night),
              new Badge(
                  night.status(), night.status().word(), "", Optional.of(stored.folder().page())),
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
        "The numbers leave out canaries and expected violations. A recovery is measured until a"
            + " write succeeds, or the next fault begins.",
        List.of(
            "Night",
            "Verdict",
            "Findings",
            "Runs",
            "Operations",
            "Failovers seen",
            "Slowest recovery",
            "Tested"),
        rows);
  }
}
