package dev.labrys.workload.lease;

import dev.labrys.cluster.Action;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.workload.Context;
import dev.labrys.workload.Generator;
import dev.labrys.workload.Workload;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/// The generator of the workload for leases. Each client obtains a lease, attaches keys to it and
/// renews it for a while, and then revokes or abandons it. Meanwhile, it reads the keys of its own
/// and other recent leases.
///
/// @param held the current lease of each client
/// @param nextKey the number of the next lease, which is the key of its actions
record LeaseLoad(Workload workload, Map<Integer, Held> held, long nextKey) implements Generator {

  /// The times to live of leases. The last one outlives most runs, so that the final reads must
  /// find its keys.
  private static final List<Integer> TTL_SECONDS = List.of(2, 2, 3, 600);

  private static final long MAX_HOLD_NANOS = TimeUnit.SECONDS.toNanos(8);
  private static final int KEYS_PER_LEASE = 3;
  private static final int RECENT_LEASES = 50;

  /// @param id the server's name for the lease; nil if the client needs a new one
  record Held(long key, Value id, long untilNanos) {
    static final Held NONE = new Held(-1, Value.nil(), 0);
  }

  @Override
  public Choice next(Context context, RandomGenerator random) {
    Held lease = held.getOrDefault(context.client(), Held.NONE);
    boolean isOver = context.timeNanos() >= lease.untilNanos();
    if (lease.id().isNil() || (isOver && random.nextInt(3) > 0)) {
      // An unsuccessful grant is repeated under the same number, as it has left no keys to read.
      long key = lease.id().isNil() && lease.key() >= 0 ? lease.key() : nextKey;
      Held requested =
          new Held(key, Value.nil(), context.timeNanos() + random.nextLong(MAX_HOLD_NANOS));
      return new Act(
          write("grant", key, Value.of(TTL_SECONDS.get(random.nextInt(TTL_SECONDS.size())))),
          with(context.client(), requested, Math.max(nextKey, key + 1)));
    }
    if (isOver) {
      return new Act(
          write("revoke", lease.key(), lease.id()), with(context.client(), Held.NONE, nextKey));
    }
    Action action =
        switch (random.nextInt(10)) {
          case 0, 1, 2 ->
              write(
                  "attach",
                  lease.key(),
                  Value.object(
                      "id", lease.id(), "name", Value.of("k" + random.nextInt(KEYS_PER_LEASE))));
          case 3, 4, 5 -> workload.local("renew", Value.of(lease.key()), lease.id());
          case 6 -> read(lease.key());
          default -> read(random.nextLong(Math.max(0, nextKey - RECENT_LEASES), nextKey));
        };
    return new Act(action, this);
  }

  @Override
  public Generator completed(int client, Action action, Outcome outcome) {
    Held lease = held.getOrDefault(client, Held.NONE);
    if (action.function().equals("grant")) {
      return outcome instanceof Outcome.Ok(Value output)
          ? with(client, new Held(lease.key(), output.field("id"), lease.untilNanos()), nextKey)
          : this;
    }
    return outcome.equals(Outcome.ok(Value.of(false))) ? with(client, Held.NONE, nextKey) : this;
  }

  @Override
  public Generator finalReads() {
    return Generator.each(LongStream.range(0, nextKey).mapToObj(this::read).toList());
  }

  private LeaseLoad with(int client, Held lease, long newNextKey) {
    Map<Integer, Held> updated = new HashMap<>(held);
    updated.put(client, lease);
    return new LeaseLoad(workload, updated, newNextKey);
  }

  private Action read(long key) {
    return workload.read("read", Value.of(key), Value.nil());
  }

  private Action write(String function, long key, Value input) {
    return workload.write(function, Value.of(key), input);
  }
}
