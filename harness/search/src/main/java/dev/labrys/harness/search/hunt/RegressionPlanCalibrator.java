package dev.labrys.harness.search.hunt;

import dev.labrys.checker.result.Violation;
import dev.labrys.cluster.SystemMissingException;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.FailureRate;
import dev.labrys.harness.engine.spec.RegressionTest;
import dev.labrys.harness.search.campaign.Budget;
import dev.labrys.harness.search.campaign.Campaign;
import dev.labrys.harness.search.campaign.CampaignOutcome;
import dev.labrys.harness.search.campaign.Deadline;
import dev.labrys.harness.search.campaign.Finding;
import dev.labrys.harness.search.campaign.PlannedRun;
import dev.labrys.harness.search.campaign.ProgressMonitor;
import dev.labrys.harness.search.campaign.RunExecutor;
import dev.labrys.harness.search.campaign.Tally;
import dev.labrys.harness.search.scenario.ScenarioSwarm;
import dev.labrys.history.Seed;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Chooses the plans of a regression test, and measures how often they fail with new seeds.
///
/// A harmless edit, such as one more random draw, changes a run as a new seed does. What matters is
/// therefore not that a plan has failed once, but how many failures it yields per second.
public final class RegressionPlanCalibrator {
  /// The maximum number of phases. A calibration checks the candidates, measures them, hunts for
  /// better ones, and measures those. Each phase takes at most about as long as the test.
  public static final int MAX_PHASES = 4;

  /// The number of plans in a test. A shrunk plan is fast, but its fixed times depend on the
  /// timeouts of the code, and it is no evidence for a pass, so a test has a second plan.
  private static final int PLANS = 2;

  private static final int MAX_HUNTED_PLANS = 6;
  private static final int FAILURES_TO_RANK = 8;
  private static final int FAILURES_TO_MEASURE = 30;
  private static final int MIN_SEEDS = 20;
  private static final double MIN_DETECTION = 0.95;
  private static final double TARGET_DETECTION = 0.9999;

  private final RunExecutor executor;
  private final Violation.Id id;
  private final Optional<String> cause;
  private final Deadline deadline;
  private final ProgressMonitor monitor;
  private final RandomGenerator random = new Seed(0).stream("calibration");

  /// The plans of a test, and how reliably they fail.
  ///
  /// @param cause the known bug whose failures were counted; empty for a new finding
  /// @param seeds the number of new seeds that the test should try
  /// @param time the approximate time that those seeds take
  /// @param tally the results of the measurement
  /// @param others the findings of the measurement other than the one being tested
  public record Calibrated(
      List<Experiment> plans,
      Optional<String> cause,
      FailureRate rate,
      int seeds,
      Duration time,
      Tally tally,
      List<Finding> others) {
    public boolean isWeak() {
      return rate.detection(seeds) < MIN_DETECTION;
    }
  }

  /// Plans that take turns, and their results so far.
  private record Sample(List<Experiment> plans, Tally tally, long nanos) {
    static Sample of(List<Experiment> plans) {
      return new Sample(plans, Tally.EMPTY, 0);
    }
  }

  /// @param cause the known bug behind the violation; empty if it is new
  public RegressionPlanCalibrator(
      RunExecutor executor,
      Violation.Id id,
      Optional<String> cause,
      Deadline deadline,
      ProgressMonitor monitor) {
    this.executor = executor;
    this.id = id;
    this.cause = cause;
    this.deadline = deadline;
    this.monitor = monitor;
  }

  /// Returns a test that takes at most about `time`. If the `candidates` fail too rarely for that,
  /// it also hunts for better plans, and takes three times as long.
  ///
  /// @throws InvalidInputException if no candidate shows the violation, or the time is too short
  /// @throws SystemMissingException if the adapter does not work
  public Calibrated perform(List<Experiment> candidates, Duration time) throws IOException {
    if (candidates.stream().allMatch(Experiment::isShrunk)) {
      throw new InvalidInputException(
          "this shrunk run lacks its original, without which a test can't pass: keep the original"
              + " run instead");
    }
    requireFailure(candidates, time);
    Calibrated result = measureBest(candidates, time);
    List<Experiment> further = result.isWeak() ? hunt(candidates.getLast(), time) : List.of();
    return further.isEmpty()
        ? result
        : measureBest(Stream.concat(further.stream(), result.plans().stream()).toList(), time);
  }

  private void requireFailure(List<Experiment> candidates, Duration time) throws IOException {
    Stream<PlannedRun> runs =
        IntStream.range(0, candidates.size())
            .mapToObj(i -> PlannedRun.of(i + 1L, "saved runs", candidates.get(i)));
    Tally tally = search(new Campaign(executor), runs, 1, time);
    if (failures(tally) > 0) {
      return;
    }
    Optional<String> problem = CampaignOutcome.obstacles(tally).reasons().stream().findFirst();
    if (problem.isPresent()) {
      throw new SystemMissingException(problem.get());
    }
    throw tally.runs() < candidates.size()
        ? outOfTime()
        : new InvalidInputException(
            "the run no longer shows its violation: check out the code in which it was found, or"
                + " hunt again");
  }

