package dev.labrys.cluster.process;

import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.cluster.host.ProcessGuard;
import dev.labrys.cluster.host.ProcessStat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A process, its session and its descendants. Faults must also reach a program that a launcher has
/// started, even in another process group.
///
/// A group ID is not reused while the group has members. A process that is not a group leader, as
/// on machines without `setsid`, is treated as a group of one.
///
/// @param leader the first process, which may have exited
record ProcessGroup(ProcessHandle leader) {
  private static final Path PROC_DIR = Path.of("/proc");
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration HALT_TIMEOUT = Duration.ofMillis(50);

  /// The states of stopped and dead threads.
  private static final Set<String> STOPPED_STATES = Set.of("T", "t", "Z", "X", "x");

  /// The states that count as stopped. They include uninterruptible sleep, because such a thread
  /// stops before it returns to user space.
  private static final Set<String> STOPPED_OR_BLOCKED_STATES = Set.of("T", "t", "Z", "X", "x", "D");

  /// Uses the shell builtin because not every machine has a `kill` executable.
  private static final String KILL_SCRIPT =
      """
      signal=$1 leader=$2
      shift 2
      [ $# -eq 0 ] || kill -s "$signal" "$@" 2>/dev/null
      kill -s "$signal" -- "-$leader" 2>/dev/null || [ $# -gt 0 ] || kill -s "$signal" "$leader"
      """;

  ProcessGroup {
    if (leader.pid() <= 1) {
      throw new IllegalArgumentException(
          "refusing to signal process group %d, which would address all processes"
              .formatted(leader.pid()));
    }
  }

  /// Sends a signal to each member.
  ///
  /// The members are checked immediately beforehand. PIDs are allocated sequentially, so none can
  /// have been reused in between.
  ///
  /// @throws IOException if there is no member, or the signal cannot be sent
  void send(Signal signal) throws IOException {
    List<ProcessHandle> members = members();
    if (members.isEmpty()) {
      throw new IOException("process %d and its children have exited".formatted(pid()));
    }
    List<String> command =
        new ArrayList<>(List.of("/bin/sh", "-c", KILL_SCRIPT, "kill", signal.name(), "" + pid()));
    // A second SIGTERM often means that a server should skip its shutdown.
    members.stream()
        .map(member -> Long.toString(member.pid()))
        .filter(name ->
            ProcessStat.read(PROC_DIR.resolve(name))
                .filter(stat -> !stat.group().equals("" + pid()))
                .isPresent())
        .forEach(command::add);
    ExternalCommand.run(command.toArray(String[]::new));
  }

  /// Waits until all threads of all members have stopped after [Signal#STOP].
  ///
  /// A thread stops when it is next scheduled, which may take a while on a busy machine, or when
  /// its system call returns. A system call that depends on a stopped process never returns: a
  /// parent in `vfork` stops only after its child has called `exec`. [Signal#CONT], in contrast,
  /// takes effect before it is delivered.
  ///
  /// @throws IOException if a member does not stop in time
  void awaitStopped() throws IOException {
    if (!awaitStates(STOPPED_STATES, TIMEOUT) && !allInStates(STOPPED_OR_BLOCKED_STATES)) {
      throw new IOException("timed out pausing process %d and its children".formatted(pid()));
    }
  }

  /// Stops all members and waits briefly until none is running user code. System calls may still be
  /// in progress, and some that are blocked on a frozen disk are never reported as blocked.
  void halt() throws IOException {
    sendIfAlive(Signal.STOP);
    awaitStates(STOPPED_OR_BLOCKED_STATES, HALT_TIMEOUT);
  }

  /// Waits until all threads of all members are in one of these states. Returns `false` on timeout.
  private boolean awaitStates(Set<String> states, Duration timeout) throws IOException {
    return Await.untilUninterruptibly(timeout, () -> allInStates(states));
  }

  /// Returns whether all threads of all members are in one of these states.
  private boolean allInStates(Set<String> states) throws IOException {
    if (!Files.isDirectory(PROC_DIR)) {
      return true;
    }
    for (ProcessHandle member : members()) {
      try (Stream<Path> threads = Files.list(PROC_DIR.resolve(member.pid() + "/task"))) {
        if (!threads.allMatch(
            thread ->
                ProcessStat.read(thread).map(stat -> states.contains(stat.state())).orElse(true))) {
          return false;
        }
      } catch (NoSuchFileException | UncheckedIOException e) {
        // The process has exited, which counts as stopped.
      }
    }
    return true;
  }

  /// Sends a signal to each member. Does nothing if the group is empty.
  void sendIfAlive(Signal signal) throws IOException {
    try {
      send(signal);
    } catch (IOException e) {
      if (hasMember()) {
        throw e;
      }
    }
  }

  /// Kills all members and waits until they have exited.
  void kill() throws IOException {
    sendIfAlive(Signal.KILL);
    if (!awaitExit(System.nanoTime() + TIMEOUT.toNanos())) {
      throw new IOException("timed out killing process %d and its children".formatted(pid()));
    }
  }

  /// Waits until all members have exited, or until `deadline`, a value of [System#nanoTime].
  ///
  /// @return whether all have exited
  boolean awaitExit(long deadline) throws IOException {
    return Await.untilUninterruptibly(
        Duration.ofNanos(deadline - System.nanoTime()), () -> !hasMember());
  }

  /// Returns whether any member is alive.
  boolean hasMember() throws IOException {
    return !members().isEmpty();
  }

  /// Returns the live members.
  List<ProcessHandle> members() throws IOException {
    if (!Files.isDirectory(PROC_DIR)) {
      return leader.isAlive() ? List.of(leader) : List.of();
    }
    if (!leader.isAlive() && Files.exists(PROC_DIR.resolve("" + pid()))) {
      // The PID has been reused, so the group is empty.
      return List.of();
    }
    Set<String> descendants =
        leader
            .descendants()
            .filter(each -> !ProcessGuard.isGuard(each))
            .map(each -> Long.toString(each.pid()))
            .collect(Collectors.toSet());
    return FileTrees.names(PROC_DIR).stream()
        .filter(name -> isMember(name, descendants))
        .flatMap(name -> ProcessHandle.of(Long.parseLong(name)).stream())
        .toList();
  }

  private boolean isMember(String name, Set<String> descendants) {
    String groupId = Long.toString(pid());
    return Character.isDigit(name.charAt(0))
        && ProcessStat.read(PROC_DIR.resolve(name))
            .filter(stat ->
                !stat.isDead()
                    && (name.equals(groupId)
                        || stat.group().equals(groupId)
                        || stat.session().equals(groupId)
                        || descendants.contains(name)))
            .isPresent();
  }

  private long pid() {
    return leader.pid();
  }
}
