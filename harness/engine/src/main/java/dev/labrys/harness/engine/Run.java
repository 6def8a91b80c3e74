package dev.labrys.harness.engine;

import dev.labrys.checker.SearchBudget;
import dev.labrys.cluster.Action;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.PaddingClient;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.VariedSetting;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.harness.engine.audit.Audit;
import dev.labrys.harness.engine.audit.Connector;
import dev.labrys.harness.engine.observer.ClusterMonitor;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.ExperimentFile;
import dev.labrys.harness.engine.spec.HuntContext;
import dev.labrys.harness.engine.spec.JsonFiles;
import dev.labrys.harness.engine.store.ReplayCommands;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.engine.store.RunSignature;
import dev.labrys.harness.engine.store.RunnerMarker;
import dev.labrys.history.Seed;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.nemesis.Nemesis;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.nemesis.plan.RandomFaults;
import dev.labrys.simulator.Simulation;
import dev.labrys.simulator.Trace;
import dev.labrys.workload.ClientPool;
import dev.labrys.workload.OperationRecorder;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// One run of an experiment, from the start of its cluster to its verdict. [#perform] takes these
/// steps in every deployment:
///
/// 1. It saves the experiment, so that the run can be replayed even if the runner is killed.
/// 2. [RealRun] or [SimulatedRun] starts the cluster, opens the record, and calls [Phases#run] with
///    a real or a virtual clock. Afterward it removes the cluster, however the phases have ended.
/// 3. Clients write the preload, if any, and then perform the workload while the nemesis plays its
///    plan.
/// 4. The faults are healed, except the permanent ones. The clients continue through a quiet
///    period, in which the cluster must recover.
/// 5. The remaining faults are healed, the clients stop, and the [Audit] reads all data back. A
///    real run then performs the [BypassControl].
/// 6. The record is read back from the folder and passed to the checks, which gives the
///    [RunResult].
///
/// Checks also watch the run while it lasts, but only to decide when it ends. The verdict comes
/// from the record alone, so `labrys check` reaches the same one later.
public final class Run {
  /// The search budget for each part of the history.
  private static final SearchBudget BUDGET =
      SearchBudget.standard().withTimeout(Duration.ofMinutes(1));

  /// The budget for a run that has failed, perhaps because judging it took too long.
  private static final SearchBudget SHORT_BUDGET = BUDGET.withTimeout(Duration.ofSeconds(1));

  private final RunContext context;
  private final RunFolder folder;
  private final Driver driver;
  private boolean keepsData;
  private Consumer<Simulation> preparation = _ -> {};

  private Optional<StepTracer> trace = Optional.empty();

  private Run(Experiment experiment, RunFolder folder, Drivers drivers) {
    this.context = new RunContext(experiment);
    this.folder = folder;
    this.driver = drivers.of(experiment.cluster());
  }

  /// Creates a run of `experiment`.
  public static Run of(Experiment experiment, RunFolder folder, Drivers drivers) {
    return new Run(experiment, folder, drivers);
  }

  /// Checks that an experiment is valid and supported on this machine, without starting anything.
  ///
  /// @return a message for each kind of fault that is skipped as unsupported
  /// @throws InvalidInputException if the experiment is invalid
  /// @throws UnsupportedOperationException if this machine does not support it
  /// @throws IOException if no container engine is available
  public static List<String> check(Experiment experiment, Drivers drivers) throws IOException {
    experiment.workload();
    experiment.cluster().waivers();
    List<VariedSetting> alternatives = experiment.cluster().alternatives();
    if (!alternatives.isEmpty()) {
      throw new InvalidInputException(
          "only a hunt draws from several values: give the setting '%s' one value"
              .formatted(alternatives.getFirst().name()));
    }
    Driver driver = drivers.of(experiment.cluster());
    driver.check();
    return FaultPlan.check(experiment, driver);
  }

