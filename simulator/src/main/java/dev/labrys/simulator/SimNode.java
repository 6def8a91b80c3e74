package dev.labrys.simulator;

import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.node.AdapterException;
import dev.labrys.history.record.node.Envelope;
import dev.labrys.history.record.node.LimitException;
import dev.labrys.history.record.node.Observer;
import dev.labrys.history.record.node.RunawayLimit;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import dev.labrys.simulator.api.Nodes;
import dev.labrys.simulator.time.SimClock;
import dev.labrys.simulator.time.SimTimer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The machine of one node: its process, disk, clock and timers. It feeds the node one input at a
/// time, and performs the outputs in order.
public final class SimNode {
  private static final long MAX_CLOCK_OFFSET_NANOS = 3_600_000_000_000L;

  /// The capacity of a paused node's socket buffers, in messages.
  private static final int MAX_BACKLOG = 10_000;

  private static final int MAX_TIMERS = 10_000;
  private static final int MAX_CONNECTIONS = 1_000_000;

  /// The times after which a node learns that a connection was reset, or has timed out.
  private static final long RESET_NANOS = 1_000_000;

  private static final long MAX_CONNECTION_TIMEOUT_NANOS = 200_000_000;

  private final Simulation simulation;
  private final int number;
  private final SimDisk disk;
  private final SimClock clock;
  private final RandomGenerator random;
  private final ArrayDeque<Queued> inputs = new ArrayDeque<>();
  private final ArrayDeque<Output> outputs = new ArrayDeque<>();
  private final Consumer<Output> collector = this::collect;
  private final Map<Integer, SimTimer> timers = new TreeMap<>();
  private final Map<Long, Consumer<Output.Reply>> callers = new HashMap<>();
  private final Map<Long, SimConnection> connections = new HashMap<>();
  private Output.@Nullable Via via;
  private long incarnation;
  private ReplicaState state = ReplicaState.INITIAL;
  private Optional<String> crashReason = Optional.empty();
  private @Nullable CrashPoint crashPoint;
  private Consumer<FaultEffect> onDamage = _ -> {};

  /// A counter that changes whenever the node's connections break.
  private long epoch;

  private boolean isUp;
  private boolean hasPower;
  private boolean isPaused;
  private boolean isWorking;
  private boolean isInStep;
  private boolean isInFsync;
  private boolean hasFailedSync;
  private boolean hasLostWrite;
  private boolean areTimersStalled;

  /// An input that waits for the node.
  ///
  /// @param envelope the envelope of the input; null unless the input is a message
  private record Queued(Input input, @Nullable Envelope envelope) {}

  /// Crashes a node right after one of its outputs, and restarts it immediately.
  ///
  /// @param after selects the output; it is tested once for each output
  /// @param losesPower whether unsynced writes are lost
  public record CrashPoint(Predicate<Output> after, boolean losesPower) {}

  SimNode(Simulation simulation, int number) {
    this.simulation = simulation;
    this.number = number;
    this.random = simulation.random("node " + number);
    this.disk = new SimDisk(simulation, simulation.random("disk " + number));
    this.clock =
        new SimClock(
            simulation.queue(),
            Randoms.below(random, MAX_CLOCK_OFFSET_NANOS),
            () -> timers.values().forEach(SimTimer::schedule));
  }

  public int number() {
    return number;
  }

  public SimDisk disk() {
    return disk;
  }

  /// Returns whether the running process has had a write or a sync fail.
  public boolean hasDiskError() {
    return hasFailedSync || hasLostWrite;
  }

  public SimClock clock() {
    return clock;
  }

  /// Returns whether the node is running or paused.
  public boolean isUp() {
    return isUp;
  }

  public boolean isPaused() {
    return isPaused;
  }

  /// Returns the status that the node has reported; empty if it is not running or reports none.
  public Optional<NodeStatus> status() {
    return isUp && !isPaused ? state.status(simulation.features()) : Optional.empty();
  }

  /// Returns what the node has reported since it started.
  ReplicaState state() {
    return state;
  }

