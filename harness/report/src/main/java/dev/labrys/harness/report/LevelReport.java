package dev.labrys.harness.report;

import dev.labrys.checker.LevelVerdict;
import dev.labrys.checker.isolation.LevelFinding;
import dev.labrys.checker.isolation.Witness;
import dev.labrys.harness.report.TerminalLayout.Tone;
import dev.labrys.history.FaultInterval;
import dev.labrys.history.Operation;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;

/// Shows which levels a history has, in a terminal or on a page.
///
/// @param source a display name for the history
public record LevelReport(String source, LevelVerdict verdict, List<FaultInterval> faults) {
  private static final int LIMIT = 300;
  private static final HtmlFile FILE =
      new HtmlFile(
          "levelsPage.jte",
          List.of("page.css", "witness.css"),
          List.of("element.js", "theme.js", "levels.js"));

  public TerminalLayout text(TerminalLayout.Style style) {
    TerminalLayout out = new TerminalLayout(style);
    out.verdict(verdict.status(), DisplayText.text(source, LIMIT) + "  " + verdict.required());
    out.blank().paragraph(Tone.STRONG, "  ", DisplayText.sentence(verdict.reason(), LIMIT));
    verdict.witness().ifPresent(witness -> explain(witness, out));
    if (verdict.findings().size() > 1) {
      out.blank();
      verdict
          .findings()
          .forEach((level, finding) ->
              out.paragraph(Tone.NORMAL, "  %-35s".formatted(level), describe(finding)));
    }
    return out.blank()
        .paragraph(
            Tone.FAINT,
            "  ",
            "%s, %s"
                .formatted(
                    DisplayText.count(verdict.operations(), "operation"),
                    DisplayText.duration(verdict.nanos())));
  }

  private void explain(Witness witness, TerminalLayout out) {
    WitnessFigure figure = new WitnessFigure(witness, verdict.omissions(), faults);
    out.blank();
    for (List<Operation> operations : List.of(witness.operations(), witness.evidence())) {
      for (Operation operation : WitnessFigure.limit(operations)) {
        out.field(Witness.label(operation.index()), figure.describe(operation));
      }
    }
    for (Witness.Case each : WitnessFigure.limit(witness.cases())) {
      out.blank();
      each.condition().ifPresent(line -> out.paragraph(Tone.NORMAL, "  ", line));
      for (Witness.Edge edge : WitnessFigure.limit(each.edges())) {
        out.field(edge.dependency().toString(), DisplayText.sentence(edge.reason(), LIMIT));
      }
    }
    out.blank().paragraph(Tone.NORMAL, "  ", WitnessFigure.conclusion(witness));
    for (FaultInterval fault : WitnessFigure.faultsAround(witness, faults)) {
      out.field("fault", figure.describe(fault));
    }
  }

  static String describe(LevelFinding finding) {
    return switch (finding) {
      case LevelFinding.Holds holds -> "holds";
      case LevelFinding.Violated(Witness witness) -> "violated: " + witness.name();
      case LevelFinding.Unknown(String reason) -> "unknown: " + reason;
      case LevelFinding.Inapplicable(String reason) -> "not checked: " + reason;
    };
  }

  /// Writes a self-contained page as UTF-8, without closing `out`.
  public void writePage(OutputStream out) throws IOException {
    FILE.write(Map.of("report", this), out);
  }
}
