package dev.labrys.simulator.os.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.history.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PowerLossPolicyTest {
  private static final Change OLD = new Change.Write(5, 0, new byte[1]);

  @ParameterizedTest
  @CsvSource({"EXT4, 34, true", "EXT4, 36, false", "POSIX, 36, true"})
  void ext4WritesOldDataBack(PowerLossPolicy model, long ageSeconds, boolean mayBeLost) {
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

  @ParameterizedTest
  @CsvSource({"false, 0", "true, 3"})
  void lastWriteIsTornAtEachPageUnlessItIsSynced(boolean isSynced, int minPages) {
    List<Change> journal = new ArrayList<>();
    for (long page = 0; page < 3; page++) {
      journal.add(new Change.Write(5, page * Inode.PAGE_BYTES, new byte[1]));
    }
    journal.add(new Change.Touch(5, 0));
    if (isSynced) {
      journal.add(new Change.Sync(5, journal.size(), false));
    }

    assertThat(
            IntStream.range(0, 50)
                .mapToObj(seed ->
                    PowerLossPolicy.EXT4.survivors(journal, new Seed(seed).stream("loss")).stream()
                        .filter(Change.Write.class::isInstance)
                        .count()))
        .hasSameElementsAs(LongStream.rangeClosed(minPages, 3).boxed().toList());
  }

  @ParameterizedTest
  @CsvSource({"false, 1, false", "true, 1, true", "true, 6, false"})
  void syncOfOverwrittenDataCommitsNoMetadata(
      boolean isDataOnly, long ageSeconds, boolean mayBeLost) {
    Change removal = new Change.Unlink(2, "other");
    List<Change> journal =
        List.of(
            removal,
            OLD,
            new Change.Touch(5, 0),
            OLD,
            new Change.Touch(5, ageSeconds * 1000),
            new Change.Sync(5, 5, isDataOnly));

    List<List<Change>> outcomes =
        IntStream.range(0, 20)
            .mapToObj(
                seed -> PowerLossPolicy.EXT4.survivors(journal, new Seed(seed).stream("loss")))
            .toList();

    assertThat(outcomes).allMatch(survivors -> survivors.contains(OLD));
    assertThat(outcomes.stream().anyMatch(survivors -> !survivors.contains(removal)))
        .isEqualTo(mayBeLost);
  }
}
