package dev.labrys.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RegistryTest {
  private static final Path HOME = Path.of("/people/somebody");

  @Test
  void usesUserStateDirectory() {
    assertThat(Registry.of(Map.of("XDG_STATE_HOME", "/state"), HOME))
        .isEqualTo(Path.of("/state/labrys/nodes"));
    assertThat(Registry.of(Map.of(), HOME))
        .isEqualTo(Path.of("/people/somebody/.local/state/labrys/nodes"));
    assertThat(Registry.of(Map.of("XDG_STATE_HOME", "state"), HOME))
        .isEqualTo(Path.of("/people/somebody/.local/state/labrys/nodes"));
  }

  @Test
  void homeVariableOverridesTheHomeOfTheAccount() {
    assertThat(Registry.of(Map.of("HOME", "/people/other"), Path.of("/nonexistent")))
        .isEqualTo(Path.of("/people/other/.local/state/labrys/nodes"));
  }

  @Test
  void unwritableRegistryIsReportedWithTheFix(@TempDir Path folder) throws IOException {
    Path file = Files.createFile(folder.resolve("home"));

    assertThatIOException()
        .isThrownBy(() -> Registry.create(file.resolve("nodes")))
        .withMessageContaining("set HOME or XDG_STATE_HOME");
  }
}
