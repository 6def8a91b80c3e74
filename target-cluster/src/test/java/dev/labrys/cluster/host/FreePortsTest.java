package dev.labrys.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class FreePortsTest {
  @Test
  void portIsFreeAtOnceWhileProcessesAreStarted() throws Exception {
    AtomicBoolean isOver = new AtomicBoolean();
    FutureTask<Boolean> starter =
        new FutureTask<>(() -> {
          while (!isOver.get()) {
            new ProcessBuilder("true").start().waitFor();
          }
          return true;
        });
    Thread.ofPlatform().name("starter").start(starter);
    try {
      for (int i = 0; i < 1_000; i++) {
        new ServerSocket(FreePorts.take(1).getFirst(), 1, InetAddress.getLoopbackAddress()).close();
      }
    } finally {
      isOver.set(true);
    }
    assertThat(starter.get()).isTrue();
  }
}