  /// Returns why the node has crashed since it was last started, if it has.
  Optional<String> crashReason() {
    return crashReason;
  }

  /// Starts a stopped node with the contents of its disk.
  public void start() {
    if (isUp) {
      throw new IllegalStateException("n%d is already running".formatted(number));
    }
    isUp = true;
    hasPower = true;
    crashReason = Optional.empty();
    state = ReplicaState.INITIAL;
    long seed = random.nextLong() >>> 1;
    enqueue(
        new Input.Start(number, seed, simulation.members(), simulation.settings(), disk.open()));
  }

  /// Kills the process. Its writes survive, and its connections break.
  public void kill() {
    epoch++;
    exit();
  }

  /// Kills the process if it is running, and loses unsynced writes.
  public void losePower() {
    epoch++;
    cutPower();
  }

  private void exit() {
    if (isUp && simulation.processes().isPresent()) {
      simulation.network().announceExit(number);
    }
    stop();
  }

  private void cutPower() {
    stop();
    hasPower = false;
    Optional<Nodes> driver = simulation.processes();
    driver.ifPresent(processes -> processes.losePower(number));
    // A driver does not tell what is lost.
    if (driver.isPresent() || disk.losePower()) {
      reportDamage(FaultEffect.LOSES_UNSYNCED_DATA);
    }
  }

  /// Sets the listener for each fault that changes the node's files.
  void onDamage(Consumer<FaultEffect> listener) {
    onDamage = listener;
  }

  void reportDamage(FaultEffect effect) {
    onDamage.accept(effect);
  }

  /// Returns whether an operating system answers for a process that is gone.
  boolean refusesPackets() {
    return !isUp && hasPower && simulation.processes().isPresent();
  }

  private void stop() {
    if (!isUp) {
      return;
    }
    isUp = false;
    isPaused = false;
    isInStep = false;
    isInFsync = false;
    hasFailedSync = false;
    hasLostWrite = false;
    inputs.clear();
    outputs.clear();
    callers.clear();
    connections.clear();
    via = null;
    incarnation++;
    timers.values().forEach(SimTimer::clear);
    timers.clear();
    disk.cancelSyncs();
    simulation.release(number, clock.nowNanos());
    simulation.observers().forEach(observer -> observer.crashed(simulation.nowNanos(), number));
  }

  public void pause() {
    isPaused = isUp;
  }

  /// Resumes a paused node. It handles its expired timers either before or after its other inputs.
  public void resume() {
    isPaused = false;
    List<Queued> expired =
        inputs.stream().filter(each -> each.input() instanceof Input.Timer).toList();
    inputs.removeIf(each -> each.input() instanceof Input.Timer);
    if (random.nextBoolean()) {
      expired.reversed().forEach(inputs::addFirst);
    } else {
      inputs.addAll(expired);
    }
    work();
  }

  /// Sets whether timers are kept from firing. Timers that expire meanwhile fire late.
  public void stallTimers(boolean areStalled) {
    areTimersStalled = areStalled;
    timers.values().forEach(this::applyStall);
  }

  private void applyStall(SimTimer timer) {
    timer.stall(areTimersStalled ? Long.MAX_VALUE / 4 : 0);
  }

  /// Sets or removes the crash point. It is removed when it fires.
  public void crashAt(Optional<CrashPoint> point) {
    crashPoint = point.orElse(null);
  }

  /// Passes a client or admin request to the node directly. `caller` receives the first reply, if
  /// there is one before the node stops.
  ///
  /// @param request creates the request from its ID
  public void call(LongFunction<Input> request, Consumer<Output.Reply> caller) {
    if (isUp && inputs.size() < MAX_BACKLOG) {
      long id = simulation.nextRequestId();
      callers.put(id, caller);
      enqueue(request.apply(id));
    }
  }

  boolean hasCallers() {
    return !callers.isEmpty();
  }

  /// Returns a number that identifies the node's current connections; -1 if it is down.
  long connections() {
    return isUp ? epoch : -1;
  }

  /// Returns a number that changes whenever the process ends.
  public long incarnation() {
    return incarnation;
  }

