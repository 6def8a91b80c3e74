package dev.labrys.harness.search.campaign;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.Violation;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.history.record.Guarantee;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Saves and shrinks the runs that show the results of a campaign. A result stands even if that
/// fails, so errors are only logged. This class is thread-safe.
public final class FindingSaver {
  private static final int INEXACT_REPEATS = 10;

  private final Campaign campaign;
  private final RunExecutor executor;
  private final ProgressMonitor monitor;
  private final Map<Finding.Key, Original> originals = new ConcurrentHashMap<>();
  private final Map<Finding.Key, Reproduction> shrunk = new ConcurrentHashMap<>();

  /// The results of the runs without faults, which the findings of one run share.
  private final Map<Experiment, RunResult> controls = new ConcurrentHashMap<>();

  private final Set<Experiment> sampled = new HashSet<>();
  private Optional<String> sample = Optional.empty();

  /// @param time how long it took to save the run
  private record Original(Reproduction run, Duration time) {}

  @FunctionalInterface
  private interface Work {
    void perform() throws IOException;
  }

  public FindingSaver(Campaign campaign, ProgressMonitor monitor) {
    this.campaign = campaign;
    this.executor = campaign.executor();
    this.monitor = monitor;
  }

  /// Saves the first run of a finding, even after the deadline, and shows the finding.
  public void save(Finding finding, Deadline deadline) {
    attempt(
        "not saved",
        () -> {
          Experiment experiment = campaign.examples(finding).getFirst();
          if (executor.has(Guarantee.REPEATABLE)
              && !executor.isDeterministic()
              && !repeats(experiment, finding, deadline)) {
            return;
          }
          long start = System.nanoTime();
          Reproduction run = Reproduction.write(executor, experiment, finding.violation());
          originals.put(
              finding.key(), new Original(run, Duration.ofNanos(System.nanoTime() - start)));
          attach(finding);
        });
    monitor.found(finding, runs(finding).stream().findFirst());
  }

  private boolean repeats(Experiment experiment, Finding finding, Deadline deadline)
      throws IOException {
    int runs = 0;
    int repeats = 0;
    do {
      repeats += executor.repeat(experiment, finding.violation().id()) ? 1 : 0;
    } while (++runs < INEXACT_REPEATS && !deadline.isOver());
    monitor.log(
        "%s: its seed repeated it in %d of %d runs".formatted(finding.title(), repeats, runs));
    return repeats > 0;
  }

  /// Repeats the load of a real run without its faults, which otherwise look like the cause of its
  /// finding. If that shows the finding too, it becomes the run that the story is about.
  public void repeatWithoutFaults(Finding finding, Deadline deadline) {
    Original original = originals.get(finding.key());
    if (original == null
        || executor.has(Guarantee.REPEATABLE)
        || original.run().story().isWithoutFaults()
        || deadline.isOver()) {
      return;
    }
    Experiment failing = original.run().experiment();
    Experiment control =
        failing.toBuilder().name(failing.name() + "-without-faults").plan(Plan.NONE).build();
    attempt(
        "not repeated without faults",
        () -> {
          if (!controls.containsKey(control)) {
            monitor.log(finding.title() + ": repeating its load without faults");
            controls.put(
                control, executor.perform(control, deadline, each -> !each.violations().isEmpty()));
          }
          RunResult result = controls.get(control);
          if (result.violation(finding.violation().id()).isPresent()) {
            shrunk.put(finding.key(), Reproduction.write(executor, control, finding.violation()));
          } else {
            Reproduction hinted =
                original.run().withHints(describeControl(result, executor.folder(control)));
            originals.put(finding.key(), new Original(hinted, original.time()));
          }
          attach(finding);
        });
  }

  /// Describes a run without faults that did not show the finding, unless it was inconclusive.
  static List<String> describeControl(RunResult result, RunFolder folder) {
    String subject = "One further run, with the same load but without faults, ";
    Optional<Violation> other = result.violations().stream().min(Violation.BY_SEVERITY);
    if (other.isPresent()) {
      return List.of(
          subject
              + "failed in another way: %s (%s).".formatted(other.get().headline(), folder.name()));
    }
    return result.conclusion().status() == Status.VALID
        ? List.of(subject + "was valid.")
        : List.of();
  }

  /// Shrinks the saved run of a finding, if it has one and its cause is unknown.
  public void shrink(Finding finding, Deadline deadline, long maxRuns) {
    Original original = originals.get(finding.key());
    if (original == null || finding.labels().cause().isPresent()) {
      return;
    }
    // Saving the shrunk run takes no longer than saving the original did.
    Deadline end = deadline.within(deadline.remaining().minus(original.time()));
    if (end.isOver() || maxRuns == 0) {
      return;
    }
    attempt(
        "not shrunk",
        () -> {
          Reproduction run = runs(finding).getLast();
          Optional<Experiment> smallest =
              new Shrinker(
                      executor,
                      run.experiment(),
                      RunResult.of(run.folder()),
                      finding.violation().id(),
                      end)
                  .withinRuns(maxRuns)
                  .shrink(monitor);
          if (smallest.isPresent()) {
            shrunk.put(
                finding.key(), Reproduction.write(executor, smallest.get(), finding.violation()));
            attach(finding);
          }
        });
  }

