package dev.labrys.cluster.process;

import dev.labrys.cluster.host.ProcessStat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Finds processes by their working directory, independently of the cleanup code.
final class Processes {
  private Processes() {}

  /// Returns the descendants of this JVM that run below `folder`, as nodes do.
  static List<ProcessHandle> below(Path folder) {
    return ProcessHandle.current().descendants().filter(child -> isBelow(child, folder)).toList();
  }

  private static boolean isBelow(ProcessHandle process, Path folder) {
    try {
      return Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/cwd"))
          .startsWith(folder.toRealPath());
    } catch (IOException _) {
      // The process has exited.
      return false;
    }
  }

  /// Returns the kernel's code for the state of a process, such as `T` if it is stopped.
  static String state(ProcessHandle process) {
    return ProcessStat.read(Path.of("/proc/" + process.pid())).orElseThrow().state();
  }
}
