package dev.labrys.harness.engine.preflight;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.Conclusion;
import dev.labrys.harness.engine.Driver;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.SimulatedRun;
import dev.labrys.harness.engine.SimulationDriver;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.Operation;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.Trace;
import dev.labrys.simulator.api.SimulatedSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Checks that a simulated system is deterministic. Otherwise, its runs can't be replayed or
/// shrunk.
///
/// Each seed runs in a new process, again in that process, and then in another new process. Which
/// of the traces differ indicates the cause.
public final class DeterminismCheck {
  private static final int SEEDS = 3;
  private static final Duration LOAD_TIME = Duration.ofSeconds(5);

  private DeterminismCheck() {}

  private record TracedRun(RunResult runResult, List<Trace.Line> trace) {
    static TracedRun of(Experiment experiment, Driver driver) throws IOException {
      List<Trace.Line> trace = new ArrayList<>();
      // A log may show the real time.
      Trace observer = new Trace(trace::add, output -> !(output instanceof Output.Print));
      return new TracedRun(
          SimulatedRun.observed(experiment, driver, simulation -> simulation.observe(observer)),
          trace);
    }

    String event(int index) {
      return index < trace.size() ? trace.get(index).toString().strip() : "(the end of the run)";
    }
  }

  /// Performs the check, up to the first failure.
  ///
  /// @param progress receives a description of each step before it starts
  /// @param results receives the result for each seed
  /// @return the run that failed
  /// @throws IOException if the system can't be started
  public static Optional<Experiment> perform(
      SimulationDriver driver, Consumer<String> progress, Consumer<SystemCheck.Observation> results)
      throws IOException {
    ClusterPlan cluster = driver.plan();
    for (int seed = 1; seed <= SEEDS; seed++) {
      progress.accept(
          "%scomparing three runs of seed %d of %d"
              .formatted(seed == 1 ? "building the system and " : "", seed, SEEDS));
      Experiment experiment =
          Experiment.builder(cluster)
              .name("check")
              .seed(seed)
              .workload(cluster.tested().defaultWorkload())
              .lightLoad()
              .time(LOAD_TIME)
              .faults("auto:" + cluster.tested().defaultFaults())
              .build();
      SystemCheck.Observation result = check(experiment, driver);
      results.accept(
          new SystemCheck.Observation(
              result.passed(), "seed %d: %s".formatted(seed, result.text())));
      if (!result.passed()) {
        return Optional.of(experiment);
      }
    }
    return Optional.empty();
  }

  private static SystemCheck.Observation check(Experiment experiment, Driver driver)
      throws IOException {
    SimulatedSystem system = driver.simulated().orElseThrow();
    system.stopIdleProcesses();
    TracedRun first = TracedRun.of(experiment, driver);
    Optional<String> failure = first.runResult().adapterFailure();
    if (failure.isPresent()) {
      return new SystemCheck.Observation(false, failure.get());
    }
    TracedRun repeated = TracedRun.of(experiment, driver);
    system.stopIdleProcesses();
    TracedRun fresh = TracedRun.of(experiment, driver);
    boolean isRepeatedSame = repeated.trace().equals(first.trace());
    boolean isFreshSame = fresh.trace().equals(first.trace());
    if (!isRepeatedSame || !isFreshSame) {
      return new SystemCheck.Observation(
          false,
          describeDifference(first, isRepeatedSame ? fresh : repeated)
              + likelyCause(isRepeatedSame, isFreshSame));
    }
    Conclusion conclusion = first.runResult().conclusion();
    String same = "%,d events were identical in three runs".formatted(first.trace().size());
    boolean hasWorked =
        conclusion.status() != Status.INVALID
            && first.runResult().history().operations().stream().anyMatch(Operation::isOk);
    return new SystemCheck.Observation(
        hasWorked,
        hasWorked ? same : same + ", but they failed: " + conclusion.reasons().getFirst());
  }

  private static String describeDifference(TracedRun first, TracedRun second) {
    int index = 0;
    while (first.event(index).equals(second.event(index))) {
      index++;
    }
    return """
    the system is not deterministic: two runs differ at event %,d
            previous event:  %s
            first run:       %s
            second run:      %s
    """
        .formatted(
            index + 1,
            index == 0 ? "(none)" : first.event(index - 1),
            first.event(index),
            second.event(index));
  }

  private static String likelyCause(boolean isRepeatedSame, boolean isFreshSame) {
    String cause;
    if (isFreshSame) {
      cause = "state that survives 'stop', such as a global variable or a shared random generator";
    } else if (isRepeatedSame) {
      cause =
          "a value that differs between processes, such as the process ID or the iteration order of"
              + " a hash set";
    } else {
      cause =
          "unseeded randomness, the system clock, a thread, or the iteration order of a map; no"
              + " driver can seed an order that depends on addresses";
    }
    return "      likely cause: " + cause;
  }
}
