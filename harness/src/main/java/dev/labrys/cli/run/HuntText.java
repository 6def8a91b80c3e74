package dev.labrys.cli.run;

import dev.labrys.checker.Status;
import dev.labrys.checker.finding.Violation;
import dev.labrys.checker.run.coverage.Coverage;
import dev.labrys.cli.terminal.ExitCode;
import dev.labrys.cli.terminal.Terminal;
import dev.labrys.hunt.Hunt;
import dev.labrys.hunt.Reproduction;
import dev.labrys.hunt.Trials;
import dev.labrys.report.Seconds;
import dev.labrys.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// Formats the results of a hunt.
final class HuntText {

  private HuntText() {}

  static String summary(Hunt.State state, Map<Violation.Id, Path> folders) {
    List<String> lines = new ArrayList<>();
    String counts =
        state.counts().entrySet().stream()
            .map(entry ->
                "%,d %s"
                    .formatted(entry.getValue(), entry.getKey().name().toLowerCase(Locale.ROOT)))
            .collect(Collectors.joining(", "));
    String result =
        switch (state.verdict()) {
          case INVALID -> "FOUND";
          case VALID -> "NOTHING FOUND";
          case VACUOUS, UNKNOWN, INCONCLUSIVE -> "NO VERDICT";
        };
    lines.add(
        "%s  in %s%s".formatted(result, runs(state.runs()), counts.isEmpty() ? "" : ": " + counts));
    if (state.verdict() != Status.VALID && state.found().isEmpty() && state.problems().isEmpty()) {
      lines.add("  a hunt passes only if at least half of its runs are valid");
    }
    state
        .found()
        .forEach(found ->
            lines.add(
                "  %s in %s%s"
                    .formatted(
                        title(found.violation()),
                        runs(found.times()),
                        folders.containsKey(found.violation().id())
                            ? ": " + folders.get(found.violation().id())
                            : "")));
    state.problems().forEach(problem -> lines.add("  failed: " + problem));
    Coverage coverage = state.coverage();
    lines.add(
        "  covered: leader changes %,d, restarts %,d, snapshots %s"
            .formatted(
                coverage.leaderChanges(),
                coverage.restarts(),
                coverage.snapshots() == 0 ? "none seen" : "%,d".formatted(coverage.snapshots())));
    lines.add(
        coverage.faults().entrySet().stream()
            .map(fault -> "%s %,d".formatted(fault.getKey(), fault.getValue()))
            .collect(
                Collectors.joining(", ", "  faults: ", coverage.faults().isEmpty() ? "none" : "")));
    return String.join("\n", lines) + "\n";
  }

  /// Lists the runs and findings of each scenario, and why the `inapplicable` ones have none.
  static String scenarios(Hunt.State state, Map<Scenario, String> inapplicable) {
    StringBuilder text =
        new StringBuilder("\n  %-19s %7s  findings\n".formatted("scenario", "runs"));
    state
        .runsByScenario()
        .forEach((scenario, runs) -> {
          long findings =
              state.found().stream().filter(found -> found.scenarios().contains(scenario)).count();
          text.append("  %-19s %,7d  %8d\n".formatted(scenario, runs, findings));
        });
    inapplicable.forEach((scenario, reason) ->
        text.append("  %-19s not applicable: %s\n".formatted(scenario, reason)));
    return text.toString();
  }

  static String heading(int number, Hunt.Found found, Duration elapsed) {
    return "%d. %s, in run %d (%s) after %s%n"
        .formatted(
            number,
            title(found.violation()),
            found.slot().number(),
            found.slot().scenario(),
            Seconds.format(elapsed.toNanos(), 1));
  }

  private static String title(Violation violation) {
    return violation.title().equals(violation.property())
        ? violation.title()
        : "%s (%s)".formatted(violation.title(), violation.property());
  }

  /// Lists why runs had no verdict, with a sample run folder for each reason.
  static String inconclusiveGroups(Terminal terminal, Trials trials, Hunt.State state)
      throws IOException {
    StringBuilder text = new StringBuilder();
    for (Hunt.InconclusiveGroup inconclusiveGroup : state.inconclusiveGroups()) {
      text.append(
          "  %,d %s: %s%n"
              .formatted(
                  inconclusiveGroup.times(),
                  ExitCode.of(inconclusiveGroup.id().status()).word(),
                  inconclusiveGroup.id().cause()));
      if (inconclusiveGroup.id().status() != Status.VACUOUS || state.verdict() == Status.VACUOUS) {
        text.append(("for example: " + inconclusiveGroup.reason()).indent(4));
      }
      if (inconclusiveGroup.sample().isPresent()) {
        text.append(
            "    saved in %s%n"
                .formatted(
                    terminal.displayPath(trials.folder(inconclusiveGroup.sample().get()).path())));
      }
    }
    return text.toString();
  }

  static String runs(long count) {
    return count == 1 ? "1 run" : "%,d runs".formatted(count);
  }

  /// Returns the summary of a failing run, and the paths of its files.
  static String of(Terminal terminal, Reproduction saved) {
    return "%n%s%n%n   folder  %s%n   report  %s%n   replay  %s%n"
        .formatted(
            saved.story().indent(2).stripTrailing(),
            terminal.displayPath(saved.folder().path()),
            terminal.displayPath(saved.folder().report()),
            saved.report().run().replay());
  }
}
