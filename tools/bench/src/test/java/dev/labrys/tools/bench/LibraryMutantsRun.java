package dev.labrys.tools.bench;

import dev.labrys.checker.result.Violation;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.KnownFindings;
import dev.labrys.harness.search.scenario.ScenarioSwarm;
import dev.labrys.history.Seed;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Hunts for mechanical mutants of a patched Go library; see `docs/findings/benchmark.md`.
@Command(
    name = "library-mutants",
    mixinStandardHelpOptions = true,
    header = "Measure which random mutants of a Go library ordinary hunts detect (Linux only).")
final class LibraryMutantsRun implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "SYSTEM", description = "etcd-raft or hashicorp-raft.")
  private String system = "";

  @Parameters(
      index = "1..*",
      paramLabel = "MUTANT",
      description = "Their numbers. Default: the whole sample.")
  private List<String> selected = List.of();

  @Option(names = "--sample", description = "One of the disjoint samples. Default: 1.")
  private int sample = 1;

  @Option(names = "--size", description = "Mutants in each sample. Default: 75.")
  private int size = 75;

  @Option(names = "--seconds", description = "CPU time for each hunt. Default: 60.")
  private int seconds = 60;

  @Option(
      names = "--results",
      paramLabel = "DIR",
      description =
          "Directory for the libraries and results, from which the command resumes. Default:"
              + " ${DEFAULT-VALUE}.")
  private Path results = Path.of("runs/mutants");

  @Override
  public Integer call() throws IOException, InterruptedException {
    Bench.requirePositive("--sample", sample);
    Bench.requirePositive("--size", size);
    Bench.requirePositive("--seconds", seconds);
    Path folder = Files.createDirectories(results.resolve(system)).toAbsolutePath();
    prepare(folder);
    Path log = folder.resolve("results.tsv");
    if (!Files.exists(log)) {
      Files.writeString(log, BugResult.HEADER);
    }
    Map<String, BugResult> done = BugResult.read(log, 1, seconds);
    try (Drivers drivers = new Drivers()) {
      for (String line : Files.readAllLines(folder.resolve("mutants.tsv"))) {
        String id = line.substring(0, line.indexOf('\t'));
        if (selected.isEmpty() || selected.contains(id)) {
          BugResult result = done.get(id);
          if (result == null) {
            result = hunt(folder.resolve("mutated.yaml"), id, drivers);
            Files.writeString(log, result.line(), StandardOpenOption.APPEND);
          }
          spec.commandLine().getOut().println(outcome(result) + "\t" + line);
        }
      }
    }
    return Bench.SUCCESS;
  }

  private void prepare(Path folder) throws IOException, InterruptedException {
    Path script = Path.of("tools/bench/mutate/prepare.sh").toAbsolutePath();
    ProcessBuilder command =
        new ProcessBuilder(
            "sh", script.toString(), system, Integer.toString(sample), Integer.toString(size));
    if (command.directory(folder.toFile()).inheritIO().start().waitFor() != 0) {
      throw new IOException("the mutants could not be generated");
    }
  }

  private BugResult hunt(Path file, String id, Drivers drivers) throws IOException {
    ClusterPlan cluster =
        new ClusterPlan(
            file.toString(), Deployment.SIMULATION, 3, Settings.NONE.with("mutant", id));
    ScenarioSwarm swarm =
        ScenarioSwarm.of(cluster, OptionalInt.empty(), KnownFindings.NONE, drivers);
    Iterator<ScenarioSwarm.Slot> slots = swarm.slots(new Seed(1)).iterator();
    ProbeObserver probe = new ProbeObserver();
    double start = BugHunt.cpuSeconds();
    double reached = BugResult.NEVER;
    try (HuntRuns runs = new HuntRuns(drivers, swarm)) {
      while (true) {
        ScenarioSwarm.Slot slot = slots.next();
        Optional<RunResult> runResult = runs.perform(slot, swarm.draw(slot), probe);
        double spent = BugHunt.cpuSeconds() - start;
        // A node that hangs never delivers its probe.
        boolean isReached =
            probe.hasFired || runResult.flatMap(RunResult::adapterFailure).isPresent();
        reached = isReached ? Math.min(reached, spent) : reached;
        Optional<String> violation =
            runResult
                .flatMap(each -> each.violations().stream().findFirst())
                .map(Violation::describe);
        violation
            .or(() -> runResult.flatMap(RunResult::adapterFailure))
            .ifPresent(text ->
                spec.commandLine()
                    .getErr()
                    .printf("  run %d (%s): %s%n", slot.number(), slot.scenario(), text));
        if (violation.isPresent() || spent >= seconds) {
          drivers.of(cluster).simulated().orElseThrow().stopIdleProcesses();
          return new BugResult(
              id,
              1,
              reached,
              violation.isPresent() ? spent : BugResult.NEVER,
              slot.number(),
              spent);
        }
      }
    }
  }

  private static String outcome(BugResult result) {
    if (result.detected() != BugResult.NEVER) {
      return String.format(Locale.ROOT, "violation after %.1f s", result.detected());
    }
    return result.reached() == BugResult.NEVER ? "not reached" : "survived";
  }

  private static final class ProbeObserver implements Observer {
    private boolean hasFired;

    @Override
    public void output(long nanos, int node, Output output) {
      hasFired |= output instanceof Output.Probe;
    }
  }
}
