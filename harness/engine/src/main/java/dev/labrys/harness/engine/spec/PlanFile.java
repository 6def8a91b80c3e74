package dev.labrys.harness.engine.spec;

import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.TextFiles;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// Reads a file with a [Plan].
public final class PlanFile {
  private static final long MAX_BYTES = 16 << 20;

  private PlanFile() {}

  /// Reads the plan at `name`, which may be relative to `directory`.
  ///
  /// @param election see [Plan#parse(String, Duration)]
  /// @throws InvalidInputException if it is not a valid plan
  public static Plan read(Path directory, String name, Duration election) throws IOException {
    Path file = directory.resolve(name);
    if (Files.exists(file) && (!Files.isRegularFile(file) || Files.size(file) > MAX_BYTES)) {
      throw new InvalidInputException(name + " is not a file, or is too large for a plan");
    }
    String text = TextFiles.read(file);
    try {
      return Plan.parse(text, election);
    } catch (InvalidInputException e) {
      throw InvalidInputException.in(name, e);
    }
  }
}
