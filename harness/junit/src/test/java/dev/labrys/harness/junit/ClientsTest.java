package dev.labrys.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.checker.model.Models;
import dev.labrys.history.History;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import org.junit.jupiter.api.Test;

final class ClientsTest {
  @Test
  void recordsEachCallWithResult() {
    History history =
        Clients.record(
            3,
            client -> {
              client.call("add", Value.of(client.number()), () -> {});
              client.call("read", () -> Value.of(7));
            });

    assertThat(history.operations())
        .hasSize(6)
        .allMatch(Operation::isOk)
        .filteredOn(operation -> operation.function().equals("read"))
        .extracting(Operation::output)
        .containsOnly(Value.of(7));
  }

  /// Each client has its own counter, so no order of the calls explains the results.
  @Test
  void detectsBuggyObject() {
    ThreadLocal<long[]> counter = ThreadLocal.withInitial(() -> new long[1]);

    assertThatThrownBy(() ->
            Linearizability.assertLinearizable(
                Clients.record(
                    2,
                    client -> {
                      client.call("add", Value.of(1), () -> counter.get()[0]++);
                      client.call("add", Value.of(1), () -> counter.get()[0]++);
                      client.call("read", () -> Value.of(counter.get()[0]));
                      client.call("add", Value.of(1), () -> counter.get()[0]++);
                      client.call("read", () -> Value.of(counter.get()[0]));
                    }),
                Models.counter()))
        .hasMessageContaining("INVALID");
  }

  @Test
  void propagatesFailureOfObject() {
    assertThatThrownBy(() ->
            Clients.record(
                2,
                client ->
                    client.call(
                        "read",
                        () -> {
                          throw new IllegalStateException("closed");
                        })))
        .hasStackTraceContaining("closed");
  }
}