  /// Returns the names of the faults of an experiment that are not left out on this machine.
  public static List<String> possibleFaults(Experiment experiment, Drivers drivers)
      throws IOException {
    return FaultPlan.of(experiment, drivers.of(experiment.cluster()).capabilities())
        .selections()
        .stream()
        .map(RandomFaults::name)
        .toList();
  }

  /// Sets whether to keep the data of the nodes.
  public Run keepingData(boolean enabled) {
    keepsData = enabled;
    return this;
  }

  /// Sets whether to stop at the first violation.
  public Run endingAtViolation(boolean enabled) {
    context.setEndsAtViolation(enabled);
    return this;
  }

  /// Makes this run [stop][#stop] as soon as `condition` holds, which it must do from then on.
  public Run stoppingWhen(BooleanSupplier condition) {
    context.stopWhen(condition);
    return this;
  }

  /// Passes the trace of a simulated run, and its faults, to `lines`.
  public Run tracing(Consumer<Trace.Line> lines) {
    trace = Optional.of(new StepTracer(lines));
    return this;
  }

  /// Passes the simulation of this run to `action` before its nodes start.
  public Run preparing(Consumer<Simulation> action) {
    preparation = action;
    return this;
  }

  public Experiment experiment() {
    return context.experiment();
  }

  public RunFolder folder() {
    return folder;
  }

  /// Returns the progress of this run.
  public Progress progress() {
    return context.progress();
  }

  /// Returns whether the cluster has not recovered, and the run is waiting for the evidence. Any
  /// thread may call this method.
  public boolean isConfirmingOutage() {
    return context.isConfirmingOutage();
  }

  /// Stops the run early: pending operations complete, faults are healed, and the run is judged. A
  /// real run is interrupted if this takes more than two seconds. Any thread may call this method.
  public void stop() {
    context.stop();
  }

  /// Performs the run, writes its record into its folder, and judges it. May be called once.
  ///
  /// @throws IOException if the cluster can't be started, or the history can't be written
  public RunResult perform() throws IOException {
    Experiment experiment = context.experiment();
    Progress progress = context.progress();
    boolean hasVirtualTime = experiment.cluster().deployment().has(Guarantee.VIRTUAL_TIME);
    Watchdog watchdog = new Watchdog(context, folder, Watchdog.Limits.of(experiment));
    try (Closeable _ = RunnerMarker.create(folder);
        LiveCheck live =
            new LiveCheck(
                context.workload(),
                progress,
                context::onViolation,
                context.endsAtViolation() && hasVirtualTime)) {
      write(experiment);
      CapacityEstimate.of(experiment, context.workload())
          .shortage(Runtime.getRuntime().maxMemory(), folder.path().toFile().getUsableSpace())
          .ifPresent(progress::anomaly);
      switch (driver) {
        case RealDriver real -> watchdog.perform(new RealRun(context, folder, real, live));
        case SimulationDriver _ -> simulate(live);
      }

      if (!keepsData) {
        folder.deleteNodeData();
      }
      progress.step("judging");
      return hasVirtualTime ? judge(BUDGET) : watchdog.judge(() -> judge(BUDGET));
    } catch (IOException | RuntimeException e) {
      Optional<RunResult> violated = findViolation(watchdog, e);
      if (violated.isEmpty()) {
        throw e;
      }
      progress.anomaly("the run also failed: " + e.getMessage());
      return violated.get();
    } finally {
      progress.step("");
    }
  }

  private void simulate(LiveCheck live) throws IOException {
    new SimulatedRun(context, driver)
        .perform(
            folder,
            live.andThen(event -> trace.ifPresent(tracer -> tracer.traceFault(event))),
            simulation -> {
              trace.ifPresent(tracer -> tracer.attachTo(simulation));
              preparation.accept(simulation);
            });
  }

