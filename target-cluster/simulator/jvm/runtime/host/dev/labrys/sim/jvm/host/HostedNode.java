package dev.labrys.sim.jvm.host;

import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Node;
import dev.labrys.sdk.node.Output;
import dev.labrys.sim.jvm.Boot;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import jdk.internal.sim.Hardware;
import jdk.internal.sim.Machine;
import jdk.internal.sim.ReflectionHooks;
import jdk.internal.sim.Scheduler;
import jdk.internal.sim.file.Change;
import jdk.internal.sim.file.Durability;
import jdk.internal.sim.file.Journal;
import jdk.internal.sim.file.Volume;

/// Runs a [Machine] as a node of the simulator.
final class HostedNode implements Node, Hardware {
  private static final String JOURNAL = "journal";

  /// How far a node may run ahead of the simulator. It saves a round trip for each short delay.
  private static final long LOOKAHEAD_NANOS = 1_000_000;

  /// The address in the name of a hidden class, such as that of a lambda.
  private static final Pattern ADDRESS = Pattern.compile("[/.]0x[0-9a-f]{16}");

  private final int classes;
  private final Deque<Consumer<Boolean>> syncs = new ArrayDeque<>();
  private Consumer<Output> outputs;
  private Machine machine;
  private LineClient client;
  private long timerNanos = Scheduler.NEVER;

  HostedNode(int classes) {
    this.classes = classes;
  }

  @Override
  public void step(long nowNanos, Input input, Consumer<Output> sink) {
    outputs = sink;
    if (input instanceof Input.Start start) {
      boot(start, nowNanos);
    }
    machine.scheduler.advanceTo(nowNanos);
    switch (input) {
      case Input.Start _ -> {}
      case Input.Stop _ -> machine.kill();
      case Input.Message(int from, byte[] packet) -> machine.network.receive(from, packet);
      case Input.Request(long id, byte[] line) -> client.send(id, line);
      case Input.Synced(long id) -> syncs.remove().accept(id != Input.Synced.FAILED);
      case Input.Timer _ -> timerNanos = Scheduler.NEVER;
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
    if (timerNanos != machine.scheduler.nextNanos()) {
      timerNanos = machine.scheduler.nextNanos();
      outputs.accept(new Output.SetTimer(Boot.TIMER, timerNanos - nowNanos));
    }
  }

  private void boot(Input.Start start, long nowNanos) {
    Boot boot = Boot.fromSettings(start.settings());
    // The previous process may have run ahead, and clocks must not go back.
    machine =
        new Machine(start.node(), start.seed(), nowNanos + 2 * LOOKAHEAD_NANOS, classes, this);
    List<Change> journal = Journal.decode(start.files().getOrDefault(JOURNAL, new byte[0]));
    boot.powerLoss()
        .ifPresentOrElse(
            model -> recover(journal, Durability.valueOf(model.name())),
            () -> machine.volume.mount(journal));
    System.getProperties().stringPropertyNames().stream()
        .filter(HostedNode::isVisible)
        .sorted()
        .forEach(name -> machine.properties.put(name, System.getProperty(name)));
    // The first entry has all classes. Others may be temporary, and programs log this property.
    machine.properties.put(
        "java.class.path", System.getProperty("java.class.path").split(":", 2)[0]);
    machine.properties.putAll(boot.properties());
    machine.environment.putAll(boot.environment());
    client = new LineClient(machine, reply -> outputs.accept(reply));
    machine.start(() -> ReflectionHooks.runMain(boot.arguments()));
  }

  /// Some programs loop over all properties, so their number must not depend on the machine.
  private static boolean isVisible(String property) {
    return !property.matches("sun\\.java\\.command|sun\\.std.*|user\\.(script|variant|.*\\..*)");
  }

  private void recover(List<Change> journal, Durability durability) {
    List<Change> survivors = durability.survivors(journal, machine.random);
    outputs.accept(new Output.Replace(JOURNAL, Journal.encode(survivors)));
    machine.volume.mount(survivors);
    Volume before = new Volume(machine);
    before.mount(journal);
    List<String> losses = before.lossesOn(machine.volume);
    if (!losses.isEmpty()) {
      outputs.accept(new Output.Fields(String.join(", ", losses)));
      print("labrys: the power loss has undone " + String.join(", ", losses));
    }
  }

  @Override
  public void send(int host, byte[] packet) {
    outputs.accept(new Output.Send(host, packet));
  }

  @Override
  public void store(byte[] changes) {
    outputs.accept(new Output.Append(JOURNAL, changes));
  }

  @Override
  public void sync(Consumer<Boolean> done) {
    syncs.add(done);
    outputs.accept(new Output.Sync(0));
  }

  @Override
  public void print(String line) {
    if (!line.isBlank()) {
      outputs.accept(
          new Output.Print(line.contains("0x0") ? ADDRESS.matcher(line).replaceAll("") : line));
    }
  }

  @Override
  public void report(byte[] events) {
    outputs.accept(new Output.Append(Boot.EVENTS, events));
  }

  @Override
  public void refused(String message) {
    outputs.accept(new Output.Append(Boot.REFUSALS, message.getBytes(StandardCharsets.UTF_8)));
  }

  @Override
  public void exit(int code) {
    outputs.accept(new Output.Append(Boot.EXIT_CODE, new byte[] {(byte) code}));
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
