package dev.labrys.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.history.Seed;
import dev.labrys.raft.RaftOptions.Fsync;
import java.io.IOException;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks that after any writes and any crash or power loss, the recovered state is the result of a
/// prefix of the writes that includes all synced ones.
///
/// `-Dstorage.seed=<seed>` repeats a single run.
final class StorageModelTest {
  private static final int RUNS = Nightly.orElse(10_000, 400);
  private static final int LIVES = 12;
  private static final int MAX_WRITES = 25;

  @Test
  void recoveredStateMatchesWrites() throws Exception {
    Long seed = Long.getLong("storage.seed");
    for (long run = 1; run <= RUNS; run++) {
      run(seed == null ? run : seed, Fsync.ALWAYS, MemoryFiles.IgnoredSyncs.NOTHING);
    }
  }

  @ParameterizedTest
  @EnumSource(
      value = MemoryFiles.IgnoredSyncs.class,
      names = {"FORCED_FILES", "FORCED_FOLDERS"})
  void detectsDiskThatIgnoresSyncs(MemoryFiles.IgnoredSyncs ignoredSyncs) {
    assertThatThrownBy(
            () -> {
              for (long run = 1; run <= RUNS; run++) {
                run(run, Fsync.ALWAYS, ignoredSyncs);
              }
            })
        .isInstanceOf(AssertionError.class);
  }

  @Test
  void detectsStorageThatNeverSyncs() {
    assertThatThrownBy(
            () -> {
              for (long run = 1; run <= RUNS; run++) {
                run(run, Fsync.NEVER, MemoryFiles.IgnoredSyncs.NOTHING);
              }
            })
        .isInstanceOf(AssertionError.class);
  }

  private static void run(long seed, Fsync fsync, MemoryFiles.IgnoredSyncs ignoredSyncs) {
    MemoryFiles files = new MemoryFiles(new Seed(seed).stream("disk"));
    files.ignoredSyncs(ignoredSyncs);
    StorageTrial trial = new StorageTrial(files, fsync);
    RandomGenerator random = new Seed(seed).stream("life");
    StorageScript script = new StorageScript(new Seed(seed).stream("script"));
    try {
      for (int life = 0; life < LIVES; life++) {
        live(files, trial, script, random);
        if (random.nextInt(3) == 0) {
          files.kill();
        } else {
          files.losePower();
        }
      }
      assertThat(trial.open().repairs()).hasSizeLessThan(3);
    } catch (AssertionError | Exception found) {
      throw new AssertionError("falsified: -Dstorage.seed=%d".formatted(seed), found);
    }
  }

  /// Runs from a start to the next crash, which may happen during recovery.
  private static void live(
      MemoryFiles files, StorageTrial trial, StorageScript script, RandomGenerator random)
      throws IOException, StorageException {
    if (random.nextBoolean()) {
      files.crashAfter(random.nextInt(80));
    }
    try {
      Storage storage = trial.open();
      int writes = random.nextInt(MAX_WRITES);
      for (int i = 0; i < writes; i++) {
        trial.write(storage, script.next(trial.written()));
        if (random.nextInt(3) == 0) {
          trial.sync(storage);
        }
      }
      if (random.nextInt(5) == 0) {
        trial.close(storage);
      }
    } catch (IOException crash) {
      if (!files.isCrashed()) {
        throw crash;
      }
    }
  }
}
