package dev.labrys.harness.search.campaign;

import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.SimulatedRun;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.ExperimentFile;
import dev.labrys.harness.engine.spec.JsonFiles;
import dev.labrys.harness.systemfile.Workspace;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.protocol.LineProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The program of a [Worker]. Any failure ends it.
final class WorkerMain implements Observer {
  private final Map<String, String> builds = new HashMap<>();
  private final Drivers drivers = new Drivers(Workspace.loading(builds));
  private final Map<String, ClusterPlan> clusters = new HashMap<>();
  private final Set<String> probes = new HashSet<>();
  private @Nullable RunExecutor executor;

  void main() throws IOException {
    // Only the child's log is kept. That of a loaded Java adapter would just cost time.
    PrintStream errors = System.err;
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
    System.setErr(System.out);
    try {
      LineProcess.serve(line ->
          JsonFiles.line(perform(JsonFiles.parse(Worker.SOURCE, line, Worker.Request.class)))
              .strip());
    } finally {
      System.setErr(errors);
    }
  }

  private Worker.Reply perform(Worker.Request request) throws IOException {
    builds.putAll(request.builds());
    Experiment experiment =
        parse(request.experiment()).toBuilder().huntContext(request.context()).build();
    probes.clear();
    RunResult result =
        SimulatedRun.observed(experiment, drivers, simulation -> simulation.observe(this));
    if (result.adapterFailure().isPresent()) {
      throw new IOException(result.adapterFailure().get());
    }
    // A warning may be about a build that exists by now.
    if (executor == null || !executor.warnings().isEmpty()) {
      executor = new RunExecutor(Worker.SOURCE, drivers, experiment.cluster());
    }
    Tally tally = Tally.of(request.run(), experiment, result, executor.triage());
    return new Worker.Reply(tally, executor.warnings(), probes);
  }

  /// Reads each system file only once, since it may be edited during a hunt.
  private Experiment parse(ExperimentFile file) throws IOException {
    ExperimentFile.Cluster cluster = file.cluster();
    Settings settings = Settings.parse(cluster.settings());
    ClusterPlan first =
        clusters.computeIfAbsent(
            cluster.system(),
            system -> new ClusterPlan(system, cluster.deployment(), cluster.nodes(), settings));
    return file.experiment(
        Worker.SOURCE, first.with(cluster.nodes(), settings).withJava(cluster.java()));
  }

  @Override
  public void output(long nanos, int node, Output output) {
    if (output instanceof Output.Probe(String bug)) {
      probes.add(bug);
    }
  }
}
