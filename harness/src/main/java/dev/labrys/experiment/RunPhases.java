package dev.labrys.experiment;

import dev.labrys.checker.run.liveness.QuietPeriod;
import dev.labrys.cluster.Action;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.Timeline;
import dev.labrys.experiment.audit.Audit;
import dev.labrys.experiment.audit.Connector;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.history.Seed;
import dev.labrys.nemesis.Nemesis;
import dev.labrys.nemesis.Plan;
import dev.labrys.record.Entry;
import dev.labrys.record.RunRecorder;
import dev.labrys.workload.ClientPool;
import dev.labrys.workload.OperationRecorder;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/// The phases of a real or simulated run: load with faults, load without faults to test recovery,
/// and the [Audit].
final class RunPhases implements ClientPool.Listener {
  private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final long HEAL_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(5);

  /// The recovery bounds after which a simulated membership change is given up. One shows a
  /// violation.
  private static final int MEMBERSHIP_BOUNDS = 3;

  private static final Set<String> KEY_VALUE_WORKLOADS = Set.of("register", "cas-register");

  /// The longest extension of the load by [#confirmOutage].
  private static final long MAX_CONFIRMATION_NANOS = Duration.ofMinutes(1).toNanos();

  private static final long CONFIRMATION_STEP_NANOS = Duration.ofMillis(250).toNanos();

