package dev.labrys.harness.engine;

import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.Judgment;
import dev.labrys.checker.run.crash.CrashCheck;
import dev.labrys.checker.run.excuse.ContinuationPastViolation;
import dev.labrys.checker.run.excuse.FailureExcuses;
import dev.labrys.checker.run.raft.RaftCheck;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.LogPatterns;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.harness.engine.audit.Connector;
import dev.labrys.harness.engine.observer.DeclaredFeatureRecorder;
import dev.labrys.harness.engine.observer.PrintedLines;
import dev.labrys.harness.engine.observer.SkippedPreVoteRecorder;
import dev.labrys.harness.engine.observer.SnapshotAndLossRecorder;
import dev.labrys.harness.engine.observer.UnansweredRequestRecorder;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.history.Seed;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.NodePeriod;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.history.record.ServerMilestone;
import dev.labrys.history.record.Setup;
import dev.labrys.history.record.Tolerance;
import dev.labrys.history.record.node.AdapterException;
import dev.labrys.history.record.node.LimitException;
import dev.labrys.history.record.node.Observer;
import dev.labrys.history.record.node.ViolationException;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.fault.FaultOption;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.SimClient;
import dev.labrys.simulator.SimCluster;
import dev.labrys.simulator.SimTimeline;
import dev.labrys.simulator.Simulation;
import dev.labrys.simulator.api.SimulatedSystem;
import dev.labrys.simulator.server.ServerCluster;
import dev.labrys.simulator.server.ServerSystem;
import dev.labrys.workload.ClientPool;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/// A run in the simulator. It ends at the first crash or violated invariant that no fault excuses,
/// unless it is known and has a [ContinuationPastViolation]. It also ends when a new outage is
/// proven, because its audit would take long and report that outage again.
public final class SimulatedRun {
  private final RunContext context;
  private final Experiment experiment;
  private final SimulatedSystem system;
  private final Optional<String> version;
  private Optional<Recorded> partial = Optional.empty();
  private boolean endsAtViolation = true;

  /// Opens the recorder of a run.
  @FunctionalInterface
  interface Recording {
    /// Opens a recorder whose `clock` returns the time since the start of the run.
    RunRecorder open(Setup setup, LongSupplier clock) throws IOException;
  }

  /// The closed recorder of a run, and the check that has consumed the events of its nodes.
  record Recorded(RunRecorder recorder, RaftCheck raft) {}

  /// Records the states that start or end a leader's term, and the errors that adapters inject.
  private record EntryObserver(RunRecorder recorder) implements Observer {
    @Override
    public void output(long nanos, int number, Output output) {
      if (output instanceof Output.InjectedError) {
        recorder.record(new Entry.ErrorInjected(NodeId.numbered(number).name()));
      } else if (output instanceof Event.State state) {
        String node = recorder.events().setup().nodes().get(number - 1);
        boolean isLeader = state.role() == Event.Role.LEADER;
        Optional<NodePeriod> leadership =
            recorder.events().current(node).filter(NodePeriod::isLeader);
        if (leadership.map(before -> !isLeader || before.term() != state.term()).orElse(isLeader)) {
          recorder.record(new Entry.RoleChanged(node, isLeader, state.term()));
        }
      }
    }
  }

  /// Counts the milestones in what each node prints.
  private record LoggedMilestones(
      LogPatterns patterns, Map<Integer, Map<ServerMilestone, Long>> counts) implements Observer {
    @Override
    public void output(long nanos, int node, Output output) {
      if (output instanceof Output.Print(String line)) {
        patterns.count(line, counts.computeIfAbsent(node, _ -> new TreeMap<>()));
      }
    }
  }

  SimulatedRun(RunContext context, Driver driver) {
    this.context = context;
    this.experiment = context.experiment();
    this.system = driver.simulated().orElseThrow();
    this.version = driver.version();
  }

  /// Performs a simulated run with its own build and child process, and judges it.
  ///
  /// @throws IOException if the adapter could not be started
  public static RunResult inMemory(Experiment experiment) throws IOException {
    try (Drivers drivers = new Drivers()) {
      return inMemory(experiment, drivers);
    }
  }

  public static RunResult inMemory(Experiment experiment, Drivers drivers) throws IOException {
    return observed(experiment, drivers, _ -> {});
  }

