package dev.labrys.harness.suite.results;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.labrys.checker.Status;
import dev.labrys.harness.engine.spec.JsonFiles;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.search.campaign.CampaignGoal;
import dev.labrys.harness.search.campaign.CampaignOutcome;
import dev.labrys.harness.search.campaign.Deadline;
import dev.labrys.harness.search.campaign.Finding;
import dev.labrys.harness.search.campaign.Shard;
import dev.labrys.harness.search.campaign.Statistics;
import dev.labrys.harness.search.campaign.Tally;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The contents of `summary.json`. All reports are made from it, so shards can be merged on a
/// machine without the system under test.
///
/// @param labrysSummary the version of the format
/// @param night present exactly for a suite
/// @param shard empty for the whole, and for merged shards
/// @param isFinished false while it is in progress, and if it was interrupted
/// @param problems the shards that are missing or incomplete
public record Results(
    int labrysSummary,
    CampaignOrigin origin,
    Optional<Night> night,
    Optional<Shard> shard,
    boolean isFinished,
    List<String> problems,
    List<Part> parts) {
  public static final String FILE = "summary.json";

  private static final int VERSION = 8;

  public Results {
    if (parts.isEmpty() || night.isPresent() != (origin.kind() == CampaignOrigin.Kind.SUITE)) {
      throw new IllegalArgumentException("results need a part, and those of a suite need a night");
    }
    // Otherwise a merge could add one shard's findings to a part in which they don't count.
    for (Part part : parts) {
      boolean belongs =
          night.isPresent()
              ? shard.orElse(Shard.WHOLE).contains(part.position())
              : part.position() == 1 && part.goal().equals(CampaignGoal.CORRECT);
      if (!belongs) {
        throw new IllegalArgumentException("unexpected part: " + part.label());
      }
    }
  }

  /// Returns the results of a hunt or a test.
  public static Results of(
      CampaignOrigin origin,
      Optional<Shard> shard,
      CampaignScope scope,
      Tally tally,
      Deadline deadline) {
    Part part =
        new Part(1, new Part.Label(origin.name(), "", "", ""), CampaignGoal.CORRECT, scope, tally);
    return new Results(
        VERSION,
        origin,
        Optional.empty(),
        shard,
        !deadline.isInterrupted(),
        List.of(),
        List.of(part));
  }

  /// Returns the results of a suite.
  public static Results of(
      CampaignOrigin origin,
      Night night,
      Optional<Shard> shard,
      boolean isFinished,
      List<Part> parts) {
    return new Results(VERSION, origin, Optional.of(night), shard, isFinished, List.of(), parts);
  }

  public static Results read(Path file) throws IOException {
    // A new figure must not make a suite forget its earlier nights, so it needs no new version.
    return JsonFiles.read(
        file, "labrys-summary", VERSION, Results.class, Map.of("statistics", Statistics.NONE));
  }

  /// Returns the verdict: a pass only if nothing is missing, and every part passes.
  public CampaignOutcome verdict() {
    CampaignOutcome verdict =
        CampaignOutcome.against(Status.INCONCLUSIVE, problems)
            .and(
                CampaignOutcome.against(
                    Status.INCONCLUSIVE,
                    isFinished
                        ? List.of()
                        : List.of("the %s has not finished".formatted(origin.kind()))));
    for (Part part : parts) {
      verdict =
          verdict.and(
              night.isPresent() ? part.verdict().about(part.label().toString()) : part.verdict());
    }
    return verdict;
  }

  /// Returns the status of the verdict. It is written for scripts, and never read back.
  @JsonProperty(value = "verdict", access = JsonProperty.Access.READ_ONLY)
  public Status status() {
    return verdict().status();
  }

  /// Returns the parts in which a violation is a finding.
  public List<Part> tests() {
    return parts.stream().filter(part -> !part.goal().expectsViolation()).toList();
  }

  /// Returns the sum of the [#tests].
  public Tally total() {
    return tests().stream().map(Part::tally).reduce(Tally.EMPTY, Tally::plus);
  }

  /// Returns these results as they would have been with another list of known findings.
  public Results accepting(List<KnownFinding> known) {
    return new Results(
        labrysSummary,
        origin,
        night,
        shard,
        isFinished,
        problems,
        parts.stream()
            .map(part ->
                part.goal().expectsViolation() ? part : part.with(part.tally().accepting(known)))
            .toList());
  }

  public Optional<Part> part(Part.Label label) {
    return parts.stream().filter(part -> part.label().equals(label)).findFirst();
  }

  /// Returns the names of all saved runs.
  List<String> directories() {
    List<String> names = new ArrayList<>();
    for (Part part : parts) {
      part.sample().ifPresent(names::add);
      part.tally().findings().forEach(finding -> names.addAll(finding.directories()));
      part.tally().undecided().forEach(runs -> runs.directory().ifPresent(names::add));
    }
    return names.stream().distinct().toList();
  }

  /// Returns a copy whose saved runs have other names. Those that `names` lacks are dropped.
  Results renaming(Map<String, String> names) {
    UnaryOperator<Finding> rename =
        finding -> {
          List<String> renamed =
              finding.directories().stream().takeWhile(names::containsKey).map(names::get).toList();
          return finding.saved().map(saved -> finding.with(saved.in(renamed))).orElse(finding);
        };
    List<Part> renamed =
        parts.stream()
            .map(part ->
                part.withSample(part.sample().map(names::get))
                    .with(
                        part.tally()
                            .map(rename, runs -> runs.savedAs(runs.directory().map(names::get)))))
            .toList();
    return new Results(labrysSummary, origin, night, shard, isFinished, problems, renamed);
  }
}
