package microraftbugs;

import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Three nodes on one thread, with a virtual clock. Uses only the public API.
final class Cluster implements RaftNodeExecutor, Transport {
  private record Endpoint(String getId) implements RaftEndpoint {}

  private record Task(long time, long order, Runnable action) {}

  private final Map<RaftEndpoint, RaftNode> nodes = new LinkedHashMap<>();
  private final Queue<Task> tasks =
      new PriorityQueue<>(Comparator.comparingLong(Task::time).thenComparingLong(Task::order));
  private long now;
  private long order;
  private RaftNode leader;
  private int elections;
  private boolean dropAcknowledgments;

  Cluster(RaftConfig config) {
    List<RaftEndpoint> members =
        List.of(new Endpoint("n1"), new Endpoint("n2"), new Endpoint("n3"));
    InstantSource time = () -> Instant.ofEpochMilli(now);
    Random random = new Random(1);
    for (RaftEndpoint member : members) {
      nodes.put(
          member,
          RaftNode.newBuilder()
              .setGroupId("group")
              .setLocalEndpoint(member)
              .setInitialGroupMembers(members)
              .setConfig(config)
              .setExecutor(this)
              .setTransport(this)
              .setStateMachine(new Machine(member))
              .setClock(time.withZone(ZoneOffset.UTC))
              .setRandom(random)
              .build());
    }
    nodes.values().forEach(RaftNode::start);
    awaitElection();
  }

  /// The winner of the latest election.
  RaftNode leader() {
    return leader;
  }

  void dropAcknowledgments(boolean drop) {
    dropAcknowledgments = drop;
  }

  void awaitElection() {
    int before = elections;
    runUntil(() -> elections > before);
  }

  <T> T await(CompletableFuture<T> future) {
    runUntil(future::isDone);
    return future.join();
  }

  void runFor(Duration duration) {
    long end = now + duration.toMillis();
    runUntil(() -> now >= end);
  }

  private void runUntil(BooleanSupplier done) {
    long deadline = now + Duration.ofHours(1).toMillis();
    while (!done.getAsBoolean()) {
      if (now > deadline) {
        throw new AssertionError("timed out");
      }
      Task task = tasks.remove();
      now = task.time();
      task.action().run();
    }
  }

  @Override
  public void execute(Runnable task) {
    submit(task);
  }

  @Override
  public void submit(Runnable task) {
    schedule(task, 0, TimeUnit.MILLISECONDS);
  }

  @Override
  public void schedule(Runnable task, long delay, TimeUnit unit) {
    tasks.add(new Task(now + unit.toMillis(delay), order++, task));
  }

  @Override
  public void send(RaftEndpoint target, RaftMessage message) {
    if (!(dropAcknowledgments && message instanceof AppendEntriesSuccessResponse)) {
      schedule(() -> nodes.get(target).handle(message), 1, TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public boolean isReachable(RaftEndpoint endpoint) {
    return true;
  }

  /// Has no state, and only records elections.
  private final class Machine implements StateMachine {
    private final RaftEndpoint member;

    Machine(RaftEndpoint member) {
      this.member = member;
    }

    @Override
    public Object getNewTermOperation() {
      leader = nodes.get(member);
      elections++;
      return "new term";
    }

    @Override
    public Object runOperation(long index, Object operation) {
      return operation;
    }

    @Override
    public void takeSnapshot(long index, Consumer<Object> chunks) {
      chunks.accept("snapshot");
    }

    @Override
    public void installSnapshot(long index, List<Object> chunks) {}
  }
}
