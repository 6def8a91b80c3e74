package dev.labrys.harness.suite;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.ExperimentBuilder;
import dev.labrys.harness.engine.spec.HuntContext;
import dev.labrys.harness.engine.spec.KnownFindings;
import dev.labrys.harness.search.campaign.Budget;
import dev.labrys.harness.search.campaign.Campaign;
import dev.labrys.harness.search.campaign.Deadline;
import dev.labrys.harness.search.campaign.Finding;
import dev.labrys.harness.search.campaign.FindingSaver;
import dev.labrys.harness.search.campaign.PlannedRun;
import dev.labrys.harness.search.campaign.ProgressMonitor;
import dev.labrys.harness.search.campaign.RunExecutor;
import dev.labrys.harness.search.campaign.Tally;
import dev.labrys.harness.search.scenario.ScenarioSwarm;
import dev.labrys.harness.suite.results.CampaignScope;
import dev.labrys.harness.suite.results.Part;
import dev.labrys.history.Seed;
import dev.labrys.history.record.Guarantee;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// The campaign of one [MatrixCell] in one night. It proceeds in turns: a single run, or a hunt of
/// the same length. Turns may be concurrent, because they take their runs from the same streams.
final class CellCampaign {
  /// Shrinking a finding, and rerunning it, each take about as long as this many turns.
  private static final int TURNS_PER_FINDING = 3;

  private static final int MAX_RERUNS = 100;

  private final MatrixCell cell;
  private final ClusterPlan cluster;
  private final Duration time;
  private final KnownFindings known;
  private final RunExecutor executor;
  private final ProgressMonitor monitor;
  private final Campaign campaign;
  private final FindingSaver saved;
  private final Seed seed;
  private final Part initial;
  private final List<Iterator<PlannedRun>> streams = new ArrayList<>();
  private volatile Optional<String> sample;

  /// Prepares the campaign, and checks that this machine supports it.
  ///
  /// @param before the results before the night was interrupted
  CellCampaign(
      Suite suite,
      MatrixCell cell,
      Seed night,
      Optional<Part> before,
      RunExecutor executor,
      ProgressMonitor monitor)
      throws IOException {
    Tally earlier = before.map(Part::tally).orElse(Tally.EMPTY);
    this.sample = before.flatMap(Part::sample);
    this.cell = cell;
    this.cluster = cell.cluster().withFirstAlternatives();
    this.time = suite.time();
    // A known entry would suspend the very check that must detect an expected violation.
    this.known =
        new KnownFindings(
                cell.label().system(), cell.goal().expectsViolation() ? List.of() : suite.known())
            .current();
    this.executor = executor;
    this.monitor = monitor;

    this.seed = new Seed(night.stream(cell.label() + " after " + earlier.runs()).nextLong());
    CampaignScope scope = CampaignScope.of(executor, List.of());
    Tally tally = earlier;
    try {
      scope = prepareStreams();
    } catch (IOException | InvalidInputException | UnsupportedOperationException e) {
      if (cluster.running().isEmpty()) {
        throw e;
      }
      // An existing cluster may be down, which must not keep the other combinations from running.
      tally = earlier.withProblem(String.valueOf(e.getMessage()));
    }
    this.campaign = new Campaign(executor, tally);
    if (!cell.goal().expectsViolation()) {
      campaign.keepSample();
    }
    this.saved = new FindingSaver(campaign, monitor);
    this.initial =
        new Part(suite.cells().indexOf(cell) + 1, cell.label(), cell.goal(), scope, tally);
  }

  private CampaignScope prepareStreams() throws IOException {
    CampaignScope scope = CampaignScope.of(executor, List.of());
    for (MatrixCell.Mix mix : cell.mixes()) {
      if (mix.isHunt()) {
        ScenarioSwarm all =
            ScenarioSwarm.of(
                    cell.cluster(), OptionalInt.of(cluster.nodes()), known, executor.drivers())
                .with(cell.testSettings());
        ScenarioSwarm swarm = mix.scenario().map(one -> all.only(List.of(one))).orElse(all);
        streams.add(PlannedRun.drawnFrom(swarm, seed).iterator());
        scope = CampaignScope.of(swarm, executor.drivers());
      } else {
        Experiment plan = experiment(mix);
        List<String> skipped =
            Run.check(plan, executor.drivers()).stream()
                .map(text -> cell.label().system() + ": " + text)
                .toList();
        streams.add(PlannedRun.withNewSeeds(List.of(plan), seed, plan.name(), 1).iterator());

        scope =
            CampaignScope.of(
                executor, Stream.concat(cell.caveats().stream(), skipped.stream()).toList());
        if (!skipped.isEmpty() && cell.label().faults().equals(mix.faults())) {
          scope = scope.withPossibleFaults(Run.possibleFaults(plan, executor.drivers()));
        }
      }
    }
    return scope;
  }

