package dev.labrys.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// The outcome of one hunt for one case. Times are CPU seconds.
///
/// @param reached the time until the faulty condition first occurred, or [#NEVER]
/// @param detected the time until it caused a violation, or [#NEVER]
/// @param runs the number of the run that detected it, or else of the last run
/// @param spent the time of those runs
record BugResult(String id, long seed, double reached, double detected, long runs, double spent) {
  static final double NEVER = Double.POSITIVE_INFINITY;
  static final String HEADER = "case\tseed\treached\tdetected\truns\tspent\n";

  /// Returns the finished results for a seed, by their case.
  static Map<String, BugResult> read(Path log, long seed, int seconds) throws IOException {
    return Files.readAllLines(log).stream()
        .skip(1)
        .map(BugResult::parse)
        .filter(result -> result.seed() == seed && result.covers(seconds))
        .collect(Collectors.toMap(BugResult::id, result -> result, (_, later) -> later));
  }

  static BugResult parse(String line) {
    String[] fields = line.split("\t", -1);
    if (fields.length != 6) {
      throw new IllegalArgumentException("not a result of this benchmark: " + line);
    }
    return new BugResult(
        fields[0],
        Long.parseLong(fields[1]),
        Double.parseDouble(fields[2]),
        Double.parseDouble(fields[3]),
        Long.parseLong(fields[4]),
        Double.parseDouble(fields[5]));
  }

  /// Adds a run.
  BugResult after(double seconds, boolean isReached, boolean isDetected) {
    double total = spent + seconds;
    return new BugResult(
        id,
        seed,
        isReached ? Math.min(reached, total) : reached,
        isDetected ? total : NEVER,
        runs + 1,
        total);
  }

  String line() {
    return String.format(
        Locale.ROOT, "%s\t%d\t%.1f\t%.1f\t%d\t%.1f\n", id, seed, reached, detected, runs, spent);
  }

  /// Returns whether a hunt with this time limit need not be repeated.
  boolean covers(int seconds) {
    return detected != NEVER || spent >= seconds;
  }
}
