package dev.labrys.tools.bench;

import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.SimulatedRun;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.search.campaign.RunExecutor;
import dev.labrys.harness.search.campaign.RunId;
import dev.labrys.harness.search.campaign.Tally;
import dev.labrys.harness.search.campaign.Triage;
import dev.labrys.harness.search.campaign.Worker;
import dev.labrys.harness.search.scenario.ScenarioSwarm;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Output;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// Performs runs as one thread of a hunt does, but lets a benchmark observe them.
final class HuntRuns implements AutoCloseable {
  private final RunExecutor executor;
  private final Worker worker;

  HuntRuns(Drivers drivers, ScenarioSwarm swarm) {
    executor = new RunExecutor(Path.of("runs"), drivers, swarm.cluster());
    worker = executor.worker();
  }

  Triage triage() {
    return executor.triage();
  }

  /// Returns empty if the worker has found no violation. `observer` then gets only the probes.
  Optional<RunResult> perform(ScenarioSwarm.Slot slot, Experiment experiment, Observer observer)
      throws IOException {
    RunId run = new RunId(slot.number(), slot.scenario().name(), false);
    Optional<Worker.Reply> clean =
        worker.perform(run, experiment).filter(reply -> reply.tally().findings().isEmpty());
    if (clean.isPresent()) {
      clean.get().probes().forEach(bug -> observer.output(0, 1, new Output.Probe(bug)));
      return Optional.empty();
    }
    RunResult result =
        SimulatedRun.observed(
            experiment, executor.drivers(), simulation -> simulation.observe(observer));
    if (result.violations().isEmpty()) {
      worker.calibrate(run, experiment, Tally.of(run, experiment, result, triage()));
    }
    return Optional.of(result);
  }

  @Override
  public void close() {
    worker.close();
  }
}
