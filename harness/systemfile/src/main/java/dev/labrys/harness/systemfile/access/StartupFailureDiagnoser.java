package dev.labrys.harness.systemfile.access;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.SystemMissingException;
import dev.labrys.cluster.host.BuildCache;
import dev.labrys.history.record.node.AdapterException;
import dev.labrys.history.record.node.LimitException;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Output;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;

/// Watches the first starts of a simulated server, and explains why one fails.
public final class StartupFailureDiagnoser implements Observer {
  private static final int MAX_LOG_LENGTH = 16 << 20;

  private final String system;
  private final String guide;
  private final Map<String, String> missingCalls = new TreeMap<>();
  private final Map<Integer, StringBuilder> logs = new TreeMap<>();
  private final CRC32 checksum = new CRC32();

  /// Starts a simulated cluster.
  @FunctionalInterface
  public interface Start {
    void perform(Observer observer) throws IOException;
  }

  /// @param guide the file name of the how-to guide for the driver
  public StartupFailureDiagnoser(String system, String guide) {
    this.guide = guide;
    this.system = system;
  }

  /// Returns the map in which the simulation must collect the system calls that it lacks.
  public Map<String, String> missingCalls() {
    return missingCalls;
  }

  /// Returns a checksum of all that the nodes have done during a start.
  ///
  /// @throws SystemMissingException if it fails, or a system call is missing
  public long perform(Start start) throws IOException {
    checksum.reset();
    logs.clear();
    List<String> problems = new ArrayList<>();
    try {
      start.perform(this);
    } catch (IOException | AdapterException | LimitException e) {
      problems.add(e.getMessage());
    }
    if (!missingCalls.isEmpty()) {
      problems.addFirst(
          "it makes system calls that are not simulated: %s. If it can do without them, add 'refused-calls: %s'. %s"
              .formatted(
                  String.join(", ", missingCalls.values()),
                  missingCalls.keySet(),
                  problems.isEmpty()
                      ? "It has started although they failed."
                      : "After they had failed:"));
    }
    if (problems.isEmpty()) {
      return checksum.getValue();
    }
    throw new SystemMissingException(
        "%s does not start in simulation (see docs/how-to/%s): %s%nThe logs of the nodes are in %s"
            .formatted(system, guide, String.join("\n", problems), saveLogs()));
  }

  /// Replaces the logs of the previous failure. No run exists yet that could keep them.
  private Path saveLogs() throws IOException {
    return BuildCache.ofUser()
        .update(
            "failed-start",
            system,
            folder -> {
              for (Map.Entry<Integer, StringBuilder> log : logs.entrySet()) {
                Files.writeString(
                    folder.resolve(NodeId.numbered(log.getKey()) + ".log"), log.getValue());
              }
            });
  }

  @Override
  public void output(long nanos, int node, Output output) {
    StringBuilder log = logs.computeIfAbsent(node, _ -> new StringBuilder());
    if (output instanceof Output.Print(String line) && log.length() < MAX_LOG_LENGTH) {
      log.append(line).append('\n');
    }
    checksum.update(
        switch (output) {
          case Output.Send send -> send.data();
          case Output.Append write -> write.data();
          case Output.Print _, Output.SetTimer _ ->
              output.toString().getBytes(StandardCharsets.UTF_8);
          default -> new byte[0];
        });
  }
}
