package dev.labrys.simulator.jvm;

import dev.labrys.simulator.os.file.PowerLossPolicy;
import dev.labrys.simulator.server.ServerProcess;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What the host needs to start one process. It travels in the settings of a `start`.
///
/// @param arguments the main class, and its arguments
/// @param files the text of the files that are not on its disk, by their paths
/// @param originNanos the time on the node's clock from which the host counts
/// @param powerLoss the file system, if the node has lost power since its last start
public record JvmBootParameters(
    List<String> arguments,
    Map<String, String> properties,
    Map<String, String> environment,
    Map<String, String> files,
    long originNanos,
    Optional<PowerLossPolicy> powerLoss) {

  /// The only timer that the host uses.
  public static final int TIMER = ServerProcess.FIRST_TIMER;

  // The host reports these by appending to files that never reach the disk.
  public static final String EVENTS = "events";
  public static final String EXIT_CODE = "exit-code";
  public static final String REFUSALS = "refusals";

  /// The file to which the host appends its listening ports whenever they change.
  public static final String PORTS = "ports";

  private static final String ARGUMENT = "argument.";
  private static final String PROPERTY = "property.";
  private static final String VARIABLE = "variable.";
  private static final String FILE = "file.";
  private static final String POWER_LOSS = "power-loss";
  private static final String ORIGIN = "origin";

  public static JvmBootParameters fromSettings(Map<String, String> settings) {
    return new JvmBootParameters(
        List.copyOf(select(settings, ARGUMENT).values()),
        select(settings, PROPERTY),
        select(settings, VARIABLE),
        select(settings, FILE),
        Long.parseLong(settings.getOrDefault(ORIGIN, "0")),
        Optional.ofNullable(settings.get(POWER_LOSS)).map(PowerLossPolicy::valueOf));
  }

  public static byte[] encodePorts(List<Integer> ports) {
    ByteBuffer data = ByteBuffer.allocate(ports.size() * Character.BYTES);
    ports.forEach(port -> data.putChar((char) port.intValue()));
    return data.array();
  }

  static Set<Integer> decodePorts(byte[] data) {
    return ByteBuffer.wrap(data).asCharBuffer().chars().boxed().collect(Collectors.toSet());
  }

  private static SortedMap<String, String> select(Map<String, String> settings, String prefix) {
    SortedMap<String, String> selected = new TreeMap<>();
    settings.forEach((key, value) -> {
      if (key.startsWith(prefix)) {
        selected.put(key.substring(prefix.length()), value);
      }
    });
    return selected;
  }

  Map<String, String> toSettings() {
    Map<String, String> settings = new TreeMap<>();
    arguments.forEach(word -> settings.put(ARGUMENT + "%05d".formatted(settings.size()), word));
    properties.forEach((name, value) -> settings.put(PROPERTY + name, value));
    environment.forEach((name, value) -> settings.put(VARIABLE + name, value));
    files.forEach((path, text) -> settings.put(FILE + path, text));
    powerLoss.ifPresent(model -> settings.put(POWER_LOSS, model.name()));
    settings.put(ORIGIN, Long.toString(originNanos));
    return settings;
  }
}
