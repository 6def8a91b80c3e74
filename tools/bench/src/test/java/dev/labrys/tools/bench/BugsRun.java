package dev.labrys.tools.bench;

import dev.labrys.harness.engine.Drivers;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// The benchmark of real bugs; see `docs/findings/benchmark.md`.
@Command(
    name = "bugs",
    mixinStandardHelpOptions = true,
    header = "Measure how soon ordinary hunts reach and detect real bugs (Linux only).")
final class BugsRun implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "SYSTEM[/BUG]", description = "The cases to measure. Default: all.")
  private List<String> selected = List.of();

  @Option(names = "--seeds", description = "Hunts for each case, with seeds from 1. Default: 3.")
  private int seeds = 3;

  @Option(names = "--seconds", description = "CPU time for each hunt. Default: 180.")
  private int seconds = 180;

  @Option(
      names = "--releases",
      paramLabel = "FILE",
      description = "The cases in old releases. Default: ${DEFAULT-VALUE}.")
  private Path releases = Path.of("systems/releases.yaml");

  @Option(
      names = "--results",
      paramLabel = "DIR",
      description =
          "Directory for the results, the table and the plot. An interrupted command resumes from"
              + " it, so use a new one after a change to Labrys. Default: ${DEFAULT-VALUE}.")
  private Path folder = Path.of("runs/benchmark");

  @Override
  public Integer call() throws IOException {
    Bench.requirePositive("--seeds", seeds);
    Bench.requirePositive("--seconds", seconds);
    List<BugCase> cases = select(BugCase.all(releases));
    Path log = Files.createDirectories(folder).resolve("results.tsv");
    if (!Files.exists(log)) {
      Files.writeString(log, BugResult.HEADER);
    }
    // The cases in one release share their hunts.
    Collection<List<BugCase>> groups =
        cases.stream()
            .collect(
                Collectors.groupingBy(
                    BugCase::sharedCluster, LinkedHashMap::new, Collectors.toList()))
            .values();
    SequencedMap<BugCase, List<BugResult>> results = new LinkedHashMap<>();
    cases.forEach(each -> results.put(each, new ArrayList<>()));
    Set<BugCase> decided = new HashSet<>();
    for (long seed = 1; seed <= seeds; seed++) {
      for (List<BugCase> group : groups) {
        measure(group.stream().filter(each -> !decided.contains(each)).toList(), seed, log);
      }
      Map<String, BugResult> done = BugResult.read(log, seed, seconds);
      results.forEach((each, hunts) -> {
        Optional.ofNullable(done.get(each.id())).ifPresent(hunts::add);
        // Further seeds can't move the median across the time limit.
        long misses = hunts.stream().filter(hunt -> hunt.detected() > seconds).count();
        if (2 * Math.max(misses, hunts.size() - misses) > seeds) {
          decided.add(each);
        }
      });
    }
    BugScores scores = new BugScores(results, seconds);
    Files.writeString(folder.resolve("results.md"), scores.table());
    Files.writeString(folder.resolve("plot.svg"), scores.plot());
    spec.commandLine().getOut().println(scores.table());
    return Bench.SUCCESS;
  }

  private List<BugCase> select(List<BugCase> all) {
    Set<BugCase> cases = new LinkedHashSet<>();
    for (String name : selected) {
      List<BugCase> named =
          all.stream()
              .filter(each -> name.equals(each.system()) || name.equals(each.id()))
              .toList();
      if (named.isEmpty()) {
        throw new IllegalArgumentException(
            "no case '%s'; expected one of %s"
                .formatted(name, all.stream().map(BugCase::id).toList()));
      }
      cases.addAll(named);
    }
    return selected.isEmpty() ? all : List.copyOf(cases);
  }

  private void measure(List<BugCase> group, long seed, Path log) throws IOException {
    Set<String> done = BugResult.read(log, seed, seconds).keySet();
    List<BugCase> pending = group.stream().filter(each -> !done.contains(each.id())).toList();
    if (pending.isEmpty()) {
      return;
    }
    PrintWriter progress = spec.commandLine().getErr();
    progress.printf(
        "seed %d: %s%n", seed, pending.stream().map(BugCase::id).collect(Collectors.joining(", ")));
    try (Drivers drivers = new Drivers()) {
      for (BugResult result : new BugHunt(pending, drivers, progress).perform(seed, seconds)) {
        Files.writeString(log, result.line(), StandardOpenOption.APPEND);
      }
    }
  }
}
