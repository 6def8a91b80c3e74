package dev.labrys.cluster.machine;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeLimits;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.cluster.host.RunTag;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The cgroup of one node, which measures and limits the resources of its processes.
///
/// It is created directly below the root of each hierarchy, where cleanup finds it by name.
///
/// @param name the name, which contains the run tag
record ControlGroup(Controller cpu, Controller memory, String name) implements Limiter {
  private static final String PREFIX = "labrys_";
  private static final String PROCS_FILE = "cgroup.procs";
  private static final long MILLION = 1_000_000;
  private static final String NO_LIMIT = "-1";
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /// With an invalid name, a limit could apply to other processes or to the whole machine.
  ControlGroup {
    if (tag(name).isEmpty()) {
      throw new IllegalArgumentException("invalid cgroup name: \"%s\"".formatted(name));
    }
  }

  /// Returns the group of a node, without [creating][#create] it.
  ///
  /// @throws IOException if cgroups are unavailable
  static ControlGroup of(RunTag tag, NodeId node) throws IOException {
    return named("%s%s.%s".formatted(PREFIX, tag, node));
  }

  static ControlGroup named(String name) throws IOException {
    return new ControlGroup(
        Controller.find(Controller.Kind.CPU), Controller.find(Controller.Kind.MEMORY), name);
  }

  /// Returns the run to which the group `name` belongs; empty if Labrys did not create it.
  static Optional<RunTag> tag(String name) {
    int dot = name.indexOf('.');
    return name.startsWith(PREFIX) && dot > 0
        ? RunTag.parse(name.substring(PREFIX.length(), dot))
        : Optional.empty();
  }

  /// Returns the names of the groups of all runs.
  static Set<String> names() throws IOException {
    Set<String> names = new LinkedHashSet<>();
    for (Controller controller : Controller.all()) {
      names.addAll(FileTrees.names(controller.root()));
    }
    names.removeIf(name -> tag(name).isEmpty());
    return names;
  }

  /// Returns why cgroups are unavailable; empty if a probe succeeded.
  static Optional<String> unavailableReason() {
    try {
      ControlGroup probe = of(RunTag.next(), new NodeId("trial"));
      try {
        probe.create();
        ExternalCommand.withIdleProcess(probe::wrap, probe::verify);
      } finally {
        probe.remove();
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of("limits require Linux, root and control groups: " + e.getMessage());
    }
  }

  private void verify(ProcessHandle member) throws IOException {
    if (!members().contains(member)) {
      throw new IOException("failed to add a process to cgroup " + name);
    }
    limitCpu(MILLION);
    limitMemory(memoryInUse() + (64L << 20));
    limitMemory(NodeLimits.UNLIMITED);
    memoryKills();
  }

  /// Returns the folders of the group, one for each hierarchy.
  private Set<Path> folders() {
    return new LinkedHashSet<>(List.of(cpu.root().resolve(name), memory.root().resolve(name)));
  }

  void create() throws IOException {
    for (Path path : folders()) {
      Files.createDirectory(path);
    }
  }

  /// Wraps `command` so that it and its children run in the group.
  List<String> wrap(List<String> command) {
    String joinScript =
        folders().stream()
            .map(folder -> "echo $$ >'%s' && ".formatted(folder.resolve(PROCS_FILE)))
            .collect(Collectors.joining("", "", "exec \"$@\""));
    List<String> wrapped = new ArrayList<>(List.of("/bin/sh", "-c", joinScript, "join"));
    wrapped.addAll(command);
    return wrapped;
  }

  private Set<ProcessHandle> members() throws IOException {
    Set<ProcessHandle> members = new LinkedHashSet<>();
    for (Path path : folders()) {
      if (Files.exists(path)) {
        for (String pid : Files.readAllLines(path.resolve(PROCS_FILE))) {
          ProcessHandle.of(Long.parseLong(pid)).ifPresent(members::add);
        }
      }
    }
    return members;
  }

  @Override
  public void limitCpu(long millionths) throws IOException {
    boolean isUnlimited = millionths == NodeLimits.UNLIMITED;
    String quota = Long.toString(Limiter.quotaMicros(millionths));
    switch (cpu.version()) {
      case V1 -> {
        write(cpu, "cpu.cfs_period_us", Long.toString(PERIOD_MICROS));
        write(cpu, "cpu.cfs_quota_us", quota);
      }
      case V2 -> write(cpu, "cpu.max", (isUnlimited ? "max" : quota) + " " + PERIOD_MICROS);
    }
  }

  @Override
  public long memoryInUse() throws IOException {
    return switch (memory.version()) {
      case V1 ->
          Long.parseLong(read(memory, "memory.usage_in_bytes"))
              - count(memory, "memory.stat", "total_inactive_file");
      case V2 ->
          Long.parseLong(read(memory, "memory.current"))
              - count(memory, "memory.stat", "inactive_file");
    };
  }

  @Override
  public void limitMemory(long bytes) throws IOException {
    boolean isUnlimited = bytes == NodeLimits.UNLIMITED;
    switch (memory.version()) {
      case V1 -> {
        String limit = isUnlimited ? NO_LIMIT : Long.toString(bytes);
        // The memory+swap limit must never be lower than the memory limit.
        writeIfExists(memory, "memory.memsw.limit_in_bytes", NO_LIMIT);
        write(memory, "memory.limit_in_bytes", limit);
        writeIfExists(memory, "memory.memsw.limit_in_bytes", limit);
      }
      case V2 -> {
        writeIfExists(memory, "memory.swap.max", isUnlimited ? "max" : "0");
        write(memory, "memory.max", isUnlimited ? "max" : Long.toString(bytes));
      }
    }
  }

  @Override
  public long memoryKills() throws IOException {
    return switch (memory.version()) {
      case V1 -> count(memory, "memory.oom_control", "oom_kill");
      case V2 -> count(memory, "memory.events", "oom_kill");
    };
  }

  private long count(Controller controller, String file, String key) throws IOException {
    return read(controller, file)
        .lines()
        .filter(line -> line.startsWith(key + " "))
        .map(line -> Long.parseLong(line.substring(key.length() + 1).strip()))
        .findFirst()
        .orElseThrow(() -> new IOException("%s of %s has no %s".formatted(file, name, key)));
  }

  private String read(Controller controller, String file) throws IOException {
    return Files.readString(controller.root().resolve(name).resolve(file)).strip();
  }

  /// Writes to an existing file only: the kernel creates these files with the group.
  private void write(Controller controller, String file, String text) throws IOException {
    try {
      Files.writeString(
          controller.root().resolve(name).resolve(file),
          text,
          StandardOpenOption.WRITE,
          StandardOpenOption.TRUNCATE_EXISTING);
    } catch (IOException e) {
      throw new IOException(
          "failed to write %s to %s of %s: %s".formatted(text, file, name, e.getMessage()), e);
    }
  }

  /// Ignores a missing file, as on a kernel without swap support.
  private void writeIfExists(Controller controller, String file, String text) throws IOException {
    if (Files.exists(controller.root().resolve(name).resolve(file))) {
      write(controller, file, text);
    }
  }

  /// Kills the members, if any, and removes the group.
  void remove() throws IOException {
    for (Path folder : folders()) {
      Await.retry(
          TIMEOUT,
          () -> {
            if (Files.exists(folder)) {
              members().forEach(ProcessHandle::destroyForcibly);
              Files.deleteIfExists(folder);
            }
          });
    }
  }
}
