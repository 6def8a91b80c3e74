package dev.labrys.bench;

import dev.labrys.campaign.RunId;
import dev.labrys.campaign.Tally;
import dev.labrys.campaign.Triage;
import dev.labrys.campaign.Trials;
import dev.labrys.campaign.Worker;
import dev.labrys.experiment.Drivers;
import dev.labrys.experiment.Trial;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.record.node.Observer;
import dev.labrys.scenario.Swarm;
import dev.labrys.sdk.node.Output;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// Performs runs as one thread of a hunt does, but lets a benchmark observe them.
final class HuntRuns implements AutoCloseable {
  private final Trials trials;
  private final Worker worker;

  HuntRuns(Drivers drivers, Swarm swarm) {
    trials = new Trials(Path.of("runs"), drivers, swarm.cluster());
    worker = trials.worker();
  }

  Triage triage() {
    return trials.triage();
  }

  /// Returns empty if the worker has found no violation. `observer` then gets only the probes.
  Optional<Trial> perform(Swarm.Slot slot, Experiment experiment, Observer observer)
      throws IOException {
    RunId run = new RunId(slot.number(), slot.scenario().name(), false);
    Optional<Worker.Reply> clean =
        worker.perform(run, experiment).filter(reply -> reply.tally().findings().isEmpty());
    if (clean.isPresent()) {
      clean.get().probes().forEach(bug -> observer.output(0, 1, new Output.Probe(bug)));
      return Optional.empty();
    }
    Trial trial =
        Trial.observed(experiment, trials.drivers(), simulation -> simulation.observe(observer));
    if (trial.violations().isEmpty()) {
      worker.calibrate(run, experiment, Tally.of(run, experiment, trial, triage()));
    }
    return Optional.of(trial);
  }

  @Override
  public void close() {
    worker.close();
  }
}
