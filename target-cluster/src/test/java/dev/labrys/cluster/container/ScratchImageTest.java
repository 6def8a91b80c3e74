package dev.labrys.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests how the dependencies of a JDK native library are resolved after it is copied. Runs only on
/// Linux.
@Timeout(60)
@Tag("night-clusters")
final class ScratchImageTest {
  private static final String IMAGE = "localhost/scratch";
  private static final Path LIBRARIES = Path.of(System.getProperty("java.home"), "lib");

  @TempDir private Path root;

  @BeforeEach
  void copyOne() throws IOException {
    Path linked = LIBRARIES.resolve("libjava.so");
    Assumptions.assumeTrue(Files.exists(linked), "there is no " + linked);
    ScratchImage.copy(linked, root.resolve("libjava.so"));
  }

  @Test
  void reportsMissingLibrary() {
    assertThatThrownBy(() -> ScratchImage.libraries(IMAGE, root))
        .isInstanceOf(ContainersUnavailable.class)
        .hasMessage(
            "can't build localhost/scratch because libjvm.so is missing: install it, or specify"
                + " another image");
  }

  @Test
  void findsLibraryElsewhereInImage() throws IOException {
    ScratchImage.copy(LIBRARIES.resolve("server/libjvm.so"), root.resolve("server/libjvm.so"));

    assertThat(ScratchImage.libraries(IMAGE, root))
        .isNotEmpty()
        .noneMatch(library -> library.startsWith(root));
  }
}
