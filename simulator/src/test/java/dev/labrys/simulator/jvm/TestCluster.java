package dev.labrys.simulator.jvm;

import dev.labrys.cluster.host.FileTrees;
import dev.labrys.history.Seed;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.Simulation;
import dev.labrys.simulator.api.Nodes;
import dev.labrys.simulator.api.SimulatedSystem;
import dev.labrys.simulator.os.file.Durability;
import dev.labrys.simulator.protocol.ChildPool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Simulated nodes that run a main class of these tests.
final class TestCluster implements AutoCloseable {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final ChildPool POOL = build();

  final Simulation simulation;

  /// What the nodes have printed, and their crashes and violations.
  final List<String> lines = new ArrayList<>();

  private record Program(Durability model, List<String> arguments, List<String> crashMessages)
      implements ServerNodes.Program {
    @Override
    public Boot boot(int node, List<Integer> members, boolean hasLostPower) {
      return new Boot(
          arguments,
          Map.of("node", "" + node),
          Map.of(),
          Optional.of(model).filter(_ -> hasLostPower));
    }
  }

  private record System(Nodes open, Set<Feature> features, Map<String, String> settings)
      implements SimulatedSystem {}

  TestCluster(int size, long seed, Durability model, String... arguments) throws IOException {
    Nodes nodes = new ServerNodes(POOL.open(), new Program(model, List.of(arguments), List.of()));
    simulation =
        new Simulation(
            new System(nodes, Set.of(Feature.PROCESS, Feature.UNORDERED), Map.of()),
            size,
            size,
            new Seed(seed));
    simulation.onCrash((_, reason) -> lines.add("crash: " + reason));
    simulation.observe(
        new Observer() {
          @Override
          public void output(long nanos, int node, Output output) {
            if (output instanceof Output.Print(String line)) {
              lines.add(line);
            } else if (output instanceof Event.Violation(String property, String evidence)) {
              lines.add(property + ": " + evidence);
            }
          }
        });
  }

  private static ChildPool build() {
    try {
      Path folder = Files.createDirectories(Path.of("target/simulated").toAbsolutePath());
      FileTrees.empty(folder);
      JvmRuntime runtime = new JvmRuntime(Files.createDirectory(folder.resolve("runtime")));
      runtime.build(Path.of("jvm/runtime"));
      JavaCommand program =
          new JavaCommand(
              List.of("-Dlabrys.max-stuck-polls=50"),
              List.of(folder.resolveSibling("test-classes")),
              Map.of(),
              List.of());
      runtime.rewrite(program, folder);
      return new ChildPool(runtime.command(program, folder), Map.of());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Makes the next cluster start a new JVM.
  static void stopJvms() {
    POOL.close();
  }

  /// Runs until there is a new line with a prefix, and returns the rest of it.
  String await(String prefix) {
    simulation.runUntil(
        () -> lines.stream().anyMatch(line -> line.startsWith(prefix) || line.startsWith("crash")),
        simulation.nowNanos() + TIMEOUT_NANOS);
    String found =
        lines.stream()
            .filter(line -> line.startsWith(prefix))
            .findFirst()
            .orElseThrow(() ->
                new AssertionError("no '%s' in:%n%s".formatted(prefix, String.join("\n", lines))));
    lines.remove(found);
    return found.substring(prefix.length()).strip();
  }

  @Override
  public void close() {
    simulation.close();
  }
}