  /// Restarts a running node at once. Messages that are in flight reach the new process.
  void restart() {
    stop();
    start();
  }

  void receive(Envelope envelope) {
    if (inputs.size() < MAX_BACKLOG) {
      inputs.add(
          new Queued(new Input.Message(envelope.from(), envelope.message().data()), envelope));
      work();
    }
  }

  /// Passes an input to a node that is up, after those that are waiting.
  public void enqueue(Input input) {
    inputs.add(new Queued(input, null));
    work();
  }

  private void work() {
    if (isWorking) {
      return;
    }
    isWorking = true;
    try {
      while (isUp && !isPaused && !isInFsync && (isInStep || !inputs.isEmpty())) {
        if (!isInStep) {
          beginStep(inputs.remove());
        } else if (!outputs.isEmpty()) {
          perform(outputs.remove());
        } else {
          isInStep = false;
          for (Observer observer : simulation.observers()) {
            observer.stepped(simulation.nowNanos(), number);
          }
        }
      }
    } finally {
      isWorking = false;
    }
  }

  private void beginStep(Queued next) {
    Envelope envelope = next.envelope();
    for (Observer observer : simulation.observers()) {
      if (envelope != null) {
        observer.received(simulation.nowNanos(), envelope);
      }
      observer.input(simulation.nowNanos(), number, next.input());
    }
    isInStep = true;
    try {
      simulation.step(number, clock.nowNanos(), next.input(), collector);
    } catch (AdapterException | LimitException e) {
      // The outputs before the failure may prove a violation.
      outputs.forEach(this::announce);
      throw e;
    }
  }

  /// Queues an output of the node. Instrumentation is not queued, so that it neither counts toward
  /// a crash point nor is lost in a crash.
  private void collect(Output output) {
    if (output instanceof Output.Probe
        || output instanceof Output.InjectedError
        || output instanceof Output.Ran) {
      announce(output);
    } else {
      outputs.add(output);
    }
  }

  private void announce(Output output) {
    for (Observer observer : simulation.observers()) {
      observer.output(simulation.nowNanos(), number, output);
    }
  }

  private void perform(Output output) {
    if (output instanceof Output.Replace survivors && simulation.processes().isPresent()) {
      // The driver applies a power loss, which no other fault can interrupt.
      disk.write(survivors);
      return;
    }
    if (output instanceof Output.Write && losesWrites()) {
      hasLostWrite = true;
      return;
    }
    if (exitsOnDiskError(output)) {
      kill();
      return;
    }
    announce(output);
    switch (output) {
      case Output.Send send
          when send.summary().kind() != Summary.Kind.OTHER
              && simulation.processes().isPresent() -> {
        // A server only reports this message, which travels in packets.
        return;
      }
      case Output.Send send -> simulation.network().send(number, send, takeConnection(send));
      case Output.Via next -> via = next;
      case Output.Close(long id) ->
          Optional.ofNullable(connections.get(id)).ifPresent(SimConnection::close);
      case Output.Reply reply -> reply(reply);
      case Output.SetTimer(int id, long delayNanos) ->
          timer(id).set(clock.nowNanos() + Math.clamp(delayNanos, 0, Long.MAX_VALUE / 4));
      case Output.CancelTimer(int id) -> {
        timer(id).clear();
        timers.remove(id);
      }
      case Output.Write write -> disk.write(write);
      case Output.Sync(long id, String file) -> disk.sync(file, () -> completeSync(id));
      case Output.Fsync(String file) -> fsync(file);
      case Output.Crash(String reason) -> {
        crash(reason);
        return;
      }

      case Output.Abort(String reason) -> throw new AdapterException(reason.replace("\t", "\n"));
      case Event event -> state = state.after(event);
      case Output.Print _ -> {
        // Logging must not move a crash.
        return;
      }
      case Output.Probe _,
          Output.InjectedError _,
          Output.Ran _,
          Output.Source _,
          Output.Fields _,
          Output.Cause _,
          Output.Estimate _ -> {}
    }
    CrashPoint point = crashPoint;
    if (point != null && point.after().test(output)) {
      crashAndRestart(point);
    }
  }

