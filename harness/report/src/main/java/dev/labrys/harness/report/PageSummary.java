package dev.labrys.harness.report;

import static dev.labrys.harness.report.Html.fact;

import dev.labrys.checker.Status;
import dev.labrys.checker.Verdict;
import dev.labrys.checker.result.CheckedHistory;
import dev.labrys.history.Operation;
import java.util.List;
import java.util.Locale;

/// The static HTML part of a verdict page: the verdict, its reason, the checker's statistics, and a
/// table of the counterexample. It needs no script and is accessible to screen readers.
record PageSummary(CheckedHistory checkedHistory, Excerpt excerpt) {
  private static final int REASON_LIMIT = 4000;
  private static final String NO_TIME = "no time recorded";
  private static final int TEXT_LIMIT = 200;

  String header() {
    return switch (checkedHistory.verdict()) {
      case Verdict.Valid valid ->
          head("The history is linearizable.")
              + facts(
                  valid.effort(),
                  procedures(
                      valid.certificates().stream()
                          .map(Verdict.Certificate::procedure)
                          .distinct()
                          .toList()));
      case Verdict.Invalid invalid -> {
        Verdict.Counterexample counterexample = invalid.counterexample();
        String key =
            counterexample.key().isNil()
                ? ""
                : fact("Key", "<code>" + escape(counterexample.key().toString()) + "</code>");
        yield head(counterexample.reason())
            + facts(invalid.effort(), key + procedures(List.of(counterexample.procedure())));
      }
      case Verdict.Undecided undecided ->
          head(undecided.reason())
              + "<p class=\"next\">Progress: "
              + Html.escape(VerdictText.describeProgress(undecided))
              + ". Next: "
              + VerdictText.ADVICE.replaceAll("--[a-z]+", "<code>$0</code>")
              + ".</p>\n"
              + facts(undecided.effort(), "");
    };
  }

  private String head(String sentence) {
    return head(
        checkedHistory.source(), checkedHistory.checker(), checkedHistory.status(), sentence);
  }

  static String head(String source, String checker, Status status, String sentence) {
    return """
    <p class="origin"><span class="brand">Labrys</span> <b>%s</b> <span>%s</span></p>
    <h1><span class="mark" aria-hidden="true">%s</span> %s</h1>
    <p class="reason">%s</p>
    """
        .formatted(
            escape(source),
            escape(checker),
            status == Status.VALID ? "✓" : status == Status.INVALID ? "✗" : "?",
            status.word().substring(0, 1).toUpperCase(Locale.ROOT) + status.word().substring(1),
            Html.escape(DisplayText.sentence(sentence, REASON_LIMIT)));
  }

  private String facts(Verdict.Effort effort, String more) {
    String excerptNote =
        excerpt.isComplete()
            ? ""
            : "<p class=\"next\">The history is too long for one page: showing %,d of %,d operations%s.</p>\n"
                .formatted(
                    excerpt.operations().size(),
                    excerpt.total(),
                    checkedHistory.verdict() instanceof Verdict.Invalid
                        ? " around the culprit, including all that the explanation refers to"
                        : " from the start");
    return "<dl class=\"facts\">\n"
        + more
        + fact("Operations", number(effort.operations()))
        + fact("Independent parts", number(effort.partitions()))
        + fact("Configurations", number(effort.configurations()))
        + fact("Check time", Html.duration(effort.nanos()))
        + "</dl>\n"
        + excerptNote;
  }

  private static String procedures(List<String> procedures) {
    return procedures.isEmpty() ? "" : fact("Decided by", escape(String.join(", ", procedures)));
  }

  private static String number(long amount) {
    return String.format(Locale.ROOT, "%,d", amount);
  }

  private static String escape(String raw) {
    return Html.escape(DisplayText.text(raw, TEXT_LIMIT));
  }

  /// Returns the table of the minimal counterexample, or an empty string if there is none.
  String table() {
    if (!(checkedHistory.verdict()
        instanceof Verdict.Invalid(Verdict.Counterexample counterexample, Verdict.Effort effort))) {
      return "";
    }
    StringBuilder rows = new StringBuilder();
    for (Verdict.Contribution contribution : counterexample.minimal()) {
      rows.append(row(contribution, counterexample.culprit()));
    }
    return """
    <section class="card" aria-labelledby="contradiction">
    <h2 id="contradiction">Counterexample with %s</h2>
    <p class="hint">%s.</p>
    <div class="scroll" tabindex="0" role="region" aria-label="Counterexample operations">
    <table id="minimal">
    <thead><tr><th scope="col">Operation</th><th scope="col">Process</th>\
    <th scope="col">Request</th><th scope="col">Response</th>\
    <th scope="col" class="number">Invoked</th><th scope="col" class="number">Returned</th>\
    <th scope="col">Role</th></tr></thead>
    <tbody>
    %s</tbody>
    </table>
    </div>
    </section>
    """
        .formatted(
            DisplayText.count(counterexample.minimal().size(), "operation"),
            counterexample.attempts().isEmpty()
                ? "The operations involved; the rest of the history is omitted"
                : counterexample.minimal().size() == 1
                    ? "This operation is impossible, regardless of the rest of the history"
                    : "These operations conflict, regardless of the rest of the history",
            rows);
  }

  private String row(Verdict.Contribution contribution, Operation culprit) {
    Operation operation = contribution.operation();
    boolean isCulprit = operation.index() == culprit.index();
    String role =
        isCulprit
            ? "<strong>culprit: its response proves the violation</strong>"
            : !operation.mayHaveHappened()
                ? "had no effect"
                : contribution.required()
                    ? "took effect before it returned"
                    : "cannot resolve the conflict, whenever it took effect";
    if (!contribution.evidence().isEmpty()) {
      role += "; " + escape(contribution.evidence());
    }
    return """
    <tr%s data-place="%d"><th scope="row">%d</th><td>%d</td><td><code>%s</code></td>\
    <td><code>%s</code></td><td class="number">%s</td><td class="number">%s</td><td>%s</td></tr>
    """
        .formatted(
            isCulprit ? " class=\"culprit\"" : "",
            excerpt.indexOf(operation),
            operation.index(),
            operation.process(),
            Html.escape(DisplayText.request(operation, TEXT_LIMIT)),
            Html.escape(DisplayText.response(operation, TEXT_LIMIT)),
            operation.isTimed() ? DisplayText.timestamp(operation.callTime()) : NO_TIME,
            operation.isTimed() ? DisplayText.timestamp(operation.returnTime()) : NO_TIME,
            role);
  }
}
