package dev.labrys.suite;

import dev.labrys.checker.Status;
import dev.labrys.experiment.spec.AtomicFile;
import dev.labrys.experiment.spec.KnownFinding;
import dev.labrys.experiment.store.Replay;
import dev.labrys.experiment.store.UntrustedOptions;
import dev.labrys.report.NightPage;
import dev.labrys.report.NightReport;
import dev.labrys.report.NightReport.Novelty;
import dev.labrys.report.Seconds;
import dev.labrys.report.Story;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The results of a suite run, compared with those of earlier suite runs.
public final class NightlyComparison {

  private static final int MAX_PROBLEMS = 10;

  private final Suite suite;
  private final NightlyRun night;
  private final List<NightlyRun> earlier;
  private final LocalDate today;
  private final List<Outcome> outcomes;

  /// The IDs of the combinations that are expected to be valid.
  private final Set<String> expectedValid;

  private final List<NightReport.Finding> findings;

  /// @param earlier earlier nights of the suite, the oldest first
  /// @param today the date against which accepted violations expire
  public NightlyComparison(
      Suite suite, NightlyRun night, List<NightlyRun> earlier, LocalDate today) {
    this.suite = suite;
    this.night = night;
    this.earlier = NightlyRun.recent(earlier);
    this.today = today;
    List<KnownFinding> accepted = suite.knownOn(today);
    this.outcomes = Outcome.all(suite, night, accepted);
    this.expectedValid =
        suite.cells().stream()
            .filter(cell -> cell.expectation() == Cell.Expectation.VALID)
            .map(Cell::id)
            .collect(Collectors.toSet());
    this.findings = findings(accepted);
  }

  /// Returns the worst of all outcomes. It is valid only if every combination is as expected.
  public Status status() {
    return outcomes.isEmpty()
        ? Status.VACUOUS
        : outcomes.stream().map(Outcome::status).reduce(Status.VALID, Status::worse);
  }

  /// Returns the unexpected violations of this night, and those of the previous night that no
  /// longer occur.
  private List<NightReport.Finding> findings(List<KnownFinding> accepted) {
    Set<String> currentFindings = unexpectedViolations(night);
    Set<String> previousFindings =
        earlier.isEmpty() ? Set.of() : unexpectedViolations(earlier.getLast());
    Set<String> allPreviousFindings = new LinkedHashSet<>();
    earlier.forEach(previous -> allPreviousFindings.addAll(unexpectedViolations(previous)));
    List<NightReport.Finding> all = new ArrayList<>();
    for (String finding : currentFindings) {
      Novelty novelty =
          results(finding, night)
                  .noneMatch(result -> result.newFindings(accepted).contains(finding))
              ? Novelty.KNOWN
              : previousFindings.contains(finding)
                  ? Novelty.AGAIN
                  : allPreviousFindings.contains(finding) ? Novelty.RETURNED : Novelty.NEW;
      all.add(finding(finding, novelty, night));
    }
    for (String finding : allPreviousFindings) {
      boolean wasRerun =
          night.rerun(finding).filter(rerun -> rerun.status() == Status.VALID).isPresent();
      if (!currentFindings.contains(finding)
          && (wasRerun || (previousFindings.contains(finding) && wasRetested(finding)))) {
        all.add(finding(finding, Novelty.NOT_REPRODUCED, sightings(finding).getLast()));
      }
    }
    all.sort(Comparator.comparing(NightReport.Finding::novelty));
    return all;
  }

  /// Returns whether a combination that failed in the previous suite run was run again.
  private boolean wasRetested(String finding) {
    return earlier.getLast().results().stream()
        .filter(result -> result.findings().contains(finding))
        .anyMatch(result -> !night.results(result.cell()).isEmpty());
  }

