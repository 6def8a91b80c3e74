package dev.labrys.cluster.machine;

import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// The libfaketime library, which makes a process read its wall clock offset from a file.
///
/// @param library the path of the thread-safe variant
record Faketime(Path library) {
  private static final String FILE = "libfaketimeMT.so.1";

  /// The name of the file that a node reads, which is replaced atomically.
  static final String CLOCK = "clock";

  /// The folders in which to look for the library. Debian adds a subfolder per architecture; other
  /// distributions do not.
  private static final List<String> FOLDERS =
      List.of("/usr/lib", "/usr/lib64", "/usr/local/lib", "/usr/local/lib64");

  private static final long PROBE_SECONDS = 1_000_000;

  /// Returns the installed library, which must be [available][#unavailableReason].
  static Faketime find() {
    return new Faketime(search().orElseThrow());
  }

  /// Returns why the library is unavailable; empty if a test on `date` succeeded.
  static Optional<String> unavailableReason() {
    Path library = search().orElse(null);
    if (library == null) {
      return Optional.of(
          FILE + " is not installed: install the package faketime (Debian) or libfaketime");
    }
    try {
      String output =
          ExternalCommand.run(
              "env", "LD_PRELOAD=" + library, "FAKETIME=+" + PROBE_SECONDS, "date", "+%s");
      long now = TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis());
      boolean isShifted =
          output.matches("\\d{1,18}")
              && Math.abs(Long.parseLong(output) - now) >= PROBE_SECONDS / 2;
      return isShifted
          ? Optional.empty()
          : Optional.of("%s has no effect on a program: %s".formatted(library, output));
    } catch (IOException e) {
      return Optional.of("failed to test %s: %s".formatted(library, e.getMessage()));
    }
  }

  private static Optional<Path> search() {
    return FOLDERS.stream()
        .map(Path::of)
        .flatMap(folder -> Stream.concat(Stream.of(folder), architectureFolders(folder)))
        .map(folder -> folder.resolve("faketime").resolve(FILE))
        .filter(Files::isReadable)
        .findFirst();
  }

  private static Stream<Path> architectureFolders(Path parent) {
    try {
      return FileTrees.names(parent).stream()
          .filter(name -> name.contains("-linux-gnu"))
          .map(parent::resolve);
    } catch (IOException e) {
      return Stream.empty();
    }
  }

  /// Returns the environment for a JVM whose wall clock follows the file [#CLOCK].
  ///
  /// The monotonic clock must not be faked, or timed waits in a JVM return immediately. Only
  /// offsets are used, because a JVM hangs if the clock rate is changed.
  ///
  /// @param libraryInNode the path of the library as seen by the process
  /// @param folderInNode the path of the folder as seen by the process
  static SortedMap<String, String> environment(Path libraryInNode, Path folderInNode) {
    SortedMap<String, String> variables = new TreeMap<>();
    variables.put("LD_PRELOAD", libraryInNode.toString());
    variables.put("FAKETIME_TIMESTAMP_FILE", folderInNode.resolve(CLOCK).toString());
    variables.put("FAKETIME_NO_CACHE", "1");
    variables.put("FAKETIME_DONT_FAKE_MONOTONIC", "1");
    variables.put("FAKETIME_FORCE_MONOTONIC_FIX", "0");
    return variables;
  }
}
