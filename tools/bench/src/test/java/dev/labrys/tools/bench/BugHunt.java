package dev.labrys.tools.bench;

import dev.labrys.checker.result.Violation;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.KnownFindings;
import dev.labrys.harness.search.campaign.Triage;
import dev.labrys.harness.search.scenario.ScenarioSwarm;
import dev.labrys.history.Seed;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Output;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/// Performs the runs of `labrys hunt` on one thread, until they have detected all its cases.
///
/// The patched cases of a library share each run that does not depend on their fixes. A case is
/// charged the time of those runs and of its own.
final class BugHunt implements Observer {
  /// The unit of the times in `/proc`.
  private static final double TICKS_PER_SECOND = 100;

  private final List<BugCase> cases;
  private final Drivers drivers;
  private final PrintWriter progress;

  /// When the current run first showed each bug's faulty condition.
  private final Map<String, Long> reachedNanos = new HashMap<>();

  private double lastSeconds;

  /// What a run has shown, and the CPU time that it took.
  private record Outcome(Set<String> reached, Set<BugCase> detected, double seconds) {}

  /// @param cases cases with the same [BugCase#sharedCluster]
  /// @param progress gets a line for each violation, so that it can be traced
  BugHunt(List<BugCase> cases, Drivers drivers, PrintWriter progress) {
    this.cases = cases;
    this.drivers = drivers;
    this.progress = progress;
  }

  List<BugResult> perform(long seed, int seconds) throws IOException {
    // This builds the system, which is not measured.
    ScenarioSwarm shared = swarm(cases.getFirst().sharedCluster());
    Map<BugCase, ScenarioSwarm> pending = new LinkedHashMap<>();
    Map<BugCase, BugResult> results = new LinkedHashMap<>();
    for (BugCase each : cases) {
      pending.put(each, swarm(each.cluster()));
      results.put(each, new BugResult(each.id(), seed, BugResult.NEVER, BugResult.NEVER, 0, 0));
    }
    Iterator<ScenarioSwarm.Slot> slots = shared.slots(new Seed(seed)).iterator();
    lastSeconds = cpuSeconds();
    try (HuntRuns runs = new HuntRuns(drivers, shared)) {
      while (!pending.isEmpty()) {
        ScenarioSwarm.Slot slot = slots.next();
        Optional<Outcome> common =
            pending.size() > 1 ? Optional.of(run(runs, shared, slot)) : Optional.empty();
        for (Map.Entry<BugCase, ScenarioSwarm> entry : pending.entrySet()) {
          BugCase each = entry.getKey();
          boolean differs =
              common.isEmpty() || (each.hasProbe() && common.get().reached().contains(each.name()));
          Outcome own = differs ? run(runs, entry.getValue(), slot) : common.orElseThrow();
          results.computeIfPresent(
              each,
              (_, result) ->
                  result.after(
                      own.seconds(),
                      own.reached().contains(each.name()),
                      own.detected().contains(each)));
        }
        pending
            .keySet()
            .removeIf(each -> Objects.requireNonNull(results.get(each)).covers(seconds));
      }
    }
    return List.copyOf(results.values());
  }

  private ScenarioSwarm swarm(ClusterPlan cluster) throws IOException {
    return ScenarioSwarm.of(cluster, OptionalInt.empty(), KnownFindings.NONE, drivers);
  }

  private Outcome run(HuntRuns runs, ScenarioSwarm swarm, ScenarioSwarm.Slot slot)
      throws IOException {
    double start = lastSeconds;
    Experiment experiment = swarm.draw(slot);
    reachedNanos.clear();
    Optional<RunResult> runResult = runs.perform(slot, experiment, this);
    Set<BugCase> detected =
        runResult.isPresent()
            ? detectedBy(slot, runResult.get(), experiment, runs.triage())
            : Set.of();
    lastSeconds = cpuSeconds();
    return new Outcome(Set.copyOf(reachedNanos.keySet()), detected, lastSeconds - start);
  }

  private Set<BugCase> detectedBy(
      ScenarioSwarm.Slot slot, RunResult runResult, Experiment experiment, Triage triage)
      throws IOException {
    if (runResult.adapterFailure().isPresent()) {
      throw new IOException(runResult.adapterFailure().get());
    }
    RunEvents events = runResult.record().events();
    Set<BugCase> detected = new LinkedHashSet<>();
    for (Violation violation : runResult.violations()) {
      Triage.Attribution attribution = triage.attribute(violation, experiment, events);
      List<BugCase> candidates =
          cases.stream()
              .filter(each ->
                  each.matches(
                      violation,
                      attribution,
                      events,
                      reachedNanos.getOrDefault(each.name(), Long.MAX_VALUE)))
              .toList();
      progress.printf(
          "  run %d (%s) %s: %s%n",
          slot.number(),
          slot.scenario(),
          candidates.stream().map(BugCase::name).toList(),
          violation.describe());
      candidates.stream().filter(BugCase::isTraced).forEach(detected::add);
    }
    return detected;
  }

  @Override
  public void output(long nanos, int node, Output output) {
    if (output instanceof Output.Probe(String bug)) {
      reachedNanos.putIfAbsent(bug, nanos);
    } else if (output instanceof Output.Print(String text)) {
      cases.stream()
          .filter(each -> each.logged().filter(text::contains).isPresent())
          .forEach(each -> reachedNanos.putIfAbsent(each.name(), nanos));
    }
  }

  /// Returns the CPU time of this process and its descendants, including those that have exited.
  static double cpuSeconds() throws IOException {
    long ticks = ticks(ProcessHandle.current());
    for (ProcessHandle descendant : ProcessHandle.current().descendants().toList()) {
      try {
        ticks += ticks(descendant);
      } catch (IOException _) {
        // It has exited, and the next sample has its time in that of its parent.
      }
    }
    return ticks / TICKS_PER_SECOND;
  }

  private static long ticks(ProcessHandle process) throws IOException {
    String stat = Files.readString(Path.of("/proc/%d/stat".formatted(process.pid())));
    // utime, stime, cutime and cstime are fields 14 to 17, and the name is field 2.
    return Stream.of(stat.substring(stat.lastIndexOf(") ") + 2).split(" ", -1))
        .skip(11)
        .limit(4)
        .mapToLong(Long::parseLong)
        .sum();
  }
}
