package dev.labrys.harness.engine;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.crash.CrashCheck;
import dev.labrys.checker.run.crash.CrashPatterns;
import dev.labrys.checker.run.raft.PolledStatusCheck;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.time.RealTimeline;
import dev.labrys.cluster.watch.StartupExitException;
import dev.labrys.harness.engine.audit.Connector;
import dev.labrys.harness.engine.host.HostMonitor;
import dev.labrys.harness.engine.host.StallCause;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.ExperimentFile;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.engine.store.RunSignature;
import dev.labrys.history.Event;
import dev.labrys.history.Seed;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.Groups;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.RunFiles;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.history.record.Topology;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A run on a real cluster, in real time.
final class RealRun {
  private static final Duration PREPARATION_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(3);

  private final RunContext context;
  private final RunFolder folder;
  private final Experiment experiment;
  private final Progress progress;
  private final RealDriver driver;
  private final Consumer<Event> listener;

  /// The cluster; cleared by the thread that closes it.
  private final AtomicReference<@Nullable StartedCluster> openCluster = new AtomicReference<>();

  private volatile Optional<RunRecorder> recording = Optional.empty();
  private volatile long originNanos = System.nanoTime();
  private volatile boolean isTestFinished;
  private boolean isCleaningUp;

  /// @param listener receives every event of the history, in order
  RealRun(RunContext context, RunFolder folder, RealDriver driver, Consumer<Event> listener) {
    this.driver = driver;
    this.listener = listener;
    this.context = context;
    this.folder = folder;
    this.experiment = context.experiment();
    this.progress = context.progress();
  }

  /// Performs the run. An interrupt during the load truncates the history.
  ///
  /// @throws IOException if the cluster can't be started, or the history can't be written
  void perform() throws IOException {
    progress.step(
        experiment.cluster().running().isPresent()
            ? "connecting to " + experiment.cluster().deploymentText()
            : "starting %s as %s"
                .formatted(
                    experiment.cluster().nodesText(), experiment.cluster().deploymentText()));
    StartedCluster started = start();
    openCluster.set(started);
    try (Closeable _ = this::cleanUp) {
      FaultPlan plan = FaultPlan.of(experiment, started.cluster().capabilities());
      if (context.isStopped()) {
        throw new InterruptedIOException("the run was stopped before it started");
      }
      progress.step("preparing");
      // Creating a client starts the gateways, through which nodes report their status.
      try (Client _ = started.client(0, Client.Routing.LEADER)) {
        awaitLeader(started.cluster());
      }
      record(started, plan);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the run was interrupted");
    }
  }

  /// Records a node that crashes at its first start, so that the run has a finding. Any other exit
  /// is more likely a mistake in the system file.
  private StartedCluster start() throws IOException {
    try {
      return driver.start(folder, new Seed(experiment.seed()), FaultPlan.needs(experiment));
    } catch (StartupExitException e) {
      if (CrashCheck.isUnmistakable(e.exit())) {
        try (RunRecorder recorder =
            RunRecorder.toFiles(folder.files(), context.setup(), () -> 0, listener)) {
          recorder.record(new Entry.Origin(System.nanoTime(), System.currentTimeMillis()));
          recordConfiguration(recorder, Optional.empty());
          HostMonitor.recordExhaustion(recorder, folder.path());
          recorder.record(
              new Entry.Exited(
                  e.node(), e.exit().withOutput(CrashPatterns.excerpt(e.exit().output()))));
        }
      }
      throw e;
    }
  }

  /// Returns whether recording has started.
  boolean isRecording() {
    return recording.isPresent();
  }

  synchronized boolean isCleaningUp() {
    return isCleaningUp;
  }

  /// Runs `interrupt`, unless that would abort the cleanup and leak resources.
  synchronized void interruptUnlessCleaningUp(Runnable interrupt) {
    if (!isTestFinished && !isCleaningUp) {
      interrupt.run();
    }
  }

  private synchronized void endTest() {
    isTestFinished = true;
    boolean _ = Thread.interrupted();
  }

  private synchronized void beginCleanup() {
    isCleaningUp = true;
    boolean _ = Thread.interrupted();
  }

  private void cleanUp() throws IOException {
    beginCleanup();
    StartedCluster started = openCluster.getAndSet(null);
    if (started != null) {
      close(started);
    }
  }

  /// Closes the history and the cluster on behalf of the run's blocked thread.
  ///
  /// @return false if that thread is still starting the cluster, or is closing it
  boolean abandon() throws IOException {
    StartedCluster started = openCluster.getAndSet(null);
    if (started == null) {
      return false;
    }
    try (started) {
      if (isRecording()) {
        recording.orElseThrow().close();
      }
    }
    return true;
  }

