package dev.labrys.sdk;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RegressionTestsTest {
  @TempDir private Path directory;

  @Test
  void reportsEveryTestThatDoesNotExitWithZero() throws IOException {
    write("system.yaml", "");
    write(".labrys/labrys", "#!/bin/sh\n. \"$3\"");
    write("testdata/labrys/a.json", "echo stale read; exit 1");
    write("testdata/labrys/b.json", "exit 0");
    write("testdata/labrys/c.json", "echo no verdict >&2; exit 4");
    write("testdata/labrys/notes.txt", "exit 1");

    assertFails(Map.of())
        .hasMessageContainingAll("a.json", "stale read", "c.json", "no verdict")
        .hasMessageNotContainingAny("b.json", "notes.txt");
  }

  @Test
  void prefersTheVariableToThePathToTheLink() throws IOException {
    write("system.yaml", "");
    write("testdata/labrys/a.json", "");
    write(".labrys/labrys", "#!/bin/sh\nexit 1");
    write("labrys", "#!/bin/sh\nexit 2");
    write("chosen", "#!/bin/sh\nexit 3");
    String path = directory.toString();

    assertFails(Map.of()).hasMessageContaining("code 1");
    assertFails(Map.of("PATH", path)).hasMessageContaining("code 2");
    assertFails(Map.of("PATH", path, "LABRYS", path + "/chosen")).hasMessageContaining("code 3");
    assertFails(Map.of("PATH", path, "LABRYS", "typo")).hasMessageContaining("typo was not found");
  }

  @Test
  void failsWithoutTheSystemFileOrLabrys() throws IOException {
    assertFails(Map.of()).hasMessageContaining("system.yaml does not exist");
    write("system.yaml", "");
    assertFails(Map.of()).hasMessageContaining("labrys was not found");
  }

  private AbstractThrowableAssert<?, ?> assertFails(Map<String, String> environment) {
    return assertThatThrownBy(
            () -> RegressionTests.run(directory.resolve("system.yaml"), environment))
        .isInstanceOf(AssertionError.class);
  }

  private void write(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }
}
