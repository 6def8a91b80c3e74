package dev.labrys.campaign;

import dev.labrys.cluster.SimulatedSystem;
import dev.labrys.experiment.Drivers;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.spec.ExperimentFile;
import dev.labrys.experiment.spec.HuntContext;
import dev.labrys.experiment.spec.JsonFiles;
import dev.labrys.sim.protocol.LineProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// An expendable JVM that performs runs with the adapter loaded as a shared library, which saves
/// two context switches in each step. One thread uses it.
///
/// It may decline any run. The caller then performs that run with the adapter in a child process,
/// where a hang or an abort is diagnosed.
public final class Worker implements AutoCloseable {
  /// Stands for the file in errors of the JSON parser.
  static final Path SOURCE = Path.of("worker");

  /// Fewer runs don't pay for the start of a JVM.
  static final int RUNS_BEFORE_START = 3;

  private static final int MAX_STARTS = 3;
  private static final Duration FIRST_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final List<String> COMMAND =
      List.of(
          Path.of(System.getProperty("java.home"), "bin", "java").toString(),
          "--enable-native-access=ALL-UNNAMED",
          "-Xmx1g",
          "-Xss8m",
          "-XX:+UseSerialGC",
          "-XX:ActiveProcessorCount=1",
          // The profile is flat, so most optimization costs more compiler time than it saves.
          "-XX:FreqInlineSize=60",
          "-XX:InlineSmallCode=600",
          "-XX:MaxInlineLevel=6",
          "-XX:TypeProfileLevel=0",
          "-XX:Tier4InvocationThreshold=60000",
          "-XX:Tier4MinInvocationThreshold=20000",
          "-XX:Tier4CompileThreshold=150000",
          "-XX:Tier4BackEdgeThreshold=400000",
          // A crash must leave no files.
          "-XX:+SuppressFatalErrorMessage",
          "-XX:-CreateCoredumpOnCrash",
          "-XX:-UsePerfData",
          "-cp",
          System.getProperty("java.class.path"),
          WorkerMain.class.getName());

  private final Drivers drivers;
  private final Consumer<String> warnings;
  private @Nullable LineProcess process;
  private Optional<Map<String, String>> environment = Optional.empty();
  private int offeredRuns;
  private int starts;

  /// @param builds the folders of the finished builds, because a worker builds nothing
  record Request(
      RunId run, ExperimentFile experiment, HuntContext context, Map<String, String> builds) {}

  /// The result of a run.
  ///
  /// @param warnings those of the triage
  /// @param probes the bugs whose faulty conditions have occurred
  public record Reply(Tally tally, List<String> warnings, Set<String> probes) {}

  /// @param warnings receives the reason if an adapter has a shared library that can't be used
  Worker(Drivers drivers, Consumer<String> warnings) {
    this.drivers = drivers;
    this.warnings = warnings;
  }

  /// Performs a run, or declines it.
  public Optional<Reply> perform(RunId run, Experiment experiment) {
    try {
      return process != null && environmentOf(experiment).equals(environment)
          ? Optional.of(call(process, run, experiment, TIMEOUT))
          : Optional.empty();
    } catch (IOException _) {
      close();
      return Optional.empty();
    }
  }

  /// Offers a run that the caller has performed. The worker begins with such a run, and is used
  /// only if it gets the same result.
  public void calibrate(RunId run, Experiment experiment, Tally expected) {
    if (process != null
        || starts == MAX_STARTS
        || ++offeredRuns < RUNS_BEFORE_START
        || expected.runs(count -> count.outcome() == RunOutcome.VALID) == 0) {
      return;
    }
    starts++;
    try {
      environment = environmentOf(experiment);
      if (environment.isPresent()) {
        process = new LineProcess(COMMAND, environment.get());
        if (!call(process, run, experiment, FIRST_TIMEOUT).tally().equals(expected)) {
          throw new IOException("its result differs from that of the adapter's program");
        }
      }
    } catch (IOException e) {
      close();
      starts = MAX_STARTS;
      warnings.accept(
          "runs are slower, because the adapter's shared library can't be used: " + e.getMessage());
    }
  }

  private Optional<Map<String, String>> environmentOf(Experiment experiment) throws IOException {
    Optional<SimulatedSystem> system = drivers.of(experiment.cluster()).simulated();
    return system.isPresent() ? system.get().sharedLibraryEnvironment() : Optional.empty();
  }

  private Reply call(LineProcess worker, RunId run, Experiment experiment, Duration timeout)
      throws IOException {
    Request request =
        new Request(
            run, ExperimentFile.of(experiment, false), experiment.huntContext(), drivers.builds());
    return JsonFiles.parse(SOURCE, worker.call(JsonFiles.line(request), timeout), Reply.class);
  }

  @Override
  public void close() {
    if (process != null) {
      process.close();
      process = null;
    }
  }
}
