package dev.labrys.harness.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests which runs are deleted to free space.
@Timeout(120)
final class RunStoreTest {
  private static final int RUN_BYTES = 10_000;

  @TempDir private Path folder;

  private RunFolder run(String name, long startSecond, String verdict) throws IOException {
    RunFolder run = new RunFolder(Files.createDirectory(folder.resolve(name)));
    Files.writeString(run.experiment(), "{}");
    Files.setLastModifiedTime(run.experiment(), FileTime.from(Instant.ofEpochSecond(startSecond)));
    Files.write(run.history(), new byte[RUN_BYTES]);
    Files.writeString(run.results(), "{\"name\":\"run\",\"verdict\":\"%s\"}".formatted(verdict));
    return run;
  }

  /// Returns the runs that remain.
  private List<RunFolder> prune(long maxBytes) throws IOException {
    RunStore.prune(RunStore.list(folder), maxBytes);
    return RunStore.list(folder);
  }

  @Test
  void deletesOldestRunsFirstAndViolationsLast() throws IOException {
    RunFolder invalid = run("c", 1, "invalid");
    RunFolder old = run("b", 2, "valid");
    RunFolder recent = run("a", 3, "unknown");

    assertThat(prune(4 * RUN_BYTES)).containsExactly(invalid, old, recent);
    assertThat(prune(3 * RUN_BYTES)).containsExactly(invalid, recent);
    assertThat(prune(2 * RUN_BYTES)).containsExactly(invalid);
    assertThat(prune(0)).isEmpty();
  }

  @Test
  void deletesRunOfRunnerKilledAtStart() throws IOException {
    RunFolder run = new RunFolder(Files.createDirectory(folder.resolve("killed")));
    Files.writeString(run.mark(), "{}");

    prune(0);

    assertThat(run.path()).doesNotExist();
  }

  @Test
  void deletesFoldersWithoutMarkerOnlyAfterGracePeriod() throws IOException {
    Instant start = Instant.now();
    Path empty = RunFolder.create(folder, "empty", start).path();
    Path partial = RunFolder.create(folder, "partial", start).path();
    Files.createFile(partial.resolve("running.json.1-1.half"));
    Path unrelated = Files.createDirectory(folder.resolve("notes"));
    Path marker = Files.createFile(RunFolder.create(folder, "started", start).mark());
    Path index = Files.createFile(folder.resolve("index.html.1-1.half"));
    Path similar = Files.createFile(folder.resolve("notes.half"));

    RunStore.deleteUnstarted(folder, start);
    assertThat(List.of(empty, partial, index)).allMatch(Files::exists);

    RunStore.deleteUnstarted(folder, Instant.now().plus(RunStore.STARTUP_GRACE));
    assertThat(List.of(empty, partial, index)).noneMatch(Files::exists);
    assertThat(List.of(unrelated, similar, marker)).allMatch(Files::exists);
  }

  @Test
  void keepsRemoteRunWhileItsHistoryGrows() throws IOException {
    RunFolder run = run("remote", 1, "valid");
    Files.writeString(run.mark(), "{\"place\":\"elsewhere\",\"pid\":1,\"started\":\"1\"}");
    assertThat(prune(0)).containsExactly(run);

    Files.setLastModifiedTime(run.history(), FileTime.from(Instant.EPOCH));
    assertThat(prune(0)).isEmpty();
  }
}
