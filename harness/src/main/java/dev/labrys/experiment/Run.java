package dev.labrys.experiment;

import dev.labrys.cluster.VariedSetting;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.spec.ExperimentFile;
import dev.labrys.experiment.spec.HuntContext;
import dev.labrys.experiment.spec.JsonFiles;
import dev.labrys.experiment.store.Replay;
import dev.labrys.experiment.store.RunFolder;
import dev.labrys.experiment.store.RunnerMarker;
import dev.labrys.history.Event;
import dev.labrys.record.RunRecord;
import dev.labrys.record.RunRecorder;
import dev.labrys.report.RunReport;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sim.CrashPoints;
import dev.labrys.sim.Simulation;
import dev.labrys.sim.Trace;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Performs an experiment.
public final class Run {
  private final RunContext context;
  private final RunFolder folder;
  private final Driver driver;
  private boolean keepsData;
  private Consumer<Simulation> preparation = _ -> {};
  private volatile Optional<Trial> trial = Optional.empty();
  private Optional<Consumer<Trace.Line>> trace = Optional.empty();

  Run(Experiment experiment, RunFolder folder, Drivers drivers, Optional<ManualRun> manual) {
    this.context = new RunContext(experiment, manual);
    this.folder = folder;
    this.driver = drivers.of(experiment.cluster());
  }

  /// Creates a run of `experiment`.
  public static Run of(Experiment experiment, RunFolder folder, Drivers drivers) {
    return new Run(experiment, folder, drivers, Optional.empty());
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
    trace = Optional.of(lines);
    return this;
  }

  /// Passes the simulation of this run to `action` before its nodes start.
  public Run preparing(Consumer<Simulation> action) {
    preparation = action;
    return this;
  }

  public RunFolder folder() {
    return folder;
  }

  /// Returns the progress of this run.
  public Progress progress() {
    return context.progress();
  }

  /// Returns whether the cluster has not recovered, and the run is waiting for the host to stop
  /// stalling. Thread-safe.
  public boolean isConfirmingOutage() {
    return context.isConfirmingOutage();
  }

  /// Stops the run early: pending operations complete, faults are healed, and the run is judged. A
  /// real run is interrupted if this takes more than two seconds. Thread-safe.
  public void stop() {
    context.stop();
  }

  /// Performs the run, judges it, and writes all results into its folder. May be called once.
  ///
  /// @throws IOException if the cluster can't be started, or the history can't be written
  public RunReport perform() throws IOException {
    Experiment experiment = context.experiment();
    Progress progress = context.progress();
    boolean isSimulated = driver instanceof SimulationDriver;
    Watchdog watchdog = new Watchdog(context, folder, Watchdog.Limits.of(experiment));
    try (Closeable _ = RunnerMarker.create(folder);
        LiveCheck live =
            new LiveCheck(
                context.workload(),
                progress,
                context::onViolation,
                context.endsAtViolation() && isSimulated)) {
      write(experiment);
      switch (driver) {
        case RealDriver real -> watchdog.perform(new RealRun(context, folder, real, live));
        case SimulationDriver _ -> simulate(live);
      }
      if (context.manual().isPresent()) {
        // Store the injected faults as a plan, so that the run can be replayed.
        write(
            experiment.playing(
                context.manual().get().plan(RunRecord.read(folder.files()).events().faults()),
                progress.snapshot().loadNanos()));
      }
      if (!keepsData) {
        folder.deleteNodeData();
      }
      progress.step("judging");
      RunChecker.Result result =
          isSimulated
              ? RunChecker.checkOwn(folder)
              : watchdog.judge(() -> RunChecker.checkOwn(folder));
      trial = Optional.of(result.trial());
      return result.report();
    } catch (IOException | RuntimeException e) {
      Optional<RunChecker.Result> violated = findViolation(watchdog, e);
      if (violated.isEmpty()) {
        throw e;
      }
      progress.anomaly("the run also failed: " + e.getMessage());
      trial = Optional.of(violated.get().trial());
      return violated.get().report();
    } finally {
      progress.step("");
    }
  }

  /// Judges what a failed run has recorded; empty unless that proves a new violation.
  private Optional<RunChecker.Result> findViolation(Watchdog watchdog, Exception failure) {
    try {
      return Files.exists(folder.history())
          ? watchdog.judge(() -> RunChecker.checkFailed(folder))
          : Optional.empty();
    } catch (IOException | RuntimeException e) {
      failure.addSuppressed(e);
      return Optional.empty();
    }
  }

  /// Returns the record and the check results of this run, once it has been performed.
  public Trial trial() {
    return trial.orElseThrow(() -> new IllegalStateException("the run has not been performed"));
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
    Files.writeString(folder.reproduce(), new Replay(experiment, folder, true).command() + "\n");
  }

  private void simulate(LiveCheck live) throws IOException {
    PrintedLines printed = new PrintedLines();
    SimulatedRun.Result _ =
        new SimulatedRun(context, driver)
            .perform(
                (setup, clock) ->
                    RunRecorder.toFiles(
                        folder.files(), setup, clock, live.andThen(this::traceFault)),
                simulation -> {
                  simulation.observe(printed);
                  trace.ifPresent(lines -> simulation.observe(new Trace(lines)));
                  if (simulation.features().contains(Feature.PROCESS)) {
                    trace.map(CrashPoints::tracing).ifPresent(simulation::observe);
                  }
                  preparation.accept(simulation);
                });
    printed.save(folder.nodes());
  }

  private void traceFault(Event event) {
    if (event instanceof Event.FaultStarted fault) {
      traceFault(fault.time(), "fault", fault.id(), fault.fault() + " " + fault.targets());
    } else if (event instanceof Event.FaultHealed fault) {
      traceFault(fault.time(), "heal", fault.id(), "");
    }
  }

  private void traceFault(long nanos, String type, long id, String text) {
    trace.ifPresent(lines ->
        lines.accept(
            new Trace.Line(nanos, 0, type, new TreeMap<>(Map.of("id", id, "text", text)))));
  }
}