  /// Returns the violations in combinations that are expected to be valid.
  private Set<String> unexpectedViolations(NightlyRun night) {
    return night.results().stream()
        .filter(result -> expectedValid.contains(result.cell()))
        .flatMap(result -> result.findings().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private NightReport.Finding finding(String id, Novelty novelty, NightlyRun other) {
    Result first = first(id, other).orElseThrow();
    Result.Found found = first.violation(id).orElseThrow();
    boolean isCurrent = novelty != Novelty.NOT_REPRODUCED;
    StringBuilder details = new StringBuilder(id + ", seen in " + frequency(id, other));
    if (!isCurrent) {
      details.append(" on " + other.date());
      night
          .rerun(id)
          .filter(rerun -> rerun.status() == Status.VALID)
          .ifPresent(rerun ->
              details.append(
                  ", and not this time in %s of its plan".formatted(runs(List.of(rerun)))));
    } else if (!earlier.isEmpty() && first(id, earlier.getLast()).isPresent()) {
      details.append(", the previous time in " + frequency(id, earlier.getLast()));
    }
    details.append(".");
    details.append(describeOrigin(id));
    suite.known().stream()
        .filter(known -> first.matches(known, found))
        .forEach(known ->
            details.append(
                " Accepted%s by %s."
                    .formatted(known.hasExpired(today) ? " (expired)" : "", known)));
    return new NightReport.Finding(
        id,
        novelty,
        first.system(),
        isCurrent ? found.story() : Story.of(found.violation()),
        details.toString(),
        isCurrent ? found.folder() : "",
        isCurrent ? commands(id, first.cell(), found) : List.of());
  }

  /// Returns how many runs of a system showed a violation.
  private String frequency(String id, NightlyRun night) {
    String system = first(id, night).orElseThrow().system();
    List<Result> results =
        night.results().stream()
            .filter(
                result -> result.system().equals(system) && expectedValid.contains(result.cell()))
            .toList();
    return String.format(
        Locale.ROOT,
        "%,d of %s",
        results.stream().mapToLong(result -> result.runsWith(id)).sum(),
        runs(results));
  }

  private List<String> commands(String id, String cellId, Result.Found first) {
    boolean isTrustNeeded =
        suite.cells().stream()
            .anyMatch(
                cell -> cell.id().equals(cellId) && !UntrustedOptions.of(cell.cluster()).isEmpty());
    List<String> commands = new ArrayList<>(List.of(first.replay()));
    if (!first.folder().isEmpty()) {
      commands.add(
          Replay.launcher()
              + " shrink "
              + night.folder().resolve(first.folder())
              + (isTrustNeeded ? " --trust" : ""));
    }
    commands.add(
        "%s suite accept %s --issue URL --until DATE %s"
            .formatted(Replay.launcher(), id, suite.file()));
    return commands;
  }

  /// Returns the first result of a night with a finding, preferring one in which it is not known.
  private Optional<Result> first(String finding, NightlyRun other) {
    return results(finding, other)
        .min(Comparator.comparing(result -> !result.newFindings(suite.known()).contains(finding)));
  }

  /// Returns the results of a night with a finding. Canaries don't count.
  private Stream<Result> results(String finding, NightlyRun other) {
    return other.results().stream()
        .filter(
            result -> expectedValid.contains(result.cell()) && result.findings().contains(finding));
  }

  /// Returns the earlier nights that had a finding, the oldest first.
  private List<NightlyRun> sightings(String finding) {
    return earlier.stream().filter(previous -> first(finding, previous).isPresent()).toList();
  }

  /// Returns when a finding first appeared, and between which versions.
  private String describeOrigin(String finding) {
    List<NightlyRun> sightings = sightings(finding);
    NightlyRun firstNight = sightings.isEmpty() ? night : sightings.getFirst();
    Result first = first(finding, firstNight).orElseThrow();
    String date = sightings.isEmpty() ? "" : " First seen on %s.".formatted(firstNight.date());
    if (first.version().isEmpty()) {
      return date;
    }
    for (NightlyRun previous :
        earlier
            .subList(0, sightings.isEmpty() ? earlier.size() : earlier.indexOf(firstNight))
            .reversed()) {
      for (Result result : previous.results(first.cell())) {
        if (result.status() == Status.VALID && !result.version().isEmpty()) {
          return date
              + (result.version().equals(first.version())
                  ? " The same version, %s, passed on %s."
                      .formatted(first.version(), previous.date())
                  : " It appeared between %s, which passed on %s, and %s."
                      .formatted(result.version(), previous.date(), first.version()));
        }
      }
    }
    return "%s Found in %s.".formatted(date, first.version());
  }

  /// Returns the result of each finding and combination in each night, the oldest first.
  private List<NightReport.History> histories() {
    List<NightlyRun> nights = Stream.concat(earlier.stream(), Stream.of(night)).toList();
    List<NightReport.History> histories = new ArrayList<>();
    nights.stream()
        .flatMap(other -> unexpectedViolations(other).stream())
        .distinct()
        .forEach(id ->
            histories.add(
                new NightReport.History(
                    id, nights.stream().map(other -> mark(id, other)).toList())));
    List<List<Outcome>> byNight =
        nights.stream().map(other -> Outcome.all(suite, other, List.of())).toList();
    for (int i = 0; i < outcomes.size(); i++) {
      List<NightReport.Mark> marks = new ArrayList<>();
      for (int age = 0; age < nights.size(); age++) {
        Outcome outcome = byNight.get(age).get(i);
        marks.add(
            new NightReport.Mark(
                Optional.of(outcome.status()).filter(_ -> !outcome.results().isEmpty()),
                nights.get(age).date() + ": " + outcome.word()));
      }
      histories.add(new NightReport.History(outcomes.get(i).cell().id(), marks));
    }
    return histories;
  }

  private NightReport.Mark mark(String finding, NightlyRun other) {
    if (first(finding, other).isPresent()) {
      return new NightReport.Mark(
          Optional.of(Status.INVALID), other.date() + ": seen in " + frequency(finding, other));
    }
    Optional<Status> rerun =
        other.rerun(finding).map(Result::status).filter(status -> status == Status.VALID);
    return new NightReport.Mark(
        rerun, other.date() + (rerun.isPresent() ? ": not reproduced" : ": not seen"));
  }

  /// Returns each version that a night tested, with the name of its system.
  private List<String> versions(NightlyRun other) {
    return suite.cells().stream()
        .flatMap(cell ->
            other.results(cell.id()).stream()
                .filter(result -> !result.version().isEmpty())
                .map(result -> cell.cluster().tested().name() + " " + result.version()))
        .distinct()
        .toList();
  }

  /// Returns the data for the report.
  public NightReport report() {
    List<String> problems =
        outcomes.stream()
            .filter(outcome -> !outcome.isGood() && outcome.status() != Status.INVALID)
            .filter(outcome -> night.isOver() || !outcome.results().isEmpty())
            .map(outcome -> "%s: %s".formatted(outcome.cell().id(), outcome.problem().orElse("")))
            .toList();
    List<String> shown =
        new ArrayList<>(problems.subList(0, Math.min(problems.size(), MAX_PROBLEMS)));
    if (problems.size() > MAX_PROBLEMS) {
      shown.add("and %d more".formatted(problems.size() - MAX_PROBLEMS));
    }
    List<String> columns =
        outcomes.stream().map(outcome -> column(outcome.cell())).distinct().toList();
    List<NightReport.Night> nights = new ArrayList<>();
    nights.add(
        summary(
            night,
            status(),
            findings.stream().filter(item -> item.novelty() != Novelty.NOT_REPRODUCED).count()));
    earlier.reversed().forEach(previous -> nights.add(summary(previous)));
    return new NightReport(
        suite.name(),
        night.began(),
        status(),
        headline(problems.size()),
        coverage(),
        shown,
        findings,
        columns,
        rows(columns),
        histories(),
        nights);
  }

  private static String column(Cell cell) {
    return cell.expectation() == Cell.Expectation.CANARY ? "canary" : cell.faults();
  }

  private String headline(int problems) {
    List<NightReport.Finding> activeFindings =
        findings.stream().filter(item -> item.novelty().compareTo(Novelty.AGAIN) <= 0).toList();
    if (!activeFindings.isEmpty()) {
      NightReport.Finding first = activeFindings.getFirst();
      String suffix =
          activeFindings.size() == 1 ? "" : " (and %d more)".formatted(activeFindings.size() - 1);
      return "%s failed: %s%s. This is %s."
          .formatted(first.system(), first.property(), suffix, first.novelty());
    }
    if (!night.isOver()) {
      long done = outcomes.stream().filter(outcome -> !outcome.results().isEmpty()).count();
      return "The suite run has not finished: %d of %d combinations are done, without a new violation."
          .formatted(done, outcomes.size());
    }
    long missing = suite.cells().stream().filter(cell -> !night.includes(cell)).count();
    if (missing > 0) {
      return "A shard is missing, with %d of %d combinations.".formatted(missing, outcomes.size());
    }
    if (problems > 0) {
      return "No new violation was found, but %d of %d combinations had no verdict."
          .formatted(problems, outcomes.size());
    }
    return outcomes.size() == 1
        ? "The only combination is as expected."
        : "All %d combinations are as expected.".formatted(outcomes.size());
  }

  private List<String> coverage() {
    List<Result> results = night.results();
    List<String> coverage = new ArrayList<>();
    coverage.add(
        String.format(
            Locale.ROOT,
            "%s, %,d operations, %,d leader changes.",
            runs(results),
            results.stream().mapToLong(Result::operations).sum(),
            results.stream().mapToLong(Result::leaderChanges).sum()));
    if (!versions(night).isEmpty()) {
      coverage.add("Tested %s.".formatted(String.join(", ", versions(night))));
    }
    detectionPower().ifPresent(coverage::add);
    List<Outcome> canaries =
        outcomes.stream()
            .filter(outcome -> outcome.cell().expectation() == Cell.Expectation.CANARY)
            .toList();
    long found = canaries.stream().filter(Outcome::isGood).count();
    coverage.add(
        canaries.isEmpty()
            ? "No canary (a known violation that must be detected) was run."
            : "%d of %d canaries were found.".formatted(found, canaries.size()));
    return coverage;
  }

  /// Describes the rarest violation that would likely have been detected in every combination that
  /// passed.
  private Optional<String> detectionPower() {
    OptionalLong min =
        outcomes.stream()
            .filter(outcome -> outcome.cell().expectation() == Cell.Expectation.VALID)
            .filter(outcome ->
                outcome.results().stream().noneMatch(run -> run.status() == Status.INVALID))
            .mapToLong(outcome ->
                outcome.results().stream()
                    .filter(result -> result.status() == Status.VALID)
                    .mapToLong(Result::runs)
                    .sum())
            .min();
    if (min.isEmpty()) {
      return Optional.empty();
    }
    // A violation with probability p per run is missed by n runs with probability (1 - p)^n.
    long rarest = (long) Math.floor(1 / (1 - Math.pow(0.05, 1.0 / Math.max(1, min.getAsLong()))));
    return Optional.of(
        rarest < 2
            ? "Some combinations had few runs, so a rare violation may have been missed."
            : ("In the passing combinations, a violation that occurs in 1 of %d runs would have"
                    + " been seen with a probability of 95 %%.")
                .formatted(rarest));
  }

  private static String runs(List<Result> results) {
    long runs = results.stream().mapToLong(Result::runs).sum();
    return String.format(Locale.ROOT, "%,d run%s", runs, runs == 1 ? "" : "s");
  }

  private List<NightReport.Row> rows(List<String> columns) {
    Map<List<String>, Map<String, Outcome>> rows = new LinkedHashMap<>();
    for (Outcome outcome : outcomes) {
      Cell cell = outcome.cell();
      String system = "%s, %s".formatted(cell.system(), cell.cluster().nodesText());
      rows.computeIfAbsent(List.of(system, cell.workload()), _ -> new LinkedHashMap<>())
          .put(column(cell), outcome);
    }
    return rows.entrySet().stream()
        .map(row ->
            new NightReport.Row(
                row.getKey().getFirst(),
                row.getKey().getLast(),
                columns.stream()
                    .map(column -> cell(Optional.ofNullable(row.getValue().get(column))))
                    .toList()))
        .toList();
  }

  private NightReport.Cell cell(Optional<Outcome> outcome) {
    return outcome
        .filter(other -> night.isOver() || !other.results().isEmpty())
        .map(other ->
            new NightReport.Cell(
                other.word(),
                other.isGood(),
                String.format(
                    Locale.ROOT, "%s, %,d operations", runs(other.results()), other.operations())))
        .orElse(new NightReport.Cell("", true, ""));
  }

  private NightReport.Night summary(NightlyRun night) {
    Status worst =
        night.results().stream()
            .filter(result -> expectedValid.contains(result.cell()))
            .filter(result -> !result.isRerun() || result.status() == Status.INVALID)
            .map(Result::status)
            .reduce(Status.VALID, Status::worse);
    return summary(
        night,
        night.results().isEmpty() ? Status.VACUOUS : worst,
        unexpectedViolations(night).size());
  }

  private NightReport.Night summary(NightlyRun night, Status status, long findings) {
    List<Result> results = night.results();
    long slowest = results.stream().mapToLong(Result::slowestRecoveryNanos).max().orElse(0);
    return new NightReport.Night(
        night.date().toString(),
        status,
        String.join(", ", versions(night)),
        results.stream().mapToLong(Result::runs).sum(),
        results.stream().mapToLong(Result::operations).sum(),
        results.stream().mapToLong(Result::leaderChanges).sum(),
        findings,
        Seconds.format(slowest, 1));
  }

  /// Writes `index.html`, `summary.md` and `junit.xml`.
  ///
  /// @param isFinished whether the night has finished; otherwise, the page reloads itself
  public void write(boolean isFinished) throws IOException {
    NightReport report = report();
    AtomicFile.write(
        night.folder().resolve("index.html"), out -> NightPage.write(report, isFinished, out));
    text("summary.md", NightText.markdown(report));
    text("junit.xml", NightText.junit(suite.name(), outcomes, night.isOver()));
  }

  private void text(String name, String text) throws IOException {
    AtomicFile.write(
        night.folder().resolve(name), out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
  }
}
