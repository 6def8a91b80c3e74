package dev.labrys.tools.bench;

import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/// The results of the benchmark of real bugs, as a table and a plot.
///
/// @param results those of each case, one for each seed that was hunted
/// @param seconds the time limit
record BugScores(SequencedMap<BugCase, List<BugResult>> results, int seconds) {
  private static final int WIDTH = 560;
  private static final int HEIGHT = 240;

  String table() {
    StringBuilder text =
        new StringBuilder(
            """
            # Benchmark results

            Detected within %d CPU seconds, by the median of the seeds:

            - all cases: %s
            - those that others found: %s
            - those in old releases, which count only once a run has been traced: %s

            ![The share of the cases that were reached and detected, over CPU time](plot.svg)

            A dash is a miss. Once most seeds agree, the others are skipped. Of two times, the worse counts.
            Old releases have no probes, so only a log line can show that their bugs were reached.

            | Case | Found by | Reached after | Detected after | Median |
            |---|---|--:|--:|--:|
            """
                .formatted(
                    seconds,
                    score(_ -> true),
                    score(each -> !each.isOurs()),
                    score(each -> !each.hasProbe())));
    results.forEach((each, seeds) ->
        text.append(
            "| %s | %s | %s | %s | %s |\n"
                .formatted(
                    each.id(),
                    each.isOurs() ? "us" : "others",
                    each.hasProbe() || each.logged().isPresent()
                        ? times(seeds, BugResult::reached)
                        : "",
                    times(seeds, BugResult::detected),
                    format(median(seeds, BugResult::detected)))));
    return text.toString();
  }

  private String score(Predicate<BugCase> filter) {
    List<Double> medians = medians(filter, BugResult::detected);
    return "%d of %d"
        .formatted(medians.stream().filter(time -> time <= seconds).count(), medians.size());
  }

  private String times(List<BugResult> seeds, ToDoubleFunction<BugResult> time) {
    return seeds.stream()
        .mapToDouble(time)
        .mapToObj(this::format)
        .collect(Collectors.joining(", "));
  }

  private String format(double time) {
    return time <= seconds ? String.format(Locale.ROOT, "%.1f", time) : "–";
  }

  private List<Double> medians(Predicate<BugCase> filter, ToDoubleFunction<BugResult> time) {
    return results.entrySet().stream()
        .filter(each -> filter.test(each.getKey()))
        .map(each -> median(each.getValue(), time))
        .sorted()
        .toList();
  }

  /// Of an even number, the worse of the middle two counts.
  private static double median(List<BugResult> seeds, ToDoubleFunction<BugResult> time) {
    return seeds.stream().mapToDouble(time).sorted().toArray()[seeds.size() / 2];
  }

  String plot() {
    StringBuilder grid = new StringBuilder();
    for (int quarter = 0; quarter <= 4; quarter++) {
      grid.append(
          String.format(
              Locale.ROOT,
              """
              <path d="M0 %1$d H%2$d" stroke="#ddd"/><text x="-8" y="%1$d" dy="4" text-anchor="end">%3$d %%</text>
              <text x="%4$d" y="%5$d" text-anchor="middle">%6$.1f</text>
              """,
              HEIGHT - quarter * HEIGHT / 4,
              WIDTH,
              quarter * 25,
              quarter * WIDTH / 4,
              HEIGHT + 18,
              quarter * seconds / 4.0));
    }
    return """
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-60 -40 650 330" font-family="sans-serif" font-size="12">
    <rect x="-60" y="-40" width="650" height="330" fill="white"/>
    %s<text x="%d" y="%d" text-anchor="middle">CPU seconds, median of the seeds</text>
    %s%s%s</svg>
    """
        .formatted(
            grid,
            WIDTH / 2,
            HEIGHT + 38,
            curve(0, "Patched: reached", "#777", medians(BugCase::hasProbe, BugResult::reached)),
            curve(
                1, "Patched: detected", "#0072b2", medians(BugCase::hasProbe, BugResult::detected)),
            curve(
                2,
                "Old releases: detected",
                "#d55e00",
                medians(each -> !each.hasProbe(), BugResult::detected)));
  }

  private String curve(int position, String label, String color, List<Double> times) {
    if (times.isEmpty()) {
      return "";
    }
    StringBuilder steps = new StringBuilder();
    int count = 0;
    while (count < times.size() && times.get(count) <= seconds) {
      long x = Math.round(times.get(count) * WIDTH / seconds);
      count++;
      steps.append(" H%d V%d".formatted(x, HEIGHT - count * HEIGHT / times.size()));
    }
    return """
    <path d="M0 %d%s H%d" fill="none" stroke="%s" stroke-width="2"/>
    <text x="%d" y="-16" fill="%s">%s %d of %d</text>
    """
        .formatted(
            HEIGHT, steps, WIDTH, color, position * WIDTH / 3, color, label, count, times.size());
  }
}
