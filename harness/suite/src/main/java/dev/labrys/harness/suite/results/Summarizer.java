package dev.labrys.harness.suite.results;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.coverage.Coverage;
import dev.labrys.checker.run.coverage.CoverageEvidence;
import dev.labrys.checker.run.coverage.CrashPointCoverage;
import dev.labrys.checker.run.excuse.ContinuationPastViolation;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.host.ShellWords;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.engine.spec.KnownFindings;
import dev.labrys.harness.engine.store.ReplayCommands;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.report.Seconds;
import dev.labrys.harness.report.Story;
import dev.labrys.harness.report.Summary;
import dev.labrys.harness.search.campaign.CampaignGoal;
import dev.labrys.harness.search.campaign.CampaignOutcome;
import dev.labrys.harness.search.campaign.Finding;
import dev.labrys.harness.search.campaign.RunCategory;
import dev.labrys.harness.search.campaign.Statistics;
import dev.labrys.harness.search.campaign.Tally;
import dev.labrys.harness.search.campaign.UndecidedRuns;
import dev.labrys.harness.systemfile.Systems;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.node.Situation;
import dev.labrys.simulator.api.SimulatedSystem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Words [Results] as a [Summary].
///
/// @param display converts the path of a saved run to the one that is shown
public record Summarizer(
    Results results, Nights earlier, ResultsFolder folder, UnaryOperator<Path> display) {
  /// A pass explains its inconclusive runs if at least a tenth of all runs have the same cause.
  private static final int COMMON_CAUSE_DIVISOR = 10;

  /// Fewer runs than this have too much in common by chance.
  private static final int MIN_RUNS_TO_COMPARE = 5;

  public Summary summary() {
    CampaignOutcome verdict = results.verdict();
    List<Summary.Item> findings = findings();
    List<Summary.Table> tables = new SummaryTables(results).all();
    String title = results.origin().title();
    if (results.night().isEmpty()) {
      return new Summary(
          title,
          verdict.status(),
          headline(),
          List.of(),
          verdict.reasons(),
          notes(verdict),
          findings,
          List.of(),
          tables);
    }
    NightTables night = new NightTables(new Nights.Stored(folder, results), earlier);
    return new Summary(
        title + ", " + Nights.date(results),
        verdict.status(),
        nightHeadline(findings),
        earlier.changes(results),
        verdict.reasons(),
        notes(verdict),
        findings,
        night.matrix(),
        Stream.concat(night.history().stream(), tables.stream()).toList());
  }

  private String headline() {
    Tally total = results.total();
    String found =
        total.hasFound()
            ? CheckResult.count(total.found().size(), "finding")
            : total.findings().isEmpty() ? "no findings" : "no new findings";
    return found + " in " + total.describe();
  }

  /// Counts the findings by their novelty, as in `findings: 1 new, 2 known`.
  private String nightHeadline(List<Summary.Item> findings) {
    StringJoiner counts = new StringJoiner(", ", "findings: ", "").setEmptyValue("no findings");
    findings.stream()
        .collect(Collectors.groupingBy(Summary.Item::novelty, TreeMap::new, Collectors.counting()))
        .forEach((novelty, count) -> counts.add(count + " " + novelty));
    return "%s%s; %d of %s valid%s"
        .formatted(
            earlier.differFrom(results)
                ? ""
                : "nothing new since %s; ".formatted(Nights.date(earlier.results().getLast())),
            counts,
            results.tests().stream().filter(part -> part.verdict().passes()).count(),
            CheckResult.count(results.tests().size(), "combination"),
            expectedViolations());
  }

  private List<String> notes(CampaignOutcome verdict) {
    Tally total = results.total();
    List<String> notes = new ArrayList<>();
    results
        .shard()
        .ifPresent(shard ->
            notes.add(
                "this is shard %s; 'labrys merge' gives the verdict of all".formatted(shard)));
    if (total.statistics().overloadedRuns() > 0) {
      notes.add(overload(total.statistics().overloadedRuns()));
    }
    notes.addAll(undecided(total, verdict));
    if (verdict.passes()) {
      notes.addAll(limitsOfPass(total));
    }
    if (total.findings().stream()
        .anyMatch(each -> !each.isNew() && each.labels().cause().isEmpty())) {
      notes.add("known entries match symptoms, so they also hide a new bug that has the same ones");
    }
    if (results.night().isPresent()) {
      notes.addAll(unexpected());
      if (results.parts().stream()
          .noneMatch(part -> part.goal().kind() == CampaignGoal.Kind.CANARY)) {
        notes.add(
            "no canary (an unsafe configuration under 'verify', which must be detected) was run");
      }
    }
    for (Part part : results.tests()) {
      part.scope().placeholder().ifPresent(notes::addFirst);
      notes.addAll(part.scope().caveats());
      if (results.night().isEmpty()) {
        notes.addAll(MilestoneNotes.of(part.scope(), part.tally().statistics().coverage()));
        crashPoints(part).ifPresent(notes::add);
      }
    }
    results.tests().stream()
        .collect(
            Collectors.groupingBy(
                part -> part.label().system(), LinkedHashMap::new, Collectors.toList()))
        .forEach((system, parts) ->
            addNotes(results.night().isPresent() ? system + ": " : "", parts, notes));
    return notes.stream().distinct().toList();
  }

  /// Says what a pass has not shown.
  private List<String> limitsOfPass(Tally total) {
    List<String> notes = new ArrayList<>();
    if (results.night().isEmpty() && results.shard().isEmpty()) {
      results.tests().forEach(part -> scenariosWithoutRuns(part).ifPresent(notes::add));
    }
    Optional<Long> plannedRuns = results.origin().runs();
    if (results.shard().isEmpty() && plannedRuns.orElse(0L) > total.runs()) {
      notes.add(
          "the time limit ended the hunt before " + CheckResult.count(plannedRuns.get(), "run"));
    }
    for (CoverageEvidence.Subject subject : total.evidence().missing()) {
      notes.add(
          "not shown to work: %s in a valid run; too few attempts failed to rule out chance"
              .formatted(subject));
    }
    if (results.origin().kind() != CampaignOrigin.Kind.TEST) {
      results.tests().stream()
          .mapToLong(part -> part.tally().runs(RunCategory.VALID))
          .min()
          .ifPresent(valid -> notes.add(limits(valid)));
      notes.add(
          total.statistics().judgedNanos() == 0
              ? "liveness was tested only by the recovery at the end of each run"
              : "liveness was judged for %s of the %s of valid runs, %s of it with a minority away"
                  .formatted(
                      Seconds.format(total.statistics().judgedNanos(), 0),
                      Seconds.format(total.statistics().loadNanos(), 0),
                      Seconds.format(total.statistics().degradedNanos(), 0)));
    }
    return notes;
  }

  private static Optional<String> scenariosWithoutRuns(Part part) {
    List<String> applicable =
        part.scope().scenarios().stream()
            .filter(scenario -> scenario.need().isEmpty())
            .map(CampaignScope.Row::name)
            .toList();
    long missing =
        applicable.stream()
            .filter(name -> part.tally().runs(count -> count.group().equals(name)) == 0)
            .count();
    return missing == 0
        ? Optional.empty()
        : Optional.of(
            "%d of %d scenarios had no run; hunt for longer to reach them"
                .formatted(missing, applicable.size()));
  }

  private String overload(long runs) {
    return "the host was overloaded in %s, and liveness was not judged while it stalled; %s"
        .formatted(
            CheckResult.count(runs, "valid run"),
            "try fewer runs at a time, or a machine with less other work");
  }

  /// Explains the common reasons for inconclusive runs in a pass, and names the saved examples.
  private List<String> undecided(Tally total, CampaignOutcome verdict) {
    List<String> notes = new ArrayList<>();
    for (UndecidedRuns runs : total.undecided()) {
      if (verdict.passes() && runs.runs() * COMMON_CAUSE_DIVISOR >= total.runs()) {
        notes.add(runs.describe());
      }
      runs.directory()
          .flatMap(this::path)
          .ifPresent(run -> notes.add("an inconclusive run (%s): %s".formatted(runs.cause(), run)));
    }
    return notes;
  }

  /// Adds the notes about one system, each once for all its combinations.
  private static void addNotes(String prefix, List<Part> parts, List<String> notes) {
    Statistics statistics =
        parts.stream().map(Part::tally).reduce(Tally.EMPTY, Tally::plus).statistics();
    statistics
        .trends()
        .forEach(trend -> notes.addFirst(prefix + "in at least one run, " + trend.remark()));
    if (parts.getFirst().scope().deployment() == Deployment.RUNNING) {
      skippedFaults(statistics.coverage()).ifPresent(note -> notes.add(prefix + note));
    }
    if (statistics.partlyAuditedRuns() > 0) {
      notes.add(
          "%s%s did not audit every replica, so data that only one node has lost may be missed; see docs/reference/checks.md#audit"
              .formatted(prefix, CheckResult.count(statistics.partlyAuditedRuns(), "valid run")));
    }
  }

  /// Reports a plan that does not fit an existing cluster, which skips the faults that would
  /// endanger its majority.
  private static Optional<String> skippedFaults(Coverage coverage) {
    long planned =
        coverage.skippedFaults()
            + coverage.faults().values().stream().mapToLong(count -> count).sum();
    return coverage.skippedFaults() * 10 > planned
        ? Optional.of(
            "%d of %d faults were skipped; the report of a run gives the reasons"
                .formatted(coverage.skippedFaults(), planned))
        : Optional.empty();
  }

  /// Says how likely this many runs are to miss a rare bug.
  private String limits(long validRuns) {
    long rarity = 1_000;
    while (rarity < validRuns) {
      rarity *= 10;
    }
    return String.format(
        Locale.ROOT,
        "this is no proof: %s%s would miss a bug that shows in 1 run of %,d with a probability of"
            + " %.0f%%",
        results.night().isPresent() ? "a combination with " : "",
        CheckResult.count(validRuns, "valid run"),
        rarity,
        Math.floor(100 * Math.pow(1 - 1.0 / rarity, (double) validRuns)));
  }

  /// Lists the other violations of the systems that are expected to have one.
  private List<String> unexpected() {
    return results.parts().stream()
        .filter(
            part -> part.goal().kind() == CampaignGoal.Kind.VIOLATION && part.verdict().passes())
        .flatMap(part ->
            part.tally().findings().stream()
                .filter(finding -> !part.goal().isExpected(finding.violation()))
                .map(finding ->
                    "%s also showed %s".formatted(part.label().system(), finding.title())))
        .toList();
  }

  /// Returns a clause about the canaries and the other expected violations, if there are any.
  private String expectedViolations() {
    List<Part> expecting =
        results.parts().stream().filter(part -> part.goal().expectsViolation()).toList();
    return expecting.isEmpty()
        ? ""
        : "; %d of %s found"
            .formatted(
                expecting.stream().filter(part -> part.goal().isFoundIn(part.tally())).count(),
                CheckResult.count(expecting.size(), "expected violation"));
  }

  /// Returns the findings, and those of the previous night that have not recurred.
  List<Summary.Item> findings() {
    return Stream.concat(results.total().findings().stream().map(this::item), notReproduced())
        .sorted(Comparator.comparing(Summary.Item::novelty))
        .toList();
  }

  private Summary.Item item(Finding finding) {
    CampaignScope scope = Nights.partsWith(results, finding).getFirst().scope();
    List<Path> directories =
        finding.directories().stream()
            .flatMap(name -> folder.run(name).stream())
            .map(RunFolder::path)
            .toList();
    return new Summary.Item(
        finding.id(),
        novelty(finding),
        name(finding, results),
        finding.runs(),
        finding.saved().map(Finding.Saved::story).orElseGet(() -> Story.of(finding.violation())),
        details(finding, scope),
        directories.stream().map(display).toList(),
        steps(finding, scope, directories),
        results.origin().repeat(finding.firstRun()),
        finding
            .saved()
            .flatMap(Finding.Saved::source)
            .map(at -> new Summary.Source(at.file(), at.line())));
  }

  /// A finding counts as not reproduced only if a combination that had it has now passed.
  private Stream<Summary.Item> notReproduced() {
    if (earlier.all().isEmpty()) {
      return Stream.empty();
    }
    Results previous = earlier.results().getLast();
    List<String> details =
        List.of(
            "It was seen on %s. Its absence does not prove a fix."
                .formatted(Nights.date(previous)));
    return previous.total().findings().stream()
        .filter(finding -> results.total().runsWith(finding.id()) == 0)
        .filter(finding ->
            Nights.partsWith(previous, finding).stream()
                .flatMap(part -> results.part(part.label()).stream())
                .anyMatch(part -> part.verdict().passes()))
        .map(finding ->
            new Summary.Item(
                finding.id(),
                Summary.Novelty.NOT_REPRODUCED,
                name(finding, previous),
                0,
                Story.of(finding.violation()),
                details,
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty()));
  }

  private static String name(Finding finding, Results results) {
    return results.night().isEmpty()
        ? finding.title()
        : "%s: %s [%s]"
            .formatted(
                Nights.partsWith(results, finding).getFirst().label().system(),
                finding.title(),
                finding.id());
  }

  private Summary.Novelty novelty(Finding finding) {
    if (!finding.isNew()) {
      return Summary.Novelty.KNOWN;
    }
    Summary.Novelty novelty = earlier.novelty(finding);
    if (novelty != Summary.Novelty.NEW || finding.labels().reports().isEmpty()) {
      return novelty;
    }
    return finding.labels().cause().isPresent()
        ? Summary.Novelty.REPORTED
        : Summary.Novelty.SIMILAR;
  }

  private List<String> details(Finding finding, CampaignScope scope) {
    List<String> details = new ArrayList<>();
    Finding.Labels labels = finding.labels();
    labels
        .reports()
        .forEach(report ->
            details.add(
                labels.cause().isPresent()
                    ? "In each run, the faulty condition of %s occurred, and a replay with known fixes had no violation."
                        .formatted(report)
                    : "It has a symptom of %s, but may have another cause.".formatted(report)));
    labels.known().ifPresent(entry -> details.add("It is accepted by %s.".formatted(entry)));
    if (scope.deployment().has(Guarantee.EXACT_RECORD)
        && !finding.isNew()
        && labels.cause().isEmpty()) {
      ContinuationPastViolation.after(finding.violation().property())
          .ifPresent(next ->
              details.add("Its runs continued without checking %s.".formatted(next.suspended())));
    }
    if (labels.fileSystem().isPresent()) {
      details.add(
          "A missing sync has many symptoms; 'does-not-tolerate: [power-loss]' looks past all of"
              + " them.");
    }
    List<String> shared = new ArrayList<>(finding.circumstances().faults());
    shared.removeIf(name -> Situation.named(name).isPresent());
    shared.addAll(
        new Settings(finding.circumstances().settings())
            .filter((name, _) -> scope.variedSettings().contains(name))
            .assignments());
    if (finding.runs() >= MIN_RUNS_TO_COMPARE && !shared.isEmpty()) {
      details.add("Common to all its runs: %s.".formatted(String.join(", ", shared)));
    }
    details.addAll(earlier.describeOnset(finding, results));
    return details;
  }

  private List<Summary.Suggestion> steps(
      Finding finding, CampaignScope scope, List<Path> directories) {
    List<Summary.Suggestion> steps = new ArrayList<>();
    CampaignOrigin.Kind kind = results.origin().kind();
    if (!directories.isEmpty()) {
      List<String> options = finding.saved().orElseThrow().options();
      // A test runner starts Labrys in another directory than that of its user.
      Path run =
          kind == CampaignOrigin.Kind.TEST
              ? directories.getLast()
              : display.apply(directories.getLast());
      String replay = ReplayCommands.command("replay", run, options);
      boolean isRepeatable = scope.deployment().has(Guarantee.REPEATABLE);
      steps.add(new Summary.Suggestion("replay", replay));
      if (kind != CampaignOrigin.Kind.TEST && finding.labels().cause().isEmpty()) {
        if (isRepeatable
            && finding.saved().orElseThrow().story().steps().stream()
                .anyMatch(step -> step.kind() == Story.Kind.VIOLATION && step.input() > 0)
            && !finding
                .circumstances()
                .settings()
                .containsKey(SimulatedSystem.FILE_SYSTEM_SETTING)) {
          steps.add(new Summary.Suggestion("debug", replay + " --debug"));
        }
        steps.add(new Summary.Suggestion("shrink", ReplayCommands.command("shrink", run, options)));
      }
      if (kind != CampaignOrigin.Kind.TEST && isRepeatable) {
        steps.add(new Summary.Suggestion("keep", ReplayCommands.command("keep", run, options)));
      }
    }
    if (finding.isNew() && kind == CampaignOrigin.Kind.HUNT) {
      if (finding.labels().cause().isPresent()) {
        steps.add(new Summary.Suggestion("read about", finding.labels().reports().getFirst()));
      }
      if (finding.labels().reports().stream().anyMatch(Summarizer::hasFix)) {
        steps.add(new Summary.Suggestion("patch", "--set fixes=all"));
      }
      steps.add(
          new Summary.Suggestion("ignore", "--ignore " + ShellWords.quote(entryFor(finding))));
    }
    if (finding.isNew() && kind == CampaignOrigin.Kind.SUITE) {
      String file =
          ShellWords.quote(display.apply(Path.of(results.night().orElseThrow().file())).toString());
      steps.add(
          new Summary.Suggestion(
              "accept",
              "%s suite accept %s %s --issue URL --until DATE"
                  .formatted(ReplayCommands.launcher(), ShellWords.quote(finding.id()), file)));
    }
    return steps;
  }

  private static boolean hasFix(String report) {
    return Systems.all().stream()
        .flatMap(system -> system.bugs().stream())
        .anyMatch(bug -> bug.hasFix() && bug.report().equals(report));
  }

  private static String entryFor(Finding finding) {
    if (finding.labels().cause().isPresent()) {
      return KnownFindings.REPORTED;
    }
    KnownFinding entry = KnownFinding.of(finding.violation());
    return entry.at().isEmpty() ? entry.finding() : entry.toString();
  }

  private Optional<Path> path(String name) {
    return folder.run(name).map(RunFolder::path).map(display);
  }

  private static Optional<String> crashPoints(Part part) {
    CrashPointCoverage points = part.tally().statistics().crashPoints();
    return !points.seen().isEmpty() && !part.scope().scenarios().isEmpty()
        ? Optional.of(
            "%,d of the %,d crash points seen were tried: %,d with a kill, and %,d with a power loss"
                .formatted(
                    points.tried(),
                    points.seen().size(),
                    points.killed().size(),
                    points.poweredOff().size()))
        : Optional.empty();
  }
}
