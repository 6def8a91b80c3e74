package dev.labrys.cluster.host;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Runs a command as a process group that terminates with this JVM, even if the JVM is killed.
///
/// A shell starts a guard process and then execs the command in a new session. The guard runs in
/// another session and blocks on a pipe from this JVM. When the pipe closes, as it does if the JVM
/// is killed, the guard kills the process group. The JVM also closes the pipe when the main process
/// exits, so that the guard kills any remaining children.
public final class ProcessGuard {
  /// Takes the guard script as its first argument, followed by the command. The guard has no tag,
  /// so that cleanup does not kill it before the group.
  private static final String START_SCRIPT =
      """
      alone=setsid
      command -v setsid >/dev/null || alone=
      exec 3<&0
      LABRYS_OWNER= $alone /bin/sh -c "$1" guard $$ <&3 3<&- >/dev/null 2>&1 &
      shift
      exec $alone "$@" </dev/null 3<&-
      """;

  /// The guard of process `$1`, which is its parent.
  ///
  /// While the parent is alive, its PID is unambiguous. After it exits, the PID stays reserved as
  /// long as its group has members, so a live process with that PID is unrelated. The word `later`
  /// gives the group ten seconds to exit.
  private static final String GUARD_SCRIPT =
      """
      trap '' HUP TERM
      read -r word
      tenths=0
      while [ "$word" = later ] && [ $((tenths += 1)) -le 100 ]; do
        kill -s 0 -- "-$1" || kill -s 0 "$1" || exit
        sleep 0.1
      done
      if [ -r "/proc/$$/stat" ]; then
        read -r self name state parent rest <"/proc/$$/stat"
      else
        parent=$(ps -o ppid= -p $$)
      fi
      if [ "$parent" -eq "$1" ]; then
        kill -s KILL -- "-$1" || kill -s KILL "$1"
      elif ! kill -s 0 "$1"; then
        kill -s KILL -- "-$1"
      fi
      """;

  private static final Duration START_TIMEOUT = Duration.ofSeconds(5);

  private ProcessGuard() {}

  /// Returns a builder for a guarded command. Closing the standard input of its process kills the
  /// group.
  public static ProcessBuilder builder(List<String> command) {
    List<String> words =
        new ArrayList<>(List.of("/bin/sh", "-c", START_SCRIPT, "sh", GUARD_SCRIPT));
    words.addAll(command);
    return ExternalCommand.builder(words);
  }

  /// Waits until the guard of `process` has started. Before that, [#isGuard] does not recognize it,
  /// so a fault would pause it with its group, and it would never end.
  public static void awaitStart(Process process) {
    boolean _ =
        Await.untilUninterruptibly(
            START_TIMEOUT,
            () -> !process.isAlive() || process.children().anyMatch(ProcessGuard::isGuard));
  }

  /// Delays the guard, which would otherwise kill the remaining processes immediately.
  public static void delay(Process process) {
    try (OutputStream guard = process.getOutputStream()) {
      guard.write("later\n".getBytes(StandardCharsets.US_ASCII));
    } catch (IOException e) {
      // The process has already exited and the JVM closed the pipe, or the guard was killed.
    }
  }

  /// Returns whether a process is a guard, which a fault must not stop.
  public static boolean isGuard(ProcessHandle process) {
    return process
        .info()
        .arguments()
        .filter(arguments -> arguments.length > 1 && arguments[1].equals(GUARD_SCRIPT))
        .isPresent();
  }
}
