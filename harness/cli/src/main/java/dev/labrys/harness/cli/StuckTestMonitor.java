package dev.labrys.harness.cli;

import dev.labrys.cluster.host.Await;
import dev.labrys.harness.engine.SimulatedRun;
import dev.labrys.harness.systemfile.artifacts.UserJavaCode;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Detects a user's generator or emulation that never returns. A simulation calls it on its own
/// thread, where nothing can interrupt it. Such a call normally takes microseconds, so it is stuck
/// if many samples in a row find the thread in it.
final class StuckTestMonitor {
  static final int MAX_SAMPLES = 1_500;

  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(3);

  /// The interval while a thread is in a user's code. It is short, to tell slow calls from a stuck
  /// one.
  private static final Duration INTERVAL = Duration.ofMillis(20);

  /// For each thread, the number of consecutive samples in which it was in a user's code.
  private Map<Thread, Integer> samples = Map.of();

  /// Starts a daemon thread, which passes an explanation to `handler` if a call is stuck.
  static void start(Consumer<String> handler) {
    StuckTestMonitor monitor = new StuckTestMonitor();
    Thread.ofPlatform()
        .daemon()
        .name("stuck-test-monitor")
        .start(() -> {
          Optional<String> problem = Optional.empty();
          while (problem.isEmpty()
              && Await.sleep(monitor.samples.isEmpty() ? IDLE_INTERVAL : INTERVAL)) {
            problem = monitor.sample(Thread.getAllStackTraces());
          }
          problem.ifPresent(handler);
        });
  }

  /// Returns an explanation if a thread is stuck.
  Optional<String> sample(Map<Thread, StackTraceElement[]> stacks) {
    Map<Thread, Integer> counts = new HashMap<>();
    for (Map.Entry<Thread, StackTraceElement[]> stack : stacks.entrySet()) {
      Optional<StackTraceElement> frame = simulatedUserFrame(stack.getValue());
      if (frame.isPresent()) {
        int count = samples.getOrDefault(stack.getKey(), 0) + 1;
        if (count == MAX_SAMPLES) {
          return frame.map(stuck ->
              "the test is at fault, not the system: %s:%d has not returned for %d s"
                  .formatted(
                      stuck.getFileName(),
                      stuck.getLineNumber(),
                      INTERVAL.multipliedBy(MAX_SAMPLES).toSeconds()));
        }
        counts.put(stack.getKey(), count);
      }
    }
    samples = counts;
    return Optional.empty();
  }

  private static Optional<StackTraceElement> simulatedUserFrame(StackTraceElement[] stack) {
    return Stream.of(stack)
            .anyMatch(frame -> frame.getClassName().equals(SimulatedRun.class.getName()))
        ? UserJavaCode.frameIn(stack)
        : Optional.empty();
  }
}