  /// Returns whether the node exits at this output because of a disk error. A node that has seen an
  /// error may exit, and one that can't be told of the error is treated as if it had exited.
  private boolean exitsOnDiskError(Output output) {
    return output instanceof Output.Write
        ? disk.isFailing() && !failsOnlySyncs()
        : (hasFailedSync && output instanceof Output.Crash)
            || (hasLostWrite && output instanceof Output.Fsync);
  }

  private boolean losesWrites() {
    return (hasDiskError() || disk.isFailing())
        && simulation.features().contains(Feature.DISK_ERRORS);
  }

  /// The driver of a server decides what such a sync loses.
  private boolean failsOnlySyncs() {
    return disk.failsOnlySyncs() && simulation.processes().isPresent();
  }

  private void completeSync(long id) {
    boolean hasFailed = failsOnlySyncs() || losesWrites();
    hasFailedSync |= hasFailed;
    enqueue(new Input.Synced(hasFailed ? Input.Synced.FAILED : id));
  }

  private void crash(String reason) {
    try {
      kill();
    } finally {
      // An adapter may fail to stop a node that has crashed.
      crashReason = Optional.of(reason);
      simulation.reportCrash(number, reason);
    }
  }

  /// Returns the connection that the node has selected for a message, and opens it if it is new.
  private @Nullable SimConnection takeConnection(Output.Send message) {
    if (via == null) {
      return null;
    }
    long id = via.connection();
    long opener = incarnation;
    via = null;
    SimNode receiver = simulation.network().receiver(number, message);
    SimConnection connection =
        connections.computeIfAbsent(
            id,
            _ ->
                new SimConnection(
                    receiver,
                    isComplete -> {
                      boolean timesOut = !isComplete && receiver.isUp && random.nextBoolean();
                      simulation.after(
                          RESET_NANOS
                              + (timesOut
                                  ? Randoms.below(random, MAX_CONNECTION_TIMEOUT_NANOS)
                                  : 0),
                          () -> {
                            if (opener == incarnation) {
                              enqueue(new Input.Closed(id, isComplete));
                            }
                          });
                    }));
    if (connection.receiver() != message.to()) {
      throw new AdapterException(
          "n%d used connection %d for both n%d and n%d"
              .formatted(number, id, connection.receiver(), message.to()));
    }
    if (connections.size() > MAX_CONNECTIONS) {
      throw new AdapterException(
          "n%d has opened more than %,d connections".formatted(number, MAX_CONNECTIONS));
    }
    return connection;
  }

  private void reply(Output.Reply reply) {
    Consumer<Output.Reply> caller = callers.remove(reply.id());
    if (caller != null) {
      caller.accept(reply);
    }
  }

  private void fsync(String file) {
    isInFsync = true;
    disk.sync(
        file,
        () -> {
          isInFsync = false;
          work();
        });
  }

  /// Returns the timer `id`, and discards an expiry of it that the node has not seen yet.
  private SimTimer timer(int id) {
    if (!inputs.isEmpty()) {
      inputs.removeIf(each -> each.input() instanceof Input.Timer(int expired) && expired == id);
    }
    SimTimer timer = timers.get(id);
    if (timer == null) {
      if (timers.size() >= simulation.underLoad(MAX_TIMERS)) {
        throw new LimitException(
            RunawayLimit.TIMERS,
            number,
            "n%d has more than %,d pending timers".formatted(number, timers.size()));
      }
      timer = new SimTimer(simulation.queue(), clock, () -> expire(id));
      applyStall(timer);
      timers.put(id, timer);
    }
    return timer;
  }

  private void expire(int id) {
    Objects.requireNonNull(timers.remove(id)).clear();
    enqueue(new Input.Timer(id));
  }

  /// Crashes the node, and restarts it at once. Messages that are in flight still reach the new
  /// process, as they may with retries or UDP.
  private void crashAndRestart(CrashPoint point) {
    crashPoint = null;
    if (point.losesPower()) {
      cutPower();
    } else {
      exit();
    }
    start();
  }
}
