package dev.labrys.cli.run;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.coverage.Coverage;
import dev.labrys.checker.run.excuse.Continuation;
import dev.labrys.cli.terminal.ExitCode;
import dev.labrys.cli.terminal.Terminal;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.SimulatedSystem;
import dev.labrys.cluster.VariedSetting;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.spec.Experiment.ClusterPlan;
import dev.labrys.experiment.spec.KnownFinding;
import dev.labrys.experiment.store.Replay;
import dev.labrys.hunt.Hunt;
import dev.labrys.hunt.Reproduction;
import dev.labrys.hunt.Trials;
import dev.labrys.record.node.Situation;
import dev.labrys.report.Seconds;
import dev.labrys.scenario.Scenario;
import dev.labrys.sdk.node.Feature;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Formats the results of a hunt.
final class HuntText {

  /// Fewer runs than this have too much in common by chance.
  private static final int MIN_RUNS_TO_COMPARE = 5;

  private HuntText() {}

  /// Returns a line for the version and for each path of the code under test.
  static String sources(Experiment.ClusterPlan cluster) {
    return Stream.concat(
            cluster
                .tested()
                .version(cluster.systemSettings())
                .map(version -> cluster.tested().name() + " " + version)
                .stream(),
            cluster.sources().values().stream().map(Path::toString))
        .map("labrys: testing %s\n"::formatted)
        .collect(Collectors.joining());
  }

  /// @param folders the saved runs of each new finding: the original, and then the shrunk one
  static String summary(
      Hunt.State state, List<KnownFinding> known, Map<Hunt.Key, List<Path>> folders) {
    List<String> lines = new ArrayList<>();
    lines.add(verdict(state) + "  in " + runsByVerdict(state));
    caveat(state).ifPresent(caveat -> lines.add("  " + caveat));
    for (Hunt.Found found : state.found()) {
      List<Path> saved = folders.getOrDefault(found.key(), List.of());
      lines.add(
          "  %s in %s%s"
              .formatted(
                  title(found.violation()),
                  runs(found.times()),
                  saved.isEmpty() ? "" : ": " + saved.getFirst()));
      saved.stream().skip(1).forEach(shrunk -> lines.add("    shrunk: " + shrunk));
      found
          .fileSystem()
          .ifPresent(name -> lines.add("    with power-loss faults, and file-system=" + name));
      common(found).ifPresent(lines::add);
      found
          .report()
          .ifPresent(report -> lines.add("    matches the symptoms of " + report.issue()));
      lines.add("    to look past it: --ignore " + Replay.quote(entryFor(found)));
    }
    known.forEach(entry -> lines.addAll(matches(entry, state)));
    state.problems().forEach(problem -> lines.add("  failed: " + problem));
    Coverage coverage = state.coverage();
    lines.add(
        "  covered: leader changes %,d, restarts %,d, snapshots %s"
            .formatted(
                coverage.leaderChanges(),
                coverage.restarts(),
                coverage.snapshots() == 0
                    ? "not reported by any node"
                    : "%,d".formatted(coverage.snapshots())));
    lines.add(
        coverage.faults().entrySet().stream()
            .map(fault -> "%s %,d".formatted(fault.getKey(), fault.getValue()))
            .collect(
                Collectors.joining(", ", "  faults: ", coverage.faults().isEmpty() ? "none" : "")));
    return String.join("\n", lines) + "\n";
  }

  private static String entryFor(Hunt.Found found) {
    if (found.report().isPresent()) {
      return KnownOptions.REPORTED;
    }
    return found.violation().place().isEmpty()
        ? KnownFinding.name(found.violation())
        : KnownFinding.of(found.violation()).toString();
  }

  static String verdict(Hunt.State state) {
    return switch (state.verdict()) {
      case INVALID -> "FOUND";
      case VALID -> state.known().isEmpty() ? "NOTHING FOUND" : "NOTHING NEW";
      case VACUOUS, UNKNOWN, INCONCLUSIVE -> "NO VERDICT";
    };
  }

  static String runsByVerdict(Hunt.State state) {
    List<String> counts = new ArrayList<>();
    state
        .counts()
        .forEach(
            (status, count) -> counts.add("%,d %s".formatted(count, ExitCode.of(status).word())));
    if (state.knownRuns() > 0) {
      counts.add("%,d with known findings".formatted(state.knownRuns()));
    }
    return runs(state.runs()) + (counts.isEmpty() ? "" : ": " + String.join(", ", counts));
  }

  /// Returns what a reader must know to interpret the verdict.
  static Optional<String> caveat(Hunt.State state) {
    return switch (state.verdict()) {
      case INVALID -> Optional.empty();
      case VALID -> Optional.of(limits(state.counts().getOrDefault(Status.VALID, 0L)));
      case VACUOUS, UNKNOWN, INCONCLUSIVE ->
          Optional.of(
                  "a hunt passes only if at least half of its runs%s are valid"
                      .formatted(state.knownRuns() > 0 ? " without known findings" : ""))
              .filter(_ -> state.problems().isEmpty());
    };
  }

