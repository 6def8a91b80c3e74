package dev.labrys.simulator.jvm;

import dev.labrys.cluster.Launch;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.cluster.watch.Readiness;
import dev.labrys.history.Seed;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.Simulation;
import dev.labrys.simulator.api.Nodes;
import dev.labrys.simulator.api.SimulatedSystem;
import dev.labrys.simulator.linux.SharedMachineConfig;
import dev.labrys.simulator.os.file.PowerLossPolicy;
import dev.labrys.simulator.protocol.ChildPool;
import dev.labrys.simulator.server.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Simulated nodes that run a main class of these tests.
final class TestCluster implements AutoCloseable {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final ChildPool POOL = build();
  private static final SharedMachineConfig NO_PROGRAMS =
      new SharedMachineConfig(() -> Path.of("no-stub"), new LinkedHashMap<>(), List.of());

  final Simulation simulation;

  /// What the nodes have printed, and their crashes and violations.
  final List<String> lines = new ArrayList<>();

  /// Runs the processes without clients, and reports each exit as a crash.
  private final class Processes implements Nodes {
    private final ServerProcess.Driver driver;
    private final PowerLossPolicy model;
    private final Map<Integer, Running> running = new HashMap<>();
    private final Set<Integer> powerless = new HashSet<>();
    private Consumer<Output> outputs = _ -> {};

    private record Running(ServerProcess process, long originNanos) {}

    Processes(PowerLossPolicy model, List<String> arguments) throws IOException {
      this.model = model;
      this.driver =
          JvmProcess.driver(
              POOL.open(),
              words ->
                  new JavaCommand(
                      List.of(), List.of(), Map.of("node", words.getFirst()), arguments));
    }

    @Override
    public void step(int node, long clockNanos, Input input, Consumer<Output> sink) {
      outputs = sink;
      if (input instanceof Input.Start start) {
        long originNanos = running.containsKey(node) ? running.get(node).originNanos : clockNanos;
        ServerProcess.Startup startup =
            new ServerProcess.Startup(
                new ServerProcess.Platform(NO_PROGRAMS, model, Map.of(), Map.of(), Set.of()),
                new Launch(List.of("" + node), new TreeMap<>(), new Readiness.Line("")),
                start,
                originNanos,
                clockNanos - originNanos,
                Optional.of(model).filter(_ -> powerless.remove(node)));
        running.put(node, new Running(driver.create(startup, new Log(node)), originNanos));
      }
      Running own = Objects.requireNonNull(running.get(node));
      own.process.receive(clockNanos - own.originNanos, input);
      if (!(input instanceof Input.Stop)) {
        own.process.run(clockNanos - own.originNanos);
      }
    }

    @Override
    public void losePower(int node) {
      powerless.add(node);
    }

    @Override
    public void close() {
      driver.close();
    }

    private final class Log implements ServerProcess.Listener {
      private final int node;
      private final List<String> printed = new ArrayList<>();

      Log(int node) {
        this.node = node;
      }

      @Override
      public void emit(Output output) {
        outputs.accept(output);
      }

      @Override
      public void print(String line) {
        printed.add(line);
        emit(new Output.Print(line));
      }

      @Override
      public void report(byte[] events) {}

      @Override
      public void exited(int code) {
        emit(new Output.Crash("n%d exited with code %d: %s".formatted(node, code, printed)));
      }

      @Override
      public List<String> tail(int count) {
        return printed;
      }
    }
  }

  private record System(Nodes open, Set<Feature> features, Map<String, String> settings)
      implements SimulatedSystem {}

  TestCluster(int size, long seed, PowerLossPolicy model, String... arguments) throws IOException {
    Nodes nodes = new Processes(model, List.of(arguments));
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
