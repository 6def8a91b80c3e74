package dev.labrys.harness.suite.results;

import dev.labrys.harness.search.campaign.Performance;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// A measure of speed that is followed from night to night, for each combination of a suite.
enum Metric {
  RECOVERY("slowest recovery", "%.2f s", 1),
  THROUGHPUT("throughput", "%,.0f ok/s", 1),
  LATENCY("median latency", "%.1f ms", 5);

  /// A regression must be this many times worse than each of the recent nights. Random faults make
  /// smaller differences common.
  private static final int FACTOR = 2;

  private static final int MIN_NIGHTS = 3;
  private static final int MAX_NIGHTS = 7;

  private final String label;
  private final String format;
  private final double minDifference;

  Metric(String label, String format, double minDifference) {
    this.label = label;
    this.format = format;
    this.minDifference = minDifference;
  }

  /// Returns the values of a combination, ending with tonight's. The list is empty if tonight has
  /// none, and for a hunt, whose load is different every night.
  List<Double> series(Part tonight, Nights earlier) {
    Performance latest = tonight.tally().statistics().performance();
    if (latest.runs() == 0 || value(latest) == 0 || !tonight.scope().scenarios().isEmpty()) {
      return List.of();
    }
    return Stream.concat(
            earlier.results().stream().flatMap(night -> night.part(tonight.label()).stream()),
            Stream.of(tonight))
        .filter(part -> part.scope().deployment() == tonight.scope().deployment())
        .map(part -> part.tally().statistics().performance())
        .filter(sum -> sum.runs() > 0 && value(sum) > 0)
        .filter(sum -> sum.rate() == latest.rate() && sum.clients() == latest.clients())
        .map(this::value)
        .toList();
  }

  private double value(Performance sum) {
    return switch (this) {
      case RECOVERY -> sum.recoveryNanos() / 1e9 / Math.max(1, sum.recoveredRuns());
      case THROUGHPUT -> sum.successes() * 1e9 / sum.loadNanos();
      case LATENCY -> sum.latencyNanos() / 1e6 / sum.runs();
    };
  }

  boolean isRegression(List<Double> series) {
    return series.size() > MIN_NIGHTS
        && series.reversed().stream()
            .skip(1)
            .limit(MAX_NIGHTS)
            .allMatch(before ->
                this == THROUGHPUT
                    ? exceeds(before, series.getLast())
                    : exceeds(series.getLast(), before));
  }

  private boolean exceeds(double larger, double smaller) {
    return larger >= FACTOR * smaller && larger - smaller >= minDifference;
  }

  String format(double value) {
    return String.format(Locale.ROOT, format, value);
  }

  @Override
  public String toString() {
    return label;
  }
}
