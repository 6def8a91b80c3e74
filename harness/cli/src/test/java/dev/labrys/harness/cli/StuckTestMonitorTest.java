package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.engine.SimulatedRun;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class StuckTestMonitorTest {
  private static final StackTraceElement USER =
      new StackTraceElement("labrys-test", null, null, "Seats", "next", "Seats.java", 7);
  private static final StackTraceElement SIMULATION =
      new StackTraceElement(SimulatedRun.class.getName(), "perform", "SimulatedRun.java", 1);

  private final StuckTestMonitor monitor = new StuckTestMonitor();

  @Test
  void namesTheLineOfACallThatDoesNotReturn() {
    assertThat(sample(StuckTestMonitor.MAX_SAMPLES - 1, USER, SIMULATION)).isEmpty();
    assertThat(sample(1, USER, SIMULATION)).singleElement().asString().contains("Seats.java:7");
  }

  @Test
  void startsAgainWhenACallHasReturned() {
    assertThat(sample(StuckTestMonitor.MAX_SAMPLES - 1, USER, SIMULATION)).isEmpty();
    assertThat(sample(1, SIMULATION)).isEmpty();
    assertThat(sample(StuckTestMonitor.MAX_SAMPLES - 1, USER, SIMULATION)).isEmpty();
  }

  @Test
  void letsARealClientWait() {
    assertThat(sample(StuckTestMonitor.MAX_SAMPLES, USER)).isEmpty();
  }

  private List<String> sample(int times, StackTraceElement... stack) {
    return IntStream.range(0, times)
        .mapToObj(
            _ -> monitor.sample(Map.<Thread, StackTraceElement[]>of(Thread.currentThread(), stack)))
        .flatMap(Optional::stream)
        .toList();
  }
}