  /// Judges what a failed run has recorded; empty unless that proves a new violation.
  private Optional<RunResult> findViolation(Watchdog watchdog, Exception failure) {
    if (!Files.exists(folder.history())) {
      return Optional.empty();
    }
    try {
      RunResult result = watchdog.judge(() -> judge(SHORT_BUDGET));
      return result.newViolations(context.experiment().huntContext()).isEmpty()
          ? Optional.empty()
          : Optional.of(result);
    } catch (IOException | RuntimeException e) {
      failure.addSuppressed(e);
      return Optional.empty();
    }
  }

  private RunResult judge(SearchBudget budget) throws IOException {
    return RunResult.of(folder, context.experiment().checks(), budget);
  }

  /// Writes the experiment and the replay command to the folder.
  private void write(Experiment experiment) throws IOException {
    ExperimentFile.of(experiment, context.endsAtViolation())
        .withSystemVersion(driver.version().orElse(""))
        .write(folder.experiment());
    if (!experiment.huntContext().equals(HuntContext.NONE)) {
      JsonFiles.write(folder.huntContext(), experiment.huntContext());
    }
    if (experiment.nemesis().isAny()) {
      Files.writeString(folder.plan(), experiment.nemesis().plan().text());
    }
    RunSignature.write(folder);
    Files.writeString(folder.reproduce(), new ReplayCommands(experiment, folder).command() + "\n");
  }

  /// The phases of a real or simulated run: load with faults, load without faults to test recovery,
  /// and the [Audit].
  static final class Phases implements ClientPool.Listener {
    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long KEY_LIFETIME_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long HEAL_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(5);

    /// The recovery bounds after which a simulated membership change is given up. One shows a
    /// violation.
    private static final int MEMBERSHIP_BOUNDS = 3;

    private static final Set<String> KEY_VALUE_WORKLOADS = Set.of("register", "cas-register");

    private final RunContext context;
    private final Cluster cluster;
    private final List<NodeId> nodes;
    private final Experiment experiment;
    private final Progress progress;
    private final Seed seed;
    private final Timeline timeline;
    private final RunRecorder recorder;
    private final Audit.Clock clock;
    private final Nemesis nemesis;
    private final LivenessProbe probe;
    private final ClusterMonitor monitor;
    private final Preloading preloading;
    private final AtomicLong completions = new AtomicLong();
    private Consumer<LivenessProbe> onProbed = _ -> {};
    private volatile boolean isPlanFinished;
    private volatile long quietStartNanos = Plan.NEVER;

    Phases(
        RunContext context,
        Cluster cluster,
        Timeline timeline,
        RunRecorder recorder,
        Audit.Clock clock) {
      this.context = context;
      this.cluster = cluster;
      this.nodes = cluster.nodes();
      this.experiment = context.experiment();
      this.progress = context.progress();
      this.seed = new Seed(experiment.seed());
      this.timeline = timeline;
      this.recorder = recorder;
      this.clock = clock;
      this.nemesis =
          new Nemesis(
              cluster,
              cluster.nodes(),
              timeline,
              seed.stream("nemesis"),
              recorder::record,
              progress::onIncident);
      this.probe = new LivenessProbe(recorder, timeline, nemesis, experiment.load());
      this.preloading = new Preloading(experiment, timeline);
      this.monitor = new ClusterMonitor(cluster, timeline, recorder, probe::pollTimeout);
      nemesis.holdWhile(probe::holdsPlan);
    }

    @Override
    public void completed(Action action, long timeNanos, Reply reply) {
      progress.count(reply.outcome());
      completions.incrementAndGet();
    }

    /// Passes the probe of liveness to `listener` after each of its updates.
    Phases onProbed(Consumer<LivenessProbe> listener) {
      onProbed = listener;
      return this;
    }

    /// Performs all phases.
    void run(FaultPlan plan, Connector connector) throws IOException, InterruptedException {
      run(plan, connector, () -> {});
    }

