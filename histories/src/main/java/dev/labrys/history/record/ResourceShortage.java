package dev.labrys.history.record;

import java.util.regex.Pattern;

/// A lack of memory, file descriptors or threads, as common runtimes report it.
public enum ResourceShortage {
  /// A shortage in the process or on its host.
  ANY(
      "MemoryError|out of memory|cannot allocate memory|memory allocation of|bad_alloc"
          + "|too many open files|unable to create (native )?thread|create new OS thread"),
  /// A limit of the process itself, which no other process can use up.
  PROCESS("OutOfMemoryError: (Java heap|Metaspace)|too many open files(?! in system)");

  private final Pattern pattern;

  ResourceShortage(String regex) {
    this.pattern = Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
  }

  public boolean isReportedIn(String output) {
    return pattern.matcher(output).find();
  }
}
