package dev.labrys.harness.report;

import dev.labrys.checker.Verdict;
import dev.labrys.checker.result.CheckedHistory;
import dev.labrys.harness.report.TerminalLayout.Tone;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.List;
import java.util.Locale;

/// Formats a check result for a terminal: the verdict, its reason and the checker's statistics. The
/// output is ASCII, except for values from the history.
public final class VerdictText {
  /// What to do after an undecided check, in all output formats.
  static final String ADVICE =
      "retry with a larger --time or --memory, or use a shorter history or more keys";

  private static final int MIN_WIDTH = 80;
  private static final int MAX_WIDTH = 100;
  private static final int MAX_ATTEMPTS = 3;
  private static final int MAX_STEPS = 6;
  private static final int LABEL_LIMIT = 48;
  private static final int STATE_LIMIT = 60;
  private static final int SENTENCE_LIMIT = 2000;

  private final TerminalLayout out;

  private VerdictText(TerminalLayout out) {
    this.out = out;
  }

  public static TerminalLayout render(CheckedHistory checkedHistory, TerminalLayout.Style style) {
    VerdictText text = new VerdictText(new TerminalLayout(style));
    switch (checkedHistory.verdict()) {
      case Verdict.Valid valid -> text.valid(checkedHistory, valid);
      case Verdict.Invalid invalid -> text.invalid(checkedHistory, invalid);
      case Verdict.Undecided undecided -> text.undecided(checkedHistory, undecided);
    }
    return text.out;
  }

  private void valid(CheckedHistory checkedHistory, Verdict.Valid valid) {
    headline(checkedHistory);
    statistics(
        valid.effort(),
        valid.certificates().stream().map(Verdict.Certificate::procedure).distinct().toList());
  }

  private void invalid(CheckedHistory checkedHistory, Verdict.Invalid invalid) {
    Verdict.Counterexample counterexample = invalid.counterexample();
    headline(checkedHistory);
    line("");
    out.paragraph(Tone.STRONG, "  ", DisplayText.sentence(counterexample.reason(), SENTENCE_LIMIT));
    line("");
    if (!counterexample.key().isNil()) {
      line("  key      " + DisplayText.value(counterexample.key(), LABEL_LIMIT));
    }
    line("  culprit  " + describe(counterexample.culprit()));
    line("");
    int count = counterexample.minimal().size();
    line(
        counterexample.attempts().isEmpty()
            ? "  The operations involved; the rest of the history is omitted:"
            : count == 1
                ? "  This operation is impossible, regardless of the others:"
                : "  These %,d operations conflict, regardless of the others:".formatted(count));
    line("");
    new TextTimeline(counterexample, Math.clamp(out.style().width(), MIN_WIDTH, MAX_WIDTH) - 2)
        .lines()
        .forEach(row ->
            out.verbatim(row.contains(TextTimeline.CULPRIT) ? Tone.BAD : Tone.NORMAL, "  " + row));
    evidence(counterexample);
    attempts(counterexample);
    line("");
    statistics(invalid.effort(), List.of(counterexample.procedure()));
  }

  private void evidence(Verdict.Counterexample counterexample) {
    for (Verdict.Contribution part : counterexample.minimal()) {
      if (!part.evidence().isEmpty()) {
        line("");
        line("  evidence  " + describe(part.operation()));
        line("            " + DisplayText.sentence(part.evidence(), SENTENCE_LIMIT));
      }
    }
  }

  private void attempts(Verdict.Counterexample counterexample) {
    List<Verdict.Attempt> attempts = counterexample.attempts();
    for (int i = 0; i < Math.min(MAX_ATTEMPTS, attempts.size()); i++) {
      line("");
      line(
          "  Order %d of %d is stuck after %s:"
              .formatted(
                  i + 1,
                  attempts.size(),
                  DisplayText.count(attempts.get(i).order().size(), "operation")));
      attempt(attempts.get(i));
    }
    if (attempts.size() > MAX_ATTEMPTS) {
      line("");
      out.paragraph(Tone.FAINT, "  ", "Use --json or --html to see the other orders.");
    }
  }

  private void attempt(Verdict.Attempt attempt) {
    int size = attempt.order().size();
    int first = Math.max(0, size - MAX_STEPS);
    if (first > 0) {
      out.paragraph(Tone.FAINT, "      ", "...  " + DisplayText.count(first, "earlier operation"));
    }
    step("", "", "", attempt.states().get(first));
    for (int i = first; i < size; i++) {
      Operation operation = attempt.order().get(i);
      step(
          Integer.toString(i + 1),
          "p" + operation.process(),
          DisplayText.exchange(operation, 36),
          attempt.states().get(i + 1));
    }
    Operation stuck = attempt.stuck();
    out.paragraph(
        Tone.BAD,
        "   ",
        "stuck  %-6s %-36s not possible here"
            .formatted("p" + stuck.process(), DisplayText.exchange(stuck, 36)));
  }

  private void step(String number, String process, String label, String state) {
    line(
        "  %6s  %-6s %-36s %s%s"
            .formatted(
                number,
                process,
                label,
                number.isEmpty() ? "state " : "  then ",
                DisplayText.text(state, STATE_LIMIT - 14)));
  }

  private void undecided(CheckedHistory checkedHistory, Verdict.Undecided undecided) {
    headline(checkedHistory);
    line("");
    out.paragraph(Tone.STRONG, "  ", DisplayText.sentence(undecided.reason(), SENTENCE_LIMIT));
    line("");
    line("  progress  " + describeProgress(undecided));
    line("  next      " + ADVICE);
    line("");
    statistics(undecided.effort(), List.of());
  }

  static String describeProgress(Verdict.Undecided undecided) {
    Value key = undecided.key();
    return String.format(
        Locale.ROOT,
        "%,d of %s%s were linearized; the rest is undecided",
        undecided.established(),
        DisplayText.count(undecided.operations(), "operation"),
        key.isNil() ? "" : " of key " + DisplayText.value(key, LABEL_LIMIT));
  }

  private void headline(CheckedHistory checkedHistory) {
    out.verdict(
        checkedHistory.status(),
        DisplayText.text(checkedHistory.source(), LABEL_LIMIT)
            + "  "
            + DisplayText.text(checkedHistory.checker(), LABEL_LIMIT));
  }

  private void statistics(Verdict.Effort effort, List<String> procedures) {
    String by =
        procedures.isEmpty()
            ? ""
            : ", by " + DisplayText.text(String.join(", ", procedures), LABEL_LIMIT);
    out.paragraph(
        Tone.FAINT,
        "  ",
        "%s in %s, %s, %s%s"
            .formatted(
                DisplayText.count(effort.operations(), "operation"),
                DisplayText.count(effort.partitions(), "independent part"),
                DisplayText.count(effort.configurations(), "configuration"),
                DisplayText.duration(effort.nanos()),
                by));
  }

  private static String describe(Operation operation) {
    return "operation %d, process %d: %s%s"
        .formatted(
            operation.index(),
            operation.process(),
            DisplayText.exchange(operation, LABEL_LIMIT),
            DisplayText.period(operation).map(", "::concat).orElse(""));
  }

  private void line(String text) {
    out.text(text + "\n");
  }
}