    /// Performs all phases, and calls `afterLoad` when the clients have stopped.
    void run(FaultPlan plan, Connector direct, Runnable afterLoad)
        throws IOException, InterruptedException {
      Connector connector =
          new EmulatingConnector(
              direct, context.workload().emulations(experiment.cluster().operations()));
      ClientPool clients;
      try (monitor) {
        progress.step("testing");
        progress.startLoad(monitor::leader);
        remarkOnWorkload();
        experiment.cluster().exclusions().forEach(text -> recorder.record(new Entry.Remark(text)));
        plan.omitted().forEach(remark -> recorder.record(new Entry.Remark(remark)));

        clients = connect(connector);
        try (clients) {
          load(plan, clients);
        }
        afterLoad.run();
        progress.step("auditing the data");
        List<Action> reads = new ArrayList<>(clients.finalReads().toList());
        reads.addAll(preloading.sample());
        Audit.Load load =
            new Audit.Load(
                clients, reads, completions.get(), context::isStopped, context::isCancelled);
        new Audit(experiment, cluster, connector, recorder, timeline, clock, load).perform();
      }
      // The simulator carries all messages itself.
      if (!recorder.events().setup().has(Guarantee.EXACT_RECORD) && !context.isStopped()) {
        new BypassControl(context, cluster, timeline, recorder)
            .perform(
                clients,
                unrecorded ->
                    connector.connect(
                        ownNodes(), experiment.load().routing(), unrecorded, (_, _, _) -> {}));
        nodes.forEach(monitor::recordFailures);
      }
    }

    /// Assigns nodes to clients round-robin. A client keeps its node when its process number
    /// changes.
    private List<NodeId> ownNodes() {
      List<NodeId> serving = cluster.servingNodes();
      return IntStream.range(0, experiment.load().clients())
          .mapToObj(client -> serving.get(client % serving.size()))
          .toList();
    }

    private ClientPool connect(Connector connector) {
      Experiment.Load load = experiment.load();
      List<NodeId> own = ownNodes();
      List<String> contacted =
          switch (load.routing()) {
            case LEADER -> List.of();
            case OWN_NODE -> own.stream().map(NodeId::name).toList();
          };
      List<String> others =
          nodes.stream().map(NodeId::name).filter(node -> !contacted.contains(node)).toList();
      if (!contacted.isEmpty() && !others.isEmpty()) {
        recorder.record(new Entry.NodesWithoutClients(others));
      }
      return connector.connect(
          own,
          load.routing(),
          new OperationRecorder(
              recorder.operations(), context.workload().hasSeveralModels(), contacted),
          this);
    }

    private void remarkOnWorkload() {
      String workload = context.workload().name();
      if (experiment.load().valueSize() > 0
          && Collections.disjoint(PaddingClient.MODELS, context.workload().models())
          && context.workload().emulations(experiment.cluster().operations()).isEmpty()) {
        recorder.record(
            new Entry.Remark(
                "no value was padded, because the workload '%s' has no registers"
                    .formatted(workload)));
      }
      if (experiment
              .cluster()
              .userCode()
              .extensions(experiment.cluster().deployment())
              .client()
              .isEmpty()
          && Collections.disjoint(
              experiment.cluster().operations().models(), context.workload().models())
          && !KEY_VALUE_WORKLOADS.contains(workload)) {
        recorder.record(
            new Entry.Remark(
                "the client implements the workload '%s' on a key/value store, so it only exercises get, put and compare-and-set"
                    .formatted(workload)));
      }
    }

