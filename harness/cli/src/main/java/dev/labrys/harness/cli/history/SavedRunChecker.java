package dev.labrys.harness.cli.history;

import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.CheckedHistory;
import dev.labrys.checker.result.Conclusion;
import dev.labrys.harness.cli.output.TextOutput;
import dev.labrys.harness.cli.terminal.ErrorDiagnosis;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.ProgressLine;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.spec.JsonFiles;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.engine.store.RunStore;
import dev.labrys.harness.explain.ReportWriter;
import dev.labrys.harness.explain.ResultsFile;
import dev.labrys.harness.explain.RunText;
import dev.labrys.harness.report.RunReport;
import dev.labrys.harness.suite.results.IndexRowUpdater;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Checks saved runs again, including runs that were killed.
public final class SavedRunChecker {
  private final Terminal terminal;
  private final SearchBudget budget;
  private final boolean isJson;

  private final boolean explain;
  private final boolean isTrusted;

  /// @param budget the search budget for each part of a run's history
  /// @param explain whether to print the counterexample of each violation
  public SavedRunChecker(
      Terminal terminal, SearchBudget budget, boolean isJson, boolean explain, boolean isTrusted) {
    this.isTrusted = isTrusted;
    this.terminal = terminal;
    this.budget = budget;
    this.isJson = isJson;

    this.explain = explain;
  }

  /// Expands `names` to run folders. Returns an empty list if any name is neither a run folder nor
  /// a directory of runs.
  List<String> runs(List<String> names) throws IOException {
    List<String> runs = new ArrayList<>();
    for (String name : names) {
      Path folder = terminal.path(name);
      int before = runs.size();
      if (RunFolder.isRunFolder(folder)) {
        runs.add(name);
      } else {
        RunStore.list(folder).forEach(run -> runs.add(terminal.displayPath(run.path()).toString()));
      }
      if (runs.size() == before) {
        return List.of();
      }
    }
    return runs;
  }

  /// Checks the runs. Prints a full summary for a single run, or one line each for several.
  public ExitCode check(List<String> runs) {
    ProgressLine progress = new ProgressLine(terminal, runs.size());
    ExitCode worst = ExitCode.SUCCESS;
    int done = 0;
    for (String name : runs) {
      progress.show(done++, name);
      try {
        RunFolder folder = new RunFolder(terminal.path(name), isTrusted).requireFinished();
        RunReport report = ReportWriter.rewrite(folder, RunResult.of(folder, budget));
        IndexRowUpdater.revise(folder.path(), report);
        progress.clear();
        if (isJson) {
          terminal.print(JsonFiles.text(ResultsFile.of(report)));
        } else {
          Path displayPath = terminal.displayPath(folder.path());
          if (runs.size() > 1 && !explain) {
            terminal.say(line(displayPath, report));
          } else {
            terminal.print(
                RunText.of(report, folder.readExperiment(), displayPath, terminal.style()));
          }
          if (explain) {
            explain(report);
          }
        }
        worst = worst.worse(ExitCode.of(report.conclusion().status()));
      } catch (IOException | RuntimeException | OutOfMemoryError e) {
        progress.clear();
        ErrorDiagnosis diagnosis = ErrorDiagnosis.of(e);
        terminal.warn(diagnosis.line(name));
        terminal.trace(diagnosis, e);
        worst = worst.worse(diagnosis.exitCode());
      }
    }
    return worst;
  }

  private void explain(RunReport report) {
    for (CheckResult result : report.checkResults()) {
      if (result.status() == Status.INVALID
          && result instanceof CheckResult.Checked(CheckedHistory checked, _, _)) {
        terminal.print("\n");
        TextOutput.print(terminal, checked);
      }
    }
  }

  private static String line(Path run, RunReport report) {
    Conclusion conclusion = report.conclusion();
    return "%-12s  %s  %s%n"
        .formatted(
            conclusion.status().word().toUpperCase(Locale.ROOT),
            run,
            String.join("; ", conclusion.reasons()));
  }
}