  /// Adds hints to the story of a finding, and saves a second run of it if that looks different.
  public void addHints(Finding finding, SuspectFunctionFinder hints, Deadline deadline) {
    List<Reproduction> runs = runs(finding);
    // Hints need code coverage, which a node that hangs never reports.
    if (runs.isEmpty() || finding.violation().kind() == Violation.Kind.HANG) {
      return;
    }
    attempt(
        "no hints",
        () -> {
          Reproduction run = runs.getLast();
          SuspectFunctionFinder.Suspects result =
              hints.of(
                  run.experiment(), finding.violation().id(), campaign.examples(finding), deadline);
          List<String> notes = new ArrayList<>(result.hints());
          if (result.outlier().isPresent()) {
            attempt(
                "no second story",
                () -> {
                  // Shrinking may have led from the cause of the original run to another.
                  Reproduction second =
                      result.outlier().get().equals(runs.getFirst().experiment())
                          ? runs.getFirst()
                          : Reproduction.write(
                              executor, result.outlier().get(), finding.violation());
                  second.withHints(
                      hints
                          .of(second.experiment(), finding.violation().id(), List.of(), deadline)
                          .hints());
                  notes.add(
                      "Another run has this symptom, but ran other code, and may have another cause. Its story is in %s."
                          .formatted(second.folder().name()));
                });
          }
          Reproduction hinted = run.withHints(notes);
          if (shrunk.replace(finding.key(), hinted) == null) {
            originals.computeIfPresent(
                finding.key(), (_, original) -> new Original(hinted, original.time()));
          }
          attach(finding);
        });
  }

  /// Adds the other runs of each finding to its folders, and saves an example of each reason for
  /// having no verdict. Vacuous runs are saved only if the campaign has no verdict either.
  public Tally finish(CampaignGoal goal) {
    executor.warnings().forEach(monitor::log);
    Tally tally = campaign.tally();
    for (Finding finding : tally.found()) {
      for (Reproduction run : runs(finding)) {
        List<Experiment> others =
            campaign.examples(finding).stream()
                .filter(other -> !other.equals(run.experiment()))
                .toList();
        attempt("other runs not saved", () -> run.folder().addOthers(others));
      }
    }
    boolean isDecided = CampaignOutcome.of(goal, tally).isDecided();
    for (UndecidedRuns runs : tally.undecided()) {
      Optional<Experiment> example = campaign.example(runs);
      if (example.isEmpty()) {
        continue;
      }
      if (runs.outcome() == RunCategory.VACUOUS && isDecided) {
        attempt("not deleted", () -> executor.discard(example.get()));
      } else {
        attempt("not saved", () -> campaign.attach(runs, executor.folder(example.get())));
      }
    }
    return campaign.tally();
  }

  /// Saves a run with the expected result, or else any with a finding, and returns its name.
  public synchronized Optional<String> saveSample(CampaignGoal goal) {
    Optional<Experiment> run =
        campaign
            .sample()
            .or(() ->
                campaign.tally().findings().stream()
                    .filter(
                        finding -> !goal.expectsViolation() || goal.isExpected(finding.violation()))
                    .sorted(Comparator.comparing(finding -> !finding.isNew()))
                    .flatMap(finding -> campaign.examples(finding).stream())
                    .findFirst());
    if (run.isPresent() && sampled.add(run.get())) {
      attempt(
          "not saved",
          () -> {
            // A simulated run is repeated to save it, so it must have the same result again.
            if (!executor.has(Guarantee.REPEATABLE) || executor.isDeterministic()) {
              sample = Optional.of(executor.folder(run.get()).name());
            }
          });
    }
    return sample;
  }

  private List<Reproduction> runs(Finding finding) {
    return Stream.concat(
            Stream.ofNullable(originals.get(finding.key())).map(Original::run),
            Stream.ofNullable(shrunk.get(finding.key())))
        .toList();
  }

  private void attach(Finding finding) throws IOException {
    List<Reproduction> runs = runs(finding);
    Reproduction last = runs.getLast();
    // If the run also shows a bug on record, later commands must work on the new finding.
    if (finding.labels().cause().isEmpty()) {
      last.folder().writeTarget(finding.violation().id());
    }
    campaign.attach(
        finding,
        new Finding.Saved(
            runs.stream().map(run -> run.folder().name()).toList(),
            last.story(),
            last.source(),
            last.replay().options()));
  }

  private void attempt(String failure, Work step) {
    try {
      step.perform();
    } catch (IOException | RuntimeException e) {
      Throwable cause = e instanceof UncheckedIOException ? e.getCause() : e;
      monitor.log(failure + ": " + (cause instanceof IOException ? cause.getMessage() : cause));
    }
  }
}