    private void load(FaultPlan faults, ClientPool clients)
        throws IOException, InterruptedException {
      Plan plan = faults.plan();
      startPlan(faults, clients);
      probe.attachTo(clients);
      if (context.workload().level().isPresent()) {
        retireKeysOften(clients);
      }
      CompletableFuture<Void> load =
          clients.run(experiment.paced(context.workload().load()), seed.stream("workload"));
      BooleanSupplier shouldStop = () -> context.isStopped() || load.isDone();
      // On a busy host, the last step of a plan may run late.
      long graceNanos = plan.ending().isOpen() ? 0 : recorder.events().setup().recoveryNanos();

      await(() ->
          shouldStop.getAsBoolean()
              || isPlanFinished
              || timeline.nowNanos()
                  >= experiment.quietNanos() + graceNanos + nemesis.unforeseenNanos());
      if (!isPlanFinished) {
        if (!plan.ending().isOpen()) {
          recorder.record(
              new Entry.Deviation(
                  context.isStopped() ? FaultPlan.ENDED_EARLY : FaultPlan.PLAN_UNFINISHED));
        }
        if (plan.ending().isOpen()) {
          awaitTimedFaults(shouldStop);
        }
        await(() -> shouldStop.getAsBoolean() || !probe.holdsPlan());
        new FaultCoverageExtender(nemesis, timeline, recorder.events(), shouldStop, this::await)
            .inject(faults, seed);
        heal();
      }
      awaitRecovery(shouldStop);
      if (context.isStopped()) {
        progress.step("stopping early");
        if (context.isViolated()) {
          recorder.record(new Entry.Remark("ended at the first violation"));
        } else {
          recorder.record(new Entry.Deviation(FaultPlan.ENDED_EARLY));
        }
      }
      recorder.record(new Entry.PhaseStarted(Entry.Phase.DRAINING));
      heal();
      clients.stop();
      finish(load);
      if (!plan.ending().permanent().isEmpty()) {
        // The record must show that those nodes are back before the audit ends.
        clock.advance(cluster.constraints().pollInterval().toNanos());
      }
    }

    /// Starts the plan, and returns when the load may begin, which is after any preload.
    private void startPlan(FaultPlan faults, ClientPool clients) throws InterruptedException {
      boolean hasPreload = experiment.load().preload() > 0;
      CompletableFuture<Void> preloaded = new CompletableFuture<>();
      if (hasPreload) {
        timeline.at(0, () -> nemesis.startClockAfter(preloaded));
      } else {
        recorder.record(new Entry.PhaseStarted(Entry.Phase.LOAD));
      }
      monitor.start();
      recordDemands(faults);
      timeline.at(
          0, () -> nemesis.play(faults.plan(), seed, progress::completed, this::onPlanFinished));
      if (hasPreload) {
        preload(clients);
        preloaded.complete(null);
        recorder.record(new Entry.PhaseStarted(Entry.Phase.LOAD));
      }
    }

    /// Writes the preload while the plan stands still at its start. A node that the first faults of
    /// the plan take away therefore misses that data.
    private void preload(ClientPool clients) throws InterruptedException {
      CompletableFuture<Void> faulted = new CompletableFuture<>();
      timeline.at(
          timeline.nowNanos() + STEP_NANOS,
          () -> nemesis.whenSettled(() -> faulted.complete(null)));
      await(() -> faulted.isDone() || context.isStopped());
      CompletableFuture<Void> writes = preloading.start(clients);
      await(() -> {
        progress.step(preloading.describeProgress());
        return writes.isDone() || context.isStopped() || preloading.isStuck();
      });
      clients.stop();
      finish(writes);
      recorder.record(preloading.result());
      progress.step("testing");
    }

    /// Moves the load to new keys with each fault, and periodically. At a weak level, a lost write
    /// shows only if it is the last one of its key.
    private void retireKeysOften(ClientPool clients) {
      AtomicLong dueNanos = new AtomicLong(KEY_LIFETIME_NANOS);
      recorder.listen(timed -> {
        if (timed.entry() instanceof Entry.FaultChanged || timed.nanos() >= dueNanos.get()) {
          dueNanos.set(timed.nanos() + KEY_LIFETIME_NANOS);
          clients.retireKeys();
        }
      });
    }

    /// Records what the checks must find in this run, besides the absence of violations.
    private void recordDemands(FaultPlan faults) {
      if (experiment.nemesis().demands().contains(Experiment.Demand.EVERY_FAULT)) {
        recorder.record(
            new Entry.FaultsRequired(List.copyOf(faults.plan().faultsByName().keySet())));
      }
      if (faults.losesMinority()) {
        recorder.record(new Entry.MinorityLossPlanned());
      }
      experiment
          .nemesis()
          .maxOutage()
          .ifPresent(limit -> recorder.record(new Entry.OutageLimited(limit.toNanos())));
    }