  /// The minimum quiet period of a run whose faults are injected manually.
  private static final long MANUAL_QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);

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
  private final QuietPeriod quiet;
  private final ClusterMonitor monitor;
  private final AtomicLong completions = new AtomicLong();
  private volatile boolean isPlanFinished;

  RunPhases(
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
    this.quiet =
        context.manual().isPresent()
            ? new QuietPeriod(recorder.events(), 0, MANUAL_QUIET_NANOS)
            : new QuietPeriod(
                recorder.events(),
                experiment.load().time().toNanos(),
                FaultPlan.quietNanos(experiment));
    this.monitor = new ClusterMonitor(cluster, timeline, recorder);
    recorder.listen(quiet::accept);
  }

  @Override
  public void completed(Action action, long timeNanos, Reply reply) {
    progress.count(reply.outcome());
    completions.incrementAndGet();
    quiet.completed(timeNanos, action.model(), action.function(), action.input(), reply.outcome());
  }

  /// Performs all phases.
  void run(FaultPlan plan, Connector connector) throws IOException, InterruptedException {
    run(plan, connector, () -> {});
  }

  /// Performs all phases, and calls `afterLoad` when the clients have stopped.
  void run(FaultPlan plan, Connector connector, Runnable afterLoad)
      throws IOException, InterruptedException {
    try (monitor) {
      progress.step("testing");
      progress.startLoad(monitor::leader);

      remarkOnWorkload();
      experiment.cluster().exclusions().forEach(text -> recorder.record(new Entry.Remark(text)));
      plan.omitted().forEach(remark -> recorder.record(new Entry.Remark(remark)));
      if (context.manual().isPresent()) {
        recorder.record(new Entry.Remark("the faults were injected manually"));
      }
      ClientPool clients = connect(connector);
      try (clients) {
        recorder.record(new Entry.PhaseStarted(Entry.Phase.LOAD));
        monitor.start();
        load(plan.plan(), clients);
      }
      afterLoad.run();
      progress.step("auditing the data");
      Audit.Load load = new Audit.Load(clients, completions.get(), context::isStopped);
      new Audit(experiment, cluster, connector, recorder, timeline, clock, load).perform();
    }
  }

  /// Assigns nodes to clients round-robin. A client keeps its node when its process number changes.
  private ClientPool connect(Connector connector) {
    Experiment.Load load = experiment.load();
    List<NodeId> own =
        IntStream.range(0, load.clients())
            .mapToObj(client -> nodes.get(client % nodes.size()))
            .toList();
    List<String> contacted =
        switch (load.routing()) {
          case LEADER -> List.of();
          case OWN_NODE -> own.stream().map(NodeId::name).toList();
        };
    return connector.connect(
        own,
        load.routing(),
        new OperationRecorder(
            recorder.operations(), context.workload().hasSeveralModels(), contacted),
        this);
  }

  private void remarkOnWorkload() {
    String workload = context.workload().name();
    if (Collections.disjoint(
            experiment.cluster().operations().models(), context.workload().models())
        && !KEY_VALUE_WORKLOADS.contains(workload)) {
      recorder.record(
          new Entry.Remark(
              "the client implements the workload '%s' on a key/value store, so it only exercises get, put and compare-and-set"
                  .formatted(workload)));
    }
  }

  private void load(Plan plan, ClientPool clients) throws IOException, InterruptedException {
    timeline.at(0, () -> startFaults(plan));
    CompletableFuture<Void> load =
        clients.run(experiment.paced(context.workload().load()), seed.stream("workload"));
    BooleanSupplier shouldStop = () -> context.isStopped() || load.isDone();
    BooleanSupplier isFinished = () -> context.manual().filter(ManualRun::isOver).isPresent();
    await(() ->
        shouldStop.getAsBoolean()
            || isFinished.getAsBoolean()
            || (quiet.hasStarted() && mayEndEarly())
            || timeline.nowNanos() >= experiment.quietNanos() + nemesis.rolloutNanos());
    if (!isPlanFinished) {
      if (context.manual().isPresent() ? !isFinished.getAsBoolean() : !plan.ending().isOpen()) {
        recorder.record(
            new Entry.Deviation(
                context.isStopped() ? FaultPlan.ENDED_EARLY : FaultPlan.PLAN_UNFINISHED));
      }
      heal();
    }
    await(() -> shouldStop.getAsBoolean() || quiet.hasStarted());
    await(() ->
        shouldStop.getAsBoolean() || timeline.nowNanos() >= quiet.endNanos() || mayEndEarly());
    confirmOutage(shouldStop);
    if (context.isStopped()) {
      progress.step("stopping early");
      if (context.isViolated()) {
        recorder.record(new Entry.Remark("ended at the first violation"));
      } else {
        recorder.record(new Entry.Deviation(FaultPlan.ENDED_EARLY));
      }
    }
    // Heal the permanent faults too.
    heal();
    clients.stop();
    finish(load);
    if (!plan.ending().permanent().isEmpty()) {
      // The record must show that those nodes are back before the audit ends.
      clock.advance(cluster.constraints().pollInterval().toNanos());
    }
  }

  private void startFaults(Plan plan) {
    if (context.manual().isPresent()) {
      context.manual().get().begins(cluster, nemesis);
    } else {
      nemesis.play(plan, seed, progress::completed, this::onPlanFinished);
    }
  }

  /// Continues the load while host stalls leave its liveness undecided.
  private void confirmOutage(BooleanSupplier shouldStop) throws InterruptedException {
    long limitNanos = timeline.nowNanos() + MAX_CONFIRMATION_NANOS;
    while (!shouldStop.getAsBoolean()
        && timeline.nowNanos() < limitNanos
        && quiet.isUndecided(timeline.nowNanos())) {
      context.setConfirmingOutage(true);
      progress.step("extending the run: host stalls leave it unclear whether all nodes recover");
      clock.advance(CONFIRMATION_STEP_NANOS);
    }
    context.setConfirmingOutage(false);
  }

  private boolean mayEndEarly() {
    return experiment.nemesis().plan().ending().quietNanos() == Plan.Ending.UNTIL_RECOVERED
        && quiet.hasRecovered(
            timeline.nowNanos() - 2 * cluster.constraints().pollInterval().toNanos());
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
    if (recorder.events().setup().isSimulated()) {
      nemesis.limitMembershipChanges(MEMBERSHIP_BOUNDS * boundNanos);
    }
  }

  private void startQuietPeriod() {
    if (!quiet.hasStarted()) {
      recorder.record(new Entry.PhaseStarted(Entry.Phase.QUIET));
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
    }
  }
}