  private static InvalidInputException outOfTime() {
    return new InvalidInputException("too few runs finished in time: increase --time");
  }

  /// Returns other failing runs with the settings of `example`. The more often a plan fails, the
  /// likelier it is among them.
  private List<Experiment> hunt(Experiment example, Duration time) throws IOException {
    ScenarioSwarm swarm =
        ScenarioSwarm.of(
            example.cluster(),
            OptionalInt.of(example.cluster().nodes()),
            example.huntContext().known(),
            executor.drivers());
    Campaign campaign = new Campaign(executor);
    Tally tally =
        search(
            campaign,
            PlannedRun.drawnFrom(swarm, new Seed(example.seed())),
            MAX_HUNTED_PLANS,
            time);
    return findings(tally).flatMap(finding -> campaign.examples(finding).stream()).toList();
  }

  /// Spends up to half of `time` on choosing among `candidates`, and the rest on measuring.
  private Calibrated measureBest(List<Experiment> candidates, Duration time) throws IOException {
    Deadline end = deadline.within(time);
    Duration half = time.dividedBy(2);
    List<Experiment> plans = choose(candidates, half);
    // Choosing overruns if there are many slow candidates, since each needs at least one run.
    Duration rest = Collections.max(List.of(half, end.remaining()));
    // The winners were partly lucky, so their rate is measured on further seeds.
    Sample sample = extend(Sample.of(plans), FAILURES_TO_MEASURE, rest);
    if (sample.tally().runs() == 0) {
      throw outOfTime();
    }
    FailureRate rate =
        new FailureRate(failures(sample.tally()), Math.toIntExact(sample.tally().runs()));
    Duration perRun = Duration.ofNanos(sample.nanos() / rate.runs());
    int maxSeeds = Math.clamp(time.dividedBy(perRun), MIN_SEEDS, RegressionTest.MAX_SEEDS);
    int seeds = MIN_SEEDS;
    while (seeds < maxSeeds && rate.detection(seeds) < TARGET_DETECTION) {
      seeds = Math.min(maxSeeds, seeds + seeds / 10);
    }
    List<Finding> others = sample.tally().found().stream().filter(each -> !isTarget(each)).toList();
    return new Calibrated(
        plans, cause, rate, seeds, perRun.multipliedBy(seeds), sample.tally(), others);
  }

  /// Drops the worse half of the candidates in each round (Karnin et al., Almost Optimal
  /// Exploration in Multi-Armed Bandits, 2013). At most one of them is a shrunk plan.
  private List<Experiment> choose(List<Experiment> candidates, Duration time) throws IOException {
    List<Sample> ranking =
        Stream.concat(
                candidates.stream().filter(Experiment::isShrunk).limit(1),
                candidates.stream().filter(plan -> !plan.isShrunk()))
            .map(plan -> Sample.of(List.of(plan)))
            .toList();
    List<Integer> sizes =
        Stream.iterate(ranking.size(), size -> size > PLANS, size -> Math.ceilDiv(size, 2))
            .toList();
    for (int size : sizes) {
      List<Sample> round = new ArrayList<>();
      for (Sample sample : ranking.subList(0, size)) {
        round.add(extend(sample, FAILURES_TO_RANK, time.dividedBy(sizes.size()).dividedBy(size)));
      }
      round.sort(Comparator.comparingDouble(this::failuresPerNano).reversed());
      ranking = round;
    }
    return ranking.stream().limit(PLANS).map(sample -> sample.plans().getFirst()).toList();
  }

  private Sample extend(Sample sample, int failures, Duration time) throws IOException {
    long start = System.nanoTime();
    Stream<PlannedRun> runs =
        PlannedRun.withNewSeeds(
            sample.plans(), new Seed(random.nextLong()), "new seeds", sample.tally().runs() + 1);
    Tally tally = search(new Campaign(executor, sample.tally()), runs, failures, time);
    return new Sample(sample.plans(), tally, sample.nanos() + System.nanoTime() - start);
  }

  /// Performs runs until the campaign has enough failures, or `time` has passed.
  private Tally search(Campaign campaign, Stream<PlannedRun> runs, int failures, Duration time)
      throws IOException {
    try (Closeable _ = monitor.show(campaign::status)) {
      return campaign.perform(
          runs.iterator(),
          Budget.until(deadline)
              .startingBefore(deadline.within(time))
              .endingWhen(tally -> failures(tally) >= failures));
    }
  }

  private double failuresPerNano(Sample sample) {
    return (double) failures(sample.tally()) / Math.max(1, sample.nanos());
  }

  private int failures(Tally tally) {
    return Math.toIntExact(findings(tally).mapToLong(Finding::runs).sum());
  }

  private Stream<Finding> findings(Tally tally) {
    return tally.found().stream().filter(this::isTarget);
  }

  private boolean isTarget(Finding finding) {
    return finding.labels().cause().equals(cause)
        && (cause.isPresent() || finding.violation().id().equals(id));
  }
}
