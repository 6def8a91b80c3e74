package dev.labrys.cluster.host;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A mounted file system that is visible to this process.
///
/// @param device the device number, such as `7:0`
/// @param point the folder at which it is mounted
public record Mount(String device, Path point) {

  private static final Path TABLE = Path.of("/proc/self/mountinfo");
  private static final int DEVICE = 2;
  private static final int POINT = 4;

  /// Returns all mounts; none if this machine has no `/proc`.
  public static List<Mount> all() throws IOException {
    if (!Files.exists(TABLE)) {
      return List.of();
    }
    // The kernel escapes white space and backslashes in octal, as Java does.
    return new String(Files.readAllBytes(TABLE), StandardCharsets.UTF_8)
        .lines()
        .map(line -> line.split(" ", -1))
        .map(fields -> new Mount(fields[DEVICE], Path.of(fields[POINT].translateEscapes())))
        .toList();
  }
}
