package dev.labrys.harness.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Verdict;
import dev.labrys.checker.Verdict.Contribution;
import dev.labrys.checker.Verdict.Counterexample;
import dev.labrys.checker.Verdict.Effort;
import dev.labrys.checker.result.CheckedHistory;
import dev.labrys.history.Event;
import dev.labrys.history.History;
import dev.labrys.history.HistoryBuilder;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class VerdictTextTest {

  @Test
  void showsAStaleReadAsATimeline() throws IOException {
    Golden.assertMatches("stale-read.txt", plain(CheckedHistories.staleRead()));
  }

  @Test
  void distinguishesUnknownFromFailedOperations() throws IOException {
    Golden.assertMatches("failed-write.txt", plain(CheckedHistories.withUnknown()));
  }

  @Test
  void showsTheStatisticsOfAValidVerdict() throws IOException {
    Golden.assertMatches("valid.txt", plain(CheckedHistories.valid(40, 5)));
  }

  @Test
  void showsProgressAndAdviceWhenUndecided() throws IOException {
    Golden.assertMatches("undecided.txt", plain(CheckedHistories.undecided()));
  }

  @Test
  void usesColorOnlyWhenEnabled() {
    assertThat(plain(CheckedHistories.staleRead())).doesNotContain("\u001b");
    assertThat(
            VerdictText.render(
                    CheckedHistories.staleRead(), new TerminalLayout.Style(100, true, false))
                .toString())
        .contains("\u001b[31;1mINVALID  \u001b[0m");
  }

  @Test
  void escapesTerminalControlCharacters() {
    String text = plain(CheckedHistories.hostile("\u001b]0;owned\u0007\u202e\n\u2028"));

    assertThat(text).doesNotContain("\u001b", "\u0007", "\u202e", "\u2028");
    assertThat(text).contains("\\u001b]0;owned\\u0007\\u202e\\n\\u2028");
  }

  @Test
  void staysWithinAHundredColumns() {
    for (CheckedHistory checkedHistory :
        List.of(
            CheckedHistories.staleRead(),
            CheckedHistories.withUnknown(),
            manyLongWrites(12),
            manyLongWrites(60))) {
      assertThat(plain(checkedHistory).lines().filter(line -> !line.startsWith("  Process")))
          .allSatisfy(line -> assertThat(line.length()).isLessThanOrEqualTo(100));
    }
  }

  @Test
  void fallsBackToAListForLargeCounterexamples() throws IOException {
    Golden.assertMatches("long-list.txt", plain(manyLongWrites(60)));
  }

  private static String plain(CheckedHistory checkedHistory) {
    return VerdictText.render(checkedHistory, TerminalLayout.Style.PLAIN).toString();
  }

  private static CheckedHistory manyLongWrites(int count) {
    HistoryBuilder builder = new HistoryBuilder();
    for (int i = 0; i < count; i++) {
      Value value = Value.of("a value of some length, number " + i);
      builder.add(new Event.Invoked(i % 7, "write", Value.nil(), value, i * 2000L));
      builder.add(new Event.Completed(i % 7, Outcome.ok(Value.nil()), i * 2000L + 1000));
    }
    History history = builder.build();
    Counterexample found =
        new Counterexample(
            Value.nil(),
            "too much",
            history.operations().getLast(),
            history.operations().stream().map(each -> new Contribution(each, true)).toList(),
            List.of(),
            "search");
    return new CheckedHistory(
        "long.jsonl",
        CheckedHistories.CHECKER,
        history,
        new Verdict.Invalid(found, new Effort(count, 1, count, 1_500)));
  }
}
