package dev.labrys.cluster.machine;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.OwnerTag;
import dev.labrys.cluster.host.Script;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.Resource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// The commands that signal and measure the processes of a node, on any [Host].
///
/// A node is given by the IDs of its first processes, and includes their groups, sessions and
/// descendants. A command fails unless its signal is seen to take effect.
public final class ProcessCommands {
  /// The time that a node has to shut down.
  public static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  private static final Script SCRIPT = Script.of(ProcessCommands.class, "processes.sh");
  private static final Pattern AMOUNT =
      Pattern.compile("(?m)^(memory-kib|descriptors|disk) (\\d{1,15})$");

  private ProcessCommands() {}

  /// What can be done to the processes of a node.
  public enum Action {
    /// Fails unless they exist, and may be signaled.
    CHECK,
    /// Suspends them, and waits until all threads have stopped.
    PAUSE,
    /// Suspends them without waiting for their system calls to return.
    HALT,
    RESUME,
    /// Kills them, and waits until they have exited.
    DESTROY;

    public List<String> on(List<Long> pids) {
      return SCRIPT.command(name().toLowerCase(Locale.ROOT), pids);
    }
  }

  /// Returns the command that stops a node gracefully. It prints something only if the node is
  /// still running after the [#STOP_TIMEOUT].
  public static List<String> stop(long pid) {
    return SCRIPT.command("stop", STOP_TIMEOUT.toSeconds(), pid);
  }

  /// Returns the command that kills all processes with a tag.
  public static List<String> destroyTagged(OwnerTag owner) {
    return SCRIPT.command("destroy_tagged", owner);
  }

  /// Returns the command that prints the processes of a container.
  public static List<String> inContainer(String id) {
    return SCRIPT.command("in_container", id);
  }

  /// Returns the command that tries the [TracerProgram] on its input, in a temporary file in
  /// `folder`.
  static List<String> probeTracer(Path folder) {
    return SCRIPT.command("probe_tracer", folder);
  }

  /// Returns the command that reads the [TracerProgram] from standard input, and saves it.
  static List<String> installTracer(Path file) {
    return SCRIPT.command("install_tracer", file);
  }

  static List<String> trace(Path tracer, Path lease, Path data, long pid) {
    return SCRIPT.command("trace", tracer, lease, data, pid);
  }

  /// Parses a list of process IDs. It ignores 0, which systemd prints for a service that is down.
  public static List<Long> parse(String output) {
    return Pattern.compile("\\s+")
        .splitAsStream(output)
        .filter(word -> word.matches("[1-9]\\d{0,9}"))
        .map(Long::valueOf)
        .toList();
  }

  /// Measures the resources of a node. It omits what the user may not read.
  static Entry.ResourcesUsed measure(
      NodeId node, NodeHostLocation home, long pid, Optional<Path> data) throws IOException {
    SortedMap<Resource, Long> amounts = new TreeMap<>();
    for (MatchResult line :
        AMOUNT
            .matcher(home.run(SCRIPT.command("measure", pid, data.stream().toList())))
            .results()
            .toList()) {
      long amount = Long.parseLong(line.group(2));
      switch (line.group(1)) {
        case "memory-kib" -> amounts.merge(Resource.MEMORY, amount << 10, Long::sum);
        case "descriptors" -> amounts.merge(Resource.DESCRIPTORS, amount, Long::sum);
        default -> amounts.merge(Resource.DISK, amount, Long::sum);
      }
    }
    return new Entry.ResourcesUsed(node.name(), pid, amounts);
  }
}
