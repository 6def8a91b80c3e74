package dev.labrys.simulator.binary;

import static dev.labrys.simulator.server.NodeDevices.LOOKAHEAD_NANOS;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Launch;
import dev.labrys.cluster.watch.Readiness;
import dev.labrys.history.Seed;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Node;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.linux.Machine;
import dev.labrys.simulator.linux.SimProcess;
import dev.labrys.simulator.os.Clock;
import dev.labrys.simulator.server.EventLines;
import dev.labrys.simulator.server.LineSessions;
import dev.labrys.simulator.server.NodeDevices;
import dev.labrys.simulator.server.Placement;
import dev.labrys.simulator.server.Sessions;
import dev.labrys.simulator.server.SingleRequest;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// One incarnation of a node, with its server and gateway processes.
final class Server implements Node {
  static final Address GATEWAY = new Address("127.0.0.1", 7100);

  private static final int TIMER = 0;

  /// The ID of the timer for the next of the [#tasks].
  private static final int TASK_TIMER = 1;

  private static final int TAIL_LINES = 400;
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

  final Machine machine;
  final EventLines events = new EventLines();

  /// Completes with true when the server and its gateway are ready, or with false if they never
  /// will be.
  final CompletableFuture<Boolean> ready = new CompletableFuture<>();

  final CompletableFuture<Boolean> stopped = new CompletableFuture<>();

  private final BinaryNodes.Platform platform;
  private final Setup setup;
  private final NodeDevices devices =
      new NodeDevices(this::emit, data -> events.append(data, this::emit));
  private final RandomGenerator random;
  private final boolean hasLostPower;
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private final Map<Long, Sessions> routes = new HashMap<>();
  private final Deque<String> tail = new ArrayDeque<>();

  private Consumer<Output> outputs = _ -> {};
  private Optional<SimProcess> process = Optional.empty();
  private Optional<Pattern> watched = Optional.empty();
  private Optional<String> lastWatchedLine = Optional.empty();
  private boolean hasReadyLine;
  private boolean hasStartedGateway;
  private long timerNanos = Clock.NEVER;

  /// The commands and callbacks of a server.
  ///
  /// @param onLine receives each line that the server prints
  /// @param onExit receives its exit code
  record Setup(
      Placement placement,
      Launch launch,
      Optional<List<String>> gateway,
      Consumer<String> onLine,
      IntConsumer onExit) {}

  Server(
      BinaryNodes.Platform platform,
      Setup setup,
      Input.Start start,
      long nowNanos,
      boolean hasLostPower) {
    this.platform = platform;
    this.setup = setup;
    this.hasLostPower = hasLostPower;
    this.random = new Seed(start.seed()).stream("machine");

    // The previous process may have run ahead, and clocks must not go back.
    long bootNanos =
        nowNanos + 2 * LOOKAHEAD_NANOS + (nowNanos == 0 ? (start.node() - 1) * STAGGER_NANOS : 0);
    this.machine = new Machine(start.node(), platform.installation(), random, bootNanos, devices);
  }

  @Override
  public void step(long nowNanos, Input input, Consumer<Output> sink) {
    outputs = sink;
    machine.clock().advanceTo(nowNanos);
    if (timerNanos < nowNanos - LOOKAHEAD_NANOS) {
      process.ifPresent(server -> server.suspend(RESUME_NANOS));
    }
    switch (input) {
      case Input.Start start -> boot(start);
      case Input.Message(int from, byte[] packet) -> machine.network.receive(from, packet);
      case Input.Request(long id, byte[] line) ->
          Objects.requireNonNull(routes.remove(id)).send(id, line);
      case Input.Synced sync -> devices.complete(sync);
      case Input.Timer(int id) when id == TASK_TIMER -> tasks.remove().run();
      case Input.Timer _ -> timerNanos = Clock.NEVER;
      case Input.Stop _ -> {
        machine.close();
        ready.complete(false);
        stopped.complete(true);
        return;
      }
      default -> throw new IllegalArgumentException("unexpected input " + input);
    }
    long nextNanos = runUntil(nowNanos + LOOKAHEAD_NANOS);
    if (nextNanos != timerNanos) {
      timerNanos = nextNanos;
      emit(new Output.SetTimer(TIMER, nextNanos - nowNanos));
    }
  }

  private void boot(Input.Start start) {
    devices.mount(
        machine.volume,
        start,
        Optional.of(platform.fileSystem()).filter(_ -> hasLostPower),
        random);
    Map<Path, String> files = new HashMap<>(platform.files());
    setup
        .launch()
        .files()
        .forEach((name, text) -> files.put(setup.placement().templates().resolve(name), text));
    machine.files.provide(setup.placement().nodes().size(), files);
    SimProcess server = execute(setup.launch().command(), this::print);
    server.preemptFor(MAX_PREEMPTION_NANOS[random.nextInt(MAX_PREEMPTION_NANOS.length)]);
    CompletableFuture<Void> _ = server.onExit().thenAccept(this::exited);
    process = Optional.of(server);
  }