  /// Performs a simulated run and judges it. A new violation takes precedence over an exception
  /// that ends the run.
  ///
  /// @param setup receives the simulation before its nodes start
  /// @throws IOException if the adapter can't be started
  public static RunResult observed(
      Experiment experiment, Drivers drivers, Consumer<Simulation> setup) throws IOException {
    return observed(experiment, drivers.of(experiment.cluster()), setup);
  }

  public static RunResult observed(Experiment experiment, Driver driver, Consumer<Simulation> setup)
      throws IOException {
    SimulatedRun run = new SimulatedRun(new RunContext(experiment), driver);
    try {
      return run.judge(run.perform(RunRecorder::inMemory, setup));
    } catch (IOException | RuntimeException e) {
      Optional<RunResult> partial = run.partialResult().map(run::judge);
      if (partial.isEmpty() || partial.get().newViolations(experiment.huntContext()).isEmpty()) {
        throw e;
      }
      return partial.get();
    }
  }

  /// Performs a simulated run up to a virtual time.
  ///
  /// @throws java.util.concurrent.CancellationException if it gets there without a new violation,
  ///   or `isCanceled` holds
  public static RunResult until(
      long nanos, Experiment experiment, Drivers drivers, BooleanSupplier isCanceled)
      throws IOException {
    return observed(
        experiment,
        drivers,
        simulation ->
            simulation.observe(
                new SimulationCanceler(
                    () -> simulation.nowNanos() > nanos || isCanceled.getAsBoolean())));
  }

  /// Performs a simulated run to its end, to show what its violations lead to.
  public static RunResult pastViolations(
      Experiment experiment, Drivers drivers, BooleanSupplier isCanceled) throws IOException {
    SimulatedRun run =
        new SimulatedRun(new RunContext(experiment), drivers.of(experiment.cluster()))
            .ignoringViolations();
    return run.judge(
        run.perform(
            RunRecorder::inMemory,
            simulation -> simulation.observe(new SimulationCanceler(isCanceled))));
  }

  private RunResult judge(Recorded run) {
    RunRecord record = run.recorder().toRecord();
    return new RunResult(
        record,
        Judgment.of(
            record, Optional.of(run.raft()), context.workload().checks(), RunResult.BUDGET));
  }

  /// Lets the run continue past all crashes and violated invariants.
  SimulatedRun ignoringViolations() {
    endsAtViolation = false;
    return this;
  }

  /// Performs the run, and writes its record and the output of its nodes to `folder`.
  void perform(
      RunFolder folder,
      Consumer<dev.labrys.history.Event> listener,
      Consumer<Simulation> preparation)
      throws IOException {
    PrintedLines printed = new PrintedLines();
    Recorded _ =
        perform(
            (setup, clock) -> RunRecorder.toFiles(folder.files(), setup, clock, listener),
            simulation -> {
              simulation.observe(printed);
              preparation.accept(simulation);
            });
    printed.save(folder.nodes());
  }

