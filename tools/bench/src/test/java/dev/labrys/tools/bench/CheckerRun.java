package dev.labrys.tools.bench;

import dev.labrys.checker.LinearizabilityChecker;
import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.Status;
import dev.labrys.checker.model.Models;
import dev.labrys.history.History;
import dev.labrys.history.Seed;
import dev.labrys.synthetic.Corruption;
import dev.labrys.synthetic.ObjectKind;
import dev.labrys.synthetic.Recipe;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `bench checker`: measures how long synthetic histories take to check, and how that time grows
/// with their length.
///
/// Growth is reported as the slope of a log-log fit; 1 means linear.
@Command(
    name = "checker",
    header = "Measure how checking time scales with history length.",
    mixinStandardHelpOptions = true)
final class CheckerRun implements Callable<Integer> {
  private static final int WARMUPS = 2;
  private static final double NANOS_PER_MILLI = 1e6;

  @Mixin private Results results = new Results();

  @Parameters(
      paramLabel = "OBJECT",
      description = "Type of object, such as queue. Default: register.")
  private List<String> objects = List.of("register");

  @Option(
      names = "--operations",
      paramLabel = "N,N",
      split = ",",
      defaultValue = "1000,10000,100000",
      description = "History lengths to measure. Default: ${DEFAULT-VALUE}.")
  private List<Integer> lengths = List.of(1_000, 10_000, 100_000);

  @Option(names = "--clients", description = "Number of clients. Default: 10.")
  private int clients = 10;

  @Option(
      names = "--unknown",
      paramLabel = "FRACTION",
      description = "Fraction of operations whose outcome is unknown. Default: 0.")
  private double unknown;

  @Option(
      names = "--distinct-values",
      paramLabel = "N",
      description = "Number of distinct values to write, or 0 for unique values. Default: 0.")
  private int distinctValues;

  @Option(
      names = "--corrupt",
      paramLabel = "KIND",
      description = "Insert an anomaly into each history, such as stale-read.")
  private String corruption = "";

  @Option(names = "--rounds", description = "Number of rounds; the median is reported. Default: 9.")
  private int rounds = 9;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "Time limit per history. Default: 60.")
  private int timeoutSeconds = 60;

  @Override
  public Integer call() throws IOException {
    Bench.requirePositive("--rounds", rounds);
    Bench.requirePositive("--timeout", timeoutSeconds);
    lengths.forEach(length -> Bench.requirePositive("--operations", length));
    for (String object : objects) {
      measure(object);
    }
    return Bench.SUCCESS;
  }

  private void measure(String object) throws IOException {
    Recipe recipe =
        Recipe.of(ObjectKind.named(object))
            .withClients(clients)
            .withCrashFraction(unknown)
            .withDistinctValues(distinctValues);
    String configuration =
        "%s, %d clients, %s %% unknown%s%s"
            .formatted(
                object,
                clients,
                100 * unknown,
                distinctValues == 0 ? "" : ", %d values".formatted(distinctValues),
                corruption.isEmpty() ? "" : ", " + corruption);
    // Interleave the lengths, so that background load affects all of them equally.
    double[][] millis = new double[lengths.size()][rounds];
    for (int round = -WARMUPS; round < rounds; round++) {
      for (int i = 0; i < lengths.size(); i++) {
        millis[i][Math.max(round, 0)] = time(recipe.withOperations(lengths.get(i)), round);
      }
    }
    List<double[]> points = new ArrayList<>();
    for (int i = 0; i < lengths.size(); i++) {
      Arrays.sort(millis[i]);
      double median = millis[i][rounds / 2];
      String subject = "%s, %d operations".formatted(configuration, lengths.get(i));
      long undecided = Arrays.stream(millis[i]).filter(Double::isInfinite).count();
      if (undecided > 0) {
        results.add(subject + ": undecided", 100.0 * undecided / rounds, "% of the rounds");
      } else {
        results.add(subject, median, "ms");
      }
      points.add(new double[] {Math.log(lengths.get(i)), Math.log(median)});
    }
    if (points.size() > 1 && Double.isFinite(slope(points))) {
      results.add(configuration + ", growth", slope(points), "(exponent)");
    }
  }

  /// Returns the time for one verdict. Short histories are measured in batches of distinct
  /// histories, because repeating the same one would train the branch predictor.
  ///
  /// @return infinity if a history stays undecided
  private double time(Recipe recipe, int round) {
    int longest = lengths.stream().mapToInt(Integer::intValue).max().orElseThrow();
    int count = Math.toIntExact(longest / recipe.operations());
    List<Supplier<Status>> verdicts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      verdicts.add(verdict(recipe.withSeed(new Seed((long) (round + WARMUPS) * count + i))));
    }
    long start = System.nanoTime();
    for (Supplier<Status> verdict : verdicts) {
      Status status = verdict.get();
      if (status == Status.UNKNOWN) {
        return Double.POSITIVE_INFINITY;
      }
      if (status != (corruption.isEmpty() ? Status.VALID : Status.INVALID)) {
        throw new IllegalStateException("incorrect verdict %s for %s".formatted(status, recipe));
      }
    }
    return (System.nanoTime() - start) / NANOS_PER_MILLI / count;
  }

  private Supplier<Status> verdict(Recipe recipe) {
    String model = recipe.kind().model();
    History valid = recipe.make().history();
    History history =
        corruption.isEmpty()
            ? valid
            : Corruption.named(corruption).apply(recipe.kind(), valid, recipe.seed()).history();
    LinearizabilityChecker checker =
        LinearizabilityChecker.of(Models.named(model))
            .within(
                SearchBudget.standard()
                    .withThreads(1)
                    .withTimeout(Duration.ofSeconds(timeoutSeconds)));
    return () -> checker.decide(history);
  }

  /// Returns the slope of the least-squares line through `points`.
  static double slope(List<double[]> points) {
    double meanX = points.stream().mapToDouble(point -> point[0]).average().orElse(0);
    double meanY = points.stream().mapToDouble(point -> point[1]).average().orElse(0);
    double products = 0;
    double squares = 0;
    for (double[] point : points) {
      products += (point[0] - meanX) * (point[1] - meanY);
      squares += (point[0] - meanX) * (point[0] - meanX);
    }
    return products / squares;
  }
}
