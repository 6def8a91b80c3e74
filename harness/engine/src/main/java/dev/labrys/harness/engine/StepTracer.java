package dev.labrys.harness.engine;

import dev.labrys.history.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.simulator.CrashPoints;
import dev.labrys.simulator.Simulation;
import dev.labrys.simulator.Trace;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Traces the steps of a simulated run, and its faults.
record StepTracer(Consumer<Trace.Line> lines) {
  void attachTo(Simulation simulation) {
    simulation.observe(new Trace(lines));
    if (simulation.features().contains(Feature.PROCESS)) {
      simulation.observe(CrashPoints.tracing(lines));
    }
  }

  void traceFault(Event event) {
    if (event instanceof Event.FaultStarted fault) {
      traceFault(fault.time(), "fault", fault.id(), fault.fault() + " " + fault.targets());
    } else if (event instanceof Event.FaultHealed fault) {
      traceFault(fault.time(), "heal", fault.id(), "");
    }
  }

  private void traceFault(long nanos, String type, long id, String text) {

    lines.accept(new Trace.Line(nanos, 0, type, new TreeMap<>(Map.of("id", id, "text", text))));
  }
}
