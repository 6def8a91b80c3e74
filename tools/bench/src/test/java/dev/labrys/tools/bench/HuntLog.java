package dev.labrys.tools.bench;

import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.JsonFiles;
import dev.labrys.raft.mutant.Mutant;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The results of hunts for planted bugs, one line of JSON each, so that a measurement can resume.
final class HuntLog {
  private final Optional<Path> file;
  private final String commit;
  private final Map<Key, MutantTrial.Result> results = new HashMap<>();

  record Key(
      String commit,
      String system,
      String deployment,
      String mutant,
      long limitSeconds,
      long seed) {}

  private record Line(Key hunt, MutantTrial.Result result) {}

  /// @param file empty to keep no results
  HuntLog(Optional<Path> file) throws IOException, InterruptedException {
    this.file = file;
    this.commit = file.isPresent() ? describeCommit() : "";
    if (file.isPresent() && Files.exists(file.get())) {
      for (String text : Files.readAllLines(file.get())) {
        Line line = JsonFiles.parse(file.get(), text, Line.class);
        results.put(line.hunt(), line.result());
      }
    }
  }

  private static String describeCommit() throws IOException, InterruptedException {
    Process git =
        new ProcessBuilder("git", "describe", "--always", "--dirty")
            .redirectErrorStream(true)
            .start();
    String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    if (git.waitFor() != 0) {
      throw new IOException("--results must be used in a Git checkout: " + output);
    }
    return output;
  }

  Key key(ClusterPlan cluster, Mutant mutant, Duration limit, long seed) {
    return new Key(
        commit,
        cluster.system(),
        cluster.deployment().toString(),
        mutant.name(),
        limit.toSeconds(),
        seed);
  }

  Optional<MutantTrial.Result> find(Key key) {
    return Optional.ofNullable(results.get(key));
  }

  void add(Key key, MutantTrial.Result result) throws IOException {
    if (file.isPresent()) {
      Files.writeString(
          file.get(),
          JsonFiles.line(new Line(key, result)),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    }
  }
}
