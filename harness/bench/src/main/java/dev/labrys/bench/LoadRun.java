package dev.labrys.bench;

import dev.labrys.checker.Status;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.experiment.Run;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.store.RunFolder;
import dev.labrys.report.Latencies;
import dev.labrys.report.RunReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `bench load`: measures the throughput of a system in a complete run, the cost of the live check,
/// and the speed of simulated time.
@Command(
    name = "load",
    header = "Measure throughput, latency and harness overhead in a run without faults.",
    mixinStandardHelpOptions = true)
final class LoadRun implements Callable<Integer> {
  private static final double NANOS_PER_SECOND = 1e9;
  private static final double NANOS_PER_MILLI = 1e6;

  @Mixin private Results results = new Results();

  @Option(names = "--system", description = "System to test. Default: labrys-raft.")
  private String system = "labrys-raft";

  @Option(
      names = "--deploy",
      description = "How to run the nodes: ${COMPLETION-CANDIDATES}. Default: PROCESSES.")
  private Deployment deployment = Deployment.PROCESSES;

  @Option(names = "--nodes", description = "Number of nodes. Default: 5.")
  private int nodes = 5;

  @Option(names = "--clients", description = "Number of clients. Default: 16.")
  private int clients = 16;

  @Option(
      names = "--rate",
      description = "Operations per second across all clients, or 0 for no limit. Default: 0.")
  private double rate;

  @Option(
      names = "--time",
      paramLabel = "SECONDS",
      description = "Duration of the workload. Default: 10.")
  private int seconds = 10;

  @Option(names = "--workload", description = "Workload to run. Default: register.")
  private String workload = "register";

  @Override
  public Integer call() throws IOException {
    Bench.requirePositive("--time", seconds);
    Experiment experiment =
        Experiment.builder(new Experiment.ClusterPlan(system, deployment, nodes, List.of()))
            .name("bench")
            .seed(1)
            .workload(workload)
            .clients(clients)
            .rate(rate)
            .time(Duration.ofSeconds(seconds))
            .timeout(Duration.ofSeconds(5))
            .routing(Client.Routing.LEADER)
            .build();
    Run.check(experiment).forEach(results::print);
    Path folder = Files.createTempDirectory("labrys-bench");
    try {
      Run run =
          Run.of(
              experiment,
              RunFolder.create(folder, "load", Instant.now()),
              folder.resolve("registry"));
      double cpuSecondsBefore = cpuSeconds();
      try (LoadSampler sampler = new LoadSampler(run.progress())) {
        RunReport report = run.perform();
        report(report, cpuSeconds() - cpuSecondsBefore, sampler);
        return report.conclusion().status() == Status.INVALID ? Bench.FAILURE : Bench.SUCCESS;
      }
    } finally {
      FileTrees.delete(folder);
    }
  }

  /// Returns the CPU time that this process has used.
  private static double cpuSeconds() {
    return LoadSampler.cpuNanos(ProcessHandle.current()) / NANOS_PER_SECOND;
  }

  private void report(RunReport report, double cpuSeconds, LoadSampler sampler) throws IOException {
    String setting =
        "%s, %s, %d nodes, %s, %d clients, %s"
            .formatted(
                system,
                deployment,
                nodes,
                workload,
                clients,
                rate == 0 ? "unlimited" : "%.0f/s".formatted(rate));
    double time = report.run().durationNanos() / NANOS_PER_SECOND;
    long ok = 0;
    for (Latencies.FunctionStats stats : report.latencies().functions()) {
      results.add(
          "%s: %s, p50".formatted(setting, stats.function()),
          stats.p50Nanos() / NANOS_PER_MILLI,
          "ms");
      results.add(
          "%s: %s, p99".formatted(setting, stats.function()),
          stats.p99Nanos() / NANOS_PER_MILLI,
          "ms");
      ok += stats.ok();
    }
    results.add(setting + ": throughput", ok / time, "operations/s");
    if (deployment == Deployment.SIMULATION) {
      results.add(setting + ": speed", time / cpuSeconds, "simulated s/s of processor time");
    } else if (deployment == Deployment.PROCESSES) {
      sampler.report(setting, results);
    }
    results.print(report.conclusion().toString());
  }
}
