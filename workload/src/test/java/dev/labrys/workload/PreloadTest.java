package dev.labrys.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Action;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

final class PreloadTest {
  private static final int COUNT = 100;

  private final Preload preload = new Preload((long) COUNT * Preload.MIN_VALUE_BYTES, 0);

  @Test
  void writesEachKeyAlthoughSomeClientsFail() {
    List<Action> writes = writeAtOnce(attempt -> attempt % 3 > 0);

    assertThat(preload.isComplete()).isTrue();
    assertThat(writes.stream().map(Action::key).distinct()).hasSize(COUNT);
    assertThat(writes).extracting(Action::input).doesNotHaveDuplicates();
    assertThat(preload.finalReads().toList())
        .extracting(Action::key)
        .doesNotHaveDuplicates()
        .contains(writes.getFirst().key(), writes.getLast().key());
  }

  @Test
  void pausesIfAllWritesFail() {
    assertThat(writeAtOnce(_ -> false)).hasSizeLessThan(COUNT);
    assertThat(preload.isComplete()).isFalse();
    assertThat(preload.finalReads().toList()).isEmpty();
  }

  /// Performs the writes that need no time to pass.
  private List<Action> writeAtOnce(IntPredicate succeeds) {
    List<Action> writes = new ArrayList<>();
    while (preload.next(new Context(0, 0, 0), () -> 0) instanceof Generator.Act(Action write, _)) {
      boolean isOk = succeeds.test(writes.size());
      preload.completed(0, write, isOk ? Outcome.ok(Value.nil()) : Outcome.failed());
      writes.add(write);
    }
    return writes;
  }
}
