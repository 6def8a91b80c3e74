package dev.labrys.harness.cli.terminal;

/// Thrown to abort a command for a reason that the user can fix.
public final class CommandFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ExitCode exitCode;

  private CommandFailure(ExitCode exitCode, String message) {
    super(message);
    this.exitCode = exitCode;
  }

  /// Returns a failure due to incorrect usage.
  public static CommandFailure usage(String message) {
    return new CommandFailure(ExitCode.USAGE, message);
  }

  /// Returns a failure due to a missing or broken resource.
  public static CommandFailure unavailable(String message) {
    return new CommandFailure(ExitCode.UNAVAILABLE, message);
  }

  ExitCode exitCode() {
    return exitCode;
  }
}
