package dev.labrys.harness.explain;

import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.report.RunReport;
import java.io.IOException;

/// Writes the reports of runs, as the commands do.
public final class Reports {
  private Reports() {}

  public static RunReport perform(Run run) throws IOException {
    return ReportWriter.write(run.folder(), run.perform());
  }

  /// Checks a run again, and returns its report.
  public static RunReport of(RunFolder folder) throws IOException {
    return ReportWriter.write(folder, RunResult.of(folder));
  }
}
