package dev.labrys.tools.bench;

import dev.labrys.checker.LinearizabilityChecker;
import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.Status;
import dev.labrys.history.History;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `bench corpus`: measures the time to check a directory of histories with known verdicts.
///
/// The whole corpus is first checked `--warmups` times, so that the JIT compiler does not
/// specialize for a single history. Each history is then checked `--rounds` times, and the median
/// is reported.
@Command(
    name = "corpus",
    header = "Check every history in a corpus and measure the time.",
    mixinStandardHelpOptions = true,
    description =
        "DIR must contain expected.tsv, which lists each history with its model and expected"
            + " verdict. Histories may be anywhere under DIR, or in .tar.gz archives.")
final class CorpusRun implements Callable<Integer> {
  private static final double NANOS_PER_MILLI = 1e6;

  @Mixin private Results results = new Results();

  @Parameters(paramLabel = "FOLDER", description = "Directory that contains the corpus.")
  private Path folder = Path.of("");

  @Option(
      names = "--rounds",
      description = "Number of rounds; the median is reported. Default: 15.")
  private int rounds = 15;

  @Option(names = "--warmups", description = "Number of warm-up rounds. Default: 100.")
  private int warmups = 100;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "Time limit per history, after which the verdict is unknown. Default: 60.")
  private int timeoutSeconds = 60;

  private record Measurement(Corpus.Entry entry, Status status, double millis) {
    boolean isCorrect() {
      return status == entry.expected();
    }
  }

  @Override
  public Integer call() throws IOException {
    Bench.requirePositive("--rounds", rounds);
    Bench.requirePositive("--timeout", timeoutSeconds);
    Corpus corpus = Corpus.in(folder);
    List<History> histories = new ArrayList<>();
    for (Corpus.Entry entry : corpus.entries()) {
      histories.add(corpus.history(entry));
    }
    for (int round = 0; round < warmups; round++) {
      for (int i = 0; i < histories.size(); i++) {
        check(corpus.entries().get(i), histories.get(i));
      }
    }
    Map<String, List<Measurement>> groups = new LinkedHashMap<>();
    for (int i = 0; i < histories.size(); i++) {
      Measurement measurement = time(corpus.entries().get(i), histories.get(i));
      groups.computeIfAbsent(measurement.entry().group(), _ -> new ArrayList<>()).add(measurement);
      results.print(line(measurement, histories.get(i).size()));
    }
    for (Map.Entry<String, List<Measurement>> group : groups.entrySet()) {
      results.add(
          "%s, %d histories".formatted(group.getKey(), group.getValue().size()),
          group.getValue().stream().mapToDouble(Measurement::millis).sum(),
          "ms");
    }
    long wrong =
        groups.values().stream()
            .flatMap(List::stream)
            .filter(result -> !result.isCorrect())
            .count();
    results.print("%d of %d verdicts were wrong".formatted(wrong, histories.size()));
    return wrong == 0 ? Bench.SUCCESS : Bench.FAILURE;
  }

  private Status check(Corpus.Entry entry, History history) {
    return LinearizabilityChecker.of(entry.model())
        .within(
            SearchBudget.standard().withThreads(1).withTimeout(Duration.ofSeconds(timeoutSeconds)))
        .decide(history);
  }

  private Measurement time(Corpus.Entry entry, History history) {
    long[] nanos = new long[rounds];
    Status status = Status.UNKNOWN;
    for (int round = 0; round < rounds; round++) {
      long start = System.nanoTime();
      status = check(entry, history);
      nanos[round] = System.nanoTime() - start;
    }
    Arrays.sort(nanos);
    return new Measurement(entry, status, nanos[rounds / 2] / NANOS_PER_MILLI);
  }

  private static String line(Measurement measurement, int operations) {
    return String.format(
        Locale.ROOT,
        "%-36s %-12s %7d ops  %-8s %10.3f ms%s",
        measurement.entry().name(),
        measurement.entry().model().name(),
        operations,
        label(measurement.status()),
        measurement.millis(),
        measurement.isCorrect()
            ? ""
            : "   WRONG, expected " + label(measurement.entry().expected()));
  }

  private static String label(Status status) {
    return status.name().toLowerCase(Locale.ROOT);
  }
}
