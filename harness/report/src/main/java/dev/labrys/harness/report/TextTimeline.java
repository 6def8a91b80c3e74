package dev.labrys.harness.report;

import dev.labrys.checker.Verdict;
import dev.labrys.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Draws a counterexample as ASCII bars, one row per process, with time running left to right. The
/// drawing is not to scale, but two bars overlap exactly when their operations do.
final class TextTimeline {
  static final String CULPRIT = "<-- culprit";

  /// The label lengths to try, longest first. The first one that fits is used.
  private static final int[] LABEL_LIMITS = {32, 24, 18, 12, 8};

  private static final int MAX_ROWS_AS_LIST = 12;

  private final List<Operation> operations;
  private final Operation culprit;
  private final int width;

  private record Endpoint(int position, Operation operation, boolean isCall) {}

  /// The columns in which the bar of an operation starts and ends.
  private record Bar(int from, int to) {}

  TextTimeline(Verdict.Counterexample counterexample, int width) {
    this.operations =
        counterexample.minimal().stream()
            .map(Verdict.Contribution::operation)
            .sorted(Comparator.comparingInt(Operation::callPosition))
            .toList();
    this.culprit = counterexample.culprit();
    this.width = width;
  }

  List<String> lines() {
    int margin = "process ".length() + widestProcess() + 2;
    for (int limit : LABEL_LIMITS) {
      Map<Integer, Bar> bars = layout(limit);
      int right = bars.values().stream().mapToInt(Bar::to).max().orElse(0);
      if (margin + right + 2 + CULPRIT.length() < width) {
        return rows(bars, limit);
      }
    }
    return list();
  }

  private int widestProcess() {
    return operations.stream()
        .mapToInt(operation -> Integer.toString(operation.process()).length())
        .max()
        .orElse(1);
  }

  private Map<Integer, Bar> layout(int limit) {
    List<Endpoint> endpoints = new ArrayList<>();
    for (Operation operation : operations) {
      endpoints.add(new Endpoint(operation.callPosition(), operation, true));
      if (isClosed(operation)) {
        endpoints.add(new Endpoint(operation.returnPosition(), operation, false));
      }
    }
    endpoints.sort(Comparator.comparingInt(Endpoint::position));
    Map<Integer, Integer> starts = new HashMap<>();
    Map<Integer, Bar> bars = new HashMap<>();
    int column = 0;
    for (Endpoint endpoint : endpoints) {
      Operation operation = endpoint.operation();
      if (endpoint.isCall()) {
        starts.put(operation.index(), column);
        column += 2;
      } else {
        int from = starts.getOrDefault(operation.index(), 0);
        int to = Math.max(column, from + DisplayText.exchange(operation, limit).length() + 3);
        bars.put(operation.index(), new Bar(from, to));
        column = to + 2;
      }
    }
    for (Operation operation : operations) {
      if (!isClosed(operation)) {
        int from = starts.getOrDefault(operation.index(), 0);
        int to = Math.max(column, from + DisplayText.exchange(operation, limit).length() + 4);
        bars.put(operation.index(), new Bar(from, to));
      }
    }
    return bars;
  }

  /// Returns whether the bar ends at the return. An unknown operation may take effect later.
  private static boolean isClosed(Operation operation) {
    return operation.isOk() || !operation.mayHaveHappened();
  }

  private List<String> rows(Map<Integer, Bar> bars, int limit) {
    Map<Integer, StringBuilder> rows = new TreeMap<>();
    Map<Integer, Integer> endOfRow = new HashMap<>();
    for (Operation operation : operations) {
      Bar bar = bars.getOrDefault(operation.index(), new Bar(0, 0));
      StringBuilder row = rows.computeIfAbsent(operation.process(), ignored -> new StringBuilder());
      if (row.length() > bar.from()) {
        row.setLength(bar.from());
      }
      row.append(" ".repeat(bar.from() - row.length())).append(bar(operation, bar, limit));
      endOfRow.put(operation.process(), operation.index());
    }
    int widest = widestProcess();
    List<String> lines = new ArrayList<>();
    for (Map.Entry<Integer, StringBuilder> row : rows.entrySet()) {
      boolean endsInCulprit = endOfRow.getOrDefault(row.getKey(), -1) == culprit.index();
      lines.add(
          ("process %" + widest + "d  %s%s")
              .formatted(row.getKey(), row.getValue(), endsInCulprit ? "  " + CULPRIT : ""));
    }
    return lines;
  }

  private String bar(Operation operation, Bar bar, int limit) {
    boolean isCulprit = operation.index() == culprit.index();
    String stroke = isCulprit ? "=" : operation.mayHaveHappened() ? "-" : ".";
    String end = isClosed(operation) ? "|" : ">";
    String label = DisplayText.exchange(operation, limit);
    int rest = bar.to() - bar.from() - 3 - label.length();
    return "|" + stroke + label + stroke.repeat(Math.max(1, rest + 1)) + end;
  }

  /// Lists the last operations, one per line. Used when there are too many to draw.
  private List<String> list() {
    List<String> lines = new ArrayList<>();
    int first = operations.size() - MAX_ROWS_AS_LIST;
    int omitted = operations.indexOf(culprit) < first ? first - 1 : first;
    if (omitted > 0) {
      lines.add("... %s, see --html".formatted(DisplayText.count(omitted, "earlier operation")));
    }
    for (int i = 0; i < operations.size(); i++) {
      Operation operation = operations.get(i);
      boolean isCulprit = operation.index() == culprit.index();
      if (i >= first || isCulprit) {
        lines.add(
            "%-12s %-34s %s%s"
                .formatted(
                    "process " + operation.process(),
                    DisplayText.exchange(operation, 34),
                    DisplayText.period(operation).orElse(""),
                    isCulprit ? "  " + CULPRIT : "")
                .stripTrailing());
      }
    }
    return lines;
  }
}
