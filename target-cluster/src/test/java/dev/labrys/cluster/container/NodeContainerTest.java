package dev.labrys.cluster.container;

import static org.assertj.core.api.Assertions.assertThatIOException;

import org.junit.jupiter.api.Test;

final class NodeContainerTest {

  @Test
  void ignoresProcessWithReusedPid() {
    long stranger = ProcessHandle.current().pid();

    assertThatIOException()
        .isThrownBy(() -> NodeContainer.member(stranger, "4f5b3a0c9d".repeat(6)))
        .withMessageContaining("does not belong to the container");
  }
}
