package dev.labrys.harness.suite.results;

import dev.labrys.cluster.host.FileTrees;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.engine.store.RunStore;
import dev.labrys.harness.report.Summary;
import dev.labrys.harness.search.campaign.Finding;
import dev.labrys.harness.search.campaign.GrayFailureSurvival;
import dev.labrys.harness.search.campaign.ProgressMonitor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The recent nights of a suite, the oldest first. A verdict never depends on their results.
public record Nights(List<Stored> all) {
  public static final Nights NONE = new Nights(List.of());

  private static final int MAX_NIGHTS = 29;

  /// The results of one night, and their directory.
  public record Stored(ResultsFolder folder, Results results) {}

  /// Reads the nights of a suite below `out`. One that can't be read must not prevent the next, so
  /// it is only logged.
  public static Nights read(Path out, String suite, ProgressMonitor monitor) throws IOException {
    List<Stored> nights = new ArrayList<>();
    for (ResultsFolder folder :
        folders(out, suite).reversed().stream().limit(MAX_NIGHTS).toList()) {
      try {
        nights.addFirst(new Stored(folder, Results.read(folder.path().resolve(Results.FILE))));
      } catch (IOException e) {
        monitor.log("ignoring an earlier night: " + e.getMessage());
      }
    }
    return new Nights(nights).filter(night -> night.results().night().isPresent());
  }

  /// Deletes saved runs until those of all nights fit in `maxBytes`. Their results are kept.
  public static void prune(Path out, String suite, long maxBytes) throws IOException {
    List<RunFolder> runs = new ArrayList<>();
    for (ResultsFolder folder : folders(out, suite)) {
      RunStore.deleteUnstarted(folder.runs(), Instant.now());
      runs.addAll(RunStore.list(folder.runs()));
    }
    // The page of the latest night links to all of its runs, so those of earlier nights go first.
    List<RunFolder> latest =
        runs.isEmpty() ? List.of() : RunStore.list(folders(out, suite).getLast().runs());
    runs.removeAll(latest);
    RunStore.prune(latest, maxBytes);
    RunStore.prune(runs, maxBytes - RunStore.bytes(latest));
  }

  private static List<ResultsFolder> folders(Path out, String suite) throws IOException {
    Path parent = out.resolve(suite);
    if (!Files.isDirectory(parent)) {
      return List.of();
    }
    return FileTrees.names(parent).stream()
        .map(parent::resolve)
        .filter(path -> Files.exists(path.resolve(Results.FILE)))
        .map(path -> new ResultsFolder(path, CampaignOrigin.Kind.SUITE))
        .toList();
  }

  public Nights filter(Predicate<Stored> isKept) {
    return new Nights(all.stream().filter(isKept).toList());
  }

  public List<Results> results() {
    return all.stream().map(Stored::results).toList();
  }

  /// Returns the latest report of a finding, preferably one with a saved run.
  public Optional<Summary.Item> explain(String id, UnaryOperator<Path> display) {
    return IntStream.range(0, all.size())
        .mapToObj(i ->
            new Summarizer(
                all.get(i).results(), new Nights(all.subList(0, i)), all.get(i).folder(), display))
        .flatMap(night -> night.findings().stream())
        .filter(finding -> finding.id().equals(id) && finding.runs() > 0)
        .reduce((older, newer) ->
            newer.directories().isEmpty() && !older.directories().isEmpty() ? older : newer);
  }

  /// Says which verdicts differ from those of the previous night, and what has become much slower.
  List<String> changes(Results tonight) {
    List<String> changes = new ArrayList<>();
    for (Part part : tonight.parts()) {
      all.reversed().stream()
          .findFirst()
          .flatMap(night -> night.results().part(part.label()))
          .filter(before ->
              !before.outcome().equals(part.outcome())
                  && (tonight.isFinished() || part.tally().runs() > 0))
          .ifPresent(before ->
              changes.add(
                  "%s: it was %s, and is now %s"
                      .formatted(part.label(), before.outcome(), part.outcome())));
      all.reversed().stream()
          .findFirst()
          .flatMap(night -> night.results().part(part.label()))
          .flatMap(Nights::wasDown)
          .filter(before -> wasDown(part).equals(Optional.of(!before)))
          .ifPresent(before ->
              changes.add(
                  "%s: the cluster %s"
                      .formatted(
                          part.label(),
                          before
                              ? "was down throughout, and now keeps serving"
                              : "kept serving, and is now down throughout")));
      for (Metric metric : Metric.values()) {
        List<Double> series = metric.series(part, this);
        if (!part.goal().expectsViolation() && metric.isRegression(series)) {
          changes.add(
              "%s: its %s has regressed from %s to %s"
                  .formatted(
                      part.label(),
                      metric,
                      metric.format(series.get(series.size() - 2)),
                      metric.format(series.getLast())));
        }
      }
    }
    return changes;
  }