  /// Performs the run.
  ///
  /// @param setup receives the simulation before its nodes start
  /// @throws IOException if the adapter can't be started
  Recorded perform(Recording recording, Consumer<Simulation> setup) throws IOException {
    int nodes = experiment.cluster().nodes();
    try (Simulation simulation =
            new Simulation(system, initialVoters(), nodes, new Seed(experiment.seed()));
        RunRecorder recorder = recording.open(context.setup(), simulation::nowNanos)) {
      context.recordConfiguration(recorder, version);
      RaftCheck raft =
          new RaftCheck(
              recorder.events(),
              simulation.features(),
              result -> result.violation().filter(each -> continuePast(each, recorder)).isEmpty());
      partial = Optional.of(new Recorded(recorder, raft));
      setup.accept(simulation);
      // The check comes last, so that the event that violates an invariant is recorded.
      simulation.observe(recorder.nodeEvents(simulation.features()));
      simulation.observe(new EntryObserver(recorder));
      if (recorder.events().setup().promises(Tolerance.PARTIAL_PARTITIONS)
          && simulation.features().contains(Feature.MESSAGES)) {
        simulation.observe(new SkippedPreVoteRecorder(recorder));
      }
      simulation.observe(new SnapshotAndLossRecorder(recorder, simulation.features()));
      simulation.observe(new DeclaredFeatureRecorder(recorder, simulation.features()));
      simulation.observe(raft);
      simulation.onCrash((node, reason) -> onCrash(recorder, node, reason));
      SimCluster cluster = new SimCluster(simulation);
      cluster.crashPoints().onCrash(recorder::record);
      simulation.onNewSituation(() -> recorder.record(new Entry.Reached(simulation.reached())));
      try {
        if (system instanceof ServerSystem servers) {
          runServers(servers, simulation, cluster, recorder);
        } else {
          run(simulation, cluster, recorder);
        }
      } catch (ViolationException _) {
        // The record shows it.
      } catch (LimitException e) {
        recorder.record(
            new Entry.LimitExceeded(
                NodeId.numbered(e.node()).name(), e.limit(), String.valueOf(e.getMessage())));
      } catch (AdapterException e) {
        recorder.record(
            new Entry.AdapterFailed("the adapter or its library failed: " + e.getMessage()));
      }
      if (simulation.features().contains(Feature.INEXACT)) {
        recorder.record(new Entry.Remark(Feature.INEXACT_REPLAY));
      }
      recorder.record(new Entry.Reached(simulation.reached()));
      if (simulation.features().contains(Feature.PROCESS)) {
        recorder.record(new Entry.CrashPointsSeen(cluster.crashPoints().seen()));
      }
      recorder.finish();
      return new Recorded(recorder, raft);
    } catch (InterruptedException e) {
      throw new IllegalStateException("a simulation never waits", e);
    }
  }

  /// Returns what was recorded, even if [#perform] has thrown; empty if the run never began.
  Optional<Recorded> partialResult() {
    return partial;
  }

  /// Returns all nodes except those that are removed from the start, if the system can add those.
  private List<Integer> initialVoters() {
    List<NodeId> removed =
        experiment.nemesis().plan().initialFaults().stream()
            .filter(fault ->
                fault.kind() == FaultKind.REMOVE
                    && fault.get(FaultOption.TARGET) instanceof Target.Named)
            .flatMap(fault -> fault.nodes().stream())
            .toList();
    List<Integer> all = IntStream.rangeClosed(1, experiment.cluster().nodes()).boxed().toList();
    List<Integer> rest =
        all.stream().filter(node -> !removed.contains(NodeId.numbered(node))).toList();
    return !(system instanceof ServerSystem)
            && !rest.isEmpty()
            && experiment.cluster().tolerances().contains(Tolerance.NEW_NODES)
        ? rest
        : all;
  }

  private void onCrash(RunRecorder recorder, int node, String reason) {
    String name = NodeId.numbered(node).name();
    recorder.record(new Entry.Panicked(name, reason));
    Violation crash = CrashCheck.violation(recorder.events().all(Entry.Panicked.class).getLast());
    if (new FailureExcuses(recorder.events())
            .forCrash(name, crash.timeNanos(), crash.timeNanos())
            .isEmpty()
        && !continuePast(crash, recorder)) {
      throw new ViolationException(Violation.NO_CRASH, List.of(node), reason);
    }
  }

  /// Records that the run continues past a violation, and returns false if it can't.
  private boolean continuePast(Violation violation, RunRecorder recorder) {
    if (!endsAtViolation) {
      return true;
    }
    boolean continues =
        ContinuationPastViolation.after(violation.property()).isPresent()
            && isKnown(violation, recorder);
    if (continues) {
      recorder.record(new Entry.Continued(violation.property()));
    }
    return continues;
  }

  private boolean isKnown(Violation violation, RunRecorder recorder) {
    return experiment.huntContext().known().match(violation, recorder.events()).isPresent();
  }

