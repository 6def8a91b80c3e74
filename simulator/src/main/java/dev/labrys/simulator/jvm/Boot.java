package dev.labrys.simulator.jvm;

import dev.labrys.simulator.os.file.Durability;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// What the host needs to start one process. It travels in the settings of a `start`.
///
/// @param arguments the main class, and its arguments
/// @param powerLoss the file system, if the node has lost power since its last start
public record Boot(
    List<String> arguments,
    Map<String, String> properties,
    Map<String, String> environment,
    Optional<Durability> powerLoss) {

  /// The only timer that the host uses.
  public static final int TIMER = 0;

  // The host reports these by appending to files that never reach the disk.
  public static final String EVENTS = "events";
  public static final String EXIT_CODE = "exit-code";
  public static final String REFUSALS = "refusals";

  private static final String ARGUMENT = "argument.";
  private static final String PROPERTY = "property.";
  private static final String VARIABLE = "variable.";
  private static final String POWER_LOSS = "power-loss";
  private static final String ORIGIN = "origin";

  public static Boot fromSettings(Map<String, String> settings) {
    return new Boot(
        List.copyOf(select(settings, ARGUMENT).values()),
        select(settings, PROPERTY),
        select(settings, VARIABLE),
        Optional.ofNullable(settings.get(POWER_LOSS)).map(Durability::valueOf));
  }

  /// Returns the time on the node's clock from which the host counts.
  public static long originNanos(Map<String, String> settings) {
    return Long.parseLong(settings.getOrDefault(ORIGIN, "0"));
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

  Map<String, String> toSettings(long originNanos) {
    Map<String, String> settings = new TreeMap<>();
    arguments.forEach(word -> settings.put(ARGUMENT + "%05d".formatted(settings.size()), word));
    properties.forEach((name, value) -> settings.put(PROPERTY + name, value));
    environment.forEach((name, value) -> settings.put(VARIABLE + name, value));
    powerLoss.ifPresent(model -> settings.put(POWER_LOSS, model.name()));
    settings.put(ORIGIN, Long.toString(originNanos));
    return settings;
  }
}
