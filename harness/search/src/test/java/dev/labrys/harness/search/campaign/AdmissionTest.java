package dev.labrys.harness.search.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

final class AdmissionTest {
  /// The idle processors before and during each period.
  private final Queue<Double> samples = new ArrayDeque<>();

  private final Admission admission = new Admission(samples::remove, Duration.ZERO);

  @Test
  void waitsForAnIdlePeriodAndIgnoresTheTimeBeforeIt() {
    samples.addAll(List.of(2.0, 0.2, 2.0, 1.4, 0.0, 1.6));

    admission.await(() -> false, () -> false);

    assertThat(samples).isEmpty();
  }

  @Test
  void processorsThatAreIdleDuringAnOutageDoNotCount() {
    samples.addAll(List.of(2.0, 2.0, 2.0, 2.0));

    admission.await(() -> !samples.isEmpty(), () -> false);

    assertThat(samples).isEmpty();
  }

  @Test
  void cancellationEndsTheWaitOnABusyMachine() {
    samples.addAll(List.of(0.0, 0.0, 0.0, 0.0));

    admission.await(() -> false, () -> samples.size() == 1);

    assertThat(samples).hasSize(1);
  }
}
