package dev.labrys.harness.search.campaign;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.Violation;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.SimulatedRun;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.search.campaign.ExecutedCodeSpectrum.Block;
import dev.labrys.harness.systemfile.EnabledFixes;
import dev.labrys.harness.systemfile.artifacts.BuildMode;
import dev.labrys.history.record.Guarantee;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the functions that ran shortly before a violation, and rarely in passing runs. It repeats
/// runs on an instrumented build, so the search itself is not slowed.
public final class SuspectFunctionFinder implements AutoCloseable {
  /// After the deadline, the baseline grows until it has this many runs, or half as many passes.
  private static final int MIN_RUNS = 16;

  private static final int MAX_RUNS = 40;
  private static final int MIN_PASSES = 5;
  private static final int MAX_OTHERS = 8;
  private static final int MAX_FUNCTIONS = 5;

  /// The election timeouts before a violation in which its cause is sought.
  private static final int WINDOW = 3;

  private static final int OUTAGE_WINDOW = 5;

  /// The cosine below which two runs probably have different causes.
  private static final double MIN_SIMILARITY = 0.2;

  private final Drivers drivers;
  private final Iterator<PlannedRun> baseline;

  /// The number of passing runs that have executed each block.
  private final Map<Block, Integer> passing = new HashMap<>();

  private int runs;
  private int passes;

  /// The hints for one violation.
  ///
  /// @param hints a sentence for each function, the most likely first
  /// @param outlier another run with the same symptom, in which very different code ran
  public record Suspects(List<String> hints, Optional<Experiment> outlier) {}

  /// @param baseline runs of which most are expected to pass
  public SuspectFunctionFinder(Drivers drivers, Stream<PlannedRun> baseline) {
    this.drivers = drivers.with(new BuildMode.Profile());
    this.baseline = baseline.limit(MAX_RUNS).iterator();
  }

  /// Returns whether the nodes of a cluster can be built to report the code that they run.
  public static boolean supports(ClusterPlan cluster) {
    return cluster.deployment().has(Guarantee.REPEATABLE) && cluster.tested().canReportCode();
  }

  /// Returns the hints for a violation of a run.
  ///
  /// @param others further runs with that violation
  /// @throws IOException if there are no hints; the message gives the reason
  public Suspects of(
      Experiment failing, Violation.Id id, List<Experiment> others, Deadline deadline)
      throws IOException {
    Map<Block, Double> recent = recentBlocks(failing, id, deadline);
    if (recent.isEmpty()) {
      throw new IOException(
          "the instrumented build reports no code before the violation, or does not repeat it");
    }
    extendBaseline(deadline);
    List<Set<Block>> similar = new ArrayList<>(List.of(recent.keySet()));
    Optional<Experiment> outlier = Optional.empty();
    for (Experiment other :
        others.stream().filter(each -> !each.equals(failing)).limit(MAX_OTHERS).toList()) {
      Set<Block> blocks = recentBlocks(other, id, deadline).keySet();
      if (similarity(recent.keySet(), blocks) >= MIN_SIMILARITY) {
        similar.add(blocks);
      } else if (outlier.isEmpty()) {
        outlier = Optional.of(other);
      }
    }
    Map<Block, Double> scores = new HashMap<>();
    recent.forEach((block, recency) ->
        scores.put(
            block,
            (rarity(block) + rarity(block.inAnyContext()))
                * recency
                * similar.stream().filter(each -> each.contains(block)).count()));
    List<String> hints = new ArrayList<>(describe(scores));
    if (failing.cluster().settings().has(EnabledFixes.SETTING)) {
      hints.add("These line numbers are those after the patches for known bugs.");
    }
    return new Suspects(hints, outlier);
  }

  private void extendBaseline(Deadline deadline) throws IOException {
    for (;
        baseline.hasNext() && ((runs < MIN_RUNS && passes < MIN_RUNS / 2) || !deadline.isOver());
        runs++) {
      ExecutedCodeSpectrum spectrum = new ExecutedCodeSpectrum();
      if (observe(baseline.next().experiment().get(), spectrum, deadline).conclusion().status()
          == Status.VALID) {
        passes++;
        spectrum.all().forEach(block -> passing.merge(block, 1, Integer::sum));
      }
    }
    if (passes < MIN_PASSES) {
      throw new IOException(
          "only %d of %d other runs pass, which is too few to compare with"
              .formatted(passes, runs));
    }
  }

  /// Returns the blocks in the window before a violation, each with a weight that falls with its
  /// age.
  private Map<Block, Double> recentBlocks(Experiment run, Violation.Id id, Deadline deadline)
      throws IOException {
    ExecutedCodeSpectrum spectrum = new ExecutedCodeSpectrum();
    Map<Block, Double> weights = new HashMap<>();
    double electionNanos = (double) run.cluster().electionTimeout().toNanos();
    observe(run, spectrum, deadline)
        .violation(id)
        .ifPresent(violation ->
            spectrum
                .before(violation)
                .forEach((block, nanos) -> {
                  double age = nanos / electionNanos;
                  boolean isOutage = violation.kind().isLiveness();
                  if (age <= (isOutage ? OUTAGE_WINDOW : WINDOW)) {
                    weights.put(block, isOutage ? 1 : 2 / (2 + age));
                  }
                }));
    return weights;
  }

  private RunResult observe(Experiment run, ExecutedCodeSpectrum spectrum, Deadline deadline)
      throws IOException {
    if (deadline.isInterrupted()) {
      throw new IOException("interrupted");
    }
    return SimulatedRun.observed(run, drivers, simulation -> simulation.observe(spectrum));
  }

  private double rarity(Block block) {
    return Math.log((passes + 1.0) / (passing.getOrDefault(block, 0) + 1));
  }

  /// Returns the weighted cosine similarity of the code that two runs executed. It is 1 if either
  /// has no rare code, because nothing then tells them apart.
  private double similarity(Set<Block> first, Set<Block> second) {
    double norm = Math.sqrt(weight(first.stream()) * weight(second.stream()));
    return norm == 0 ? 1 : weight(first.stream().filter(second::contains)) / norm;
  }

  private double weight(Stream<Block> blocks) {
    return blocks.mapToDouble(block -> Math.pow(rarity(block), 2)).sum();
  }

  /// Lists the best block of each of the best functions.
  private List<String> describe(Map<Block, Double> scores) {
    Set<String> functions = new HashSet<>();
    List<String> lines =
        scores.entrySet().stream()
            .filter(score -> score.getValue() > 0 && score.getKey().context().isPresent())
            .sorted(
                Map.Entry.<Block, Double>comparingByValue()
                    .reversed()
                    .thenComparing(score -> score.getKey().toString()))
            .map(Map.Entry::getKey)
            .filter(block -> functions.add(block.function()))
            .limit(MAX_FUNCTIONS)
            .map(this::describe)
            .toList();
    return lines.isEmpty()
        ? List.of(
            "All code that ran shortly before the violation also ran in all %d valid runs."
                .formatted(passes))
        : lines;
  }

  private String describe(Block block) {
    int anywhere = passing.getOrDefault(block.inAnyContext(), 0);
    int alike = passing.getOrDefault(block, 0);
    return "%s (%s) ran shortly before the violation. %s ran in %d of %d valid runs."
        .formatted(
            block.function(),
            block.position(),
            alike < anywhere
                ? "On %s, it".formatted(block.context().orElseThrow().describe())
                : "It",
            alike,
            passes);
  }

  @Override
  public void close() {
    drivers.close();
  }
}
