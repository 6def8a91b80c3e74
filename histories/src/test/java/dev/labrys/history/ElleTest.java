package dev.labrys.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.history.io.MalformedHistoryException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Reads histories with the liberties that Elle and elle-cli allow.
final class ElleTest {
  static final String ARRAY =
      """
      [{"index": 1, "process": 3, "type": "ok", "time": 5, "value": [["r", 1, [7]]]},
       {"index": 0, "process": 3, "type": "invoke", "time": 9, "value": [["r", 1, null]]},
       {"index": 2, "process": "nemesis", "type": "info", "f": "kill", "value": null}]
      """;

  @Test
  void readsAnArrayOrLinesInTheOrderOfTheirIndexes() {
    History history = Texts.history(ARRAY);

    Operation read = history.operations().getFirst();
    assertThat(read.function()).isEqualTo("txn");
    assertThat(read.output()).hasToString("[[\"r\", 1, [7]]]");
    assertThat(List.of(read.callTime(), read.returnTime())).containsOnly(9L);
    assertThat(history.annotations()).hasSize(1);
    assertThat(OmittedHistoryField.in(history.annotations())).isEmpty();
    assertThat(Texts.history(ARRAY.replaceAll("(?m)^\\[|[],]$", ""))).isEqualTo(history);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PROCESSES   | {:type :invoke :value [[:r 1 nil]]} {:type :ok :value [[:r 1 []]]}
          INVOCATIONS | {:process 0 :type :ok :value [[:r 1 []]]}
          ORDER       | {:process 0 :type :invoke :time 2 :value [[:r 1 nil]]} {:process 0 :type :ok :time 1 :value [[:r 1 []]]}
          """)
  void notesWhatTransactionsOmit(OmittedHistoryField omission, String text) {
    History history = Texts.history(text);

    assertThat(history.operations()).singleElement().matches(Operation::isOk);
    assertThat(OmittedHistoryField.in(history.annotations())).containsExactly(omission);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{:type :invoke :f :write :value 1}",
        "{:process 0 :type :invoke :value 1}",
        "{:process 0 :type :ok :f :read :value 1}",
        "{:process 0 :type :invoke :value [[:r 1 nil]]} {:process 1 :type :ok :value [[:r 1 []]]}",
        "[{\"process\": 0, \"process\": 1}]",
        "[{\"process\": \"nemesis\"}] 1",
        "[{\"process\": \"nemesis\"},"
      })
  void rejectsOtherGaps(String text) {
    assertThatThrownBy(() -> Texts.history(text))
        .isInstanceOfAny(MalformedHistoryException.class, IllFormedHistoryException.class);
  }

  @Test
  void overlappingTransactionsNeedProcesses() {
    assertThatThrownBy(() -> Texts.history("{:type :invoke :value [[:r 1 nil]]}\n".repeat(2)))
        .hasMessageContaining("transactions that overlap need a :process");
  }

  @Test
  void limitsTheSizeOfAnOperation() {
    String text = "[{\"value\": [" + "1,".repeat(Limits.EVENT_BYTES) + "1]}]";

    assertThatThrownBy(() -> Texts.history(text)).hasMessageContaining("is longer than");
  }
}
