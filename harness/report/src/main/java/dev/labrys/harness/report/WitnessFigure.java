package dev.labrys.harness.report;

import dev.labrys.checker.isolation.Anomaly;
import dev.labrys.checker.isolation.Witness;
import dev.labrys.history.FaultInterval;
import dev.labrys.history.Omission;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Draws a witness: a row for each operation and for each fault around them, with time running left
/// to right, and a numbered arrow for each edge. The drawing is not to scale.
final class WitnessFigure {
  private static final int MAX_ITEMS = 24;
  private static final int MAX_FAULTS = 6;
  private static final int TEXT_LIMIT = 300;
  private static final int LABEL_LIMIT = 110;

  /// How long a fault is assumed to matter after it was healed.
  private static final long AFTERMATH_NANOS = 2_000_000_000L;

  private static final int WIDTH = 1100;
  private static final int ROW_HEIGHT = 52;

  /// The right edge of the space for arrows, and the left one of that for bars.
  private static final int ARROWS_END = 190;

  private static final int BARS_START = 270;

  private final Witness witness;
  private final List<Omission> omissions;
  private final List<FaultInterval> faults;

  WitnessFigure(Witness witness, List<Omission> omissions, List<FaultInterval> faults) {
    this.witness = witness;
    this.omissions = omissions;
    this.faults = faultsAround(witness, faults);
  }

  /// Returns the first and last faults that were active during a witness, or shortly before it.
  static List<FaultInterval> faultsAround(Witness witness, List<FaultInterval> faults) {
    long from = witness.operations().getFirst().callTime() - AFTERMATH_NANOS;
    long to = witness.operations().stream().mapToLong(WitnessFigure::lastTime).max().orElseThrow();
    List<FaultInterval> near =
        faults.stream().filter(fault -> fault.from() <= to && fault.to() >= from).toList();
    return IntStream.range(0, near.size())
        .filter(i -> i < MAX_FAULTS / 2 || i >= near.size() - MAX_FAULTS / 2)
        .mapToObj(near::get)
        .toList();
  }

  private static long lastTime(Operation operation) {
    return operation.returnTime() == Operation.NEVER_TIME
        ? operation.callTime()
        : operation.returnTime();
  }

  /// Returns as many of the first items as a report shows.
  static <T> List<T> limit(List<T> items) {
    return items.subList(0, Math.min(MAX_ITEMS, items.size()));
  }

  /// Returns the sentences that say why the edges prove a violation.
  static String conclusion(Witness witness) {
    Witness.Edge first = witness.cases().getFirst().edges().getFirst();
    String conclusion;
    if (witness.cases().size() > 1) {
      conclusion =
          "Transactions that append to the same list must not overlap, and each way to order them"
              + " closes a cycle.";
    } else if (first.dependency() == Witness.Dependency.CONFLICT || first.from() == first.to()) {
      conclusion = "No order of the operations explains that.";
    } else {
      conclusion =
          witness.anomaly() == Anomaly.CYCLIC_VERSIONS
              ? "Each value must therefore precede the next, and the last the first."
              : "Each transaction must therefore precede the next, and the last the first.";
    }
    boolean isCut = witness.operations().size() > MAX_ITEMS || witness.cases().size() > MAX_ITEMS;
    return conclusion + (isCut ? " Only a part is shown; labrys check --json has all of it." : "");
  }

  String describe(Operation operation) {
    return describe(operation, hasTimes(), TEXT_LIMIT);
  }

  private boolean hasTimes() {
    return !omissions.contains(Omission.ORDER)
        && witness.operations().stream().anyMatch(Operation::isTimed);
  }

  private String describe(Operation operation, boolean showsTimes, int limit) {
    StringJoiner prefix = new StringJoiner(", ", "", ": ").setEmptyValue("");
    if (!omissions.contains(Omission.PROCESSES)) {
      prefix.add("process " + operation.process());
    }
    if (showsTimes) {
      DisplayText.period(operation).ifPresent(prefix::add);
    }
    return prefix + steps(operation, limit);
  }

  String describe(FaultInterval fault) {
    String period =
        DisplayText.timestamp(fault.from()) + " to " + DisplayText.timestamp(fault.to());
    return "%s%s%s"
        .formatted(
            DisplayText.text(fault.fault(), LABEL_LIMIT),
            fault.targets().isNil() ? "" : " " + DisplayText.value(fault.targets(), LABEL_LIMIT),
            hasTimes() ? ", " + period : "");
  }

  private static String steps(Operation operation, int limit) {
    if (!operation.function().equals("txn")) {
      return DisplayText.exchange(operation, limit);
    }
    String steps =
        (operation.isOk() && !operation.output().isNil() ? operation.output() : operation.input())
            .asList().stream()
                .map(step -> step(step.asList(), operation.isOk()))
                .collect(Collectors.joining(", "));
    return DisplayText.text(steps, limit)
        + switch (operation.outcome()) {
          case Outcome.Ok ok -> "";
          case Outcome.Failed failed -> " (failed)";
          case Outcome.Unknown unknown -> " (outcome unknown)";
        };
  }

  private static String step(List<Value> parts, boolean hasResult) {
    Value function = parts.getFirst();
    if (function.equals(Value.keyword("append")) || function.equals(Value.of("append"))) {
      return "append %s to list %s".formatted(parts.get(2).brief(), parts.get(1).brief());
    }
    String result = parts.get(2).isNil() ? "[]" : parts.get(2).brief();
    return "read list " + parts.get(1).brief() + (hasResult ? " -> " + result : "");
  }

