package dev.labrys.cluster.host;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Runs a command as a process group that is killed when its standard input ends, as it does if
/// this JVM is killed.
///
/// The JVM also closes that pipe when the main process exits, which kills any remaining children.
public final class ProcessGuard {
  private static final Script GUARD = Script.of(ProcessGuard.class, "guard.sh");

  /// Empty on systems without that program, such as macOS.
  private static final List<String> SETSID =
      Stream.of("/usr/bin/setsid", "/bin/setsid")
          .filter(file -> Files.isExecutable(Path.of(file)))
          .limit(1)
          .toList();

  private ProcessGuard() {}

  /// Returns a builder for a guarded command on this machine.
  public static ProcessBuilder builder(List<String> command) {
    return ExternalCommand.builder(inNewSession(guarded(command)));
  }

  /// Returns `command` with a guard, for a [ShellHost]. A line of input is the name of a signal to
  /// send to the group.
  public static List<String> guarded(List<String> command) {
    return GUARD.command(command);
  }

  /// Returns `command` as the leader of a session, which Ctrl-C does not reach.
  static List<String> inNewSession(List<String> command) {
    return Stream.concat(SETSID.stream(), command.stream()).toList();
  }
}
