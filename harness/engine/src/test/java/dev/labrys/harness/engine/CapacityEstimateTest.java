package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.engine.spec.Experiment;
import java.time.Duration;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

final class CapacityEstimateTest {
  private static final long GIB = 1L << 30;

  @Test
  void eightHoursFitIntoFourGibibytes() {
    assertThat(eightHoursOf("register").shortage(4 * GIB, 20 * GIB)).isEmpty();
  }

  @Test
  void namesEachResourceThatMayRunOut() {
    assertThat(eightHoursOf("register").shortage(GIB, GIB))
        .get(InstanceOfAssertFactories.STRING)
        .contains("28,800,000 operations", "-Xmx", "only 1,024 MiB free");
  }

  @Test
  void otherChecksHoldAllOperations() {
    assertThat(eightHoursOf("bank").shortage(4 * GIB, 20 * GIB)).isPresent();
  }

  private static CapacityEstimate eightHoursOf(String workload) {
    Experiment experiment =
        Samples.simulated(workload, "none", 1).toBuilder()
            .rate(1_000)
            .time(Duration.ofHours(8))
            .build();
    return CapacityEstimate.of(experiment, experiment.workload());
  }
}
