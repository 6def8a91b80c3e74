package dev.labrys.raft.node;

import dev.labrys.raft.RaftOptions;
import dev.labrys.raft.sim.RaftAdapter;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Node;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import dev.labrys.simulator.ReplicaState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

/// Runs the step function of a simulated node on a real machine.
///
/// One thread [runs][#run] all steps, and other threads queue tasks for it. A second thread waits
/// for the disk. Messages and replies are held back until the events before them are in their file.
final class RealTimeHost {
  private static final long LATE_TIMER_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final long REQUEST_TIMEOUT_SECONDS = 10;

  private final NodeOptions options;
  private final Node node;
  private final Disk disk;
  private final Executor diskThread;
  private final PeerLinks peers;
  private final NodeLog log;
  private final EventLog events;
  private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
  private final Map<Long, CompletableFuture<Output.Reply>> requests = new ConcurrentHashMap<>();
  private final AtomicLong lastRequest = new AtomicLong();
  private final List<Runnable> heldBack = new ArrayList<>();

  private ReplicaState state = ReplicaState.INITIAL;
  private boolean isStarted;

  /// The deadline of the node's only timer.
  private long deadline = Long.MAX_VALUE;

  private long stallEnd = Long.MIN_VALUE;

  private interface DiskTask {
    void run() throws IOException;
  }

  RealTimeHost(NodeOptions options, Disk disk, PeerLinks peers, NodeLog log) throws IOException {
    this.options = options;
    this.node = new RaftAdapter(options.setup(), RaftAdapter.GroupCommit.ALL_WRITES);
    this.disk = disk;
    // Without syncs, the node replies right after a write, which must survive a kill by then.
    this.diskThread =
        options.setup().options().fsync() == RaftOptions.Fsync.NEVER
            ? Runnable::run
            : Executors.newSingleThreadExecutor();
    this.peers = peers;
    this.log = log;
    this.events = new EventLog(options.events());
  }

  /// Recovers the node from its files.
  void start() throws IOException {
    SortedMap<String, byte[]> files =
        disk.open(options.identity(options.node()), RaftAdapter.initialFiles(options.members()));
    long seed = System.nanoTime() + options.node();
    try {
      step(new Input.Start(options.node(), seed, options.members(), Map.of(), files));
    } catch (IllegalStateException | IllegalArgumentException e) {
      throw new IOException(
          "%s is corrupt: %s; remove this server from its cluster, clear the directory, and add it back"
              .formatted(options.data(), e.getMessage()),
          e);
    }
    isStarted = true;
    RaftOptions raft = options.setup().options();
    ReplicaState.Log stored = state.log();
    log.event(
        "start",
        "cluster",
        options.cluster(),
        "stored-term",
        state.term(),
        "snapshot",
        stored.snapshotIndex(),
        "entries",
        stored.lastIndex() - stored.snapshotIndex(),
        "raft",
        raft.text());
    raft.warnings().forEach(text -> log.event("warning", "text", text));
  }

  /// Runs the node until the process ends.
  void run() throws IOException, InterruptedException {
    while (true) {
      events.flush();
      heldBack.forEach(Runnable::run);
      heldBack.clear();
      long due = Math.max(deadline, stallEnd);
      Runnable first =
          due == Long.MAX_VALUE ? tasks.take() : tasks.poll(due - now(), TimeUnit.NANOSECONDS);
      if (first != null) {
        List<Runnable> batch = new ArrayList<>(List.of(first));
        tasks.drainTo(batch);
        batch.forEach(Runnable::run);
      }
      fireTimerIfDue(now());
    }
  }

  void receive(Input.Message message, Summary summary) {
    tasks.add(() -> {
      events.received(message.from(), summary);
      step(message);
    });
  }

