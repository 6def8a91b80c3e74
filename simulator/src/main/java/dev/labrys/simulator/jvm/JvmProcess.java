package dev.labrys.simulator.jvm;

import static dev.labrys.simulator.NodeDevices.LOOKAHEAD_NANOS;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.history.Seed;
import dev.labrys.history.record.node.AdapterException;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.api.Debuggee;
import dev.labrys.simulator.api.Nodes;
import dev.labrys.simulator.linux.Machine;
import dev.labrys.simulator.linux.SimProcess;
import dev.labrys.simulator.os.Clock;
import dev.labrys.simulator.os.Devices;
import dev.labrys.simulator.os.net.Network;
import dev.labrys.simulator.server.ServerProcess;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/// A Java server that runs on the patched JDK, in a child process.
///
/// Its clients, its gateway and the commands of its setup run on a simulated Linux in this process.
/// That machine shares the server's address, but not its disk.
public final class JvmProcess implements ServerProcess, Devices {
  private static final int EXIT_LINES = 100;

  private final Nodes host;
  private final JavaCommand command;
  private final Startup startup;
  private final Listener listener;
  private final Machine machine;
  private final Deque<Input> inputs = new ArrayDeque<>();
  private final List<String> refusals = new ArrayList<>();

  private JvmProcess(Nodes host, JavaCommand command, Startup startup, Listener listener) {
    this.host = host;
    this.command = command;
    this.startup = startup;
    this.listener = listener;
    this.machine =
        new Machine(
            startup.start().node(),
            startup.platform().installation(),
            new Seed(startup.start().seed()).stream("machine"),
            startup.nowNanos(),
            this);
  }

  /// Returns the driver for one run.
  ///
  /// @param host the child process, which the driver closes
  /// @param commands parses the command of a server
  public static Driver driver(Nodes host, Function<List<String>, JavaCommand> commands) {
    return new Driver() {
      @Override
      public ServerProcess create(Startup startup, Listener listener) {
        return new JvmProcess(host, commands.apply(startup.launch().command()), startup, listener);
      }

      @Override
      public void breakAtNextStep(int node, Consumer<Debuggee> pause) {
        host.breakAtNextStep(node, pause);
      }

      @Override
      public void close() {
        host.close();
      }
    };
  }

  /// Adapts the capabilities of simulated servers to this driver.
  public static Capabilities capabilities(Capabilities servers) {
    return servers.probed(
        Set.of(Capability.RUN_COMMANDS, Capability.CHANGE_VERSIONS),
        Optional.of("this needs processes, containers or 'driver: binary'"));
  }

  @Override
  public Machine machine() {
    return machine;
  }

  @Override
  public void receive(long nowNanos, Input input) {
    switch (input) {
      case Input.Start start -> start(start);
      case Input.Message(int from, byte[] packet) ->
          inputs.add(new Input.Message(from, machine.network.receiveOwn(from, packet)));
      case Input.Stop _ -> {
        machine.close();
        host.step(machine.number(), nowNanos, input, _ -> {});
      }
      default -> inputs.add(input);
    }
  }

  private void start(Input.Start start) {
    machine.volume.mount(List.of());
    startup.provideFiles(machine);
    Map<String, String> templates = new TreeMap<>();
    startup.templates().forEach((path, text) -> templates.put(path.toString(), text));
    JvmBootParameters boot =
        new JvmBootParameters(
            command.arguments(),
            command.properties(),
            startup.launch().environment(),
            templates,
            startup.originNanos(),
            startup.powerLoss());
    inputs.add(
        new Input.Start(
            start.node(), start.seed(), start.members(), boot.toSettings(), start.files()));
  }

  @Override
  public long run(long nowNanos) {
    while (true) {
      long nextNanos = machine.runUntil(nowNanos + LOOKAHEAD_NANOS);
      if (inputs.isEmpty()) {
        return nextNanos;
      }
      host.step(machine.number(), nowNanos, inputs.remove(), this::translate);
    }
  }

  private void translate(Output output) {
    switch (output) {
      case Output.Send send when send.to() == Network.SIBLING ->
          machine.network.receive(Network.SIBLING, send.data());
      case Output.Append(String file, byte[] data) when file.equals(JvmBootParameters.EVENTS) ->
          listener.report(data);
      case Output.Append(String file, byte[] code) when file.equals(JvmBootParameters.EXIT_CODE) ->
          exited(Byte.toUnsignedInt(code[0]));
      case Output.Append(String file, byte[] message)
          when file.equals(JvmBootParameters.REFUSALS) ->
          refusals.add(new String(message, StandardCharsets.UTF_8));
      case Output.Append(String file, byte[] ports) when file.equals(JvmBootParameters.PORTS) ->
          machine.network.setSiblingPorts(JvmBootParameters.decodePorts(ports));
      case Output.Print(String line) -> listener.print(line);
      case Output.Crash(String reason) ->
          throw new AdapterException("the JVM that simulates the nodes has failed: " + reason);
      default -> listener.emit(output);
    }
  }

  private void exited(int code) {
    String cause = ExitCause.of(listener.tail(EXIT_LINES));
    if (ExitCause.isGapInModel(cause, refusals)) {
      listener.emit(
          new Output.Abort("n%d exited with code %d: %s".formatted(machine.number(), code, cause)));
    } else {
      listener.exited(code);
    }
  }

  /// This is the only request that the host of a Java server receives.
  @Override
  public void setWallOffset(long nanos) {
    inputs.add(new Input.Request(0, ByteBuffer.allocate(Long.BYTES).putLong(nanos).array()));
  }

  /// Ends the process as SIGTERM does, except that shutdown hooks don't run.
  @Override
  public void terminate() {
    listener.exited(128 + SimProcess.SIGTERM);
  }

  @Override
  public void send(int to, byte[] packet) {
    if (to == Network.SIBLING) {
      inputs.add(new Input.Message(to, packet));
    } else {
      listener.emit(new Output.Send(to, packet));
    }
  }

  @Override
  public void store(byte[] changes) {}

  @Override
  public void sync(Consumer<Boolean> done) {
    Clock.Alarm _ = machine.clock().after(0, () -> done.accept(true));
  }

  @Override
  public void report(byte[] events) {
    listener.report(events);
  }
}
