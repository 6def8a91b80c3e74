package dev.labrys.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

final class SimTimelineTest {
  @Test
  void failedActionIsReportedToItsCaller() {
    IOException failure = new IOException("n1 is down");

    assertThat(
            SimTimeline.attempt(() -> {
              throw failure;
            }))
        .contains(failure);
  }

  @Test
  void internalErrorEndsTheRun() {
    RuntimeException bug = new IllegalStateException();

    assertThatThrownBy(() ->
            SimTimeline.attempt(() -> {
              throw bug;
            }))
        .isSameAs(bug);
  }
}