  /// Starts a command with the environment of the server.
  SimProcess execute(List<String> command, Consumer<String> output) {
    Map<String, String> environment = new HashMap<>(platform.environment());
    environment.putAll(setup.launch().environment());
    // The user's own PATH differs between shells, and would change the run.
    environment.computeIfPresent(
        "PATH",
        (name, path) ->
            path.replace(
                System.getenv(name), Objects.requireNonNull(platform.environment().get(name))));
    return machine.start(command, environment, output);
  }

  private long runUntil(long limitNanos) {
    long nextNanos = machine.runUntil(limitNanos);
    for (String gap : machine.files.takeNewGaps()) {
      if (!platform.harmlessGaps().contains(gap)) {
        emit(new Output.Print("labrys: %s is not simulated".formatted(gap)));
      }
    }
    if (!ready.isDone()
        && (setup.launch().ready() instanceof Readiness.Line ? hasReadyLine : acceptsClients())) {
      if (setup.gateway().isEmpty() || machine.network.isListening(GATEWAY.port())) {
        ready.complete(true);
      } else if (!hasStartedGateway) {
        startGateway(setup.gateway().get());
        return runUntil(limitNanos);
      }
    }
    return nextNanos;
  }

  private void startGateway(List<String> command) {
    hasStartedGateway = true;
    AtomicReference<String> last = new AtomicReference<>("it printed nothing");
    CompletableFuture<Void> _ =
        machine
            .start(
                command,
                platform.environment(),
                line -> {
                  last.set(line);
                  emit(new Output.Print("gateway: " + line));
                })
            .onExit()
            .thenAccept(code ->
                emit(
                    new Output.Abort(
                        "the gateway of n%d exited with code %d: %s"
                            .formatted(machine.number(), code, last.get()))));
  }

  boolean acceptsClients() {
    return machine.network.isListening(Placement.CLIENT_PORT);
  }

  private void print(String line) {
    if (tail.size() == TAIL_LINES) {
      tail.remove();
    }
    tail.add(line);
    watch(line);
    hasReadyLine =
        hasReadyLine
            || (setup.launch().ready() instanceof Readiness.Line(String text)
                && line.contains(text));
    setup.onLine().accept(line);
    if (!line.isBlank()) {
      emit(new Output.Print(line));
    }
  }

  private void exited(int code) {
    List<String> gaps =
        machine.files.gaps().entrySet().stream()
            .filter(gap ->
                gap.getValue() > machine.clock().nowNanos() - GAP_NANOS
                    && !platform.harmlessGaps().contains(gap.getKey()))
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .limit(MAX_QUOTED)
            .map(Map.Entry::getKey)
            .toList();
    if (gaps.isEmpty()) {
      setup.onExit().accept(code);
    } else {
      emit(
          new Output.Abort(
              "n%d exited with code %d. Its last output:\n%s\nIf that does not explain it: the simulation had just refused %s. Supply a missing file in the field 'simulated-files', list a call that the server can do without in 'refused-calls', and write only below {data} or $TMPDIR"
                  .formatted(machine.number(), code, tail(MAX_QUOTED), String.join(", ", gaps))));
    }
  }

  /// Returns the end of the server's log.
  String tail(int lines) {
    return tail.stream().skip(Math.max(0, tail.size() - lines)).collect(Collectors.joining("\n"));
  }

  /// See [dev.labrys.cluster.Runbook.Node#lastLine].
  Optional<String> lastLine(Pattern pattern) {
    if (watched.isEmpty()) {
      watched = Optional.of(pattern);
      tail.forEach(this::watch);
    }
    return lastWatchedLine;
  }

  private void watch(String line) {
    if (watched.filter(pattern -> pattern.matcher(line).find()).isPresent()) {
      lastWatchedLine = Optional.of(line);
    }
  }

  /// Returns an input that performs a task with the server's process.
  Input task(Consumer<SimProcess> task) {
    tasks.add(() -> process.ifPresent(task));
    return new Input.Timer(TASK_TIMER);
  }

  /// Returns a new session of the line protocol, which connects on first use.
  Sessions session() {
    return new LineSessions(
        machine,
        machine.network,
        setup.gateway().isPresent() ? GATEWAY.port() : Placement.CLIENT_PORT,
        this::emit);
  }

  /// Returns a session for one request to a port of the server itself.
  Sessions session(int port, Predicate<byte[]> isComplete) {
    return new SingleRequest(machine, machine.network, port, isComplete, this::emit);
  }

  /// Returns an input that sends a request in a session.
  Input request(long id, Sessions session, byte[] request) {
    routes.put(id, session);
    return new Input.Request(id, request);
  }

  private void emit(Output output) {
    outputs.accept(output);
  }
}
