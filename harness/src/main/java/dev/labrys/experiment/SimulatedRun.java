package dev.labrys.experiment;

import dev.labrys.checker.run.raft.Invariants;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.SimulatedSystem;
import dev.labrys.experiment.events.Notes;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.history.Seed;
import dev.labrys.history.io.Recorder;
import dev.labrys.record.node.AdapterException;
import dev.labrys.record.node.Event;
import dev.labrys.record.node.Feature;
import dev.labrys.record.node.Observer;
import dev.labrys.record.node.Output;
import dev.labrys.record.node.ViolationException;
import dev.labrys.sim.SimClient;
import dev.labrys.sim.SimCluster;
import dev.labrys.sim.SimTimeline;
import dev.labrys.sim.Simulation;
import dev.labrys.workload.ClientPool;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/// A run in the simulator. In addition to the history, it checks every invariant that the system's
/// events allow.
final class SimulatedRun {

  private final RunContext context;
  private final Experiment experiment;
  private final SimulatedSystem system;

  private BiConsumer<NodeId, Event.State> onStateChange = (_, _) -> {};

  /// Forwards the states that nodes report.
  private final class StateObserver implements Observer {
    private final List<NodeId> nodes = experiment.cluster().nodeNames();

    @Override
    public void output(long nanos, int node, Output output) {
      if (output instanceof Event.State state) {
        onStateChange.accept(nodes.get(node - 1), state);
      }
    }
  }

  /// Opens the recorder of a run.
  @FunctionalInterface
  interface Recording {
    /// Opens a recorder whose `clock` returns the time since the start of the run.
    Recorder open(LongSupplier clock) throws IOException;
  }

  SimulatedRun(RunContext context) {
    this.context = context;
    this.experiment = context.experiment();
    this.system = experiment.cluster().simulated().orElseThrow();
  }

  /// Performs the run.
  ///
  /// @param setup receives the simulation before its nodes start
  /// @throws IOException if the adapter can't be started
  void perform(Recording recording, Consumer<Simulation> setup) throws IOException {
    int nodes = experiment.cluster().nodes();
    try (Simulation simulation = new Simulation(system, nodes, nodes, new Seed(experiment.seed()));
        Recorder recorder = recording.open(simulation::nowNanos)) {
      setup.accept(simulation);
      // This comes first, so that a state is recorded even if it violates an invariant.
      simulation.observe(new StateObserver());
      Invariants invariants = new Invariants(simulation.features(), simulation.members(), nodes);
      simulation.observe(invariants);
      Notes.origin(recorder, new Notes.Note.Origin(0, 0));
      try {
        run(simulation, recorder);
      } catch (ViolationException e) {
        Notes.violated(recorder, e);
      } catch (AdapterException e) {
        Notes.deviation(recorder, "the adapter failed: " + e.getMessage());
        Notes.flag(recorder, Notes.Flag.ADAPTER_FAILED);
      }
      experiment.cluster().tested().exclusions().ifPresent(text -> Notes.remark(recorder, text));
      if (simulation.features().contains(Feature.INEXACT)) {
        Notes.remark(recorder, Feature.INEXACT_REPLAY);
      }
      invariants.describeCoverage().forEach(sentence -> Notes.remark(recorder, sentence));
      Notes.began(recorder, Notes.Phase.OVER);
    } catch (InterruptedException e) {
      throw new IllegalStateException("a simulation never waits", e);
    }
  }

  private void run(Simulation simulation, Recorder recorder)
      throws IOException, InterruptedException {
    SimCluster cluster = new SimCluster(simulation);
    FaultPlan plan = FaultPlan.of(context, cluster);
    simulation.start();
    SimTimeline timeline = new SimTimeline(simulation, 0);
    RunPhases course =
        new RunPhases(
            context,
            cluster,
            timeline,
            recorder,
            nanos -> {
              context.manual().ifPresent(manual -> manual.awaitTurn(nanos));
              simulation.run(nanos);
            });
    onStateChange = course::onStateChange;
    try (ClientPool clients =
        ClientPool.simulated(clients(simulation), timeline, course.operations(), course)) {
      course.run(plan, clients);
    }
  }

  private List<SimClient> clients(Simulation simulation) {
    Experiment.Load load = experiment.load();
    return IntStream.range(0, load.clients())
        .mapToObj(client ->
            new SimClient(
                simulation,
                system,
                client % simulation.size() + 1,
                load.routing() == Client.Routing.OWN_NODE,
                load.timeout().toNanos()))
        .toList();
  }
}
