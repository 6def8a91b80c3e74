package dev.labrys.harness.report;

import dev.labrys.checker.isolation.Anomaly;
import dev.labrys.checker.isolation.Witness;
import dev.labrys.history.FaultInterval;
import dev.labrys.history.OmittedHistoryField;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.ArrayList;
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

  static final int WIDTH = 1100;
  private static final int ROW_HEIGHT = 52;

  /// The right edge of the space for arrows, and the left one of that for bars.
  static final int ARROWS_END = 190;

  static final int BARS_START = 270;

  private final Witness witness;
  private final List<OmittedHistoryField> omissions;
  private final List<FaultInterval> faults;

  WitnessFigure(Witness witness, List<OmittedHistoryField> omissions, List<FaultInterval> faults) {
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
    return DisplayText.first(MAX_ITEMS, items);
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
    return !omissions.contains(OmittedHistoryField.ORDER)
        && witness.operations().stream().anyMatch(Operation::isTimed);
  }

  private String describe(Operation operation, boolean showsTimes, int limit) {
    StringJoiner prefix = new StringJoiner(", ", "", ": ").setEmptyValue("");
    if (!omissions.contains(OmittedHistoryField.PROCESSES)) {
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

  /// The row of an operation or a fault. `y` is its middle.
  record Bar(String name, String kind, int fromX, int toX, int y, String label, String tooltip) {}

  /// An arc between two rows, which reaches to the left.
  record Arrow(int fromY, int toY, int reach, String label) {}

  record Drawing(List<Bar> bars, List<Arrow> arrows) {
    int height() {
      return bars.size() * ROW_HEIGHT + 8;
    }
  }

  Drawing draw(Witness.Case each) {
    List<Witness.Edge> edges = limit(each.edges());
    List<Operation> operations =
        witness.operations().stream()
            .filter(operation ->
                edges.stream()
                    .anyMatch(
                        edge -> edge.from() == operation.index() || edge.to() == operation.index()))
            .toList();
    List<Integer> rows = operations.stream().map(Operation::index).toList();
    List<Arrow> arrows = new ArrayList<>();
    for (Witness.Edge edge : edges) {
      int from = rows.indexOf(edge.from());
      int to = rows.indexOf(edge.to());
      // An arc is wider for distant rows, and for the way back.
      int reach = 30 + 50 * Math.abs(to - from) / rows.size() + (to < from ? 80 : 0);
      int offset = to < from ? 8 : to == from ? -10 : 6;
      arrows.add(
          new Arrow(
              middle(from) + offset,
              middle(to) - offset,
              reach,
              arrows.size() + 1 + ". " + edge.dependency()));
    }
    return new Drawing(bars(operations), arrows);
  }

  private List<Bar> bars(List<Operation> operations) {
    List<Long> times =
        LongStream.concat(
                operations.stream()
                    .flatMapToLong(each -> LongStream.of(each.callTime(), endTime(each))),
                faults.stream().flatMapToLong(fault -> LongStream.of(fault.from(), fault.to())))
            .distinct()
            .sorted()
            .boxed()
            .toList();
    List<Bar> bars = new ArrayList<>();
    for (Operation operation : operations) {
      bars.add(
          new Bar(
              Witness.label(operation.index()),
              operation.isOk() ? "ok" : operation.mayHaveHappened() ? "unknown" : "failed",
              x(times, operation.callTime()),
              x(times, endTime(operation)),
              middle(bars.size()),
              describe(operation, false, LABEL_LIMIT),
              describe(operation)));
    }
    for (FaultInterval fault : faults) {
      String label = DisplayText.text(describe(fault), LABEL_LIMIT);
      bars.add(
          new Bar(
              "",
              "fault",
              x(times, fault.from()),
              x(times, fault.to()),
              middle(bars.size()),
              label,
              label));
    }
    return bars;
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

  private static int middle(int row) {
    return row * ROW_HEIGHT + ROW_HEIGHT / 2;
  }
}
