package dev.labrys.simulator.jvm.host;

import static dev.labrys.simulator.NodeDevices.LOOKAHEAD_NANOS;

import dev.labrys.sdk.internal.FixSwitches;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Node;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.NodeDevices;
import dev.labrys.simulator.jvm.JvmBootParameters;
import dev.labrys.simulator.os.Clock;
import dev.labrys.simulator.os.Devices;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import jdk.internal.sim.Hardware;
import jdk.internal.sim.Machine;
import jdk.internal.sim.ReflectionHooks;

/// Runs a [Machine] as a node of the simulator.
final class HostedNode implements Node, Hardware {
  /// What depends on the JVM's past in the name of a generated class: the address of a lambda, or
  /// the numbers of a proxy and its module.
  private static final Pattern VOLATILE_NAME =
      Pattern.compile("[/.]0x[0-9a-f]{16}|(?<=\\$Proxy|jdk\\.proxy)\\d+");

  /// The time within which a block of code is reported only once. A server runs far more code in
  /// each step than a library.
  private static final long REPORT_NANOS = 250_000_000;

  private final int classes;
  private final Map<String, Long> reportedNanos = new HashMap<>();
  private final List<String> blocks = new ArrayList<>();
  private final NodeDevices devices =
      new NodeDevices(
          this::emit, events -> emit(new Output.Append(JvmBootParameters.EVENTS, events)));
  private Consumer<Output> outputs;
  private Machine machine;
  private List<Integer> ports = List.of();
  private long timerNanos = Clock.NEVER;

  /// The time on the node's clock at which that of the machine is zero.
  private long originNanos;

  private FixSwitches switches;

  HostedNode(int classes) {
    this.classes = classes;
  }

  @Override
  public void step(long nowNanos, Input input, Consumer<Output> sink) {
    outputs = sink;
    if (input instanceof Input.Start start) {
      boot(start, nowNanos);
    }
    String fixes = machine.environment.getOrDefault(FixSwitches.VARIABLE, "");
    switches = new FixSwitches(fixes, machine.host, originNanos + nowNanos, sink);
    machine.clock.advanceTo(nowNanos);
    switch (input) {
      case Input.Start _ -> {}
      case Input.Stop _ -> machine.kill();
      case Input.Message(int from, byte[] packet) -> machine.network.receive(from, packet);
      case Input.Synced sync -> devices.complete(sync);
      case Input.Request request ->
          machine.clock.setWallOffset(ByteBuffer.wrap(request.data()).getLong());
      case Input.Timer _ -> timerNanos = Clock.NEVER;
      default -> throw new IllegalArgumentException("unexpected input " + input);
    }
    if (!(input instanceof Input.Stop)) {
      run(nowNanos);
    }
  }

  private void run(long nowNanos) {
    if (timerNanos < nowNanos - LOOKAHEAD_NANOS) {
      // After a pause or during a stall, the simulator decides when overdue timers fire.
      machine.scheduler.runThreadsUntil(nowNanos + LOOKAHEAD_NANOS);
    } else {
      machine.scheduler.runUntil(nowNanos + LOOKAHEAD_NANOS);
    }
    machine.flush();
    if (!blocks.isEmpty()) {
      outputs.accept(new Output.Ran(String.join(" ", blocks)));
      blocks.clear();
    }
    List<Integer> listening = machine.network.listeningPorts();
    if (!listening.equals(ports)) {
      ports = listening;
      outputs.accept(
          new Output.Append(JvmBootParameters.PORTS, JvmBootParameters.encodePorts(ports)));
    }
    if (timerNanos != machine.scheduler.nextNanos()) {
      timerNanos = machine.scheduler.nextNanos();
      outputs.accept(new Output.SetTimer(JvmBootParameters.TIMER, timerNanos - nowNanos));
    }
  }

  private void boot(Input.Start start, long nowNanos) {
    JvmBootParameters boot = JvmBootParameters.fromSettings(start.settings());
    originNanos = boot.originNanos();
    // The previous process may have run ahead, and clocks must not go back.
    machine =
        new Machine(start.node(), start.seed(), nowNanos + 2 * LOOKAHEAD_NANOS, classes, this);
    devices.mount(machine.volume, start, boot.powerLoss(), machine.random);
    System.getProperties().stringPropertyNames().stream()
        .filter(HostedNode::isVisible)
        .sorted()
        .forEach(name -> machine.properties.put(name, System.getProperty(name)));
    // The first entry has all classes. Others may be temporary, and programs log this property.
    machine.properties.put(
        "java.class.path", System.getProperty("java.class.path").split(":", 2)[0]);
    machine.properties.putAll(boot.properties());
    machine.environment.putAll(boot.environment());
    boot.files()
        .forEach((path, text) ->
            machine.volume.provide(Path.of(path), text.getBytes(StandardCharsets.UTF_8)));
    machine.start(() -> ReflectionHooks.runMain(boot.arguments()));
  }

  /// Some programs loop over all properties, so their number must not depend on the machine.
  private static boolean isVisible(String property) {
    return !property.matches("sun\\.java\\.command|sun\\.std.*|user\\.(script|variant|.*\\..*)");
  }

  private void emit(Output output) {
    outputs.accept(output);
  }

  @Override
  public Devices devices() {
    return devices;
  }

  @Override
  public void print(String line) {
    if (!line.isBlank()) {
      boolean mayVary = line.contains("0x0") || line.contains("$Proxy");
      outputs.accept(new Output.Print(mayVary ? VOLATILE_NAME.matcher(line).replaceAll("") : line));
    }
  }

  @Override
  public void refused(String message) {
    outputs.accept(
        new Output.Append(JvmBootParameters.REFUSALS, message.getBytes(StandardCharsets.UTF_8)));
  }

  @Override
  public boolean isFixed(String bug) {
    return switches.isFixed(bug);
  }

  @Override
  public boolean probe(String bug, boolean isFaulty) {
    return switches.probe(bug, isFaulty);
  }

  @Override
  public void ran(String block) {
    long nowNanos = machine.clock.nowNanos();
    Long last = reportedNanos.get(block);
    if (last == null || nowNanos - last >= REPORT_NANOS) {
      reportedNanos.put(block, nowNanos);
      blocks.add(block);
    }
  }

  @Override
  public void exit(int code) {
    outputs.accept(new Output.Append(JvmBootParameters.EXIT_CODE, new byte[] {(byte) code}));
  }

  @Override
  public void deadlock(String description) {
    outputs.accept(new Event.Violation("No Deadlock", description));
  }

  @Override
  public void abort(String reason) {
    outputs.accept(new Output.Abort(reason));
  }
}
