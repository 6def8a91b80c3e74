package dev.labrys.cluster.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/// Counts the bytes that arrive in the network namespace of a node on this machine. The count
/// continues if a restart gives the node a new namespace.
final class InterfaceCounter {
  private static final Path OWN_NAMESPACE = Path.of("/proc/self/ns/net");

  private Optional<ProcessHandle> member = Optional.empty();
  private long lastReading;
  private OptionalLong total = OptionalLong.empty();

  /// Returns the bytes so far; empty if the node has never been seen in a namespace of its own.
  synchronized OptionalLong read(MachineNode node) throws IOException {
    // Finding the process of a container takes a request to its engine.
    if (member.filter(ProcessHandle::isAlive).isEmpty()) {
      OptionalLong pid = node.hostPid();
      member = pid.isPresent() ? ProcessHandle.of(pid.getAsLong()) : Optional.empty();
    }
    if (member.isEmpty()) {
      return total;
    }
    try {
      Path process = Path.of("/proc", Long.toString(member.get().pid()));
      if (!Files.isSameFile(process.resolve("ns/net"), OWN_NAMESPACE)) {
        long reading = receivedBytes(process.resolve("net/dev"));
        long added = reading < lastReading ? reading : reading - lastReading;
        total = OptionalLong.of(total.orElse(0) + added);
        lastReading = reading;
      }
    } catch (IOException _) {
      // The node has just exited, or belongs to another user.
    }
    return total;
  }

  /// Adds up the first column of the lines `NAME: BYTES …`.
  private static long receivedBytes(Path table) throws IOException {
    return Files.readAllLines(table).stream()
        .map(line -> line.strip().split(":\\s*|\\s+"))
        .filter(words -> !words[0].equals("lo") && words[1].matches("\\d+"))
        .mapToLong(words -> Long.parseLong(words[1]))
        .sum();
  }
}
