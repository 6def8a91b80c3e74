package dev.labrys.cluster.host;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/// The identity of a process, unique across machines, containers and reboots.
///
/// PIDs are reused and are local to a PID namespace, so the identity also includes the host, the
/// namespace and the start time.
///
/// @param place the host name and PID namespace
/// @param pid the PID in that namespace
/// @param started the start time on the kernel's boot clock, which is immune to wall clock changes
public record ProcessIdentity(String place, long pid, String started) {
  private static final Path PROC_DIR = Path.of("/proc");

  /// Returns the identity of this JVM.
  public static ProcessIdentity self() {
    return of(ProcessHandle.current());
  }

  /// Returns the identity of a local process.
  public static ProcessIdentity of(ProcessHandle process) {
    return new ProcessIdentity(localPlace(), process.pid(), startTimeOf(process));
  }

  private static String localPlace() {
    String name =
        read(PROC_DIR.resolve("sys/kernel/hostname"))
            .orElse(System.getenv().getOrDefault("HOSTNAME", "here"));
    return "%s %s".formatted(name, pidNamespace()).strip();
  }

  private static String pidNamespace() {
    try {
      return Files.readSymbolicLink(PROC_DIR.resolve("self/ns/pid")).toString();
    } catch (IOException | UnsupportedOperationException e) {
      return "";
    }
  }

  private static String startTimeOf(ProcessHandle process) {
    String bootId = read(PROC_DIR.resolve("sys/kernel/random/boot_id")).orElse("");
    return stat(process)
        .map(stat -> bootId + "/" + stat.startTime())
        .orElseGet(() -> process.info().startInstant().orElse(Instant.EPOCH).toString());
  }

  private static Optional<ProcessStat> stat(ProcessHandle process) {
    return ProcessStat.read(PROC_DIR.resolve(Long.toString(process.pid())));
  }

  /// Reads a file that may contain arbitrary bytes, such as a command name.
  static Optional<String> read(Path file) {
    try {
      return Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1).strip());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /// Returns the process if it is alive and in this PID namespace.
  public Optional<ProcessHandle> find() {
    return isLocal() ? ProcessHandle.of(pid).filter(this::isSameLiveProcess) : Optional.empty();
  }

  /// Returns whether the process is known to have exited. Always `false` for a process on another
  /// machine or in another PID namespace.
  public boolean isGone() {
    return isLocal() && find().isEmpty();
  }

  private boolean isLocal() {
    return place.equals(localPlace());
  }

  private boolean isSameLiveProcess(ProcessHandle found) {
    boolean isDead = stat(found).filter(ProcessStat::isDead).isPresent();
    return found.isAlive() && !isDead && startTimeOf(found).equals(started);
  }
}
