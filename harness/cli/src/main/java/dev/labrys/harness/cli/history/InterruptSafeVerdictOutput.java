package dev.labrys.harness.cli.history;

import dev.labrys.harness.cli.output.FileVerdict;
import dev.labrys.harness.cli.output.VerdictCounts;
import dev.labrys.harness.cli.output.VerdictOutput;

/// Ends the output exactly once and ignores later verdicts, which the checking thread may still
/// produce after an interrupt.

final class InterruptSafeVerdictOutput implements VerdictOutput {
  private final VerdictOutput output;
  private final VerdictCounts tally;
  private boolean ended;

  /// @param tally counts the verdicts passed to `output`
  InterruptSafeVerdictOutput(VerdictOutput output, VerdictCounts tally) {
    this.output = output;
    this.tally = tally;
  }

  @Override
  public synchronized void add(FileVerdict verdict) {
    if (!ended) {
      tally.add(verdict);
      output.add(verdict);
    }
  }

  @Override
  public synchronized void end(Ending ending) {
    if (!ended) {
      ended = true;
      output.end(ending);
    }
  }
}
