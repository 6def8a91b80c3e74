package dev.labrys.runner;

import dev.labrys.checker.Status;
import dev.labrys.experiment.Experiment;
import dev.labrys.hunt.Failure;
import dev.labrys.hunt.Hunt;
import dev.labrys.hunt.Reproduction;
import dev.labrys.hunt.Trials;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// Formats the results of a hunt.
final class HuntText {

  private HuntText() {}

  static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1e3);
  }

  static String summary(Hunt.State state) {
    List<String> lines = new ArrayList<>();
    String counts =
        state.counts().entrySet().stream()
            .map(each ->
                "%,d %s".formatted(each.getValue(), each.getKey().name().toLowerCase(Locale.ROOT)))
            .collect(Collectors.joining(", "));
    String result =
        state.found().isEmpty()
            ? state.counts().containsKey(Status.VALID) ? "NOTHING FOUND" : "NOTHING PROVED"
            : "FOUND";
    lines.add("%s  in %s: %s".formatted(result, runs(state.runs()), counts));
    state.problems().forEach(problem -> lines.add("  failed: " + problem));
    return String.join("\n", lines) + "\n";
  }

  static String heading(int number, Hunt.Found found) {
    return "%n%d. %s%n   in %s, first in run %d%n"
        .formatted(number, found.failure(), runs(found.times()), found.run());
  }

  static String runs(long count) {
    return count == 1 ? "1 run" : "%,d runs".formatted(count);
  }

  /// Keeps a run with a violation, and returns its story and the files to look at.
  static String of(Terminal terminal, Trials trials, Experiment experiment, Failure failure)
      throws IOException {
    Reproduction kept = Reproduction.write(trials, experiment, failure);
    return "%n%s%n   folder  %s%n   report  %s%n   again   %s%n"
        .formatted(
            kept.story().indent(2).stripTrailing(),
            terminal.shown(kept.folder().path()),
            terminal.shown(kept.folder().report()),
            kept.report().run().replay());
  }
}
