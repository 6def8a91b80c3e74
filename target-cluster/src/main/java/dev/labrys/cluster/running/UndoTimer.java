package dev.labrys.cluster.running;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.RunTag;
import dev.labrys.cluster.host.ShellWords;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// A dead man's switch that undoes faults on a host if the runner is killed or becomes unreachable.
///
/// A small process on the host waits for heartbeats from the runner. If they stop, it runs the undo
/// commands and exits. It counts one-second sleeps, so it does not depend on the wall clock.
final class UndoTimer {
  /// The path prefix of the timer folders on each host.
  private static final String FOLDER_PREFIX = "/tmp/labrys-undo-";

  /// Defines a test of whether the fault of the undo file `$1` is still being injected. It forgets
  /// processes that have exited, before their PIDs are reused. Those of `sudo` can't be signaled.
  private static final String IS_INJECTING =
      """
      is_injecting() {
        for injector in $(ls "${1%/*}" | grep -F "injector-${1##*undo-}."); do
          if kill -0 "${injector##*.}" 2>/dev/null || [ -d "/proc/${injector##*.}" ]; then return 0; fi
          rm -f "${1%/*}/$injector"
        done
        return 1
      }
      """;

  /// Waits until the file `alive` in the folder `$1` has not changed for `$2` seconds. Then renames
  /// the folder, so that no new fault can be injected without its undo command being run. An
  /// injection that is still in progress may take effect later, so it is undone again when it ends.
  private static final String WATCHER_SCRIPT =
      IS_INJECTING
          + """
          left=$2 seen=
          while sleep 1 && [ -d "$1" ]; do
            for undo in "$1"/undo-*; do is_injecting "$undo"; done
            now=$(cat "$1/alive")
            if [ "$now" != "$seen" ]; then seen=$now left=$2; continue; fi
            left=$((left - 1))
            [ "$left" -gt 0 ] || break
          done
          over=$1.over$$
          mv "$1" "$over" || exit
          for attempt in $(seq 600); do
            for undo in "$over"/undo-*; do
              if is_injecting "$undo"; then
                [ "$attempt" -gt 1 ] || sh "$undo"
              elif [ -f "$undo" ] && sh "$undo"; then
                rm -f "$undo"
              fi
            done
            if ! ls "$over" | grep -q undo-; then rm -rf "$over"; exit; fi
            sleep 1
          done
          """;

  private final Shell shell;
  private final String folder;
  private final String start;
  private final Set<String> armed = new HashSet<>();

  /// The faults whose injection failed or timed out, and so may have taken effect at any time
  /// since.
  private final Set<String> unconfirmed = ConcurrentHashMap.newKeySet();

  private boolean exists;
  private long heartbeats;

  /// @param cluster the name of the cluster
  /// @param timeout the time within which all faults must be undone
  UndoTimer(Shell shell, String cluster, NodeId node, RunTag run, Duration timeout) {
    this.shell = shell;
    this.folder = FOLDER_PREFIX + "%s@%s@%s".formatted(cluster, node, run);
    // Starts the watcher unless it is running. With eight heartbeats per timeout, firing after
    // three quarters of it tolerates missed heartbeats and leaves time to undo the faults.
    // BusyBox's kill succeeds for an empty PID, so the file is tested first.
    this.start =
        """
        if [ ! -s "$d/pid" ] || ! kill -0 "$(cat "$d/pid")" 2>/dev/null; then
          printf %%s %s >"$d/watch"
          setsid sh "$d/watch" "$d" %d </dev/null >/dev/null 2>&1 &
          echo $! >"$d/pid"
        fi
        """
            .formatted(ShellWords.quote(WATCHER_SCRIPT), Math.max(1, timeout.toSeconds() * 3 / 4));
  }

