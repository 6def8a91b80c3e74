package dev.labrys.harness.cli.output;

/// Prints the verdicts of `labrys check` as they are found.
///
/// An interrupt arrives on another thread; [InterruptSafeVerdictOutput] synchronizes the two.
public interface VerdictOutput {

  void add(FileVerdict verdict);

  /// Prints the end of the output.
  void end(Ending ending);

  /// Why the output ends.
  enum Ending {
    COMPLETE,
    INTERRUPTED
  }
}