  /// Delivers the input for a new request ID, and waits for the reply.
  Output.Reply request(LongFunction<Input> input) {
    long id = lastRequest.incrementAndGet();
    CompletableFuture<Output.Reply> reply = new CompletableFuture<>();
    requests.put(id, reply);
    tasks.add(() -> step(input.apply(id)));
    Output.Reply timeout = Output.Reply.unknown(id, "deadline");
    Output.Reply result =
        reply.completeOnTimeout(timeout, REQUEST_TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    requests.remove(id);
    return result;
  }

  /// Returns the reply to the request `status`, without `ok`.
  String status() {
    return CompletableFuture.supplyAsync(this::describe, tasks::add).join();
  }

  void stallTimer(long nanos) {
    tasks.add(() -> stallEnd = now() + nanos);
  }

  private void fireTimerIfDue(long now) {
    if (now >= stallEnd && now >= deadline) {
      long lateNanos = now - deadline;
      if (lateNanos >= LATE_TIMER_NANOS) {
        log.event("late-timer", "late-micros", TimeUnit.NANOSECONDS.toMicros(lateNanos));
      }
      deadline = Long.MAX_VALUE;
      step(new Input.Timer(0));
    }
  }

  private long now() {
    return options.usesWallClock()
        ? TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis())
        : System.nanoTime();
  }

  private void step(Input input) {
    long now = now();
    node.step(now, input, output -> perform(output, now));
    events.endStep();
  }

  private void perform(Output output, long now) {
    switch (output) {
      case Event event -> report(event);
      case Output.Send message -> {
        events.sent(message);
        heldBack.add(() -> peers.send(message));
      }
      case Output.Reply reply -> reply(reply);
      case Output.SetTimer timer -> deadline = now + timer.delayNanos();
      case Output.Append(String file, byte[] data) -> onDisk(() -> disk.append(file, data));
      case Output.Replace(String file, byte[] data) -> onDisk(() -> disk.replace(file, data));
      case Output.Sync(long id, _) ->
          onDisk(() -> {
            disk.sync();
            tasks.add(() -> step(new Input.Synced(id)));
          });
      case Output.Crash(String reason) -> throw new IllegalStateException(reason);
      case Output.Abort(String reason) -> throw new IllegalStateException(reason);
      default -> throw new UnsupportedOperationException("labrys-raft does not use " + output);
    }
  }

  private void reply(Output.Reply reply) {
    CompletableFuture<Output.Reply> request = requests.remove(reply.id());
    if (request != null) {
      // Clients should try another node even if this one knows no leader.
      boolean isRedirect = reply.result() == Output.Result.FAIL && !isLeader();
      heldBack.add(
          () -> request.complete(isRedirect ? Output.Reply.redirect(reply.id(), 0) : reply));
    }
  }

  /// Queues a task for the disk. If it fails, no later one runs, and the process ends.
  private void onDisk(DiskTask task) {
    diskThread.execute(() -> {
      try {
        task.run();
      } catch (IOException | RuntimeException | Error e) {
        // If it were thrown, the executor would start a new thread for the next task.
        log.fail(e);
      }
    });
  }

  private void report(Event event) {
    events.report(event);
    ReplicaState before = state;
    state = state.after(event);
    if (!isStarted) {
      return;
    }
    if (before.term() != state.term() || before.role() != state.role()) {
      log.event("role", "term", state.term(), "role", state.role().name().toLowerCase(Locale.ROOT));
    }
    switch (event) {
      case Event.Members members ->
          log.event("membership", "voters", members.voters(), "outgoing", members.outgoing());
      case Event.Restore(long index) -> log.event("snapshot-installed", "index", index);
      case Event.Violation(String property, String evidence) ->
          log.event("violation", "property", property, "evidence", evidence);
      default -> {}
    }
  }

  private boolean isLeader() {
    return state.role() == Event.Role.LEADER;
  }

  private String describe() {
    Event.Members members = state.members();
    List<String> voters =
        members == null || !members.outgoing().isEmpty()
            ? List.of()
            : members.voters().stream().map(voter -> "n" + voter).toList();
    ReplicaState.Log entries = state.log();
    return (isLeader() ? "leader " : "follower ")
        + (state.term() + " " + state.commitIndex() + " applied=" + state.applied())
        + (" last=" + entries.lastIndex() + " last-term=" + entries.lastSegment().term())
        + (" snapshot=" + entries.snapshotIndex())
        + (" clock=" + System.currentTimeMillis() + " timer=" + now())
        + (" voters=" + (voters.isEmpty() ? "-" : String.join(",", voters)));
  }
}