    /// Extends the run until each fault has lasted as long as was planned.
    private void awaitTimedFaults(BooleanSupplier shouldStop) throws InterruptedException {
      if (nemesis.hasTimedFault()) {
        progress.step("extending the run until its faults have lasted for their duration");
        await(() -> shouldStop.getAsBoolean() || !nemesis.hasTimedFault());
        progress.step("testing");
      }
    }

    /// Continues the load through the quiet period, and then until its liveness is decided.
    private void awaitRecovery(BooleanSupplier shouldStop) throws InterruptedException {
      await(() -> shouldStop.getAsBoolean() || quietStartNanos != Plan.NEVER);
      if (shouldStop.getAsBoolean()) {
        return;
      }
      long endNanos =
          Math.max(
              experiment.load().time().toNanos(),
              quietStartNanos + FaultPlan.quietNanos(experiment));
      await(() -> shouldStop.getAsBoolean() || timeline.nowNanos() >= endNanos || mayEndEarly());
      await(() -> {
        context.setConfirmingOutage(probe.holdsPlan());
        return shouldStop.getAsBoolean() || !probe.needsLoad();
      });
      context.setConfirmingOutage(false);
    }

    private boolean mayEndEarly() {
      return experiment.nemesis().plan().ending().quietNanos() == Plan.Ending.UNTIL_RECOVERED
          && probe.hasRecovered();
    }

    private void onPlanFinished() {
      isPlanFinished = true;
      limitWaitForLeader();
      nemesis.whenSettled(this::startQuietPeriod);
    }

    /// Keeps a cluster that is stuck from delaying the quiet period by minutes.
    private void limitWaitForLeader() {
      long boundNanos = experiment.nemesis().recovery().toNanos();
      nemesis.setLeaderTimeout(boundNanos);
      if (recorder.events().setup().has(Guarantee.VIRTUAL_TIME)) {
        nemesis.limitMembershipChanges(MEMBERSHIP_BOUNDS * boundNanos);
      }
    }

    private void startQuietPeriod() {
      if (quietStartNanos == Plan.NEVER) {
        recorder.record(new Entry.PhaseStarted(Entry.Phase.QUIET));
        quietStartNanos = timeline.nowNanos();
      }
    }

    /// Heals all faults and waits for completion.
    void heal() throws IOException, InterruptedException {
      CompletableFuture<List<String>> healing = new CompletableFuture<>();
      timeline.at(0, this::limitWaitForLeader);
      timeline.at(
          0,
          () ->
              nemesis.healAll(failures -> {
                try {
                  startQuietPeriod();
                } finally {
                  healing.complete(failures);
                }
              }));
      long deadlineNanos =
          timeline.nowNanos()
              + HEAL_TIMEOUT_NANOS
              + cluster.constraints().maxRestartDelay().toNanos();
      await(() -> healing.isDone() || timeline.nowNanos() > deadlineNanos);
      if (!healing.isDone()) {
        throw new IOException("the faults were not healed within five minutes");
      }
      if (!healing.join().isEmpty()) {
        progress.anomaly("healing failed: " + String.join("; ", healing.join()));
      }
    }

    /// Waits for `work` and propagates its exception.
    private void finish(CompletableFuture<Void> work) throws InterruptedException {
      await(work::isDone);
      work.join();
    }

    private void await(BooleanSupplier condition) throws InterruptedException {
      while (!condition.getAsBoolean()) {
        clock.advance(STEP_NANOS);
        boolean wasHolding = probe.holdsPlan();
        probe.advance();
        onProbed.accept(probe);
        if (probe.holdsPlan() != wasHolding) {
          progress.step(
              wasHolding
                  ? "testing"
                  : "extending the run until it is clear whether the cluster recovers");
        }
      }
    }
  }
}
