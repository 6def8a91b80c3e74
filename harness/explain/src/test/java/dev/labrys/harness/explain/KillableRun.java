package dev.labrys.harness.explain;

import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.store.RunFolder;
import java.io.IOException;
import java.nio.file.Path;

/// A runner in a separate JVM, for tests that kill it.
final class KillableRun {
  private KillableRun() {}

  /// Performs the experiment in a run folder.
  ///
  /// @param arguments the run folder, which must contain the experiment
  public static void main(String... arguments) throws IOException {
    RunFolder folder = new RunFolder(Path.of(arguments[0]));
    Experiment experiment = folder.readExperiment();
    Run.of(experiment, folder, new Drivers()).perform();
  }
}
