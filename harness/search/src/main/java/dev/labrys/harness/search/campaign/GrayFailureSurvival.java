package dev.labrys.harness.search.campaign;

import dev.labrys.checker.run.liveness.Availability;
import dev.labrys.checker.run.liveness.ClusterHealth;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Client;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.ExperimentBuilder;
import dev.labrys.harness.report.Seconds;
import dev.labrys.harness.systemfile.settings.TestSettings;
import dev.labrys.history.Interval;
import dev.labrys.history.record.NodePeriod;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunRecord;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.liveness.GrayFailure;
import dev.labrys.nemesis.plan.FaultFeasibility;
import dev.labrys.nemesis.plan.Plan;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// How a cluster served its clients during a [GrayFailure].
///
/// @param faultNanos for how long the fault was in force
/// @param outageNanos the longest time in which no write succeeded
/// @param latencyNanos the median latency of the requests that succeeded; 0 if there were none
/// @param elections the number of new leaders
/// @param wasJudged whether the rule of liveness applied during the fault
public record GrayFailureSurvival(
    long faultNanos, long outageNanos, long latencyNanos, long elections, boolean wasJudged) {

  /// Returns the run of a failure, with the first of its faults that the cluster supports.
  ///
  /// @throws UnsupportedOperationException if the cluster can't have this failure
  public static Experiment experiment(
      ClusterPlan cluster,
      GrayFailure failure,
      Capabilities capabilities,
      TestSettings testSettings,
      Optional<Duration> maxOutage) {
    if (cluster.nodes() < failure.minNodes()) {
      throw new UnsupportedOperationException("it needs %d nodes".formatted(failure.minNodes()));
    }
    List<Fault> faults = failure.faults(cluster.nodes(), cluster.electionTimeout());
    Fault fault =
        faults.stream()
            .filter(each -> each.needs().stream().allMatch(capabilities::has))
            .findFirst()
            .orElse(faults.getFirst());
    fault.needs().forEach(capabilities::require);
    if (!cluster.tolerates(fault)) {
      throw new UnsupportedOperationException("the system file lists it under 'does-not-tolerate'");
    }
    Optional<String> consent = cluster.majorityProtection();
    if (consent.isPresent() && !FaultFeasibility.sparesMajority(fault, cluster.nodeNames())) {
      throw new UnsupportedOperationException("it would take the majority; " + consent.get());
    }
    Duration recovery = cluster.recovery(testSettings);
    Plan plan =
        GrayFailure.plan(
            fault,
            cluster.availabilityPlan(recovery, _ -> true).startNanos(),
            cluster.electionTimeout(),
            recovery);
    // Each node has clients, so that whichever leads is asked to serve.
    ExperimentBuilder builder =
        Experiment.builder(cluster)
            .name(failure.toString())
            .seed(1)
            .routing(Client.Routing.OWN_NODE)
            .with(testSettings)
            .lightLoad()
            .nemesis(
                new Experiment.NemesisPlan(
                    plan,
                    recovery,
                    List.of(Experiment.Demand.EVERY_FAULT, Experiment.Demand.SURVIVAL_FIGURES),
                    maxOutage));
    return builder.time(builder.build().timeForPlan().plusSeconds(1)).build();
  }

  /// Measures the time of a run's only fault; empty if that was never in force.
  public static Optional<GrayFailureSurvival> of(RunRecord record) {
    return record.events().faults().stream()
        .filter(fault -> fault.activeNanos() != RecordedFault.NEVER)
        .findFirst()
        .map(fault ->
            measure(
                record,
                fault.activeNanos(),
                Math.min(fault.healingNanos(), record.events().loadEndNanos())));
  }

  private static GrayFailureSurvival measure(RunRecord record, long fromNanos, long toNanos) {
    long[] latencies =
        record.operations().stream()
            .filter(
                each -> each.isOk() && each.callTime() >= fromNanos && each.returnTime() <= toNanos)
            .mapToLong(each -> each.returnTime() - each.callTime())
            .sorted()
            .toArray();
    long outageNanos =
        Availability.of(record.history()).outages(fromNanos, toNanos).stream()
            .mapToLong(Interval::nanos)
            .max()
            .orElse(0);
    long leaders =
        record.events().leadershipsByGroup().values().stream()
            .mapToLong(periods -> countNewLeaders(periods, fromNanos, toNanos))
            .sum();
    return new GrayFailureSurvival(
        toNanos - fromNanos,
        outageNanos,
        latencies.length == 0 ? 0 : latencies[latencies.length / 2],
        leaders,
        !new ClusterHealth(record.events())
            .windows(fromNanos, toNanos, record.setup().recoveryNanos())
            .isEmpty());
  }

  /// A leader has several periods if it was slow to answer in between.
  private static long countNewLeaders(List<NodePeriod> periods, long fromNanos, long toNanos) {
    return periods.stream()
        .collect(
            Collectors.toMap(
                period -> Map.entry(period.node(), period.term()),
                period -> period.interval().fromNanos(),
                Math::min))
        .values()
        .stream()
        .filter(nanos -> nanos > fromNanos && nanos <= toNanos)
        .count();
  }

  /// Returns whether the cluster was down for nearly all of the fault.
  public boolean wasDown() {
    return outageNanos > faultNanos / 10 * 9;
  }

  /// Returns the longest outage, such as `1.2 s` or `all 14 s`.
  public String describeOutage() {
    if (outageNanos == 0) {
      return "under 0.5 s";
    }
    return wasDown() ? "all " + Seconds.format(faultNanos, 0) : Seconds.format(outageNanos, 1);
  }

  /// Returns the latency; empty if nothing succeeded.
  public String describeLatency() {
    return latencyNanos == 0 ? "" : "%,d ms".formatted(Math.round(latencyNanos / 1e6));
  }

  /// Returns those with the shortest and the longest outage, whatever the order of the runs.
  static List<GrayFailureSurvival> extremes(Stream<GrayFailureSurvival> all) {
    List<GrayFailureSurvival> sorted =
        all.sorted(
                Comparator.comparingLong(GrayFailureSurvival::outageNanos)
                    .thenComparingLong(GrayFailureSurvival::latencyNanos)
                    .thenComparingLong(GrayFailureSurvival::elections)
                    .thenComparingLong(GrayFailureSurvival::faultNanos))
            .toList();
    return sorted.size() <= 2 ? sorted : List.of(sorted.getFirst(), sorted.getLast());
  }
}
