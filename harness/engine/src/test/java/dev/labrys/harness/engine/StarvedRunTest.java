package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Tests that on a heavily overloaded machine, a correct Raft is never invalid and a stuck one is
/// never valid.
///
/// This takes minutes, so it only runs on request: `-Dstarved=200` performs 200 runs, ten at a
/// time, of which every tenth never elects a leader. For more starvation, run Maven in a control
/// group with a CPU quota.
@EnabledIfSystemProperty(named = "starved", matches = "\\d+")
final class StarvedRunTest {
  private static final Path RUNS = Path.of("target", "starved");
  private static final int TOGETHER = 10;

  @Test
  void overloadCausesNoWrongVerdict() throws InterruptedException, ExecutionException {
    Map<String, Integer> verdicts = new TreeMap<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(TOGETHER)) {
      List<Future<String>> runs = new ArrayList<>();
      for (int seed = 1; seed <= Integer.getInteger("starved"); seed++) {
        long number = seed;
        runs.add(threads.submit(() -> verdict(number, number % TOGETHER == 0)));
      }
      for (Future<String> run : runs) {
        verdicts.merge(run.get(), 1, Integer::sum);
      }
    }
    System.out.println(verdicts);
    assertThat(verdicts).doesNotContainKeys("good: INVALID", "stuck: VALID");
  }

  private static String verdict(long seed, boolean isStuck) {
    String kind = isStuck ? "stuck" : "good";
    try {
      RunResult report = perform(experiment(kind, seed, isStuck));
      Status status = report.conclusion().status();
      if (status != Status.VALID) {
        System.out.printf("%s %d: %s%n", kind, seed, report.conclusion());
      }
      return kind + ": " + status;
    } catch (IOException tooSlow) {
      System.out.printf("%s %d: %s%n", kind, seed, tooSlow.getMessage());
      return kind + ": did not start";
    }
  }

  private static RunResult perform(Experiment experiment) throws IOException {
    RunFolder folder = RunFolder.create(RUNS, experiment.name(), Instant.now());
    return Run.of(experiment, folder, Samples.DRIVERS).perform();
  }

  /// Some runs have three nodes, and some kill and restart all of them.
  private static Experiment experiment(String kind, long seed, boolean isStuck) {
    List<String> options = isStuck ? List.of("election-min=60m", "election-max=60m") : List.of();
    return new Experiment(
        kind + seed,
        seed,
        new ClusterPlan(
            "labrys-raft", Deployment.PROCESSES, seed % 5 == 0 ? 3 : 1, Settings.parse(options)),
        new Experiment.Load(
            "register",
            3,
            50,
            Duration.ofSeconds(4),
            Duration.ofSeconds(1),
            Client.Routing.OWN_NODE),
        new Experiment.NemesisPlan(
            Plan.parse(seed % 4 == 0 ? "100ms..200ms kill:target=all\n" : ""),
            Duration.ofSeconds(2)));
  }
}