  /// Ensures that `undo` will be run, even if this process is killed now.
  ///
  /// @param fault the name of the fault that it undoes
  synchronized void arm(String fault, String undo) throws IOException {
    heartbeats++;
    shell.run(
        """
        d=%s
        command -v setsid >/dev/null || { echo 'setsid is missing: install util-linux'; exit 1; }
        [ -d "$d" ] || mkdir -m 700 "$d" || exit 1
        [ -O "$d" ] && printf %d >"$d/alive" && printf '%%s\\n' %s >"$d/undo-%s" || exit 1
        """
                .formatted(folder, heartbeats, ShellWords.quote(undo), fault)
            + start);
    exists = true;
    armed.add(fault);
  }

  /// Checks that the timer for `fault` is running. This uses a separate connection because some
  /// hosts kill all processes of a session when it closes.
  ///
  /// @throws IOException if it is not running
  synchronized void check(String fault) throws IOException {
    shell.run(
        """
        d=%s
        [ -f "$d/undo-%s" ] && [ -s "$d/pid" ] && kill -0 "$(cat "$d/pid")" || {
          echo 'the undo timer has exited: check for KillUserProcesses=yes in logind.conf'
          exit 1
        }
        """
            .formatted(folder, fault));
  }

  /// Runs the command of an armed fault. It does not block heartbeats.
  void inject(String fault, String command) throws IOException {
    try {
      shell.run(whileArmed(fault, command));
    } catch (IOException e) {
      unconfirmed.add(fault);
      throw e;
    }
  }

  /// Wraps `command` so that it fails once `fault` is no longer armed, in case it reaches the node
  /// late, and so that the timer does not finish before it.
  String whileArmed(String fault, String command) {
    return """
    true >%1$s/injector-%2$s.$$ && [ -f %1$s/undo-%2$s ] ||
      { echo 'the fault is no longer armed'; exit 1; }
    %3$s\
    """
        .formatted(folder, fault, command);
  }

  /// Cancels the undo command of `fault`, which has been healed. After an unconfirmed injection, it
  /// runs once more first.
  ///
  /// @throws IOException if an injection that has timed out may still take effect
  synchronized void disarm(String fault) throws IOException {
    if (armed.contains(fault)) {
      shell.run(
          IS_INJECTING
              + """
              undo=%s/undo-%s
              ! is_injecting "$undo" || { echo 'the fault is still being injected'; exit 1; }
              if %b && [ -f "$undo" ]; then sh "$undo" || exit; fi
              rm -f "$undo"
              """
                  .formatted(folder, fault, unconfirmed.contains(fault)));
      armed.remove(fault);
      unconfirmed.remove(fault);
    }
  }

  /// Sends a heartbeat.
  ///
  /// @return `false` if the timer has already undone the faults
  synchronized boolean renew() throws IOException {
    if (!exists) {
      return true;
    }
    heartbeats++;
    String output =
        shell.run(
            "d=%s\n[ -d \"$d\" ] || exit 0\nprintf %d >\"$d/alive\"\n%secho there"
                .formatted(folder, heartbeats, start));
    exists = output.endsWith("there");
    boolean isUndone = !exists && !armed.isEmpty();
    if (isUndone) {
      armed.clear();
      unconfirmed.clear();
    }
    return !isUndone;
  }

  /// Removes the timer.
  synchronized void close() throws IOException {
    if (exists) {
      shell.run("rm -rf " + folder);
      exists = false;
    }
  }

  /// Immediately runs all undo commands that any run has armed for a cluster on one host.
  ///
  /// @return a line for each fault that was undone
  static String undoAll(Shell shell, String cluster) throws IOException {
    return shell.run(
        IS_INJECTING
            + """
            status=0
            for d in %s%s@*; do
              [ -d "$d" ] && [ -O "$d" ] || continue
              for undo in "$d"/undo-*; do
                [ -f "$undo" ] || continue
                if is_injecting "$undo"; then
                  sh "$undo" >/dev/null 2>&1
                  echo 'a fault is still being injected; try again'
                  status=1
                elif sh "$undo" >/dev/null 2>&1; then
                  echo "${undo##*undo-}"
                  rm -f "$undo"
                else
                  status=1
                fi
              done
              ls "$d" | grep -q undo- || rm -rf "$d"
            done
            exit $status
            """
                .formatted(FOLDER_PREFIX, cluster));
  }
}
