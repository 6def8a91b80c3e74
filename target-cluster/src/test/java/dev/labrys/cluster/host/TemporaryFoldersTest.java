package dev.labrys.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TemporaryFoldersTest {
  @TempDir private Path parent;

  @Test
  void findsOnlyFoldersOfKilledRuns() throws IOException {
    TemporaryFolders folders = new TemporaryFolders(parent);
    Path own = folders.create("test");
    ProcessIdentity self = ProcessIdentity.self();
    OwnerTag gone = OwnerTag.of(new ProcessIdentity(self.place(), self.pid(), "long ago"), 1);
    Path abandoned =
        Files.createDirectories(parent.resolve("labrys-test-%s-1".formatted(gone)).resolve("in"));
    Path foreign = Files.createDirectory(parent.resolve("labrys-test-other-1"));

    folders.remove(RunsToClean.ORPHANS);

    assertThat(abandoned.getParent()).doesNotExist();
    assertThat(own).exists();
    assertThat(foreign).exists();
  }
}
