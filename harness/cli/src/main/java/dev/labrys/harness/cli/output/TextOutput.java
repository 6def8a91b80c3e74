package dev.labrys.harness.cli.output;

import dev.labrys.checker.Verdict;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.CheckedHistory;
import dev.labrys.harness.cli.terminal.ErrorDiagnosis;
import dev.labrys.harness.cli.terminal.HistoryFiles;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.cli.terminal.TerminalEscaper;
import dev.labrys.harness.report.LevelReport;
import dev.labrys.harness.report.Seconds;
import dev.labrys.harness.report.TerminalLayout;
import dev.labrys.harness.report.VerdictText;
import java.util.Locale;
import java.util.function.Function;

/// Prints verdicts as text: either with explanations or one line each, followed by totals if there
/// are several.
public final class TextOutput implements VerdictOutput {
  private static final int MAX_REASON_LENGTH = 160;

  private final Terminal terminal;
  private final boolean explain;
  private final VerdictCounts tally;
  private final HistoryFiles histories;
  private final long startedAt = System.nanoTime();

  /// @param explain whether to explain each verdict, instead of printing one line
  public TextOutput(
      Terminal terminal, boolean explain, VerdictCounts tally, HistoryFiles histories) {
    this.terminal = terminal;
    this.explain = explain;
    this.tally = tally;
    this.histories = histories;
  }

  @Override
  public void add(FileVerdict verdict) {
    switch (verdict) {
      case FileVerdict.Checked(_, CheckedHistory result) ->
          printChecked(
              verdict, summary(result.verdict()), style -> VerdictText.render(result, style));
      case FileVerdict.Leveled(_, LevelReport report) ->
          printChecked(verdict, truncate(report.verdict().reason()), report::text);
      case FileVerdict.Vacuous(String name, String reason) -> line(verdict, name, reason);
      case FileVerdict.Failed(String name, ErrorDiagnosis diagnosis, _) -> {
        if (histories.isMultiple()) {
          line(verdict, name, truncate(diagnosis.message()));
        } else {
          terminal.warn(diagnosis.line(name));
        }
      }
    }
  }

  private void printChecked(
      FileVerdict verdict,
      String summary,
      Function<TerminalLayout.Style, TerminalLayout> explanation) {
    if (!explain) {
      line(verdict, verdict.name(), summary);
      return;
    }
    terminal.print(explanation.apply(terminal.style()));
    if (histories.isMultiple()) {
      terminal.print("\n");
    }
  }

  /// Prints a verdict with its explanation.
  public static void print(Terminal terminal, CheckedHistory result) {
    terminal.print(VerdictText.render(result, terminal.style()));
  }

  private static String summary(Verdict verdict) {
    Verdict.Effort effort = verdict.effort();
    String cost =
        String.format(
            Locale.ROOT,
            "%,d %s, %,d %s, %s",
            effort.operations(),
            effort.operations() == 1 ? "operation" : "operations",
            effort.partitions(),
            effort.partitions() == 1 ? "part" : "parts",
            time(effort.nanos()));
    return switch (verdict) {
      case Verdict.Valid _ -> cost;
      case Verdict.Invalid invalid ->
          "%s: %s".formatted(cost, truncate(invalid.counterexample().reason()));
      case Verdict.Undecided undecided -> "%s: %s".formatted(cost, truncate(undecided.reason()));
    };
  }

  private static String truncate(String text) {
    return text.length() <= MAX_REASON_LENGTH ? text : text.substring(0, MAX_REASON_LENGTH) + "…";
  }

  private static String time(long nanos) {
    return nanos < 1_000_000_000L
        ? String.format(Locale.ROOT, "%.1f ms", nanos / 1e6)
        : Seconds.format(nanos, 1);
  }

  private void line(FileVerdict verdict, String name, String text) {
    String word = verdict.exitCode().verdict().toUpperCase(Locale.ROOT);
    terminal.say(
        "%-12s  %s  %s%n".formatted(word, TerminalEscaper.line(name), TerminalEscaper.line(text)));
  }

  @Override
  public void end(Ending ending) {
    if (ending == Ending.INTERRUPTED) {
      terminal.print(
          "interrupted after %d of %s%n"
              .formatted(tally.histories(), VerdictCounts.histories(histories.names().size())));
    }
    if (histories.isMultiple()) {
      terminal.print(
          "%s, in %s%s%n"
              .formatted(tally.summary(), time(System.nanoTime() - startedAt), skipped()));
    }
  }

  private String skipped() {
    return histories.skipped() == 0
        ? ""
        : "; %s skipped".formatted(CheckResult.count(histories.skipped(), "other file"));
  }
}
