package dev.labrys.harness.cli.output;

import dev.labrys.checker.result.CheckedHistory;
import dev.labrys.harness.cli.terminal.ErrorDiagnosis;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.report.LevelReport;

/// The result of `labrys check` for one history.
public sealed interface FileVerdict {

  /// Returns the name of the history, as given by the user.
  String name();

  ExitCode exitCode();

  /// The history was checked.
  record Checked(String name, CheckedHistory result) implements FileVerdict {
    @Override
    public ExitCode exitCode() {
      return ExitCode.of(result.status());
    }
  }

  /// The history was checked for levels of isolation or consistency.
  record Leveled(String name, LevelReport report) implements FileVerdict {
    @Override
    public ExitCode exitCode() {
      return ExitCode.of(report.verdict().status());
    }
  }

  /// The history contains nothing to check.
  record Vacuous(String name, String reason) implements FileVerdict {
    @Override
    public ExitCode exitCode() {
      return ExitCode.VACUOUS;
    }
  }

  /// The history could not be checked because of an error.
  ///
  /// @param error the exception, for its stack trace
  record Failed(String name, ErrorDiagnosis diagnosis, Throwable error) implements FileVerdict {
    @Override
    public ExitCode exitCode() {
      return diagnosis.exitCode();
    }
  }
}
