package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.history.Event;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.workload.Workloads;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RecentKeyCheckerTest {
  private static final int MAX_EVENTS = 10;

  private final RecentKeyChecker keys =
      new RecentKeyChecker(Workloads.BUILT_IN.named("register"), MAX_EVENTS);
  private long nanos;

  @Test
  void pendingWriteExplainsReadUntilItFails() {
    keys.add(new Event.Invoked(1, "write", Value.of(0), Value.of(7), tick()));

    assertThat(read(0, 7)).isEmpty();
    assertThat(keys.add(new Event.Completed(1, Outcome.failed(), tick()))).isPresent();
  }

  @Test
  void checksKeyThatIsNotUsedAgain() {
    keys.add(new Event.Invoked(0, "read", Value.of(3), Value.nil(), 0));

    assertThat(keys.add(new Event.Completed(0, Outcome.ok(Value.of(7)), 1))).isEmpty();
    assertThat(keys.add(new Event.Invoked(0, "read", Value.of(4), Value.nil(), tick())))
        .get()
        .asString()
        .startsWith("register, key 3: ");
  }

  @Test
  void skipsOnlyTheKeysThatItHasDropped() {
    for (int key = 0; key <= MAX_EVENTS; key++) {
      assertThat(call("write", key, Value.of(1), Value.nil())).isEmpty();
    }

    assertThat(read(0, 1)).isEmpty();
    assertThat(read(0, 7)).isEmpty();
    assertThat(read(MAX_EVENTS, 1)).isEmpty();
    assertThat(read(MAX_EVENTS, 7)).isPresent();
  }

  private Optional<String> read(int key, int value) {
    return call("read", key, Value.nil(), Value.of(value));
  }

  private Optional<String> call(String function, int key, Value input, Value output) {
    keys.add(new Event.Invoked(0, function, Value.of(key), input, tick()));
    return keys.add(new Event.Completed(0, Outcome.ok(output), tick()));
  }

  private long tick() {
    nanos += RecentKeyChecker.INTERVAL_NANOS;
    return nanos;
  }
}
