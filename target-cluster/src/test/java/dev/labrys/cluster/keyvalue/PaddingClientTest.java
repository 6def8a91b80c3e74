package dev.labrys.cluster.keyvalue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.PaddingClient;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PaddingClientTest {
  private static final int SIZE = 10_000;

  private final Register store = new Register();
  private final Client client = new PaddingClient(new KeyValueClient(store), _ -> SIZE);

  private static final class Register implements KeyValueStore {
    private Optional<String> value = Optional.empty();

    @Override
    public Optional<String> get(String key, Duration timeout) {
      return value;
    }

    @Override
    public void put(String key, String text, Duration timeout) {
      value = Optional.of(text);
    }

    @Override
    public boolean compareAndPut(
        String key, Optional<String> expected, String text, Duration timeout) {
      boolean matches = value.equals(expected);
      value = matches ? Optional.of(text) : value;
      return matches;
    }

    @Override
    public void close() {}
  }

  @Test
  void storeHasLargeValuesAndTheHistorySmallOnes() {
    assertThat(perform("read", Value.nil())).isEqualTo(Value.nil());
    perform("write", Value.of(-7));

    assertThat(store.value.orElseThrow()).hasSize(SIZE);
    assertThat(perform("read", Value.nil())).isEqualTo(Value.of(-7));
    assertThat(perform("cas", Value.sequence(Value.of(-7), Value.of(8)))).isEqualTo(Value.of(true));
    assertThat(perform("read", Value.nil())).isEqualTo(Value.of(8));
  }

  @Test
  void damagedPaddingIsAValueThatNobodyWrote() {
    perform("write", Value.of(7));
    String seven = store.value.orElseThrow();
    perform("write", Value.of(8));
    String eight = store.value.orElseThrow();

    assertThat(read(seven.substring(0, 4_096)))
        .isEqualTo(Value.of("7, damaged from byte 4097 of 10000"));
    assertThat(read(seven + "x")).isNotEqualTo(Value.of(7));
    assertThat(read(seven.substring(0, SIZE / 2) + eight.substring(SIZE / 2)))
        .isNotIn(Value.of(7), Value.of(8));
  }

  private Value read(String stored) {
    store.value = Optional.of(stored);
    return perform("read", Value.nil());
  }

  private Value perform(String function, Value input) {
    Action action = new Action("cas-register", function, Value.of(1), input);
    return ((Outcome.Ok) client.invoke(action, Duration.ofMinutes(1)).outcome()).output();
  }
}
