package dev.labrys.harness.cli.terminal;

import dev.labrys.checker.Status;
import java.util.Comparator;
import java.util.List;

/// The exit codes of all commands, ordered from best to worst. A command with several results exits
/// with the worst code.
public enum ExitCode {
  SUCCESS(0, "valid", "valid, or the command succeeded"),
  VACUOUS(3, "vacuous", "inconclusive: too little was tested"),
  UNKNOWN(2, "unknown", "inconclusive: the checker ran out of time or memory"),
  INCONCLUSIVE(4, "inconclusive", "inconclusive: the harness failed or the machine was overloaded"),
  USAGE(64, "error", "usage error or malformed input"),
  UNAVAILABLE(69, "error", "a required program or resource is unavailable"),
  INTERNAL(70, "error", "internal error: a bug in labrys"),
  VIOLATION(1, "invalid", "invalid: a violation was found");

  /// The exit code after SIGINT, set by the JVM.
  public static final int INTERRUPTED = 130;

  /// The exit code after SIGTERM.
  public static final int TERMINATED = 143;

  private final int code;
  private final String word;
  private final String meaning;

  ExitCode(int code, String word, String meaning) {
    this.code = code;
    this.word = word;
    this.meaning = meaning;
  }

  /// Returns the exit code for the verdict `status`.
  public static ExitCode of(Status status) {
    return switch (status) {
      case VALID -> SUCCESS;
      case VACUOUS -> VACUOUS;
      case UNKNOWN -> UNKNOWN;
      case INCONCLUSIVE -> INCONCLUSIVE;
      case INVALID -> VIOLATION;
    };
  }

  /// Returns the number that the process returns.
  public int code() {
    return code;
  }

  /// Returns the [word][Status#word] that people see for this result.
  public String verdict() {
    return this == VACUOUS || this == UNKNOWN ? INCONCLUSIVE.word : word;
  }

  /// Returns the name of this result in JSON.
  public String word() {
    return word;
  }

  /// Returns the description shown in the help.
  public String meaning() {
    return meaning;
  }

  /// Returns whether the input could not be checked at all.
  public boolean isError() {
    return switch (this) {
      case USAGE, UNAVAILABLE, INTERNAL -> true;
      case SUCCESS, VACUOUS, UNKNOWN, INCONCLUSIVE, VIOLATION -> false;
    };
  }

  public ExitCode worse(ExitCode other) {
    return compareTo(other) >= 0 ? this : other;
  }

  /// Returns all exit codes, ordered by number.
  public static List<ExitCode> byCode() {
    return List.of(values()).stream().sorted(Comparator.comparingInt(ExitCode::code)).toList();
  }
}
