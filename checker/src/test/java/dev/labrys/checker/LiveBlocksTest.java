package dev.labrys.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.model.Models;
import dev.labrys.history.Event;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import org.junit.jupiter.api.Test;

/// Tests register histories that exceed the buffers of the streaming check.
final class LiveBlocksTest {
  private final StreamingChecker checker = StreamingChecker.of(Models.register());
  private long time;

  private void begin(int process, String function, Value input) {
    checker.accept(new Event.Invoked(process, function, Value.nil(), input, time++));
  }

  private void end(int process, Outcome outcome) {
    checker.accept(new Event.Completed(process, outcome, time++));
  }

  private void write(int process, int value) {
    begin(process, "write", Value.of(value));
    end(process, Outcome.ok(Value.nil()));
  }

  private void read(int process, int value) {
    begin(process, "read", Value.nil());
    end(process, Outcome.ok(Value.of(value)));
  }

  private void writeMany() {
    for (int value = 100; value < 20_000; value++) {
      write(1, value);
    }
  }

  @Test
  void readBeyondBufferLimitIsUndecided() {
    write(1, 7);
    begin(2, "read", Value.nil());
    writeMany();
    begin(3, "write", Value.of(7));
    end(2, Outcome.ok(Value.of(7)));

    assertThat(checker.status()).isEqualTo(Status.UNKNOWN);
  }

  @Test
  void checksReadWithinBufferLimit() {
    write(1, 7);
    begin(2, "read", Value.nil());
    for (int value = 100; value < 5_000; value++) {
      write(1, value);
    }
    end(2, Outcome.ok(Value.of(7)));
    assertThat(checker.status()).isEqualTo(Status.VALID);

    read(2, 7);

    assertThat(checker.status()).isEqualTo(Status.INVALID);
  }

  @Test
  void allowsReuseOfRetiredValue() {
    begin(5, "write", Value.of(1));
    end(5, Outcome.unknown());
    write(1, 7);
    writeMany();
    write(1, 7);
    read(2, 7);
    assertThat(checker.status()).isEqualTo(Status.VALID);

    read(2, 19_999);

    assertThat(checker.status()).isEqualTo(Status.INVALID);
  }

  @Test
  void rejectsReadOfFailedWrite() {
    begin(1, "write", Value.of(7));
    for (int i = 0; i < 900; i++) {
      read(2, 7);
    }
    end(1, Outcome.failed());

    assertThat(checker.close()).isEqualTo(Status.INVALID);
  }
}
