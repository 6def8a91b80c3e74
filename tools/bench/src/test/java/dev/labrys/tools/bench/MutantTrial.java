package dev.labrys.tools.bench;

import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.search.campaign.Budget;
import dev.labrys.harness.search.campaign.Campaign;
import dev.labrys.harness.search.campaign.Deadline;
import dev.labrys.harness.search.campaign.PlannedRun;
import dev.labrys.harness.search.campaign.RunExecutor;
import dev.labrys.harness.search.campaign.Tally;
import dev.labrys.harness.search.scenario.ScenarioSwarm;
import dev.labrys.history.Seed;
import dev.labrys.raft.mutant.Mutant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/// The results of repeated hunts for one planted bug.
///
/// @param hunts sorted by duration, unsuccessful hunts last
record MutantTrial(Mutant mutant, List<Result> hunts) {

  /// The result of one hunt, which stops at the first violation or at its time limit.
  ///
  /// @param seed the seed that reproduces the hunt with `labrys hunt`
  /// @param properties the violated properties; empty if none was found
  record Result(long seed, double seconds, long runs, List<String> properties) {}

  MutantTrial {
    hunts =
        hunts.stream()
            .sorted(
                Comparator.comparingInt((Result hunt) -> hunt.properties().isEmpty() ? 1 : 0)
                    .thenComparingDouble(Result::seconds))
            .toList();
  }

  /// Hunts for a bug `repeat` times. Simulated hunts use a single thread.
  ///
  /// @param time the time limit per hunt
  static MutantTrial of(Mutant mutant, ClusterPlan cluster, Duration time, int repeat, HuntLog log)
      throws IOException, InterruptedException {
    ClusterPlan mutated = cluster.with(cluster.nodes(), Settings.of("mutant=" + mutant.name()));
    boolean isSimulated = cluster.deployment() == Deployment.SIMULATION;
    ScenarioSwarm swarm =
        new ScenarioSwarm(mutated, OptionalInt.empty(), Samples.DRIVERS.of(mutated).capabilities());
    List<Result> results = new ArrayList<>();
    for (int number = 1; number <= repeat; number++) {
      HuntLog.Key key = log.key(cluster, mutant, time, number);
      Optional<Result> earlier = log.find(key);
      if (earlier.isPresent()) {
        results.add(earlier.get());
        continue;
      }
      long start = System.nanoTime();
      Path runs = Files.createTempDirectory("mutant");
      RunExecutor executor =
          new RunExecutor(
              runs,
              Samples.DRIVERS,
              mutated,
              isSimulated ? 1 : RunExecutor.defaultParallel(Samples.DRIVERS, mutated));
      Tally result;
      try {
        result =
            new Campaign(executor)
                .perform(
                    PlannedRun.drawnFrom(swarm, new Seed(number)).iterator(),
                    Budget.until(Deadline.none().within(time)).endingWhen(Tally::hasFound));
      } finally {
        FileTrees.delete(runs);
      }
      if (!result.problems().isEmpty()) {
        throw new IOException(mutant.name() + ": " + result.problems().getFirst());
      }
      results.add(
          new Result(
              number,
              (System.nanoTime() - start) / 1e9,
              result.runs(),
              result.found().stream().map(found -> found.violation().title()).distinct().toList()));
      log.add(key, results.getLast());
    }
    return new MutantTrial(mutant, results);
  }

  private long found() {
    return hunts.stream().filter(hunt -> !hunt.properties().isEmpty()).count();
  }

  /// Returns whether a violation was reported for a correct variant.
  boolean isFalseAlarm() {
    return mutant.isCorrect() && found() > 0;
  }

  /// Returns the heading and the table header for one kind of mutant, in Markdown.
  static String heading(Mutant.Kind kind) {
    String title =
        switch (kind) {
          case TUNING -> "Bugs used to tune hunts";
          case HELD_OUT -> "Held-out bugs";
          case CORRECT -> "Correct variants, which must not be reported";
        };
    return """

    ### %s

    | Name | Description | Found | Median time | Runs | Seed | Detected by |
    |---|---|--:|--:|--:|--:|---|
    """
        .formatted(title);
  }

  /// Returns the Markdown table row.
  String row() {
    Result median = hunts.get((hunts.size() - 1) / 2);
    boolean isFound = !median.properties().isEmpty();
    return String.format(
        Locale.ROOT,
        "| `%s` | %s | %d of %d | %s | %s | %s | %s |%n",
        mutant.name(),
        mutant.description(),
        found(),
        hunts.size(),
        isFound ? String.format(Locale.ROOT, "%.1f s", median.seconds()) : "–",
        isFound ? Long.toString(median.runs()) : "–",
        isFound ? Long.toString(median.seed()) : "–",
        hunts.stream()
            .flatMap(hunt -> hunt.properties().stream())
            .distinct()
            .sorted()
            .collect(Collectors.joining(", ")));
  }
}
