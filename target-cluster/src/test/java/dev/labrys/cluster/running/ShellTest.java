package dev.labrys.cluster.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.labrys.cluster.host.RunTag;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ShellTest {
  @Test
  void cleanupCannotMistakeUsersServerForLeftover() throws IOException {
    assertThat(Shell.LOCAL.run("echo $" + RunTag.VARIABLE)).isEmpty();
  }

  @Test
  void reportsLogThatIsCutShort(@TempDir Path folder) {
    Path log = folder.resolve("log");

    assertThatIOException().isThrownBy(() -> Shell.LOCAL.save("echo start; exit 255", log));
    assertThat(log).hasContent("start");
  }
}
