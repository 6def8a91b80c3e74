package dev.labrys.simulator.server;

import static dev.labrys.simulator.NodeDevices.LOOKAHEAD_NANOS;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.history.Seed;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.NodeDevices;
import dev.labrys.simulator.api.Debuggee;
import dev.labrys.simulator.linux.Machine;
import dev.labrys.simulator.linux.ProcessorPin;
import dev.labrys.simulator.linux.SimProcess;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// A server that runs on the simulated Linux, beside its gateway.
public final class BinaryProcess implements ServerProcess {
  private static final int MAX_QUOTED = 5;

  /// The time between the first starts of nodes. Some servers wait for each other if they start
  /// together.
  private static final long STAGGER_NANOS = 20_000_000;

  /// The time in which a gap in the model may have caused an exit.
  private static final long GAP_NANOS = 1_000_000_000;

  /// The head start of the kernel and the gateway after a pause. On a real machine they keep
  /// running, so the server finds all messages and requests at once.
  private static final long RESUME_NANOS = 20_000_000;

  private static final long[] MAX_PREEMPTION_NANOS = {500_000, 500_000, 20_000_000};

  private final Startup startup;
  private final Listener listener;
  private final NodeDevices devices;
  private final RandomGenerator random;
  private final Machine machine;
  private Optional<SimProcess> process = Optional.empty();

  private BinaryProcess(Startup startup, Listener listener) {
    this.startup = startup;
    this.listener = listener;
    this.devices = new NodeDevices(listener::emit, listener::report);
    this.random = new Seed(startup.start().seed()).stream("machine");
    int node = startup.start().node();
    long nowNanos = startup.nowNanos();
    // The previous process may have run ahead, and clocks must not go back.
    long bootNanos =
        nowNanos + 2 * LOOKAHEAD_NANOS + (nowNanos == 0 ? (node - 1) * STAGGER_NANOS : 0);
    this.machine = new Machine(node, startup.platform().installation(), random, bootNanos, devices);
  }

  /// Returns the driver for one run. It keeps the calling thread on one processor until it is
  /// closed.
  public static Driver driver() {
    ProcessorPin pin = new ProcessorPin();
    return new Driver() {
      @Override
      public ServerProcess create(Startup startup, Listener listener) {
        return new BinaryProcess(startup, listener);
      }

      @Override
      public void breakAtNextStep(int node, Consumer<Debuggee> pause) {
        throw new UnsupportedOperationException("no debugger can attach to a simulated binary");
      }

      @Override
      public void close() {
        pin.close();
      }
    };
  }

  /// Adapts the capabilities of simulated servers to this driver.
  public static Capabilities capabilities(Capabilities servers) {
    return servers
        .with(Capability.STALL_THREADS)
        .probed(
            Set.of(Capability.OBSERVE_STEPS, Capability.RETIRE_NODES, Capability.CLASSIFY_MESSAGES),
            Optional.of("the simulator sees only the packets of a binary"));
  }

  @Override
  public Machine machine() {
    return machine;
  }

  @Override
  public void receive(long nowNanos, Input input) {
    switch (input) {
      case Input.Start _ -> start();
      case Input.Message(int from, byte[] packet) -> machine.network.receive(from, packet);
      case Input.Synced sync -> devices.complete(sync);
      case Input.Stop _ -> machine.close();
      default -> throw new IllegalArgumentException("unexpected input " + input);
    }
  }

  private void start() {
    devices.mount(machine.volume, startup.start(), startup.powerLoss(), random);
    startup.provideFiles(machine);
    SimProcess server =
        machine.start(startup.launch().command(), startup.environment(), listener::print);
    server.preemptFor(MAX_PREEMPTION_NANOS[random.nextInt(MAX_PREEMPTION_NANOS.length)]);
    CompletableFuture<Void> _ = server.onExit().thenAccept(this::exited);
    process = Optional.of(server);
  }

  @Override
  public long run(long nowNanos) {
    return machine.runUntil(nowNanos + LOOKAHEAD_NANOS);
  }

  @Override
  public void resume() {
    process.ifPresent(server -> server.suspend(RESUME_NANOS));
  }

  @Override
  public void terminate() {
    process.ifPresent(server -> server.signal(SimProcess.SIGTERM));
  }

  @Override
  public void stall(NodeConditions.Stall stall) {
    process.ifPresent(server -> server.stall(stall));
  }

  private void exited(int code) {
    List<String> gaps =
        machine.files.gaps().entrySet().stream()
            .filter(gap ->
                gap.getValue() > machine.clock().nowNanos() - GAP_NANOS
                    && !startup.platform().harmlessGaps().contains(gap.getKey()))
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .limit(MAX_QUOTED)
            .map(Map.Entry::getKey)
            .toList();
    if (gaps.isEmpty()) {
      listener.exited(code);
    } else {
      listener.emit(
          new Output.Abort(
              "n%d exited with code %d. Its last output:\n%s\nIf that does not explain it: the simulation had just refused %s. Supply a missing file in the field 'simulated-files', list a call that the server can do without in 'refused-calls', and write only below {data} or $TMPDIR"
                  .formatted(
                      machine.number(),
                      code,
                      String.join("\n", listener.tail(MAX_QUOTED)),
                      String.join(", ", gaps))));
    }
  }
}
