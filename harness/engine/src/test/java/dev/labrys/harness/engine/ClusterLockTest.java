package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Reply;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClusterLockTest {
  /// A register whose first compare-and-sets get scripted replies.
  private static final class Register implements Client {
    private final Deque<Reply> firstReplies;
    private Value value = Value.nil();
    private int refusals;

    Register(Reply... firstReplies) {
      this.firstReplies = new ArrayDeque<>(List.of(firstReplies));
    }

    @Override
    public Reply invoke(Action action, Duration timeout) {
      if (refusals-- > 0) {
        return Reply.failed("not connected");
      }
      if (action.function().equals("read")) {
        return Reply.of(new Outcome.Ok(value));
      }
      if (!firstReplies.isEmpty()) {
        return firstReplies.remove();
      }
      List<Value> operands = ((Value.Sequence) action.input()).items();
      if (!value.equals(operands.getFirst())) {
        return Reply.failed("another value");
      }
      value = operands.getLast();
      return Reply.of(new Outcome.Ok(Value.nil()));
    }

    @Override
    public void close() {}
  }

  @Test
  void excludesASecondRunAfterRepliesThatProveNothing() throws IOException {
    Register register =
        new Register(Reply.failed("no leader"), Reply.of(new Outcome.Ok(Value.nil())));

    try (ClusterLock lock = ClusterLock.acquire(register)) {
      assertThat(register.value).isEqualTo(lock.owner());
      assertThatThrownBy(() -> ClusterLock.acquire(register)).hasMessageContaining("another run");
    }
    ClusterLock.acquire(register).close();
  }

  @Test
  void isReleasedAlthoughTheFirstNodeIsDown() throws IOException {
    Register register = new Register();
    try (ClusterLock _ = ClusterLock.acquire(register)) {
      register.refusals = 1;
    }
    assertThat(register.value).isEqualTo(Value.of("free"));

    register.value = Value.of("another run");
    register.refusals = 1;
    ClusterLock.releaseStale(register, true);
    assertThat(register.value).isEqualTo(Value.of("free"));
  }

  @Test
  void failsIfTheClaimIsNeverReadBack() {
    Register register =
        new Register(
            Collections.nCopies(100, Reply.of(new Outcome.Ok(Value.nil()))).toArray(Reply[]::new));

    assertThatThrownBy(() -> ClusterLock.acquire(register))
        .hasMessageContaining("can't change the lock");
  }
}
