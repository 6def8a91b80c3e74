package dev.labrys.simulator.binary;

import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.api.Nodes;
import dev.labrys.simulator.linux.FileView;
import dev.labrys.simulator.linux.Installation;
import dev.labrys.simulator.linux.ProcessorPin;
import dev.labrys.simulator.os.file.Durability;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The machines of one run, as step functions. A [BinaryCluster] says what they run.
public final class BinaryNodes implements Nodes {
  final Platform platform;

  private final ProcessorPin pin = new ProcessorPin();
  private final Map<Integer, Server> servers = new TreeMap<>();
  private final Set<Integer> powerless = new HashSet<>();

  /// Each node's clock at its first start. Machines count from there, so that all wall clocks
  /// agree.
  private final Map<Integer, Long> origins = new HashMap<>();

  private @Nullable IntFunction<Server.Setup> launcher;

  /// What all machines have in common.
  ///
  /// @param environment the variables that every process inherits
  /// @param files the text of further system files
  /// @param harmlessGaps the gaps in the model with which the system is known to start
  public record Platform(
      Installation installation,
      Durability fileSystem,
      Map<String, String> environment,
      Map<Path, String> files,
      Set<String> harmlessGaps) {}

  public BinaryNodes(Platform platform) {
    this.platform = platform;
  }

  void launchWith(IntFunction<Server.Setup> setups) {
    launcher = setups;
  }

  /// Returns the latest server of a node, which may have stopped.
  Server server(int node) {
    return Objects.requireNonNull(servers.get(node));
  }

  @Override
  public void step(int node, long clockNanos, Input input, Consumer<Output> outputs) {
    long nowNanos = clockNanos - origins.computeIfAbsent(node, _ -> clockNanos);
    if (input instanceof Input.Start start) {
      servers.put(
          node,
          new Server(
              platform,
              Objects.requireNonNull(launcher).apply(node),
              start,
              nowNanos,
              powerless.remove(node)));
    }
    if (servers.containsKey(node)) {
      server(node).step(nowNanos, input, outputs);
    }
  }

  @Override
  public void losePower(int node) {
    powerless.add(node);
  }

  /// Returns the features that the nodes have declared in their event files.
  public List<Feature> declaredFeatures() {
    return servers.values().stream().flatMap(server -> server.events.features().stream()).toList();
  }

  /// See [FileView#gaps].
  public SortedSet<String> gaps() {
    return servers.values().stream()
        .flatMap(server -> server.machine.files.gaps().keySet().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Override
  public void close() {
    try (pin) {
      servers.values().forEach(server -> server.machine.close());
    }
  }
}
