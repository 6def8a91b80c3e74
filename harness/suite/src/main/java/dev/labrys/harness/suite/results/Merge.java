package dev.labrys.harness.suite.results;

import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.search.campaign.ProgressMonitor;
import dev.labrys.harness.search.campaign.Shard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Merges the shards of a hunt or a suite. Their files are untrusted.
///
/// @param shards the results of each shard, by their directory
public record Merge(SortedMap<Path, Results> shards) {
  private static final int MAX_DEPTH = 6;

  /// @throws InvalidInputException if the shards don't belong together, or one occurs twice
  public Merge {
    Map<Shard, Path> seen = new HashMap<>();
    for (Map.Entry<Path, Results> entry : shards.entrySet()) {
      Results results = entry.getValue();
      Optional<String> difference = difference(shards.firstEntry().getValue(), results);
      if (difference.isPresent()) {
        throw new InvalidInputException(
            "%s and %s are not shards of the same %s: %s"
                .formatted(
                    shards.firstKey(), entry.getKey(), results.origin().kind(), difference.get()));
      }
      Shard shard = results.shard().orElseThrow();
      Path duplicate = seen.put(shard, entry.getKey());
      if (duplicate != null) {
        throw new InvalidInputException(
            "%s and %s are both shard %s: remove one".formatted(duplicate, entry.getKey(), shard));
      }
    }
  }

  /// Reads all shards in some directory trees.
  public static Merge find(List<Path> directories) throws IOException {
    SortedMap<Path, Results> shards = new TreeMap<>();
    for (Path directory : directories) {
      try (Stream<Path> files =
          Files.find(
              directory.toRealPath(),
              MAX_DEPTH,
              (file, attributes) -> file.endsWith(Results.FILE) && attributes.isRegularFile())) {
        for (Path file : files.toList()) {
          shards.put(file.resolveSibling(""), Results.read(file));
        }
      }
    }
    shards.values().removeIf(results -> results.shard().isEmpty());
    if (shards.isEmpty()) {
      throw new InvalidInputException(
          "no results of a hunt or suite with --shard were found in "
              + directories.stream().map(Path::toString).collect(Collectors.joining(", ")));
    }
    return new Merge(shards);
  }

  private static Optional<String> difference(Results first, Results other) {
    if (!first.origin().equals(other.origin())) {
      return Optional.of("they differ in their arguments, files, seeds or versions");
    }
    if (!first.shard().map(Shard::count).equals(other.shard().map(Shard::count))) {
      return Optional.of("they differ in the number of shards");
    }
    if (first.night().isPresent()
        && !first.night().get().includes(other.night().orElseThrow().began())) {
      return Optional.of("they ran in different nights");
    }
    boolean drawsOtherRuns =
        other.parts().stream()
            .anyMatch(part ->
                first
                    .part(part.label())
                    .filter(same -> !same.scope().equals(part.scope()))
                    .isPresent());
    return drawsOtherRuns
        ? Optional.of("their machines support different scenarios or deployments")
        : Optional.empty();
  }

  /// Returns the sum of the shards, which does not pass if one is missing or incomplete.
  public Results sum() {
    Results first = shards.firstEntry().getValue();
    Map<Shard, Results> byShard = new HashMap<>();
    SortedMap<Integer, Part> parts = new TreeMap<>();
    for (Results results : shards.values()) {
      byShard.put(results.shard().orElseThrow(), results);
      for (Part part : results.parts()) {
        parts.merge(part.position(), part, (sum, next) -> sum.with(sum.tally().plus(next.tally())));
      }
    }
    List<String> problems = new ArrayList<>();
    int count = first.shard().orElseThrow().count();
    for (int number = 1; number <= count; number++) {
      Shard shard = new Shard(number, count);
      Results results = byShard.get(shard);
      if (results == null) {
        problems.add("shard %s is missing".formatted(shard));
      } else if (!results.isFinished()) {
        problems.add("shard %s has not finished".formatted(shard));
      } else if (results.parts().stream().allMatch(part -> part.tally().runs() == 0)) {
        problems.add("shard %s finished no run".formatted(shard));
      }
    }
    return new Results(
        first.labrysSummary(),
        first.origin(),
        first.night(),
        Optional.empty(),
        true,
        problems,
        List.copyOf(parts.values()));
  }

  /// Returns the [#sum], and copies the saved runs to which it refers.
  public Results copyTo(ResultsFolder target, ProgressMonitor monitor) throws IOException {
    // Shards may use the same names, so the sum is taken with whole paths.
    SortedMap<Path, Results> qualified = new TreeMap<>();
    for (Map.Entry<Path, Results> shard : shards.entrySet()) {
      ResultsFolder source = new ResultsFolder(shard.getKey(), target.kind());
      Map<String, String> paths = new HashMap<>();
      for (String name : shard.getValue().directories()) {
        source
            .run(name)
            .ifPresentOrElse(
                run -> paths.put(name, run.path().toString()),
                () -> monitor.log("the saved run %s is not in %s".formatted(name, source.runs())));
      }
      qualified.put(shard.getKey(), shard.getValue().renaming(paths));
    }
    Results sum = new Merge(qualified).sum();
    Map<String, String> copies = new HashMap<>();
    for (String path : sum.directories()) {
      copies.put(path, new RunFolder(Path.of(path)).copyInto(target.runs()).name());
    }
    return sum.renaming(copies);
  }
}
