package dev.labrys.cluster.host;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/// The state and the start time of a process or thread, from its `stat` file.
public record ProcessStat(String state, String startTime) {

  /// Reads the file in a folder such as `/proc/1`; empty if it is missing.
  public static Optional<ProcessStat> read(Path folder) {
    // The fields are numbered as in proc(5). The second, the command name, may contain anything.
    return ProcessIdentity.read(folder.resolve("stat"))
        .map(text -> text.substring(text.lastIndexOf(')') + 1).strip().split(" ", -1))
        .filter(fields -> fields.length > 22 - 3)
        .map(fields -> new ProcessStat(fields[0], fields[22 - 3]));
  }

  /// Returns whether the process or thread is a zombie or dead.
  public boolean isDead() {
    return Set.of("Z", "X", "x").contains(state);
  }
}