  /// Returns a section of a page.
  String card() {
    return """
    <section class="card witness">
    <h2>%s: %s</h2>
    <p class="hint">This violates %s, and every level that implies it.</p>
    %s<p>%s</p>
    %s</section>
    """
        .formatted(
            witness.name(),
            Html.escape(witness.description()),
            witness.level(),
            limit(witness.cases()).stream().map(this::figure).collect(Collectors.joining()),
            conclusion(witness),
            limit(witness.evidence()).stream().map(this::citation).collect(Collectors.joining()));
  }

  private String citation(Operation reader) {
    return "<p class=\"hint\">%s (%s)</p>\n"
        .formatted(Witness.label(reader.index()), Html.escape(describe(reader)));
  }

  private String figure(Witness.Case each) {
    List<Witness.Edge> edges = limit(each.edges());
    List<Operation> operations =
        witness.operations().stream()
            .filter(operation ->
                edges.stream()
                    .anyMatch(
                        edge -> edge.from() == operation.index() || edge.to() == operation.index()))
            .toList();
    List<Integer> rows = operations.stream().map(Operation::index).toList();
    StringBuilder drawing = new StringBuilder(bars(operations));
    StringBuilder sentences = new StringBuilder();
    for (int i = 0; i < edges.size(); i++) {
      Witness.Edge edge = edges.get(i);
      drawing.append(
          arrow(rows.indexOf(edge.from()), rows.indexOf(edge.to()), rows.size(), i + 1, edge));
      sentences.append(
          "<li>%s</li>\n".formatted(Html.escape(DisplayText.sentence(edge.reason(), TEXT_LIMIT))));
    }
    return """
    %s<div class="scroll" tabindex="0" role="group" aria-label="Drawing">\
    <svg viewBox="0 0 %d %d" role="img" aria-label="The operations, and the edges that are listed below">
    %s</svg></div>
    <ol>
    %s</ol>
    """
        .formatted(
            each.condition().map("<h3>%s</h3>\n"::formatted).orElse(""),
            WIDTH,
            (rows.size() + faults.size()) * ROW_HEIGHT + 8,
            drawing,
            sentences);
  }

  private String bars(List<Operation> operations) {
    List<Long> times =
        LongStream.concat(
                operations.stream()
                    .flatMapToLong(each -> LongStream.of(each.callTime(), endTime(each))),
                faults.stream().flatMapToLong(fault -> LongStream.of(fault.from(), fault.to())))
            .distinct()
            .sorted()
            .boxed()
            .toList();
    StringBuilder bars = new StringBuilder();
    int row = 0;
    for (Operation operation : operations) {
      bars.append(
          "<text class=\"name\" x=\"%d\" y=\"%d\">%s</text>"
              .formatted(ARROWS_END + 8, middle(row) + 5, Witness.label(operation.index())));
      bars.append(
          bar(
              row++,
              x(times, operation.callTime()),
              x(times, endTime(operation)),
              operation.isOk() ? "ok" : operation.mayHaveHappened() ? "unknown" : "failed",
              describe(operation, false, LABEL_LIMIT),
              describe(operation)));
    }
    for (FaultInterval fault : faults) {
      String label = DisplayText.text(describe(fault), LABEL_LIMIT);
      bars.append(bar(row++, x(times, fault.from()), x(times, fault.to()), "fault", label, label));
    }
    return bars.toString();
  }

  /// An operation with an unknown outcome may take effect at any later time.
  private static long endTime(Operation operation) {
    return operation.outcome() instanceof Outcome.Unknown
        ? Operation.NEVER_TIME
        : operation.returnTime();
  }

  private static int x(List<Long> times, long time) {
    return BARS_START
        + (WIDTH - 10 - BARS_START) * times.indexOf(time) / Math.max(1, times.size() - 1);
  }

  private static String bar(int row, int from, int to, String kind, String label, String tooltip) {
    return """
    <g><title>%s</title><rect class="%s" x="%d" y="%d" width="%d" height="14" rx="4"/>\
    <text x="%d" y="%d">%s</text></g>
    """
        .formatted(
            Html.escape(tooltip),
            kind,
            from,
            middle(row) + 4,
            Math.max(4, to - from),
            BARS_START,
            middle(row) - 3,
            Html.escape(label));
  }

  /// Returns an arc between two rows. It is wider for distant rows, and for the way back.
  private static String arrow(int from, int to, int rows, int number, Witness.Edge edge) {
    int reach = 30 + 50 * Math.abs(to - from) / rows + (to < from ? 80 : 0);
    int start = middle(from) + (to < from ? 8 : to == from ? -10 : 6);
    int end = middle(to) + (to < from ? -8 : to == from ? 10 : -6);
    int turn = ARROWS_END - reach * 4 / 3;
    return """
    <path class="edge" d="M%d %d C%d %d %d %d %d %d"/><path class="head" d="M%d %d l-9 -5 v10 z"/>\
    <text class="number" x="%d" y="%d">%d. %s</text>
    """
        .formatted(
            ARROWS_END,
            start,
            turn,
            start,
            turn,
            end,
            ARROWS_END - 8,
            end,
            ARROWS_END,
            end,
            ARROWS_END - reach,
            (start + end) / 2 + 4,
            number,
            edge.dependency());
  }

  private static int middle(int row) {
    return row * ROW_HEIGHT + ROW_HEIGHT / 2;
  }
}
