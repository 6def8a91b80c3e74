package dev.labrys.cli.run;

import dev.labrys.checker.result.Violation;
import dev.labrys.cli.terminal.Terminal;
import dev.labrys.cluster.Deployment;
import dev.labrys.experiment.Trial;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.hunt.Hunt;
import dev.labrys.hunt.Reproduction;
import dev.labrys.hunt.Shrinker;
import dev.labrys.hunt.Trials;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Saves and prints each finding of a hunt as soon as it is found, and shrinks them when the search
/// is over.
final class HuntFindings {
  private static final int INEXACT_REPEATS = 10;
  private static final Duration SHRINKING_TIME_PER_FINDING = Duration.ofSeconds(30);

  private final Terminal terminal;
  private final Trials trials;
  private final long startNanos = System.nanoTime();
  private final List<Saved> saved = new ArrayList<>();
  private final Map<Hunt.Key, List<Path>> folders = new HashMap<>();
  private int count;

  /// @param nanos the time that it took to save the run
  private record Saved(Hunt.Key key, Violation violation, Reproduction original, long nanos) {}

  HuntFindings(Terminal terminal, Trials trials) {
    this.terminal = terminal;
    this.trials = trials;
  }

  void show(Hunt.Found finding) throws IOException {
    long now = System.nanoTime();
    Experiment experiment = finding.experiment();
    terminal.print(HuntText.heading(++count, finding, Duration.ofNanos(now - startNanos)));
    if (experiment.cluster().deployment() == Deployment.SIMULATION
        && !experiment.cluster().isDeterministic()) {
      int repeats = trials.repeat(experiment, finding.violation().id(), INEXACT_REPEATS);
      terminal.print(
          "   its seed repeated it in %d of %d runs%n".formatted(repeats, INEXACT_REPEATS));
      if (repeats == 0) {
        terminal.print(finding.violation().evidence().indent(3));
        return;
      }
    }
    Reproduction original = Reproduction.write(trials, experiment, finding.violation());
    terminal.print(HuntText.of(terminal, original) + "\n");
    saved.add(new Saved(finding.key(), finding.violation(), original, System.nanoTime() - now));
  }

  /// Returns how long it is worth shrinking the findings so far.
  long shrinkingNanos() {
    return saved.size() * SHRINKING_TIME_PER_FINDING.toNanos();
  }

  /// Shrinks the findings, and saves the other runs of each with it.
  ///
  /// @param budgetNanos the time for shrinking, which the findings share
  void finish(Hunt.State state, long budgetNanos) throws IOException {
    long deadlineNanos = System.nanoTime() + budgetNanos;
    for (int i = 0; i < saved.size(); i++) {
      Saved finding = saved.get(i);
      List<Experiment> runs =
          state.found().stream()
              .filter(found -> found.key().equals(finding.key()))
              .flatMap(found -> found.runs().values().stream())
              .toList();
      add(finding.key(), finding.original(), runs);
      // Saving the shrunk run takes no longer than saving the original did.
      long nanos = (deadlineNanos - System.nanoTime()) / (saved.size() - i) - finding.nanos();
      Optional<Experiment> smallest =
          nanos > 0 && !trials.isStopped() ? shrink(finding, nanos) : Optional.empty();
      if (smallest.isPresent()) {
        add(finding.key(), Reproduction.write(trials, smallest.get(), finding.violation()), runs);
      }
    }
  }

  private Optional<Experiment> shrink(Saved finding, long nanos) {
    Reproduction original = finding.original();
    try {
      return new Shrinking(terminal, trials)
          .shrink(
              new Shrinker(
                      trials,
                      original.experiment(),
                      Trial.of(original.folder()),
                      finding.violation().id())
                  .within(Duration.ofNanos(nanos)));
    } catch (IOException e) {
      // The finding stands even if its run can't be repeated.
      terminal.warn("labrys: not shrunk: %s%n".formatted(e.getMessage()));
      return Optional.empty();
    }
  }

  private void add(Hunt.Key key, Reproduction run, List<Experiment> runs) throws IOException {
    run.folder().addOthers(runs.stream().filter(other -> !other.equals(run.experiment())).toList());
    folders
        .computeIfAbsent(key, _ -> new ArrayList<>())
        .add(terminal.displayPath(run.folder().path()));
  }

  /// Returns the saved runs of each finding: the original, and then the shrunk one.
  Map<Hunt.Key, List<Path>> folders() {
    return folders;
  }
}