  /// Says how likely a hunt of this length is to miss a rare bug.
  private static String limits(long validRuns) {
    long rarity = 1_000;
    while (rarity < validRuns) {
      rarity *= 10;
    }
    return "this is no proof: %s would miss a bug that shows in 1 run of %,d with a probability of %.0f%%"
        .formatted(
            CheckResult.count(validRuns, "valid run"),
            rarity,
            Math.floor(100 * Math.pow(1 - 1.0 / rarity, (double) validRuns)));
  }

  /// Lists the drawn settings and the faults that all runs of a frequent finding share.
  private static Optional<String> common(Hunt.Found found) {
    List<String> shared = new ArrayList<>(found.circumstances().faults());
    shared.removeIf(name -> Situation.named(name).isPresent());
    ClusterPlan cluster = found.experiment().cluster();
    List<String> varied =
        cluster.tested().variedSettings(cluster.systemSettings()).stream()
            .filter(setting -> setting.values().size() > 1)
            .filter(setting -> !setting.name().equals(SimulatedSystem.FILE_SYSTEM_SETTING))
            .map(VariedSetting::name)
            .toList();
    found
        .circumstances()
        .settings()
        .forEach((key, value) -> {
          if (found.experiment().huntContext().drawnSettings().contains(key)
              && varied.contains(key)) {
            shared.add(key + "=" + value);
          }
        });
    return Optional.of("    common to all of them: " + String.join(", ", shared))
        .filter(_ -> found.times() >= MIN_RUNS_TO_COMPARE && !shared.isEmpty());
  }

  private static List<String> matches(KnownFinding entry, Hunt.State state) {
    List<String> lines = new ArrayList<>(List.of("  known: " + entry));
    for (Hunt.Found found : state.known()) {
      if (found.known().equals(Optional.of(entry))) {
        String consequence =
            found.experiment().cluster().deployment() != Deployment.SIMULATION
                ? ""
                : Continuation.after(found.violation().property())
                    .map(next -> ", which continued without checking " + next.suspended())
                    .orElse(
                        found.violation().kind() == Violation.Kind.INVARIANT
                            ? ", which ended there"
                            : "");
        lines.add(
            "    %s in %s%s".formatted(title(found.violation()), runs(found.times()), consequence));
      }
    }
    if (lines.size() == 1) {
      lines.add("    in no run");
    }
    return lines;
  }

  /// Lists the runs and findings of each scenario, and why the `inapplicable` ones have none.
  static String scenarios(Hunt.State state, Map<Scenario, String> inapplicable) {
    StringBuilder text =
        new StringBuilder("\n  %-19s %7s  findings\n".formatted("scenario", "runs"));
    state
        .runsByScenario()
        .forEach((scenario, runs) ->
            text.append(
                "  %-19s %,7d  %8d\n".formatted(scenario, runs, findings(state, scenario))));
    inapplicable.forEach((scenario, reason) ->
        text.append("  %-19s not applicable: %s\n".formatted(scenario, reason)));
    return text.toString();
  }

  static long findings(Hunt.State state, Scenario scenario) {
    return state.found().stream().filter(found -> found.scenarios().contains(scenario)).count();
  }

  /// Lists how often each situation was reached, and what the adapter needs for the others.
  static String situations(Coverage coverage, Set<Feature> features) {
    StringBuilder text = new StringBuilder("\n  %-25s %9s\n".formatted("situation", "reached"));
    for (Situation situation : Situation.values()) {
      long count = coverage.count(situation);
      text.append(
          "  %-25s %,9d%s\n"
              .formatted(situation, count, count == 0 ? "  " + situation.need(features) : ""));
    }
    return text.toString();
  }

  static String heading(int number, Hunt.Found found, Duration elapsed) {
    return "%d. %s, in run %d (%s) after %s%s%n"
        .formatted(
            number,
            title(found.violation()),
            found.slot().number(),
            found.slot().scenario(),
            Seconds.format(elapsed.toNanos(), 1),
            found
                .report()
                .map(report -> "; it matches the symptoms of " + report.issue())
                .orElse(""));
  }

  static String title(Violation violation) {
    return violation.title().equals(violation.property()) && violation.place().isEmpty()
        ? violation.title()
        : "%s (%s)"
            .formatted(
                violation.title(),
                violation.place().isEmpty() ? violation.property() : violation.place());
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
    return "%n%s%n%n   run     %s%n   report  %s%n   replay  %s%n   test    %s%n"
        .formatted(
            saved.story().indent(2).stripTrailing(),
            terminal.displayPath(saved.folder().path()),
            terminal.displayPath(saved.folder().report()),
            saved.replay().command(),
            saved.replay().regressionTest());
  }
}
