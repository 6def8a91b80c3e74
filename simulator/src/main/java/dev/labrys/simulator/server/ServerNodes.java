package dev.labrys.simulator.server;

import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.api.Debuggee;
import dev.labrys.simulator.api.Nodes;
import dev.labrys.simulator.linux.GuestPathResolver;
import dev.labrys.simulator.os.file.PowerLossPolicy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The machines of one run, as step functions. A [ServerCluster] says what they run.
public final class ServerNodes implements Nodes {
  private final ServerProcess.Platform platform;
  private final ServerProcess.Driver driver;
  private final Map<Integer, Server> servers = new TreeMap<>();
  private final Set<Integer> powerless = new HashSet<>();

  /// Each node's clock at its first start. Machines count from there, so that all wall clocks
  /// agree.
  private final Map<Integer, Long> origins = new HashMap<>();

  private @Nullable IntFunction<Server.Setup> launcher;

  public ServerNodes(ServerProcess.Platform platform, ServerProcess.Driver driver) {
    this.platform = platform;
    this.driver = driver;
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
    long originNanos = origins.computeIfAbsent(node, _ -> clockNanos);
    long nowNanos = clockNanos - originNanos;
    if (input instanceof Input.Start start) {
      Server.Setup setup = Objects.requireNonNull(launcher).apply(node);
      Optional<PowerLossPolicy> powerLoss =
          powerless.remove(node) ? Optional.of(platform.fileSystem()) : Optional.empty();
      ServerProcess.Startup startup =
          new ServerProcess.Startup(
              platform, setup.launch(), start, originNanos, nowNanos, powerLoss);
      servers.put(node, new Server(driver, startup, setup));
    }
    if (servers.containsKey(node)) {
      server(node).step(nowNanos, input, outputs);
    }
  }

  @Override
  public void breakAtNextStep(int node, Consumer<Debuggee> pause) {
    driver.breakAtNextStep(node, pause);
  }

  @Override
  public void losePower(int node) {
    powerless.add(node);
  }

  /// Returns the features that the nodes have declared in their event files.
  public List<Feature> declaredFeatures() {
    return servers.values().stream().flatMap(server -> server.events.features().stream()).toList();
  }

  /// See [GuestPathResolver#gaps].
  public SortedSet<String> gaps() {
    return servers.values().stream()
        .flatMap(server -> server.machine.files.gaps().keySet().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Override
  public void close() {
    try (driver) {
      servers.values().forEach(server -> server.machine.close());
    }
  }
}
