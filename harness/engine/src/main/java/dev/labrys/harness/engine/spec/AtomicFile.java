package dev.labrys.harness.engine.spec;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.regex.Pattern;

/// Replaces a file atomically, even if other processes write it at the same time.
public final class AtomicFile {
  private static final String SUFFIX = ".half";
  private static final Pattern TEMPORARY =
      Pattern.compile(".+\\.\\d+-\\d+" + Pattern.quote(SUFFIX));

  private AtomicFile() {}

  /// Writes the content of a file.
  @FunctionalInterface
  public interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  /// Returns whether `name` is that of a file whose write has not completed.
  public static boolean isTemporary(String name) {
    return TEMPORARY.matcher(name).matches();
  }

  /// Writes `file`, replacing it if it exists.
  public static void write(Path file, Content content) throws IOException {
    String writer =
        ProcessHandle.current().pid() + "-" + Thread.currentThread().threadId() + SUFFIX;
    Path temporary = file.resolveSibling(file.getFileName() + "." + writer);
    // Never write to an existing file, which may be a symbolic link.
    Files.deleteIfExists(temporary);
    try {
      try (OutputStream out = Files.newOutputStream(temporary, StandardOpenOption.CREATE_NEW)) {
        content.writeTo(out);
      }
      Files.move(
          temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }
}
