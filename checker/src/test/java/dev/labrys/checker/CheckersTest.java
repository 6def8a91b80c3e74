package dev.labrys.checker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.labrys.checker.model.Models;
import dev.labrys.history.Value;
import dev.labrys.history.io.Recorder;
import org.junit.jupiter.api.Test;

final class CheckersTest {
  @Test
  void resolvesEveryName() {
    assertThat(Checkers.names())
        .allSatisfy(name ->
            assertThat(
                    Checkers.named(name, Models.fencedMutex(), SearchBudget.standard())
                        .check(Recorder.inMemory(() -> 0).history()))
                .isInstanceOf(Verdict.Valid.class));
  }

  @Test
  void rejectsUnknownName() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Checkers.named("linearisable", Models.counter(), SearchBudget.standard()))
        .withMessageContaining("linearizable");
  }

  /// A register written under the key north is independent of the one under south.
  @Test
  void byKeyChecksEachKeySeparately() {
    Recorder recorder = Recorder.inMemory(() -> 0);
    recorder.invoke(0, "txn", Value.of("north"), write(1));
    recorder.ok(0, write(1));
    recorder.invoke(0, "txn", Value.of("south"), read(Value.nil()));
    recorder.ok(0, read(Value.nil()));

    assertThat(status("linearizable-by-key", recorder)).isInstanceOf(Verdict.Valid.class);
    assertThat(status("linearizable", recorder)).isInstanceOf(Verdict.Invalid.class);
  }

  @Test
  void byKeyStillFindsViolations() {
    Recorder recorder = Recorder.inMemory(() -> 0);
    recorder.invoke(0, "txn", Value.of("north"), write(1));
    recorder.ok(0, write(1));
    recorder.invoke(0, "txn", Value.of("north"), read(Value.of(2)));
    recorder.ok(0, read(Value.of(2)));

    assertThat(status("linearizable-by-key", recorder)).isInstanceOf(Verdict.Invalid.class);
  }

  private static Verdict status(String checker, Recorder recorder) {
    return Checkers.named(checker, Models.multiRegister(), SearchBudget.standard())
        .check(recorder.history());
  }

  private static Value write(long value) {
    return Value.sequence(Value.sequence(Value.keyword("w"), Value.of("x"), Value.of(value)));
  }

  private static Value read(Value seen) {
    return Value.sequence(Value.sequence(Value.keyword("r"), Value.of("x"), seen));
  }
}
