package dev.labrys.raft;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.history.Seed;
import dev.labrys.raft.Status.RoleName;
import dev.labrys.raft.TestCluster.InFlight;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// A cluster with arbitrary interleavings. Messages are delayed, duplicated, reordered or lost;
/// timers fire at any time; disks are slow; and servers crash between any two effects, lose
/// unsynced writes, and restart.
final class RandomCluster implements TestServer.World {
  private static final long SECOND = 1_000_000_000L;

  private final RandomGenerator random;
  private final RaftOptions options;
  private final boolean hasFixedMembers;
  private final List<TestServer> servers = new ArrayList<>();
  private final List<InFlight> flights = new ArrayList<>();
  private final SafetyMonitor watch = new SafetyMonitor();
  private final Deque<Supplier<String>> events = new ArrayDeque<>();

  /// The pending requests, by server and request ID.
  private final Map<String, Pending> waiting = new HashMap<>();

  private final Map<String, Integer> counts = new TreeMap<>();
  private final List<String> definitelyRejected = new ArrayList<>();

  /// The last entry that a client has observed, through a write or a read.
  private long knownToClients;

  private ServerId cutOff = ServerId.NONE;
  private int commands;

  /// A pending request.
  ///
  /// @param command the command, or empty for other requests
  /// @param mustSee the index that the result of a read must reflect
  private record Pending(String command, long mustSee) {}

  RandomCluster(RandomGenerator random, RaftOptions options, Rules rules, int size, int members) {
    this.random = random;
    this.options = options;
    this.hasFixedMembers = size == members && random.nextBoolean();
    Seed seed = new Seed(random.nextLong());
    Configuration configuration = Configuration.ofVoters(members);
    for (int number = 1; number <= size; number++) {
      PersistentState disk =
          PersistentState.initial(number <= members ? configuration : Configuration.NONE);
      servers.add(new TestServer(new ServerId(number), options, rules, disk, seed, this));
    }
    servers.forEach(TestServer::start);
  }

  /// Delivers inputs in batches of up to `max`, which are flushed when time advances.
  void setBatchSize(int max) {
    servers.forEach(server -> server.setBatchSize(max));
  }

  private void flushBatch() {
    servers.forEach(TestServer::flushBatch);
  }

  /// Returns how often each kind of event occurred.
  Map<String, Integer> counts() {
    return counts;
  }

  private void count(String what) {
    counts.merge(what, 1, Integer::sum);
  }

  /// Returns the most recent events.
  List<String> events() {
    return events.stream().map(Supplier::get).toList();
  }

  /// Formats events lazily, since most are never read.
  private void note(Supplier<String> event) {
    events.add(event);
    if (events.size() > 400) {
      events.remove();
    }
  }

  @Override
  public void stepped(TestServer server, Input input, List<Effect> effects, Status before) {
    Status after = server.status();
    long now = server.nowNanos();
    note(() -> Notation.text(server.id, input, effects, before, after, now));
    if (before.role() != after.role()) {
      count(after.role().toString());
    }
    watch.stepped(server, effects, before);
  }

  @Override
  public void performed(TestServer server, Effect effect) {
    switch (effect) {
      case Effect.Send(ServerId to, Message message) -> send(server, to, message);
      case Effect.SendImmediately(ServerId to, Message message) -> send(server, to, message);
      case Effect.Apply(Entry entry, RequestId request) -> {
        count("applied " + entry.content().getClass().getSimpleName());
        if (hasFixedMembers) {
          watch.appliedWithFixedMembers(servers, entry);
        }
        if (!request.equals(RequestId.NONE)) {
          Pending answered = answered(server, request);
          boolean isOwn =
              entry.content() instanceof Content.Command command
                  && command.bytes().text().equals(answered.command());
          if (!isOwn) {
            throw new AssertionError(request + " is answered by " + entry);
          }
          knownToClients = Math.max(knownToClients, entry.index());
        }
      }
      case Effect.Query(RequestId request, Bytes _) -> {
        Pending answered = answered(server, request);
        if (server.appliedIndex() < answered.mustSee()) {
          throw new AssertionError(
              "stale read: %d instead of %d".formatted(server.appliedIndex(), answered.mustSee()));
        }
        knownToClients = Math.max(knownToClients, server.appliedIndex());
        count("read");
      }
      case Effect.Respond(RequestId request, Response response) -> {
        Pending answered = answered(server, request);
        count(Notation.text(response).replaceAll(",.*", ""));
        if (response instanceof Response.Rejected refused && refused.refusal().isDefinite()) {
          definitelyRejected.add(answered.command());
        }
      }
      case Effect.Restore _ -> count("restored");
      default -> {}
    }
  }

