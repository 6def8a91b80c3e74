package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.checker.result.Violation;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.simulator.Trace;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests runs that end with an exception after ten seconds.
final class FailedRunTest {
  private static final Experiment CORRECT = Samples.simulated("register", "partition", 7);
  private static final Experiment STALE =
      Samples.simulated("register", "partition", 7, "reads=local");

  @TempDir private Path parent;

  private static void cancel(Trace.Line line) {
    if (line.nanos() > 10_000_000_000L) {
      throw new CancellationException("the deadline has passed");
    }
  }

  private static RunResult inMemory(Experiment experiment) throws IOException {
    return SimulatedRun.observed(
        experiment,
        Samples.DRIVERS,
        simulation -> simulation.observe(new Trace(FailedRunTest::cancel)));
  }

  private RunResult inFolder(Experiment experiment) throws IOException {
    Run run = Run.of(experiment, RunFolder.create(parent, "run", Instant.EPOCH), Samples.DRIVERS);
    return run.tracing(FailedRunTest::cancel).perform();
  }

  @Test
  void violationTakesPrecedenceOverException() throws IOException {
    for (RunResult result : List.of(inMemory(STALE), inFolder(STALE))) {
      assertThat(result.record().events().isComplete()).isFalse();
      assertThat(result.violations())
          .extracting(Violation::kind)
          .containsExactly(Violation.Kind.STALE_READ);
    }
  }

  @Test
  void exceptionIsPropagatedWithoutViolation() {
    assertThatThrownBy(() -> inMemory(CORRECT)).isInstanceOf(CancellationException.class);
    assertThatThrownBy(() -> inFolder(CORRECT)).isInstanceOf(CancellationException.class);
  }
}
