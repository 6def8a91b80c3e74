package dev.labrys.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BuildCacheTest {
  @TempDir private Path root;

  @Test
  void buildsEachKeyOnceUnderConcurrentUse() throws Exception {
    AtomicInteger builds = new AtomicInteger();
    Callable<Path> build =
        () -> new BuildCache(root).computeIfAbsent("a", "1", _ -> builds.incrementAndGet());
    try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
      for (Future<Path> folder : threads.invokeAll(Collections.nCopies(8, build))) {
        assertThat(folder.get()).isEqualTo(build.call());
      }
    }
    assertThat(builds).hasValue(1);
    assertThat(new BuildCache(root).computeIfAbsent("a", "2", _ -> {})).isNotEqualTo(build.call());
  }

  @Test
  void repeatsAFailedBuildInAnEmptyFolder() throws IOException {
    BuildCache cache = new BuildCache(root);
    assertThatThrownBy(() ->
            cache.computeIfAbsent(
                "a",
                "1",
                folder -> {
                  Files.createFile(folder.resolve("partial"));
                  throw new IOException("failed");
                }))
        .hasMessage("failed");

    Path built =
        cache.computeIfAbsent("a", "1", folder -> Files.createFile(folder.resolve("node")));

    assertThat(built.resolve("node")).exists();
    assertThat(built.resolve("partial")).doesNotExist();
  }

  @Test
  void deletesOnlyUnusedFolders() throws IOException {
    BuildCache cache = new BuildCache(root);
    Path unused = cache.update("a", "1", _ -> {});
    Path used = cache.update("a", "2", _ -> {});
    Files.setLastModifiedTime(unused, FileTime.fromMillis(0));

    cache.computeIfAbsent("a", "3", _ -> {});

    assertThat(unused).doesNotExist();
    assertThat(used).exists();
  }
}