  private Pending answered(TestServer server, RequestId request) {
    Pending answered = waiting.remove(server.id + " " + request);
    if (answered == null) {
      throw new AssertionError("%s of %s is answered twice".formatted(request, server.id));
    }
    return answered;
  }

  private void send(TestServer server, ServerId to, Message message) {
    watch.said(server, to, message);
    if (!cutOff.equals(server.id) && !cutOff.equals(to)) {
      flights.add(new InFlight(server.id, to, message));
    }
  }

  /// Runs the given number of random steps.
  void runSteps(int steps) {
    Weights weights = Weights.drawn(random);
    for (int step = 0; step < steps; step++) {
      int roll = random.nextInt(weights.sum());
      if ((roll -= weights.deliver()) < 0) {
        deliver();
      } else if ((roll -= weights.work()) < 0) {
        work();
      } else if ((roll -= weights.time()) < 0) {
        passTime();
      } else if ((roll -= weights.lose()) < 0) {
        lose();
      } else if ((roll -= weights.ask()) < 0) {
        ask();
      } else if ((roll -= weights.crash()) < 0) {
        crash();
      } else if ((roll -= weights.start()) < 0) {
        pick(server -> !server.isUp()).forEach(TestServer::start);
      } else {
        cutOff();
      }
    }
    for (String command : definitelyRejected) {
      watch.definitelyRejected(command);
    }
  }

  /// The weights of the kinds of steps. Each run draws its own, so that some runs stress elections,
  /// others crashes or long logs.
  private record Weights(
      int deliver, int work, int time, int lose, int ask, int crash, int start, int cut) {

    static Weights drawn(RandomGenerator random) {
      return new Weights(
          400,
          400,
          3 << random.nextInt(5),
          random.nextInt(3) * 20,
          20 << random.nextInt(4),
          random.nextInt(4) * 4,
          5 + random.nextInt(20),
          random.nextInt(3) * 4);
    }

    int sum() {
      return deliver + work + time + lose + ask + crash + start + cut;
    }
  }

  /// Isolates one server, or ends the isolation.
  private void cutOff() {
    cutOff = new ServerId(random.nextInt(servers.size() + 1));
    String news = "cut off is " + cutOff;
    note(() -> news);
  }

  private List<TestServer> pick(Predicate<TestServer> wanted) {
    List<TestServer> all = servers.stream().filter(wanted).toList();
    return all.isEmpty() ? List.of() : List.of(all.get(random.nextInt(all.size())));
  }

  /// Delivers a message, usually in about the order of sending.
  private void deliver() {
    if (flights.isEmpty()) {
      return;
    }
    int place =
        random.nextInt(random.nextInt(4) == 0 ? flights.size() : Math.min(4, flights.size()));
    InFlight flight = flights.get(place);
    if (random.nextInt(12) > 0) {
      flights.remove(place);
    }
    receive(flight);
  }

  private void receive(InFlight flight) {
    TestServer receiver = servers.get(flight.to().number() - 1);
    if (receiver.isUp()) {
      receiver.step(new Input.Received(flight.from(), flight.message()));
    }
  }

  private void work() {
    for (TestServer server :
        pick(server -> !server.pendingEffects().isEmpty() || server.hasUnconfirmed())) {
      boolean confirms = server.hasUnconfirmed() && random.nextBoolean();
      if (confirms || server.pendingEffects().isEmpty()) {
        server.confirmNext();
      } else {
        server.performNext();
      }
    }
  }

  /// Advances clocks independently, unless leases require equal rates.
  private void passTime() {
    flushBatch();
    if (options.reads() == RaftOptions.Reads.LEASE) {
      long nanos = random.nextLong(options.heartbeatNanos());
      servers.forEach(server -> server.advanceTo(server.nowNanos() + nanos));
      fireWhatIsDue();
    } else {
      pick(server -> server.isUp() && server.timerAtNanos() < Long.MAX_VALUE)
          .forEach(TestServer::fireTimer);
    }
  }

