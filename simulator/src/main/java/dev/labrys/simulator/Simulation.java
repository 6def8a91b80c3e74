package dev.labrys.simulator;

import dev.labrys.cluster.time.Timeline;
import dev.labrys.history.Seed;
import dev.labrys.history.record.node.AdapterException;
import dev.labrys.history.record.node.LimitException;
import dev.labrys.history.record.node.Observer;
import dev.labrys.history.record.node.RunawayLimit;
import dev.labrys.history.record.node.Situation;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.api.Debuggee;
import dev.labrys.simulator.api.Nodes;
import dev.labrys.simulator.api.SimulatedSystem;
import dev.labrys.simulator.time.EventQueue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// One simulated cluster. The same system, seed and calls produce the same events on any machine.
///
/// This is a discrete-event simulation. Everything that will happen, such as the arrival of a
/// message or the expiry of a timer, is a task in one [EventQueue]. The main loop, [#runUntil],
/// removes the earliest task, sets the time to that of the task, and runs it. Waiting therefore
/// costs no real time. Runs are repeatable because tasks run one at a time, ties are broken by
/// insertion order, and random choices come from [named streams][#random] of the seed.
///
/// A node is a step function behind [Nodes]: it receives one [Input], and returns [Output]s instead
/// of performing I/O. Its [SimNode] performs these in order on the [SimNetwork], its [SimDisk] and
/// its timers, which schedule further tasks. For example, a follower may store an entry like this:
///
/// 1. A task of the network delivers the leader's message. The follower outputs a write and a sync.
/// 2. The disk caches the write, and schedules the end of the sync 50 to 500 microseconds later.
/// 3. That task makes the write durable and tells the follower, which outputs its acknowledgment.
/// 4. The network schedules the arrival of the acknowledgment at the leader.
///
/// Other tasks may run between these steps, so a power loss before the third one can lose the
/// entry. [Observer]s see every input and output. One of them, [SituationDetector], detects the
/// states for which plans and the [Adversary] wait.
///
/// Every method that advances time or starts a node throws a [ViolationException] if an observer
/// detects a violation, a [LimitException] if the nodes run away, and an [AdapterException] if one
/// misbehaves.
public final class Simulation implements AutoCloseable {

  /// A cluster that handles more inputs than this in [#FLOOD_WINDOW_NANOS] is in a loop.
  private static final int MAX_STEPS_PER_WINDOW = 100_000;

  private static final long FLOOD_WINDOW_NANOS = 100_000_000;

  /// The inputs or timers that each request may cause on each node.
  private static final int MAX_WORK_PER_REQUEST = 10;

  private final Seed seed;
  private final Set<Feature> features;
  private final Map<String, String> settings;
  private final List<Integer> members;
  private final Nodes adapter;

  private final EventQueue queue = new EventQueue();
  private final List<Observer> observers = new ArrayList<>();

  private final List<SimNode> nodes = new ArrayList<>();
  private final SimNetwork network;
  private final SituationDetector situations;
  private final Adversary adversary;

  private BiConsumer<Integer, String> onCrash =
      (node, reason) -> {
        throw new IllegalStateException("n%d crashed: %s".formatted(node, reason));
      };

  /// The time of the queue at which the run begins.
  private long originNanos;

  private long requests;
  private long windowStartNanos;
  private int stepsInWindow;

  /// Creates a cluster whose initial voters are the first `members` nodes.
  public Simulation(SimulatedSystem system, int members, int size, Seed seed) throws IOException {
    this(system, IntStream.rangeClosed(1, members).boxed().toList(), size, seed);
  }

  /// Creates a cluster whose nodes are all stopped.
  ///
  /// @param members the initial voters
  /// @param size the number of nodes, including those that may be added later
  /// @throws IOException if the system's adapter can't be started
  public Simulation(SimulatedSystem system, List<Integer> members, int size, Seed seed)
      throws IOException {
    this.seed = seed;
    this.features = system.features();
    if (features.contains(Feature.UNORDERED) != features.contains(Feature.PROCESS)) {
      throw new IOException(
          "an adapter must not declare 'unordered' or 'process', which weaken the invariants");
    }
    this.settings = system.settings();
    this.members = List.copyOf(members);
    for (int number = 1; number <= size; number++) {
      nodes.add(new SimNode(this, number));
    }
    this.network = new SimNetwork(this, size);
    this.situations = new SituationDetector(this);
    this.adversary = new Adversary(this, situations, system.client((_, _, _) -> {}).isEmpty());
    observers.add(situations);
    this.adapter = system.open();
  }

  /// Adds an observer. Observers are called in the order in which they were added.
  public void observe(Observer observer) {
    observers.add(observer);
  }

  /// Sets the listener for each node that panics or fails an assertion. The node stays down. By
  /// default, a crash throws.
  public void onCrash(BiConsumer<Integer, String> listener) {
    onCrash = listener;
  }

  /// See [Nodes#breakAtNextStep]. An observer may call this for the input that it is given.
  public void breakAtNextStep(int node, Consumer<Debuggee> pause) {
    adapter.breakAtNextStep(node, pause);
  }

