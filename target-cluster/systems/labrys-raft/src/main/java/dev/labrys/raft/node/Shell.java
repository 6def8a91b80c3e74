package dev.labrys.raft.node;

import dev.labrys.raft.Configuration;
import dev.labrys.raft.Effect;
import dev.labrys.raft.Input;
import dev.labrys.raft.Message;
import dev.labrys.raft.Replica;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/// Drives a [Replica]: delivers its inputs and performs its effects.
///
/// Confined to the event loop thread. The inputs of one iteration are delivered as a batch, and the
/// effects that have to wait for the disk go to the [EffectExecutor] as a batch.
final class Shell {

  /// A timer that fires at least this late is logged.
  private static final long LATE_TIMER_THRESHOLD_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final Replica replica;
  private final EffectExecutor executor;
  private final BiConsumer<ServerId, Message> network;
  private final NodeLog log;
  private final EventLog events;
  private final TimerClock clock = new TimerClock(System.nanoTime());

  /// The deadline of the timer, on the timer clock.
  private long timerDeadline = Long.MAX_VALUE;

  private long stallEnd = Long.MIN_VALUE;
  private final List<Input> inputs = new ArrayList<>();
  private final List<Input> requests = new ArrayList<>();
  private Status status;

  /// @param network sends messages to other servers
  Shell(
      Replica replica,
      EffectExecutor executor,
      BiConsumer<ServerId, Message> network,
      NodeLog log,
      EventLog events) {
    this.events = events;
    this.replica = replica;
    this.executor = executor;
    this.network = network;
    this.log = log;
    this.status = replica.status();
  }

  /// Queues an input for the next [#submit].
  void deliver(Input input) {
    inputs.add(input);
  }

  /// Queues a client request behind all other inputs of this iteration, so that the commits and
  /// responses they cause do not wait for the new request to be synced.
  void deliverRequest(Input request) {
    requests.add(request);
  }

  /// Delivers the queued inputs, and hands off the effects that have to wait for the disk.
  void submit() {
    inputs.addAll(requests);
    requests.clear();
    if (inputs.isEmpty()) {
      return;
    }
    Input input = inputs.size() == 1 ? inputs.getFirst() : new Input.Batch(inputs);
    List<Effect> effects = replica.step(clock.at(System.nanoTime()), input);
    events.stepped(inputs, effects, replica.status());
    inputs.clear();
    List<Effect> deferred = new ArrayList<>();
    for (Effect effect : effects) {
      switch (effect) {
        case Effect.SetTimer(long atNanos) -> timerDeadline = atNanos;
        case Effect.SendImmediately(ServerId to, Message message) -> network.accept(to, message);
        default -> deferred.add(effect);
      }
    }
    if (!deferred.isEmpty()) {
      executor.perform(deferred);
    }
    logChanges();
  }

  /// Stalls the timer for the given time.
  void stallTimer(long nanos) {
    stallEnd = System.nanoTime() + nanos;
  }

  /// Speeds up the timer by the given parts per million, or slows it down if negative.
  void driftTimer(long millionths) {
    clock.drift(System.nanoTime(), millionths);
  }

  /// Returns the reply to the request `status`, without `ok`.
  String status() {
    Configuration members = status.configuration();
    return (status.role() == Status.RoleName.LEADER ? "leader " : "follower ")
        + (status.term() + " " + status.commitIndex() + " applied=" + status.lastApplied())
        + (" last=" + status.last().index() + " last-term=" + status.last().term())
        + (" snapshot=" + replica.log().snapshot().index())
        + (" clock=" + System.currentTimeMillis() + " timer=" + clock.at(System.nanoTime()))
        + (" voters=" + EventLog.list(members.isJoint() ? List.of() : members.voters()));
  }

  /// Returns the deadline of the timer, in terms of [System#nanoTime].
  long dueNanos() {
    return Math.max(clock.toSystemNanos(timerDeadline), stallEnd);
  }

  /// Fires the timer if it is due.
  void onTime(long now) {
    if (now >= dueNanos()) {
      long delayNanos = now - clock.toSystemNanos(timerDeadline);
      if (delayNanos >= LATE_TIMER_THRESHOLD_NANOS) {
        log.event("late-timer", "late-micros", TimeUnit.NANOSECONDS.toMicros(delayNanos));
      }
      deliver(new Input.TimerFired());
    }
  }

  private void logChanges() {
    Status previous = status;
    status = replica.status();
    if (previous.term() != status.term() || previous.role() != status.role()) {
      log.setRole(status.term(), keyword(status.role()));
      log.event("role", "was", keyword(previous.role()), "was-term", previous.term());
    }
    if (!previous.leader().equals(status.leader()) && !status.leader().equals(ServerId.NONE)) {
      log.event("leader", "leader", status.leader());
    }
    if (!previous.configuration().equals(status.configuration())) {
      log.event("membership", "members", status.configuration());
    }
  }

  /// Returns the name of a constant in lowercase, with hyphens.
  static String keyword(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
