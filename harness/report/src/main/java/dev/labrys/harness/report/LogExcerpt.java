package dev.labrys.harness.report;

import dev.labrys.harness.report.RunReport.Level;
import dev.labrys.harness.report.RunReport.LogLine;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/// The lines of a node's log that a page shows, limited to keep the file small. More severe levels
/// take priority. If a level does not fit, its first and last lines are kept.
///
/// @param lines the lines shown, in time order
/// @param omitted the number of omitted lines
record LogExcerpt(List<LogLine> lines, int omitted) {
  /// Longer lines are truncated.
  static final int MAX_LINE = 600;

  LogExcerpt {
    lines = List.copyOf(lines);
  }

  /// The size limit for one node's log.
  ///
  /// @param lines the maximum number of lines
  /// @param characters the maximum total number of characters
  record Budget(int lines, long characters) {
    private static final int MAX_LINES = 20_000;
    private static final int TOTAL_LINES = 120_000;
    private static final long TOTAL_CHARACTERS = 8_000_000;

    /// Returns each node's share of the total, in a cluster of `nodes` nodes.
    static Budget of(int nodes) {
      int share = Math.max(1, nodes);
      return new Budget(Math.min(MAX_LINES, TOTAL_LINES / share), TOTAL_CHARACTERS / share);
    }
  }

  static LogExcerpt of(List<LogLine> log, Budget budget) {
    BitSet kept = new BitSet(log.size());
    Budget remaining = budget;
    for (Level level : Level.values()) {
      remaining = keep(log, level, remaining, kept);
    }
    return new LogExcerpt(
        kept.stream().mapToObj(log::get).toList(), log.size() - kept.cardinality());
  }

  /// Keeps lines from both ends alternately until the budget is used up.
  private static Budget keep(List<LogLine> log, Level level, Budget budget, BitSet kept) {
    int[] indices =
        IntStream.range(0, log.size()).filter(i -> log.get(i).level() == level).toArray();
    int first = 0;
    int last = indices.length - 1;
    int lines = budget.lines();
    long characters = budget.characters();
    for (int taken = 0; first <= last && lines > 0; taken++) {
      int index = indices[taken % 2 == 0 ? first++ : last--];
      int length = Math.min(MAX_LINE, log.get(index).text().length());
      if (length > characters) {
        break;
      }
      kept.set(index);
      lines--;
      characters -= length;
    }
    return new Budget(lines, characters);
  }
}