  private Experiment experiment(MatrixCell.Mix mix) throws IOException {
    ExperimentBuilder builder =
        mix.on(cell.cluster(), cell.testSettings()).huntContext(HuntContext.pinned(known));
    if (mix.failure().isPresent()) {
      return cell.survival(mix, executor.drivers()).toBuilder()
          .workload(mix.workload())
          .huntContext(HuntContext.pinned(known))
          .build();
    }
    if (mix.file().isPresent()) {
      builder.nemesis(
          new Experiment.NemesisPlan(
              mix.file().get(),
              cluster.recovery(cell.testSettings()),
              Experiment.Demand.EVERY_FAULT));
      return builder.time(Collections.max(List.of(time, builder.build().timeForPlan()))).build();
    }
    if (!mix.faults().equals(MatrixCell.Mix.AVAILABILITY)) {
      return builder.faults(mix.selection()).time(time).build();
    }
    Capabilities possible = executor.drivers().of(cluster).capabilities();
    Duration recovery = cluster.recovery(cell.testSettings());
    Plan plan =
        cluster
            .availabilityPlan(
                recovery,
                fault ->
                    cell.allowedFaults().contains(fault.kind())
                        && fault.needs().stream().allMatch(possible::has))
            .plan();
    builder.nemesis(
        new Experiment.NemesisPlan(
            plan, recovery, Experiment.Demand.EVERY_FAULT, Experiment.Demand.MINORITY_LOSS));
    return builder.time(builder.build().timeForPlan().plusSeconds(1)).build();
  }

  MatrixCell cell() {
    return cell;
  }

  /// Returns the results so far.
  Part part() {
    return initial.with(campaign.tally()).withSample(sample);
  }

  /// Returns whether a further turn could finish in time, and add anything.
  boolean canContinue(Deadline deadline) {
    return !streams.isEmpty()
        && !campaign.isAborted()
        && !cell.goal().isFoundIn(campaign.tally())
        && (executor.has(Guarantee.VIRTUAL_TIME) || deadline.remaining().compareTo(time) > 0);
  }

  /// Performs a turn, whose number is counted from 0.
  void perform(int turn, Deadline deadline, Campaign.Listener listener) throws IOException {
    int mix = turn % streams.size();
    Budget budget = Budget.until(deadline).endingWhen(cell.goal()::isFoundIn);
    campaign.perform(
        streams.get(mix),
        cell.mixes().get(mix).isHunt()
            ? budget.startingBefore(deadline.within(time))
            : budget.limitedTo(1),
        listener);
    if (!deadline.isOver() || !executor.has(Guarantee.REPEATABLE)) {
      saveSample();
    }
  }

  private synchronized void saveSample() {
    sample = saved.saveSample(cell.goal()).or(() -> sample);
  }

  /// Runs the plan of an earlier finding with its own seed and then with new ones, until it recurs.
  void rerun(OpenFinding finding, Deadline deadline, Campaign.Listener listener)
      throws IOException {
    Experiment plan;
    Optional<Experiment> original;
    try {
      plan = OpenFinding.moved(finding.plan(), cell.cluster(), known);
      original = finding.original().map(stored -> OpenFinding.moved(stored, cell.cluster(), known));
      Run.check(plan, executor.drivers());
    } catch (IOException | InvalidInputException | UnsupportedOperationException e) {
      monitor.log("cannot rerun %s: %s".formatted(finding.id(), e.getMessage()));
      return;
    }
    String group = "rerun of " + finding.id();
    Stream<PlannedRun> runs =
        Stream.concat(
            Stream.of(PlannedRun.of(1, group, plan)),
            PlannedRun.withNewSeeds(List.of(plan), seed, group, 2).limit(MAX_RERUNS));
    Budget budget =
        Budget.until(deadline)
            .startingBefore(forFinding(deadline))
            .endingWhen(tally -> tally.runsWith(finding.id()) > 0);
    Tally tally =
        campaign.perform(
            runs.map(PlannedRun::asProbe).iterator(),
            budget,
            found -> {
              // The test of a fix needs a plan that is not shrunk.
              original.ifPresent(run -> campaign.addExample(found, run));
              listener.found(found);
            });
    monitor.log(group + (tally.runsWith(finding.id()) > 0 ? ": still there" : ": not seen"));
  }

  void save(Finding finding, Deadline deadline) {
    saved.save(finding, deadline);
  }

  /// Shrinks a saved finding, unless it comes from a rerun or from an existing cluster.
  void shrink(Finding finding, Deadline deadline) {
    if (cluster.running().isEmpty() && !finding.firstRun().isProbe()) {
      Deadline end = forFinding(deadline);
      saved.repeatWithoutFaults(finding, end);
      saved.shrink(finding, end, Long.MAX_VALUE);
    }
  }

  void finish() {
    saved.finish(cell.goal());
  }

  private Deadline forFinding(Deadline deadline) {
    return deadline.within(time.multipliedBy(TURNS_PER_FINDING));
  }
}
