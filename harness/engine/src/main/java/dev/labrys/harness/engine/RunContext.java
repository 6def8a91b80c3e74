package dev.labrys.harness.engine;

import dev.labrys.cluster.Hazard;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.SourcePaths;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.history.record.Setup;
import dev.labrys.history.record.Tolerance;
import dev.labrys.history.record.Topology;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.workload.WorkloadPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/// The shared state of a run: its experiment, its progress, and whether it should stop early.
public final class RunContext {
  private final Experiment experiment;
  private final WorkloadPlan workload;
  private final Progress progress = new Progress();

  private volatile boolean isConfirmingOutage;
  private volatile BooleanSupplier stopCondition = () -> false;
  private volatile boolean isCancelled;
  private volatile boolean isViolated;
  private volatile boolean endsAtViolation;

  RunContext(Experiment experiment) {

    this.experiment = experiment;

    this.workload = experiment.workload();
  }

  public Experiment experiment() {
    return experiment;
  }

  WorkloadPlan workload() {
    return workload;
  }

  /// Returns what the checks must know about this run.
  Setup setup() {
    ClusterPlan cluster = experiment.cluster();
    return new Setup(
        cluster.nodeNames().stream().map(NodeId::name).toList(),
        workload.recordedChecks(),
        cluster.deployment().guarantees(),
        experiment.nemesis().recovery().toNanos(),
        cluster.electionTimeout().toNanos(),
        faultSource(),
        requestedFaults(),
        !cluster.notTolerated().contains(Hazard.POWER_LOSS),
        promises(),
        cluster.hasExternalRestarts());
  }

  private Setup.FaultSource faultSource() {

    if (!experiment.nemesis().isAny()) {
      return Setup.FaultSource.NONE;
    }
    List<Fault> deposing =
        experiment.nemesis().plan().faults().stream()
            .filter(fault -> fault.has(FaultEffect.MAY_DEPOSE_LEADER))
            .toList();
    return !deposing.isEmpty() && deposing.stream().allMatch(Fault::sparesLeader)
        ? Setup.FaultSource.NEMESIS_SPARING_LEADER
        : Setup.FaultSource.NEMESIS;
  }

  private List<Tolerance> promises() {
    List<Tolerance> promises = new ArrayList<>(experiment.cluster().tolerances());
    if (experiment.nemesis().demands().contains(Experiment.Demand.IDLE_PERIODS)) {
      promises.add(Tolerance.IDLE_PERIODS);
    }
    return promises;
  }

  /// Records what this run tests.
  void recordConfiguration(RunRecorder recorder, Optional<String> version) {
    Settings defaults = experiment.cluster().tested().settings().defaults();
    SortedMap<String, String> settings =
        new TreeMap<>(defaults.with(experiment.cluster().settings()).values());
    settings.values().removeIf(SourcePaths::isPath);
    recorder.record(
        new Entry.Configured(
            version.orElse(""),
            settings,
            new Settings(settings).changedFrom(defaults).assignments()));
    Topology topology = experiment.cluster().topology();
    if (!topology.isSingleGroup()) {
      recorder.record(new Entry.TopologyDeclared(topology));
    }
    experiment
        .cluster()
        .tested()
        .waivedInvariants()
        .forEach(name -> recorder.record(new Entry.InvariantWaived(name)));
  }

  private Map<String, List<String>> requestedFaults() {
    Map<String, List<String>> requested = new HashMap<>();
    Plan plan = experiment.nemesis().plan();
    plan.faultsByName().forEach((name, faults) -> requested.put(name, recordedKinds(faults)));
    return requested;
  }

  private static List<String> recordedKinds(List<Fault> faults) {

    return faults.stream()
        .map(fault -> fault.accountedAs(fault.kind().recordedAs().toString()))
        .distinct()
        .toList();
  }

  Progress progress() {
    return progress;
  }

  boolean isConfirmingOutage() {
    return isConfirmingOutage;
  }

  void setConfirmingOutage(boolean isConfirming) {
    isConfirmingOutage = isConfirming;
  }

  /// Requests the run to stop. Any thread may call this method.
  void stop() {
    isCancelled = true;
  }

  void stopWhen(BooleanSupplier condition) {
    stopCondition = condition;
  }

  void setEndsAtViolation(boolean enabled) {
    endsAtViolation = enabled;
  }

  /// Stops a fail-fast run, because a violation was found. Any thread may call this method.
  void onViolation() {
    if (endsAtViolation) {
      isViolated = true;
    }
  }

  boolean endsAtViolation() {
    return endsAtViolation;
  }

  /// Returns whether [#stop] was called, or the stop condition holds.
  boolean isCancelled() {
    return isCancelled || stopCondition.getAsBoolean();
  }

  boolean isViolated() {
    return isViolated;
  }

  boolean isStopped() {
    return isViolated || isCancelled();
  }
}
