package dev.labrys.harness.search.campaign;

import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.ExperimentFile;
import dev.labrys.harness.engine.spec.HuntContext;
import dev.labrys.harness.engine.spec.JsonFiles;
import dev.labrys.simulator.api.SimulatedSystem;
import dev.labrys.simulator.protocol.LineProcess;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// An expendable JVM that performs runs with the adapter loaded into it, which saves two context
/// switches in each step. One thread uses it.
///
/// It may decline any run. The caller then performs that run with the adapter in a child process,
/// where a hang or an abort is diagnosed.
public final class Worker implements AutoCloseable {
  /// The placeholder for a file name in errors of the JSON parser.
  static final Path SOURCE = Path.of("worker");

  /// The number of runs before a worker is started. Fewer runs don't pay for the start of a JVM.
  static final int RUNS_BEFORE_START = 3;

  private static final int MAX_FAILURES = 3;

  /// The number of completed runs for which one more failure is allowed.
  private static final int RUNS_PER_RESTART = 300;

  private static final Duration FIRST_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final List<String> ARGUMENTS =
      List.of(
          "--enable-native-access=ALL-UNNAMED",
          "-Xmx1g",
          "-Xss8m",
          "-XX:+UseSerialGC",
          "-XX:ActiveProcessorCount=1",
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
  private Optional<SimulatedSystem.Loading> loading = Optional.empty();
  private int offeredRuns;
  private long completedRuns;
  private int failures;
  private boolean isDisabled;

  /// @param builds the folders of the finished builds, because a worker builds nothing
  record Request(
      RunId run, ExperimentFile experiment, HuntContext context, Map<String, String> builds) {}

  /// The result of a run.
  ///
  /// @param warnings the warnings of [Triage]
  /// @param probes the bugs whose faulty conditions have occurred
  public record Reply(Tally tally, List<String> warnings, Set<String> probes) {}

  /// @param warnings receives the reason if an adapter that should load does not
  Worker(Drivers drivers, Consumer<String> warnings) {
    this.drivers = drivers;
    this.warnings = warnings;
  }

  /// Performs a run, or declines it.
  public Optional<Reply> perform(RunId run, Experiment experiment) {
    try {
      if (process == null || !loadingOf(experiment).equals(loading)) {
        return Optional.empty();
      }
      Reply reply = call(process, run, experiment, TIMEOUT);
      completedRuns++;
      return Optional.of(reply);
    } catch (IOException e) {
      close();
      // The next process must not begin with the run that has ended this one.
      offeredRuns = 0;
      if (++failures >= MAX_FAILURES + completedRuns / RUNS_PER_RESTART) {
        disable("it has failed %d times; in %s, %s".formatted(failures, run, e.getMessage()));
      }
      return Optional.empty();
    }
  }

  /// Offers a run that the caller has performed. The worker begins with such a run, and is used
  /// only if it gets the same result.
  public void calibrate(RunId run, Experiment experiment, Tally expected) {
    if (process != null
        || isDisabled
        || ++offeredRuns < RUNS_BEFORE_START
        || expected.runs(count -> count.outcome() == RunCategory.VALID) == 0) {
      return;
    }
    try {
      loading = loadingOf(experiment);
      isDisabled = loading.isEmpty();
      if (loading.isPresent()) {
        process = new LineProcess(command(loading.get()), loading.get().environment());
        if (!call(process, run, experiment, FIRST_TIMEOUT).tally().equals(expected)) {
          throw new IOException("its result differs from that of the adapter's program");
        }
      }
    } catch (IOException e) {
      close();
      disable(String.valueOf(e.getMessage()));
    }
  }

  /// Returns a command with the launcher's class cache, and its testSettings of the JIT compilers.
  private static List<String> command(SimulatedSystem.Loading loading) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option ->
            option.matches("-XX:(\\w+=\\d+|\\+UseTransparentHugePages|AOTCache=.*)|-Xlog:.*"))
        .forEach(command::add);
    loading.properties().forEach((name, value) -> command.add("-D" + name + "=" + value));
    command.addAll(ARGUMENTS);
    return command;
  }

  private void disable(String reason) {
    isDisabled = true;
    warnings.accept(
        "runs are slower, because the adapter can't be loaded into a worker: " + reason);
  }

  private Optional<SimulatedSystem.Loading> loadingOf(Experiment experiment) throws IOException {
    Optional<SimulatedSystem> system = drivers.of(experiment.cluster()).simulated();
    return system.isPresent() ? system.get().loading() : Optional.empty();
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
