package dev.labrys.simulator.linux;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;

/// The host files and settings that all simulated machines share.
///
/// @param mounts real folders, by the paths under which programs see them. Their real paths differ
///   between commands or users, and would change a run
/// @param refusedCalls the system calls that fail with `ENOSYS` if the model lacks them
/// @param missingCalls if present, collects the other calls that the model lacks. They then fail
///   too, instead of ending the run
public record SharedMachineConfig(
    StubSource stub,
    SequencedMap<Path, Path> mounts,
    List<String> refusedCalls,
    Optional<Map<String, String>> missingCalls) {
  /// Provides the folder with the built stub and its vDSO, when a machine starts a process.
  @FunctionalInterface
  public interface StubSource {
    Path folder() throws IOException;
  }

  public SharedMachineConfig(
      StubSource stub, SequencedMap<Path, Path> mounts, List<String> refusedCalls) {
    this(stub, mounts, refusedCalls, Optional.empty());
  }

  /// Returns a copy that adds to `missing` an example of each call that the model lacks, by name.
  public SharedMachineConfig collecting(Map<String, String> missing) {
    return new SharedMachineConfig(stub, mounts, refusedCalls, Optional.of(missing));
  }

  /// Replaces the real paths of the mounted folders in a text.
  public String inside(String text) {
    String result = text;
    for (Map.Entry<Path, Path> mount : mounts.entrySet()) {
      // A folder beside it may have a name that begins with the same letters.
      result =
          result.replaceAll(
              Pattern.quote(mount.getValue().toString()) + "(?![\\w.-])",
              mount.getKey().toString());
    }
    return result;
  }

  /// Returns the real file that a program sees under a path.
  Path outside(Path path) {
    return mounts.entrySet().stream()
        .filter(mount -> path.startsWith(mount.getKey()))
        .findFirst()
        .map(mount ->
            Path.of(
                mount.getValue() + path.toString().substring(mount.getKey().toString().length())))
        .orElse(path);
  }
}
