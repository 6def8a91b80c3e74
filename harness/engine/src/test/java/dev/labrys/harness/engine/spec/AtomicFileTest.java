package dev.labrys.harness.engine.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AtomicFileTest {
  @TempDir private Path folder;

  /// Several checks of one run may write the same file.
  @Test
  void supportsConcurrentWriters() throws Exception {
    Path file = folder.resolve("report.html");

    AtomicFile.write(
        file,
        out -> {
          out.write('o');
          CompletableFuture.runAsync(() -> write(file, "other")).join();
          assertThat(file).hasContent("other");
          out.write('k');
        });

    assertThat(file).hasContent("ok");
    assertThat(folder.toFile().list()).hasSize(1);
  }

  private static void write(Path file, String text) {
    try {
      AtomicFile.write(file, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    } catch (IOException wrong) {
      throw new UncheckedIOException(wrong);
    }
  }
}
