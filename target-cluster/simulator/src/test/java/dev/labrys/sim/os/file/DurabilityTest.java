package dev.labrys.sim.os.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.history.Seed;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DurabilityTest {
  private static final Change OLD = new Change.Write(5, 0, new byte[1]);

  @ParameterizedTest
  @CsvSource({"EXT4, 34, true", "EXT4, 36, false", "POSIX, 36, true"})
  void ext4WritesOldDataBack(Durability model, long ageSeconds, boolean mayBeLost) {
    List<Change> journal =
        List.of(
            OLD,
            new Change.Touch(5, 0),
            new Change.Write(6, 0, new byte[1]),
            new Change.Touch(6, ageSeconds * 1000));

    assertThat(
            IntStream.range(0, 20)
                .anyMatch(
                    seed -> !model.survivors(journal, new Seed(seed).stream("loss")).contains(OLD)))
        .isEqualTo(mayBeLost);
  }
}
