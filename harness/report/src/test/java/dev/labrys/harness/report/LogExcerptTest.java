package dev.labrys.harness.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.report.RunReport.Level;
import dev.labrys.harness.report.RunReport.LogLine;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LogExcerptTest {

  @Test
  void keepsAllLinesWithinLimit() {
    List<LogLine> log = log(100);

    assertThat(LogExcerpt.of(log, new LogExcerpt.Budget(100, 10_000)))
        .isEqualTo(new LogExcerpt(log, 0));
  }

  @Test
  void dropsLowestLevelsFirstAndKeepsBothEnds() {
    List<LogLine> log = log(100);

    LogExcerpt excerpt = LogExcerpt.of(log, new LogExcerpt.Budget(24, 10_000));

    assertThat(excerpt.omitted()).isEqualTo(76);
    assertThat(excerpt.lines()).filteredOn(line -> line.level() == Level.ERROR).hasSize(10);
    assertThat(excerpt.lines()).filteredOn(line -> line.level() == Level.WARNING).hasSize(10);
    assertThat(excerpt.lines())
        .filteredOn(line -> line.level() == Level.DEBUG)
        .extracting(LogLine::timeNanos)
        .containsExactly(2L, 3L, 98L, 99L);
    assertThat(excerpt.lines())
        .isSortedAccordingTo((a, b) -> Long.compare(a.timeNanos(), b.timeNanos()));
  }

  @Test
  void limitsCharacterCount() {
    List<LogLine> log = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      log.add(new LogLine(i, Level.INFO, "x".repeat(1_000_000)));
    }

    LogExcerpt excerpt = LogExcerpt.of(log, new LogExcerpt.Budget(50, 6_000));

    assertThat(excerpt.lines()).hasSize(10);
    assertThat(excerpt.omitted()).isEqualTo(40);
  }

  @Test
  void sharesTheBudgetAmongNodes() {
    assertThat(LogExcerpt.Budget.of(0)).isEqualTo(LogExcerpt.Budget.of(1));
    assertThat(LogExcerpt.Budget.of(5)).isEqualTo(new LogExcerpt.Budget(20_000, 1_600_000));
    assertThat(LogExcerpt.Budget.of(100)).isEqualTo(new LogExcerpt.Budget(1_200, 80_000));
  }

  /// In every ten lines, one is an error, one is a warning, and the rest have lower levels.
  private static List<LogLine> log(int lines) {
    List<LogLine> log = new ArrayList<>();
    for (int i = 0; i < lines; i++) {
      Level level = i % 10 == 0 ? Level.ERROR : i % 10 == 1 ? Level.WARNING : Level.DEBUG;
      log.add(new LogLine(i, level, "line " + i));
    }
    return log;
  }
}