  /// Returns whether a gray failure stopped the cluster; empty unless all its runs agree.
  private static Optional<Boolean> wasDown(Part part) {
    List<Boolean> outcomes =
        part.tally().statistics().survivals().stream()
            .map(GrayFailureSurvival::wasDown)
            .distinct()
            .toList();
    return outcomes.size() == 1 ? Optional.of(outcomes.getFirst()) : Optional.empty();
  }

  /// Returns whether a team would want to hear of this night. Accepted findings come and go by
  /// chance, so they don't count.
  public boolean differFrom(Results tonight) {
    if (all.isEmpty()) {
      return true;
    }
    Results before = results().getLast();
    return !before.isFinished()
        || !before.status().word().equals(tonight.status().word())
        || !before.problems().equals(tonight.problems())
        || !before.parts().stream()
            .map(Part::label)
            .toList()
            .equals(tonight.parts().stream().map(Part::label).toList())
        || !changes(tonight).isEmpty()
        || !tonight.total().found().stream().allMatch(finding -> has(before, finding))
        || !before.total().found().stream().allMatch(finding -> has(tonight, finding));
  }

  /// Compares a finding that is not accepted with these nights.
  Summary.Novelty novelty(Finding finding) {
    if (results().stream().noneMatch(night -> has(night, finding))) {
      return Summary.Novelty.NEW;
    }
    return has(results().getLast(), finding) ? Summary.Novelty.AGAIN : Summary.Novelty.RETURNED;
  }

  /// Says when a finding of `tonight` first appeared, and between which versions.
  List<String> describeOnset(Finding finding, Results tonight) {
    List<Results> before = results().stream().takeWhile(night -> !has(night, finding)).toList();
    Results first = before.size() == all.size() ? tonight : results().get(before.size());
    List<String> sentences = new ArrayList<>();
    if (before.size() < all.size()) {
      sentences.add("Among the recent nights, it was first seen on %s.".formatted(date(first)));
    }
    Part failed = partsWith(first, finding).getFirst();
    for (Results night : before.reversed()) {
      String passed =
          night
              .part(failed.label())
              .filter(part -> part.verdict().passes())
              .map(Nights::version)
              .orElse("");
      if (!passed.isEmpty() && !version(failed).isEmpty()) {
        sentences.add(
            passed.equals(version(failed))
                ? "This combination passed with the same version, %s, on %s."
                    .formatted(passed, date(night))
                : "It appeared between %s, with which this combination passed on %s, and %s."
                    .formatted(passed, date(night), version(failed)));
        break;
      }
    }
    return sentences;
  }

  /// An ID names a symptom, which a new finding may share with one that resembles a report. Which
  /// reports it resembles depends on the faults of a run, so one in common is enough.
  static List<Part> partsWith(Results results, Finding finding) {
    List<String> reports = finding.labels().reports();
    Predicate<Finding> isSame =
        other ->
            other.id().equals(finding.id())
                && (other.labels().reports().equals(reports)
                    || !Collections.disjoint(other.labels().reports(), reports));
    return results.tests().stream()
        .filter(part -> part.tally().findings().stream().anyMatch(isSame))
        .toList();
  }

  private static boolean has(Results results, Finding finding) {
    return !partsWith(results, finding).isEmpty();
  }

  static String date(Results results) {
    return results.night().orElseThrow().date().toString();
  }

  /// Returns each version that was tested, with its system.
  static String versions(Results results) {
    return results.tests().stream()
        .filter(part -> !version(part).isEmpty())
        .map(part -> part.label().system() + " " + version(part))
        .distinct()
        .collect(Collectors.joining(", "));
  }

  private static String version(Part part) {
    // Like Docker, this shows twelve digits of a digest.
    return String.join(" and ", part.tally().statistics().versions())
        .replaceAll("\\b(\\p{XDigit}{12})\\p{XDigit}{52}\\b", "$1");
  }
}
