package dev.labrys.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.history.Seed;
import dev.labrys.raft.Effect;
import dev.labrys.raft.PersistentState;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/// Kills real processes at random moments, and checks that their acknowledged writes are on disk.
final class StorageKillTest {
  private static final int ROUNDS = Nightly.orElse(50, 4);
  private static final int MAX_BATCHES = 30;

  @Test
  void ackedWritesAreRecovered(@TempDir Path parent, TestReporter reporter) throws Exception {
    Path folder = parent.resolve("server");
    RandomGenerator random = new Seed(1).stream("kills");
    PersistentState found = PersistentState.initial(StorageTrial.INITIAL);
    long stored = 0;

    for (int seed = 0; seed < ROUNDS; seed++) {
      long batches = storedUntilKilled(folder, seed, random.nextInt(MAX_BATCHES));
      List<PersistentState> possible = possible(found, seed, batches);
      try (Storage storage = StorageChild.open(folder)) {
        found = storage.stored();
        assertThat(found).as("seed %d, %d batches", seed, batches).isIn(possible);
      }
      stored += batches;
    }

    assertThat(stored).isGreaterThan(5L * ROUNDS);
    reporter.publishEntry("%d kills, %d batches stored".formatted(ROUNDS, stored));
  }

  /// Returns the number of batches that the process acknowledged.
  private static long storedUntilKilled(Path folder, long seed, int atLeast)
      throws IOException, InterruptedException {
    Process process = StorageChild.start(folder, seed);
    try (BufferedReader output = process.inputReader()) {
      long told = -1;
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        // The last line may be truncated, which only understates the count.
        told = Math.max(told, Long.parseLong(line));
        if (told == atLeast) {
          // Use the handle, because destroying the process would close its output.
          process.toHandle().destroyForcibly();
        }
      }
      assertThat(told).isGreaterThanOrEqualTo(atLeast);
      return told;
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  /// Returns the states after the given number of batches, and after each write of the next one.
  private static List<PersistentState> possible(PersistentState found, long seed, long batches) {
    StorageChild.Batches script = new StorageChild.Batches(found, seed);
    for (long i = 0; i < batches; i++) {
      script.next();
    }
    PersistentState written = script.written();
    List<PersistentState> possible = new ArrayList<>(List.of(written));
    for (Effect write : script.next()) {
      List<PersistentState> after = StoredOracle.after(written, write);
      possible.addAll(after);
      written = after.getLast();
    }
    return possible;
  }
}
