package dev.labrys.cluster.machine;

import dev.labrys.cluster.host.FileTrees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Changes the file descriptor limit (`RLIMIT_NOFILE`) of other local processes.
///
/// Only the soft limit is changed, so it can be raised again. It is set to the lowest free
/// descriptor: open files stay open, and closing one allows opening another.
final class DescriptorLimit {
  private static final Path PROC_DIR = Path.of("/proc");
  private static final Pattern LIMIT = Pattern.compile("(?m)^Max open files +(\\d+|unlimited) ");

  private DescriptorLimit() {}

  /// Returns why the limit cannot be changed; empty if a probe succeeded.
  static Optional<String> unavailableReason() {
    try {
      ExternalCommand.withIdleProcess(command -> command, DescriptorLimit::verify);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          "descriptor limits require Linux and prlimit (util-linux): " + e.getMessage());
    }
  }

  private static void verify(ProcessHandle process) throws IOException {
    String original = of(process);
    exhaust(process);
    set(process, original);
    if (!of(process).equals(original)) {
      throw new IOException("failed to restore the descriptor limit of a process");
    }
  }

  /// Returns the limit: a number, or `unlimited`.
  static String of(ProcessHandle process) throws IOException {
    Path limits = PROC_DIR.resolve(process.pid() + "/limits");
    Matcher found = LIMIT.matcher(Files.readString(limits, StandardCharsets.ISO_8859_1));
    if (!found.find()) {
      throw new IOException(limits + " has no limit on open files");
    }
    return found.group(1);
  }

  /// Sets the limit.
  ///
  /// @throws IOException if the process has exited, even if its PID has been reused
  static void set(ProcessHandle process, String limit) throws IOException {
    if (!process.isAlive()) {
      throw new IOException("process %d has exited".formatted(process.pid()));
    }
    ExternalCommand.run("prlimit", "--pid", "" + process.pid(), "--nofile=%s:".formatted(limit));
  }

  /// Prevents a process from opening more files than it has open.
  static void exhaust(ProcessHandle process) throws IOException {
    Set<String> openDescriptors = FileTrees.names(PROC_DIR.resolve(process.pid() + "/fd"));
    int lowestFree = 0;
    while (openDescriptors.contains(Integer.toString(lowestFree))) {
      lowestFree++;
    }
    set(process, Integer.toString(lowestFree));
  }
}
