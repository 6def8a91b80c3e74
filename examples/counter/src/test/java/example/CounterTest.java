package example;

import static dev.labrys.harness.junit.Linearizability.assertLinearizable;

import dev.labrys.checker.model.Models;
import dev.labrys.harness.junit.Clients;
import dev.labrys.history.History;
import dev.labrys.history.Value;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class CounterTest {
  /// With a plain `long`, increments are lost, and the failure shows a read that proves it.
  private final AtomicLong counter = new AtomicLong();

  @Test
  void losesNoIncrements() {
    History history =
        Clients.record(
            4,
            client -> {
              for (int i = 0; i < 500; i++) {
                client.call("add", Value.of(1), counter::incrementAndGet);
                client.call("read", () -> Value.of(counter.get()));
              }
            });

    assertLinearizable(history, Models.counter());
  }
}