  /// Starts all nodes.
  public void start() {
    nodes.forEach(SimNode::start);
  }

  /// Performs work that advances the [#queue] before the run begins. Observers see all of it at
  /// time 0.
  public void prepare(Timeline.Work work) throws IOException {
    originNanos = Long.MAX_VALUE;
    try {
      work.perform();
    } finally {
      originNanos = queue.now();
    }
  }

  private long onQueue(long nanos) {
    return Math.min(nanos, Long.MAX_VALUE - originNanos) + originNanos;
  }

  /// Transmits a request or a reply between the clients and a node, unless their link loses it.
  public void transmit(int node, boolean isRequest, Runnable arrive) {
    network.transmit(
        isRequest ? SimNetwork.CLIENTS : node, isRequest ? node : SimNetwork.CLIENTS, arrive);
  }

  /// Notes that a request that a node is about to receive is a read.
  public void readArrives(int node, long request) {
    situations.readArrives(node, request);
  }

  public Set<Feature> features() {
    return features;
  }

  /// Returns the initial voters.
  public List<Integer> members() {
    return members;
  }

  public List<SimNode> nodes() {
    return List.copyOf(nodes);
  }

  /// Returns a node by its number, counted from 1.
  public SimNode node(int number) {
    return nodes.get(number - 1);
  }

  public int size() {
    return nodes.size();
  }

  public long nowNanos() {
    return Math.max(0, queue.now() - originNanos);
  }

  /// Runs `task` at `timeNanos`, or next if that time has passed.
  public void at(long timeNanos, Runnable task) {
    queue.schedule(onQueue(timeNanos), task);
  }

  public void after(long nanos, Runnable task) {
    queue.schedule(queue.now() + nanos, task);
  }

  /// Advances time by `nanos`.
  public void run(long nanos) {
    runUntil(() -> false, nowNanos() + nanos);
  }

  /// Advances time until `condition` holds or the deadline is reached, and returns whether it
  /// holds.
  public boolean runUntil(BooleanSupplier condition, long deadlineNanos) {
    while (!condition.getAsBoolean()) {
      if (!queue.handleNext(onQueue(deadlineNanos))) {
        queue.waitUntil(onQueue(deadlineNanos));
        return condition.getAsBoolean();
      }
    }
    return true;
  }

  /// Returns the random stream with this name.
  public RandomGenerator random(String name) {
    return SimRandom.of(seed, name);
  }

  /// Sets the listener that is called whenever a [Situation] is reached for the first time.
  public void onNewSituation(Runnable listener) {
    situations.onFirst(listener);
  }

  /// Returns how often each [Situation] has been reached, by its name.
  public SortedMap<String, Long> reached() {
    SortedMap<String, Long> counts = new TreeMap<>();
    situations.counts().forEach((situation, count) -> counts.put(situation.toString(), count));
    return counts;
  }

  /// Returns the driver, if the nodes are [processes][Feature#PROCESS].
  public Optional<Nodes> processes() {
    return features.contains(Feature.PROCESS) ? Optional.of(adapter) : Optional.empty();
  }

  SituationDetector situations() {
    return situations;
  }

  Adversary adversary() {
    return adversary;
  }

  public EventQueue queue() {
    return queue;
  }

  SimNetwork network() {
    return network;
  }

  public List<Observer> observers() {
    return observers;
  }

  Map<String, String> settings() {
    return settings;
  }

  void reportCrash(int node, String reason) {
    onCrash.accept(node, reason);
  }

  long nextRequestId() {
    return ++requests;
  }

  /// Raises a limit by the work of all requests so far, which a correct node may do at once when it
  /// catches up.
  long underLoad(int limit) {
    return limit + requests * size() * MAX_WORK_PER_REQUEST;
  }

  /// Passes an input to the adapter.
  void step(int node, long clockNanos, Input input, Consumer<Output> outputs) {
    if (queue.now() - windowStartNanos > FLOOD_WINDOW_NANOS) {
      windowStartNanos = queue.now();
      stepsInWindow = 0;
    }
    if (++stepsInWindow > underLoad(MAX_STEPS_PER_WINDOW)) {
      throw new LimitException(
          RunawayLimit.INPUTS,
          node,
          "a storm of messages or timers caused %,d inputs within 100 ms of virtual time\nthe last input: %s"
              .formatted(stepsInWindow, Trace.line(nowNanos(), node, input).toString().strip()));
    }
    adapter.step(node, clockNanos, input, outputs);
  }

  /// Tells the adapter that a node is gone.
  void release(int node, long clockNanos) {
    adapter.step(node, clockNanos, new Input.Stop(), _ -> {});
  }

  @Override
  public void close() {
    try (adapter) {
      for (SimNode node : nodes) {
        if (node.isUp()) {
          release(node.number(), node.clock().nowNanos());
        }
      }
    } catch (AdapterException | LimitException _) {
      // The run is over, and has already reported an adapter that failed during it.
    }
  }
}
