package dev.labrys.harness.engine;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.OwnerTag;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;

/// A lock, stored in a key of a running cluster, that prevents concurrent runs on that cluster.
record ClusterLock(Client client, Value owner) implements Closeable {
  private static final String MODEL = "cas-register";
  private static final Value KEY = Value.of("claim");
  private static final Value FREE = Value.of("free");
  private static final Action READ = new Action(MODEL, "read", KEY, Value.nil());
  private static final int MAX_ATTEMPTS = 10;
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /// Returns the value that the lock should have, given the one that it has.
  @FunctionalInterface
  private interface Change {
    Value apply(Value current) throws IOException;
  }

  /// Acquires the lock for this process. A stale lock left by a terminated local process is
  /// ignored.
  ///
  /// @param client a client of the cluster, which is closed with the lock
  /// @throws IOException if another run holds the lock or the cluster does not respond
  static ClusterLock acquire(Client client) throws IOException {
    ClusterLock claim = new ClusterLock(client, Value.of(OwnerTag.next().text()));
    try {
      claim.update(current -> {
        if (!current.equals(claim.owner) && isHeld(current)) {
          throw new IOException(
              "another run is testing this cluster; if it has finished, `labrys clean --all FILE`"
                  + " releases its claim");
        }
        return claim.owner;
      });
      return claim;
    } catch (IOException | RuntimeException e) {
      client.close();
      throw e;
    }
  }

  /// Repeats a change until it is read back. No reply to the change itself proves anything: it may
  /// have been refused only for the moment, or may still take effect. After a failure, the client
  /// turns to another node.
  private void update(Change change) throws IOException {
    String failure = "";
    long deadline = System.nanoTime() + 2 * TIMEOUT.toNanos();
    for (int attempt = 0; attempt < MAX_ATTEMPTS && System.nanoTime() < deadline; attempt++) {
      Reply reply = client.invoke(READ, TIMEOUT);
      if (reply.outcome() instanceof Outcome.Ok(Value current)) {
        Value wanted = change.apply(current);
        if (wanted.equals(current)) {
          return;
        }
        reply =
            client.invoke(new Action(MODEL, "cas", KEY, Value.sequence(current, wanted)), TIMEOUT);
      }
      if (!(reply.outcome() instanceof Outcome.Ok)) {
        failure = reply.remark();
        Await.sleep(RETRY_INTERVAL);
      }
    }
    throw new IOException(
        "can't change the lock of the cluster, which needs a majority and compare-and-set: "
            + failure);
  }

  /// Returns the current value of the lock.
  static Value read(Client client) throws IOException {
    Reply reply = client.invoke(READ, TIMEOUT);
    if (reply.outcome() instanceof Outcome.Ok(Value value)) {
      return value;
    }
    throw new IOException("the cluster does not respond: " + reply.remark());
  }

  private static boolean isHeld(Value previous) {
    return previous instanceof Value.Text(String owner)
        && !previous.equals(FREE)
        && !OwnerTag.parse(owner).map(OwnerTag::isGone).orElse(false);
  }

  /// Releases the lock held by a terminated run.
  ///
  /// @param isForced whether to release the lock even if its run may be active
  /// @throws IOException if the run may still be active
  static void releaseStale(Client client, boolean isForced) throws IOException {
    try (client) {
      new ClusterLock(client, FREE)
          .update(current -> {
            if (isHeld(current) && !isForced) {
              throw new IOException(
                  "a run on this or another machine may still be testing this cluster; use --all to"
                      + " clean up anyway");
            }
            return FREE;
          });
    }
  }

  /// Releases this lock.
  @Override
  public void close() throws IOException {
    try (client) {
      update(current -> current.equals(owner) ? FREE : current);
    }
  }
}