  private void fireWhatIsDue() {
    for (TestServer server : servers) {
      if (server.isUp() && server.timerAtNanos() <= server.nowNanos()) {
        server.fireTimer();
      }
    }
  }

  private void lose() {
    if (!flights.isEmpty()) {
      flights.remove(random.nextInt(flights.size()));
    }
    if (flights.size() > 200) {
      flights.subList(0, 100).clear();
    }
  }

  private void crash() {
    for (TestServer server : pick(TestServer::isUp)) {
      note(() -> server.id + " crashes");
      server.crash();
      waiting.keySet().removeIf(key -> key.startsWith(server.id + " "));
    }
  }

  /// Sends a request, preferably to a leader, since other servers mostly reject it.
  private void ask() {
    boolean isForLeader = random.nextInt(3) > 0;
    for (TestServer server :
        pick(server ->
            server.isUp() && (!isForLeader || server.status().role() == RoleName.LEADER))) {
      switch (random.nextInt(hasFixedMembers ? 20 : 24)) {
        case 0, 1 -> server.step(server.takeSnapshot());
        case 2 -> transfer(server);
        case 3, 4, 5, 6, 7 -> read(server);
        case 20, 21, 22, 23 -> change(server);
        default -> propose(server);
      }
    }
  }

  private RequestId wait(TestServer server, String command) {
    RequestId request = server.nextRequest();
    waiting.put(server.id + " " + request, new Pending(command, knownToClients));
    return request;
  }

  private void propose(TestServer server) {
    commands++;
    String command = "c" + commands;
    server.step(new Input.Proposed(wait(server, command), Bytes.of(command)));
  }

  private void read(TestServer server) {
    server.step(new Input.ReadRequested(wait(server, ""), Bytes.EMPTY));
  }

  private void transfer(TestServer server) {
    ServerId target = servers.get(random.nextInt(servers.size())).id;
    server.step(new Input.TransferRequested(wait(server, ""), target));
  }

  private void change(TestServer server) {
    List<ServerId> voters = new ArrayList<>();
    List<ServerId> learners = new ArrayList<>();
    for (TestServer each : servers) {
      switch (random.nextInt(5)) {
        case 0 -> {}
        case 1 -> learners.add(each.id);
        default -> voters.add(each.id);
      }
    }
    server.step(new Input.MembershipRequested(wait(server, ""), voters, learners));
  }

  /// Heals all faults, and checks that the cluster commits a new command and answers all requests.
  void healAndVerify() {
    note(() -> "all is well");
    setBatchSize(1);
    flushBatch();
    cutOff = ServerId.NONE;
    for (TestServer server : servers) {
      if (!server.isUp()) {
        server.start();
      }
    }
    settle();
    for (int round = 0; round < 400; round++) {
      passTimeInStep(SECOND / 20);
      if (round % 20 == 19) {
        for (TestServer server : servers) {
          if (server.status().role() == RoleName.LEADER) {
            propose(server);
          }
        }
        settle();
        if (isQuiescent()) {
          return;
        }
      }
    }
    throw new AssertionError(
        "the cluster never quiesces: " + servers.stream().map(TestServer::status).toList());
  }

  /// Returns whether the last command is committed on all members, and no request is pending.
  private boolean isQuiescent() {
    String last = "c" + commands;
    for (TestServer server : servers) {
      Status status = server.status();
      if (status.role() == RoleName.LEADER && server.executed().contains(last)) {
        passTimeInStep(SECOND / 5);
        return waiting.isEmpty()
            && status.configuration().members().stream()
                .allMatch(member -> servers.get(member.number() - 1).executed().contains(last));
      }
    }
    return false;
  }

  private void passTimeInStep(long nanos) {
    for (TestServer server : servers) {
      server.advanceTo(server.nowNanos() + nanos);
    }
    fireWhatIsDue();
    settle();
  }

  /// Delivers all messages and completes all writes.
  private void settle() {
    for (int steps = 0; steps < 100_000; steps++) {
      servers.forEach(TestServer::performAll);
      if (flights.isEmpty()) {
        return;
      }
      receive(flights.removeFirst());
    }
    throw new AssertionError("endless message exchange");
  }
}
