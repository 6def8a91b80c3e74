package dev.labrys.harness.engine;

import dev.labrys.checker.result.Violation;
import dev.labrys.cluster.NodeId;
import dev.labrys.harness.engine.spec.BugSymptom;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.Simulation;
import dev.labrys.simulator.time.SimClock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/// Records the probes that fire in a simulation, and the clocks of its nodes.
public final class SimulationProbeRecorder implements Observer {
  private final List<Report> reports = new ArrayList<>();
  private final List<NodeClock> clocks = new ArrayList<>();

  private record Report(String bug, String node, long nanos) {}

  /// @param readings the time on the clock at each input, by the time of the simulation
  private record NodeClock(SimClock clock, NavigableMap<Long, Long> readings) {}

  /// Performs a simulated run, and records its probes.
  public RunResult observe(Experiment experiment, Drivers drivers) throws IOException {
    return SimulatedRun.observed(experiment, drivers, this::attachTo);
  }

  private void attachTo(Simulation simulation) {
    simulation.nodes().forEach(node -> clocks.add(new NodeClock(node.clock(), new TreeMap<>())));
    simulation.observe(this);
  }

  @Override
  public void input(long nanos, int node, Input input) {
    NodeClock own = clocks.get(node - 1);
    own.readings().put(nanos, own.clock().nowNanos());
  }

  @Override
  public void output(long nanos, int node, Output output) {
    if (output instanceof Output.Probe(String bug)) {
      reports.add(new Report(bug, NodeId.numbered(node).name(), nanos));
    }
  }

  /// Returns the last time at which the faulty condition of a bug occurred in a way that can
  /// explain a violation.
  public OptionalLong lastNanos(BugSymptom symptom, Violation violation) {
    return reports.stream()
        .filter(report -> report.bug().equals(symptom.bug().name()))
        .filter(report -> symptom.admits(report.node(), report.nanos(), violation))
        .mapToLong(Report::nanos)
        .max();
  }

  /// Returns, for each node, a time on its clock just after its last input before `nanos`.
  public List<Long> clocksAt(long nanos) {
    return clocks.stream()
        .map(clock -> Optional.ofNullable(clock.readings().lowerEntry(nanos)))
        .map(before -> before.map(reading -> reading.getValue() + 1).orElse(0L))
        .toList();
  }
}
