package dev.labrys.harness.cli.terminal;

import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.OwnerTag;
import dev.labrys.cluster.host.ProcessIdentity;
import dev.labrys.cluster.host.RunsToClean;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the leftovers of runs on this machine, independently of `labrys clean`.
final class MachineInspection {
  private static final Path MOUNTS = Path.of("/proc/self/mountinfo");
  private static final int DEVICE = 2;
  private static final int MOUNT_POINT = 4;
  private static final Path NAMESPACES = Path.of("/run/netns");
  private static final Pattern MARK = Pattern.compile("[0-9a-f]{16}_[0-9]+_[0-9a-f]{16}_[0-9]+");

  /// The time that node watchdogs get to exit by themselves.
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Path machine;
  private final Set<String> before;
  private final Set<String> links = new LinkedHashSet<>();

  /// @param machine the file system that holds the runs
  MachineInspection(Path machine) throws IOException {
    this.machine = machine;
    this.before = Set.copyOf(unmarkedResources());
  }

  private static List<String> unmarkedResources() throws IOException {
    List<String> found = new ArrayList<>();
    for (String line : Files.readAllLines(MOUNTS)) {
      String[] words = line.split(" ", -1);
      found.add("mount of %s at %s".formatted(words[DEVICE], words[MOUNT_POINT]));
    }
    for (String kind : List.of("container ls --all", "network ls", "volume ls")) {
      ExternalCommand.run(("docker " + kind + " --quiet").split(" "))
          .lines()
          .forEach(id -> found.add("docker " + kind + ": " + id));
    }
    ProcessHandle.allProcesses()
        .filter(each -> ProcessIdentity.of(each).find().isPresent())
        .map(each -> "process %d %s".formatted(each.pid(), each.info().commandLine().orElse("")))
        .forEach(found::add);
    return found;
  }

  /// Records the current networks, since links do not identify their creator.
  void recordNetworks() throws IOException {
    names(NAMESPACES)
        .forEach(name -> links.add("lab" + new OwnerTag(name.split("-", -1)[1]).shortId()));
  }

  /// @throws IOException if anything other than files is left
  void requireNone() throws IOException {
    Await.retry(
        TIMEOUT,
        () -> {
          List<String> found = find();
          if (!found.isEmpty()) {
            throw new IOException("left behind: " + String.join("\n  ", found));
          }
        });
  }

  private List<String> find() throws IOException {
    List<String> found = unmarkedResources();
    found.removeAll(before);
    names(NAMESPACES).forEach(name -> found.add("namespace " + name));

    names(Path.of("/sys/class/net")).stream().filter(links::contains).forEach(found::add);
    for (String device : names(Path.of("/sys/block"))) {
      Path file = Path.of("/sys/block", device, "loop/backing_file");
      found.addAll(marked(Files.exists(file) ? Files.readString(file) : ""));
    }
    found.addAll(marked(ExternalCommand.run("/bin/sh", "-c", "nft list tables || true")));
    return found;
  }

  private static List<String> names(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  /// Returns the run tags in a text that belong to this PID namespace.
  private static List<String> marked(String text) {
    return MARK.matcher(text)
        .results()
        .map(MatchResult::group)
        .filter(mark -> OwnerTag.parse(mark).filter(run -> run.isIn(RunsToClean.ALL)).isPresent())
        .map(mark -> "something with the mark %s: %s".formatted(mark, text.strip()))
        .toList();
  }

  /// Class caches and the canary files may remain.
  ///
  /// @throws IOException if files of runs are left
  void requireNoFiles() throws IOException {
    for (String folder : List.of("runs", "tmp")) {
      if (!names(machine.resolve(folder)).isEmpty()) {
        throw new IOException("left in %s: %s".formatted(folder, names(machine.resolve(folder))));
      }
    }
  }
}
