package dev.labrys.simulator.server;

import static dev.labrys.simulator.NodeDevices.LOOKAHEAD_NANOS;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Launch;
import dev.labrys.cluster.WallClock;
import dev.labrys.cluster.watch.Readiness;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Node;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.linux.Machine;
import dev.labrys.simulator.linux.SimProcess;
import dev.labrys.simulator.os.Clock;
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
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// One incarnation of a node: its server, its gateway, and the connections of its clients.
final class Server implements Node, ServerProcess.Listener {
  static final Address GATEWAY = new Address("127.0.0.1", 7100);

  private static final int TIMER = 0;

  /// The ID of the timer for the next of the [#tasks].
  private static final int TASK_TIMER = 1;

  private static final int TAIL_LINES = 400;

  final ServerProcess process;
  final Machine machine;
  final EventLines events = new EventLines();

  /// Completes with true when the server and its gateway are ready, or with false if they never
  /// will be.
  final CompletableFuture<Boolean> ready = new CompletableFuture<>();

  final CompletableFuture<Boolean> stopped = new CompletableFuture<>();

  private final ServerProcess.Startup startup;
  private final Setup setup;
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private final Map<Long, PortSessions> routes = new HashMap<>();
  private final Deque<String> tail = new ArrayDeque<>();

  private Consumer<Output> outputs = _ -> {};
  private Optional<Pattern> watched = Optional.empty();
  private Optional<String> lastWatchedLine = Optional.empty();
  private boolean hasReadyLine;
  private boolean hasStartedGateway;
  private long timerNanos = Clock.NEVER;
  private WallClock wallClock = WallClock.ACCURATE;
  private long skewedSinceNanos;
  private long wallOffsetNanos;

  /// The commands and callbacks of a server.
  ///
  /// @param onLine receives each line that the server prints
  /// @param onExit receives its exit code
  record Setup(
      Launch launch,
      Optional<List<String>> gateway,
      Consumer<String> onLine,
      IntConsumer onExit,
      Supplier<WallClock> wallClock) {}

  Server(ServerProcess.Driver driver, ServerProcess.Startup startup, Setup setup) {
    this.startup = startup;
    this.setup = setup;
    this.process = driver.create(startup, this);
    this.machine = process.machine();
  }

  @Override
  public void step(long nowNanos, Input input, Consumer<Output> sink) {
    outputs = sink;
    machine.clock().advanceTo(nowNanos);
    followWallClock(nowNanos);
    if (timerNanos < nowNanos - LOOKAHEAD_NANOS) {
      process.resume();
    }
    switch (input) {
      case Input.Request(long id, byte[] line) ->
          Objects.requireNonNull(routes.remove(id)).send(id, line);
      case Input.Timer(int id) when id == TASK_TIMER -> tasks.remove().run();
      case Input.Timer(int id) when id == TIMER -> timerNanos = Clock.NEVER;
      case Input.Stop _ -> {
        ready.complete(false);
        stopped.complete(true);
        process.receive(nowNanos, input);
        return;
      }
      default -> process.receive(nowNanos, input);
    }
    long nextNanos = run(nowNanos);
    if (nextNanos != timerNanos) {
      timerNanos = nextNanos;
      emit(new Output.SetTimer(TIMER, nextNanos - nowNanos));
    }
  }

  /// Starts a command with the environment of the server.
  SimProcess execute(List<String> command, Consumer<String> output) {
    return machine.start(command, startup.environment(), output);
  }

  /// Applies the faults of the wall clock. Its offset changes only between steps, and not before
  /// the process has started.
  private void followWallClock(long nowNanos) {
    WallClock desired = setup.wallClock().get();
    if (!desired.equals(wallClock)) {
      wallClock = desired;
      skewedSinceNanos = nowNanos;
    }
    long offsetNanos = wallClock.aheadNanos(nowNanos - skewedSinceNanos);
    if (offsetNanos != wallOffsetNanos && nowNanos > startup.nowNanos()) {
      wallOffsetNanos = offsetNanos;
      process.setWallOffset(offsetNanos);
    }
  }

  private long run(long nowNanos) {
    long nextNanos = process.run(nowNanos);
    for (String gap : machine.files.takeNewGaps()) {
      if (!startup.platform().harmlessGaps().contains(gap)) {
        emit(new Output.Print("labrys: %s is not simulated".formatted(gap)));
      }
    }
    if (!ready.isDone()
        && (setup.launch().ready() instanceof Readiness.Line ? hasReadyLine : acceptsClients())) {
      if (setup.gateway().isEmpty() || machine.network.isListening(GATEWAY.port())) {
        ready.complete(true);
      } else if (!hasStartedGateway) {
        startGateway(setup.gateway().get());
        return run(nowNanos);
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
                startup.platform().environment(),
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

  @Override
  public void print(String line) {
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

  @Override
  public void report(byte[] data) {
    events.append(data, this::emit);
  }

  @Override
  public void exited(int code) {
    setup.onExit().accept(code);
  }

  @Override
  public List<String> tail(int lines) {
    return tail.stream().skip(Math.max(0, tail.size() - lines)).toList();
  }

  /// See [dev.labrys.cluster.Runbook.Access#lastLines]. A simulated server has only one topic.
  Map<String, String> lastLines(Pattern pattern, UnaryOperator<String> topic) {
    if (watched.isEmpty()) {
      watched = Optional.of(pattern);
      tail.forEach(this::watch);
    }
    return lastWatchedLine.map(line -> Map.of(topic.apply(line), line)).orElse(Map.of());
  }

  private void watch(String line) {
    if (watched.filter(pattern -> pattern.matcher(line).find()).isPresent()) {
      lastWatchedLine = Optional.of(line);
    }
  }

  /// Returns an input that performs a task in a step of the node.
  Input task(Runnable task) {
    tasks.add(task);
    return new Input.Timer(TASK_TIMER);
  }

  /// Shows the simulator's observers the role and the term of a server that has no such events.
  void estimate(NodeStatus status) {
    if (!events.features().contains(Feature.STATE)) {
      Event.Role role = status.isLeader() ? Event.Role.LEADER : Event.Role.FOLLOWER;
      emit(
          new Output.Estimate(
              new Event.State(
                  status.term(), Event.State.UNKNOWN_VOTE, role, Event.State.UNKNOWN_COMMIT)));
    }
  }

  /// Returns a new session of the line protocol, which connects on first use.
  PortSessions session() {
    return new LineSessions(
        machine,
        machine.network,
        setup.gateway().isPresent() ? GATEWAY.port() : Placement.CLIENT_PORT,
        this::emit);
  }

  /// Returns a session for one request to a port of the server itself.
  PortSessions session(int port, Predicate<byte[]> isComplete) {
    return new SingleRequest(machine, machine.network, port, isComplete, this::emit);
  }

  /// Returns an input that sends a request in a session.
  Input request(long id, PortSessions session, byte[] request) {
    routes.put(id, session);
    return new Input.Request(id, request);
  }

  @Override
  public void emit(Output output) {
    outputs.accept(output);
  }
}