  private void run(Simulation simulation, SimCluster cluster, RunRecorder recorder)
      throws IOException, InterruptedException {
    FaultPlan plan = FaultPlan.of(context.experiment(), cluster.capabilities());
    UnansweredRequestRecorder requests =
        new UnansweredRequestRecorder(
            simulation, recorder, recorder.events().setup().promises(Tolerance.IDLE_PERIODS));
    if (simulation.features().contains(Feature.ALWAYS_REPLIES)) {
      simulation.observe(requests);
    }
    simulation.start();
    SimTimeline timeline = new SimTimeline(simulation);
    Connector connector =
        (nodes, routing, operations, listener) ->
            ClientPool.simulated(
                nodes.stream()
                    .map(node ->
                        client(simulation, cluster.nodes().indexOf(node) + 1, routing, recorder))
                    .toList(),
                timeline,
                operations,
                listener);
    phases(simulation, cluster, timeline, recorder).run(plan, connector, requests::awaitAfterLoad);
    requests.await();
  }

  private void runServers(
      ServerSystem servers, Simulation simulation, SimCluster hardware, RunRecorder recorder)
      throws IOException, InterruptedException {
    LoggedMilestones milestones =
        new LoggedMilestones(experiment.cluster().tested().logPatterns(), new TreeMap<>());
    simulation.observe(milestones);
    recorder.listen(timed -> {
      if (timed.entry() instanceof Entry.Exited || timed.entry() instanceof Entry.CrashLogged) {
        simulation.after(0, () -> endAtCrash(recorder));
      }
    });
    try (ServerCluster cluster = new ServerCluster(simulation, hardware, servers)) {
      FaultPlan plan = FaultPlan.of(context.experiment(), cluster.capabilities());
      if (!cluster.awaitsStarts()
          || plan.plan().initialFaults().stream()
              .anyMatch(fault -> fault.kind() == FaultKind.CRASH_POINT)) {
        cluster.startCold();
      } else {
        cluster.start();
      }
      phases(simulation, cluster, cluster.fibers(), recorder)
          .run(
              plan, new ProgramConnector(cluster.program(), cluster, experiment, cluster.fibers()));
      cluster
          .program()
          .as(Program.Diagnostics.class)
          .malformedStatuses()
          .forEach(reason -> recorder.record(new Entry.AdapterFailed(reason)));
    } finally {
      milestones.counts.forEach((node, counts) ->
          counts.forEach((milestone, count) ->
              recorder.record(
                  new Entry.MilestoneLogged(NodeId.numbered(node).name(), milestone, count))));
    }
  }

  private void endAtCrash(RunRecorder recorder) {
    for (Violation crash : CrashCheck.certain(recorder.events())) {
      boolean continues =
          crash.kind() == Violation.Kind.CRASH
              ? continuePast(crash, recorder)
              : !endsAtViolation || isKnown(crash, recorder);
      if (!continues) {
        throw new ViolationException(crash.property(), List.of(), crash.evidence());
      }
    }
  }

  private void endAtOutage(Violation outage, RunRecorder recorder) {
    // After a known crash, liveness is not checked.
    if (endsAtViolation
        && !isKnown(outage, recorder)
        && !acceptsCauses()
        && recorder.events().all(Entry.Continued.class).isEmpty()) {
      throw new ViolationException(outage.property(), List.of(), outage.evidence());
    }
  }

  /// Returns whether a violation may yet be accepted for its cause, which only replays can prove.
  private boolean acceptsCauses() {
    return experiment.cluster().tested().bugs().stream()
        .anyMatch(bug -> experiment.huntContext().known().namesCause(bug.name()));
  }

  private Run.Phases phases(
      Simulation simulation, Cluster cluster, Timeline timeline, RunRecorder recorder) {
    return new Run.Phases(context, cluster, timeline, recorder, simulation::run)
        .onProbed(probe -> {
          // The steps of a library are cheap, so it gets the time to recover late.
          if (system instanceof ServerSystem || probe.isStuck()) {
            probe.violation().ifPresent(outage -> endAtOutage(outage, recorder));
          }
        });
  }

  private SimClient client(
      Simulation simulation, int node, Client.Routing routing, RunRecorder recorder) {
    SimClient client =
        new SimClient(
            simulation,
            system,
            experiment.cluster().operations(),
            node,
            routing == Client.Routing.OWN_NODE,
            experiment.load().timeout().toNanos());
    if (recorder.events().start(Entry.Phase.REPLICA_AUDIT).isPresent()) {
      client.pinReads();
    }
    client.onLateSuccess(
        sender -> recorder.record(new Entry.SucceededLate(NodeId.numbered(sender).name())));
    return client;
  }
}