  /// Appends a missed deadline to the closed history. This bypasses the run's recorder, whose lock
  /// a blocked thread may hold.
  void recordTimeout(String reason) throws IOException {
    Path notes = folder.path().resolve("timeout.jsonl");
    long now = System.nanoTime() - originNanos;
    try (RunRecorder recorder =
        RunRecorder.toFiles(
            new RunFiles(notes, folder.files().nodeEvents()),
            context.setup(),
            () -> now,
            _ -> {})) {
      if (!isRecording()) {
        recorder.record(new Entry.Origin(originNanos, System.currentTimeMillis()));
      }
      if (!isTestFinished) {
        // It is unknown when the runner blocked, so no outage can be blamed on the system.
        HostMonitor.record(recorder, 0, now, StallCause.RUNNER);
      }
      recorder.record(new Entry.Deviation(reason));
    }
    // A history has one header and one setup.
    int header = Files.exists(folder.history()) ? 2 : 0;
    Files.write(
        folder.history(),
        Files.readAllLines(notes).stream().skip(header).toList(),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
    Files.delete(notes);
  }

  /// Closes the cluster. On other machines, a failed cleanup does not prevent judging the run:
  /// unhealed faults are in the history, and a host that can't be reached cleans up by itself.
  private void close(StartedCluster started) throws IOException {
    try {
      started.close();
    } catch (IOException e) {
      if (!started.isExternal() && experiment.cluster().hosts().isEmpty()) {
        throw e;
      }
      progress.anomaly("cleanup of the cluster failed: " + e.getMessage());
    }
  }

  /// Waits for a leader so that the run starts on an available cluster. Returns early if the system
  /// does not report its status.
  private void awaitLeader(Cluster cluster) throws InterruptedException {
    long start = System.nanoTime();
    boolean hasStatus = false;
    boolean hasLeader = false;
    while (!hasLeader && !context.isStopped()) {
      long elapsed = System.nanoTime() - start;
      if (elapsed > PREPARATION_TIMEOUT.toNanos()
          || (!hasStatus && elapsed > STATUS_TIMEOUT.toNanos())) {
        return;
      }
      Map<String, Boolean> isLed = new TreeMap<>();
      for (NodeId node : cluster.nodes()) {
        Optional<NodeStatus> status = cluster.status(node);
        hasStatus |= status.isPresent();
        hasLeader |= status.filter(NodeStatus::isLeader).isPresent();
        cluster
            .groups(node, Program.STATUS_TIMEOUT)
            .ifPresent(all ->
                all.forEach(
                    (group, own) -> isLed.merge(group, own.isLeader(), Boolean::logicalOr)));
      }
      hasStatus |= !isLed.isEmpty();
      isLed.entrySet().stream()
          .filter(group -> !group.getValue())
          .findFirst()
          .ifPresent(group -> progress.step("waiting for a leader of the group " + group.getKey()));
      hasLeader = isLed.isEmpty() ? hasLeader : !isLed.containsValue(false);
      // Not Await.until: the timeout depends on whether any node reports its status.
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /// Adds the version of the started system to the experiment file, and returns it.
  private Optional<String> recordVersion(StartedCluster started) throws IOException {
    Optional<String> version = started.version();
    if (version.isPresent()) {
      ExperimentFile.read(folder.experiment())
          .withSystemVersion(version.get())
          .write(folder.experiment());
      RunSignature.write(folder);
    }
    return version;
  }

  private void recordConfiguration(RunRecorder recorder, Optional<String> version) {
    String system = experiment.cluster().tested().name();
    if (experiment.cluster().tested().hasGateway() || experiment.cluster().hasJavaClient()) {
      recorder.record(new Entry.GatewaysUsed());
    }
    if (experiment.load().rate() > 0) {
      recorder.record(new Entry.LoadLimited(experiment.load().bytesPerSecond()));
    }
    context.recordConfiguration(recorder, version.or(driver::version));
    version.ifPresent(
        text -> recorder.record(new Entry.Remark("tested %s %s".formatted(system, text))));
  }

  private void record(StartedCluster started, FaultPlan plan)
      throws IOException, InterruptedException {
    AtomicReference<Throwable> bug = new AtomicReference<>();
    Optional<String> version = recordVersion(started);
    long origin = System.nanoTime();
    originNanos = origin;
    try (RunRecorder recorder =
        RunRecorder.toFiles(
            folder.files(), context.setup(), () -> System.nanoTime() - origin, listener)) {
      recorder.record(new Entry.Origin(origin, System.currentTimeMillis()));
      recording = Optional.of(recorder);
      recordConfiguration(recorder, version);
      started.linkRemark().map(Entry.Remark::new).ifPresent(recorder::record);
      stopAtViolation(recorder);
      boolean expectsEvents = expectsEvents(started, recorder);
      try (RealTimeline timeline = new RealTimeline(origin, bug::set);
          RealNodeEventRecorder _ =
              new RealNodeEventRecorder(context, folder, recorder, expectsEvents);
          HostMonitor _ =
              new HostMonitor(
                  started.cluster(), folder.history(), recorder, origin, context::stop)) {
        Run.Phases phases =
            new Run.Phases(
                context,
                started.cluster(),
                timeline,
                recorder,
                nanos -> {
                  // The plan of a real run advances in real time.
                  Thread.sleep(Duration.ofNanos(nanos));
                });
        try {
          drive(
              phases,
              plan,
              new ProgramConnector(started.program(), started.cluster(), experiment, timeline),
              started);
        } catch (IOException | RuntimeException e) {
          phases.heal();
          throw e;
        }
      }
      recordLogsAndStatuses(started, recorder);
      if (bug.get() != null) {
        recorder.record(new Entry.Malfunction("the harness failed: " + bug.get()));
      }
      if (isTestFinished) {
        recorder.finish();
      } else if (context.isCancelled()) {
        recorder.record(new Entry.Deviation(FaultPlan.ENDED_EARLY));
      }
    }
  }

  /// Records what only the complete logs and statuses of the nodes show.
  private void recordLogsAndStatuses(StartedCluster started, RunRecorder recorder)
      throws IOException {
    started.recordLoggedCrashes(recorder);
    started.recordMilestones(experiment.cluster().tested().logPatterns(), recorder);
    remarkOnMissingStatuses(recorder);
    remarkOnMissingGroups(recorder);
    started.trimmedLogs().forEach(remark -> recorder.record(new Entry.Remark(remark)));
    if (started.program() instanceof Program.Diagnostics diagnostics) {
      diagnostics
          .malformedStatuses()
          .forEach(reason -> recorder.record(new Entry.Malfunction(reason)));
    }
  }

  /// Returns whether the nodes write events that this run can read, and remarks on those it can't.
  private static boolean expectsEvents(StartedCluster started, RunRecorder recorder) {
    if (!started.program().writesEvents()) {
      return false;
    }
    if (started.cluster() instanceof Cluster.Monitored local && local.receivesEvents()) {
      return true;
    }
    recorder.record(
        new Entry.Remark(
            "the nodes' events were not checked, because they can't reach the folder of this run"));
    return false;
  }

  private void stopAtViolation(RunRecorder recorder) {
    PolledStatusCheck statuses = new PolledStatusCheck(recorder.events());
    recorder.listen(entry -> {
      statuses.accept(entry);
      boolean isFailure =
          entry.entry() instanceof Entry.Exited || entry.entry() instanceof Entry.CrashLogged;
      if (statuses.result().flatMap(CheckResult::violation).isPresent()
          || (isFailure
              && context.endsAtViolation()
              && !CrashCheck.certain(recorder.events()).isEmpty())) {
        context.onViolation();
      }
    });
  }

  private void remarkOnMissingStatuses(RunRecorder recorder) {
    List<String> silent =
        recorder.events().setup().nodes().stream()
            .filter(node -> !recorder.events().hasReportedStatus(node))
            .toList();
    // The clients of an existing cluster may lack the permission to ask.
    if (experiment.cluster().tested().reportsStatus() && experiment.cluster().running().isEmpty()) {
      recorder.record(
          new Entry.ReportsDeclared("status", silent.size() < experiment.cluster().nodes()));
    }
    if (!silent.isEmpty() && experiment.cluster().tested().reportsStatus()) {
      recorder.record(
          new Entry.Remark(
              "no status checks were made for %s, which never answered 'status'"
                  .formatted(silent)));
    }
  }

  private void remarkOnMissingGroups(RunRecorder recorder) {
    Groups groups = recorder.events().groups();
    Topology topology = groups.topology();
    List<String> all = recorder.events().setup().nodes();
    all.stream()
        .filter(topology::reportsGroups)
        .collect(Collectors.groupingBy(topology::roleOf, LinkedHashMap::new, Collectors.toList()))
        .forEach((role, nodes) -> {
          List<String> silent = nodes.stream().filter(node -> !groups.hasReported(node)).toList();
          if (nodes.stream().noneMatch(groups::hasAnswered)
              || all.stream().noneMatch(groups::hasReported)) {
            String problem =
                "no %s has reported a group: check 'group-status' or 'leader' in the system file"
                    .formatted(role.map(each -> "node of the role " + each.name()).orElse("node"));
            // The clients of an existing cluster may lack the permission to ask, and can't read its
            // logs.
            recorder.record(
                experiment.cluster().running().isEmpty()
                    ? new Entry.Malfunction(problem)
                    : new Entry.Remark(problem));
          } else if (!silent.isEmpty()) {
            recorder.record(
                new Entry.Remark(
                    "the checks of groups do not cover %s, which never reported one"
                        .formatted(silent)));
          }
        });
  }

  private void drive(Run.Phases phases, FaultPlan plan, Connector connector, StartedCluster started)
      throws IOException, InterruptedException {
    try {
      phases.run(plan, connector);
      endTest();
    } catch (InterruptedException e) {
      // If the run started the cluster, shutting it down also removes all faults.
      if (started.isExternal()) {
        phases.heal();
      }
    }
  }
}
