package dev.labrys.checker.run.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.history.Value;
import dev.labrys.history.io.Recorder;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The value of a failed write must never be read.
final class FailedWritesTest {
  private static final Value KEY = Value.of(3);
  private static final Value SEVENTEEN = Value.of(17);

  private final Recorder recorder = Recorder.inMemory(() -> 0);

  private void failed(String function, Value input) {
    recorder.invoke(1, function, KEY, input);
    recorder.fail(1);
  }

  private void read(String function, Value output) {
    recorder.invoke(2, function, KEY, Value.nil());
    recorder.ok(2, output);
  }

  private String result(String model) {
    return FailedWrites.of(model, recorder.history())
        .firstRead("linearizable", Map.of(0, "n2 answered 'fail timeout'"))
        .flatMap(CheckResult::violation)
        .map(Violation::evidence)
        .orElse("");
  }

  @ParameterizedTest
  @CsvSource({"register, write", "set, add", "kv-append, append"})
  void reportsReadOfFailedWrite(String model, String function) {
    failed(function, SEVENTEEN);
    read("read", model.equals("register") ? SEVENTEEN : Value.sequence(Value.of(1), SEVENTEEN));

    assertThat(result(model))
        .startsWith(
            "17 was read 0.00 s after the start, though its write had failed: %s 17 of key 3"
                .formatted(function))
        .contains("(n2 answered 'fail timeout')");
  }

  @Test
  void reportsReadOfFailedTransaction() {
    failed("txn", Value.sequence(step("r", Value.nil()), step("append", SEVENTEEN)));
    read("txn", Value.sequence(step("r", Value.sequence(SEVENTEEN))));

    assertThat(result("list-append")).startsWith("17 was read");
  }

  private static Value step(String function, Value value) {
    return Value.sequence(Value.keyword(function), KEY, value);
  }

  @Test
  void acceptsReadOfUnknownWrite() {
    recorder.invoke(1, "write", KEY, SEVENTEEN);
    recorder.unknown(1);
    failed("write", Value.of(18));
    read("read", SEVENTEEN);

    assertThat(result("register")).isEmpty();
  }

  /// With few distinct values, a read does not identify its write.
  @Test
  void ignoresModelsWithRepeatedValues() {
    failed("write", SEVENTEEN);
    read("read", SEVENTEEN);

    assertThat(result("cas-register")).isEmpty();
  }
}
