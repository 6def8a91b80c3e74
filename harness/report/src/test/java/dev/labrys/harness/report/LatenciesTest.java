package dev.labrys.harness.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.history.History;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LatenciesTest {

  @Test
  void usesNearestRankOfSuccessfulOperations() {
    List<Operation> operations = new ArrayList<>();
    for (int i = 0; i < 1000; i++) {
      operations.add(
          RunReports.operation(i, "write", Outcome.ok(Value.nil()), i, (i * 7 % 1000 + 1) * 10L));
    }
    operations.add(RunReports.operation(1000, "write", Outcome.failed(), 1000, 99_999));
    operations.add(RunReports.operation(1001, "write", Outcome.unknown(), 1001, RunReport.NEVER));

    Latencies latencies = Latencies.of(new History(operations), 0);

    assertThat(latencies.functions())
        .containsExactly(
            new Latencies.FunctionStats("write", 1000, 1, 1, 5_000, 9_000, 9_900, 9_990, 10_000));
  }

  @Test
  void groupsByFunctionInOrder() {
    History history =
        new History(
            List.of(
                RunReports.operation(0, "write", Outcome.ok(Value.nil()), 0, 40),
                RunReports.operation(1, "read", Outcome.ok(Value.nil()), 1, 30),
                RunReports.operation(2, "cas", Outcome.failed(), 2, 20)));

    Latencies latencies = Latencies.of(history, 0);

    assertThat(latencies.functions())
        .containsExactly(
            new Latencies.FunctionStats("cas", 0, 1, 0, 0, 0, 0, 0, 0),
            new Latencies.FunctionStats("read", 1, 0, 0, 30, 30, 30, 30, 30),
            new Latencies.FunctionStats("write", 1, 0, 0, 40, 40, 40, 40, 40));
  }

  /// Returns a history of one client that sends a request every microsecond, and pauses for 100
  /// microseconds after the 100th.
  private static History withPause(long lastLatencyNanos) {
    List<Operation> operations = new ArrayList<>();
    for (int i = 0; i < 900; i++) {
      long call = 1_000L * (i < 100 ? i : i + 99);
      operations.add(
          RunReports.operation(
              i, "write", Outcome.ok(Value.nil()), call, i == 99 ? lastLatencyNanos : 10));
    }
    return new History(operations);
  }

  @Test
  void correctsForCoordinatedOmission() {
    History history = withPause(100_000);

    assertThat(Latencies.of(history, 0).functions().getFirst().p99Nanos()).isEqualTo(10);
    assertThat(Latencies.of(history, 1e6).functions())
        .containsExactly(
            new Latencies.FunctionStats("write", 900, 0, 0, 10, 10, 90_010, 99_010, 100_000));
  }

  @Test
  void doesNotCountIdleTimeAsLatency() {
    assertThat(Latencies.of(withPause(10), 1e6).functions().getFirst().maxNanos()).isEqualTo(10);
  }

  @Test
  void omitsNothingWhileClientIsIdle() {
    Outcome ok = Outcome.ok(Value.nil());
    History history =
        new History(
            List.of(
                RunReports.operation(0, "read", ok, 0, 10),
                RunReports.operation(1, "read", ok, 1, 10),
                RunReports.operation(2, "write", Outcome.unknown(), 1_000, 100_000),
                RunReports.operation(3, "read", ok, 101_000, 10)));

    assertThat(Latencies.of(history, 1e6).functions().getFirst().maxNanos()).isEqualTo(10);
  }

  @Test
  void emptyHistoryHasNoLatencies() {
    assertThat(Latencies.of(new History(List.of()), 100).functions()).isEmpty();
  }
}
