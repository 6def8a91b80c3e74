package dev.labrys.simulator.linux;

import dev.labrys.simulator.os.Errno;
import dev.labrys.simulator.os.SystemError;
import dev.labrys.simulator.os.file.Volume;
import dev.labrys.simulator.os.net.Network;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Decides where each path leads: to the volume, to a file that the model provides, or to the real
/// machine.
public final class GuestPathResolver {
  static final Path NULL_DEVICE = Path.of("/dev/null");

  private static final int MAX_GAPS = 1_000;
  private static final int MAX_LINKS = 40;
  private static final Path PROVIDED = Volume.MOUNT_POINT.resolve("system");

  /// The real files below these would make runs differ.
  private static final Set<String> VOLATILE = Set.of("proc", "sys", "dev", "run");

  private final Machine machine;
  private final Set<Path> provided = new HashSet<>();
  private final Map<String, Long> gaps = new TreeMap<>();
  private final List<String> newGaps = new ArrayList<>();

  /// A path on the volume, or on the real machine.
  record Place(Path path, boolean isReal) {}

  GuestPathResolver(Machine machine) {
    this.machine = machine;
  }

  /// Provides the files that describe a machine with one processor, and then `others`.
  public void provide(int hosts, Map<Path, String> others) {
    provide(
        "/etc/hosts",
        IntStream.rangeClosed(1, hosts)
            .mapToObj(host -> Network.address(host).getHostAddress() + " n" + host)
            .collect(Collectors.joining("\n", "127.0.0.1 localhost\n", "")));
    // Only their status comes from these.
    Stream.of("random", "urandom", "zero", "stdout", "stderr")
        .forEach(name -> provide("/dev/" + name, ""));
    provide("/etc/hostname", "n" + machine.number());
    provide("/etc/resolv.conf", "nameserver 127.0.0.1");
    provide("/etc/nsswitch.conf", "hosts: files\npasswd: files\ngroup: files");
    provide(
        "/etc/passwd",
        "node:x:%1$d:%1$d::%2$s:/bin/sh".formatted(ProcessCalls.USER, Volume.TEMPORARY_FOLDER));
    provide("/proc/cpuinfo", "processor\t: 0");
    provide("/proc/loadavg", "0.00 0.00 0.00 1/1 1");
    provide(
        "/proc/meminfo",
        "MemTotal: %1$d kB\nMemFree: %1$d kB\nMemAvailable: %1$d kB"
            .formatted(ProcessCalls.MEMORY_BYTES >> 10));
    provide("/proc/self/stat", "1 (server) S" + " 0".repeat(49));
    provide("/proc/self/statm", "0 0 0 0 0 0 0");
    provide("/proc/sys/net/core/somaxconn", "4096");
    provide("/sys/devices/system/cpu/online", "0");
    provide("/sys/devices/system/cpu/possible", "0");
    new TreeMap<>(others).forEach(this::provide);
  }

  private void provide(String path, String lines) {
    provide(Path.of(path), lines + "\n");
  }

  private void provide(Path path, String text) {
    provided.add(path);
    machine.volume.provide(
        path.startsWith(Volume.MOUNT_POINT) ? path : Path.of(PROVIDED + path.toString()),
        machine.installation.inside(text).getBytes(StandardCharsets.UTF_8));
  }

  /// Returns the accesses that have failed only because of the model, and when each first did.
  public Map<String, Long> gaps() {
    return Collections.unmodifiableMap(gaps);
  }

  public List<String> takeNewGaps() {
    List<String> taken = List.copyOf(newGaps);
    newGaps.clear();
    return taken;
  }

  void addGap(String gap) {
    if (gaps.size() < MAX_GAPS && gaps.putIfAbsent(gap, machine.clock().nowNanos()) == null) {
      newGaps.add(gap);
    }
  }

  /// @param followsLink whether to follow a symbolic link at the end of a path on the volume
  Place locate(Path absolute, boolean followsLink, SimProcess process) throws SystemError {
    Place place = locate(absolute, process);
    for (int links = 0; links < MAX_LINKS; links++) {
      Optional<Path> next = machine.volume.followLink(place.path(), followsLink);
      if (next.isEmpty()) {
        return place;
      }
      place = locate(next.get(), process);
    }
    throw new SystemError(Errno.ELOOP);
  }

  private Place locate(Path absolute, SimProcess process) {
    Path path = absolute.normalize();
    if (path.startsWith(Volume.MOUNT_POINT) || path.equals(NULL_DEVICE)) {
      return new Place(path, false);
    }
    String top = path.getNameCount() == 0 ? "" : path.getName(0).toString();
    if (VOLATILE.contains(top) || provided.contains(path)) {
      String name = path.toString().replace("/proc/" + process.pid, "/proc/self");
      if (machine.volume.find(PROVIDED + name).isEmpty() && !process.isCrashing()) {
        addGap("reading " + name);
      }
      return new Place(Path.of(PROVIDED + name), false);
    }
    // The program itself may be in the real /tmp.
    return top.equals("tmp")
            && (path.getNameCount() == 1 || !Files.exists(Path.of("/").resolve(path.subpath(0, 2))))
        ? new Place(Path.of(Volume.MOUNT_POINT + path.toString()), false)
        : new Place(machine.installation.outside(absolute), true);
  }

  /// Returns the path of a place that a program wants to change.
  Path writable(Place place) throws SystemError {
    if (place.isReal()) {
      addGap("writing " + machine.installation.inside(place.path().toString()));
      throw new SystemError(Errno.EACCES);
    }
    return place.path();
  }
}
