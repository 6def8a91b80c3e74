package dev.labrys.cluster.keyvalue;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.time.Ticker;
import dev.labrys.history.PublicApi;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/// A client that performs actions on a [KeyValueStore].
@PublicApi
public final class KeyValueClient implements Client {
  private final KeyValueStore store;
  private final String prefix;

  /// Creates a client whose keys have no prefix.
  public KeyValueClient(KeyValueStore store) {
    this(store, "");
  }

  /// @param store closed with the client
  /// @param prefix the prefix of all keys
  public KeyValueClient(KeyValueStore store, String prefix) {
    this.store = store;
    this.prefix = prefix;
  }

  @Override
  public Reply invoke(Action action, Duration timeout) {
    long deadline = store.ticker().nanos() + timeout.toNanos();
    try {
      KeyValueStep step = KeyValueStep.first(action, prefix);
      while (true) {
        switch (step) {
          case KeyValueStep.Done(Reply reply) -> {
            return reply.from(store.currentNode());
          }
          case KeyValueStep.Get get -> step = get.next().apply(get(get.key(), deadline));
          case KeyValueStep.Put put -> {
            store.put(put.key(), put.value(), remaining(store.ticker(), deadline));
            step = put.next();
          }
          case KeyValueStep.Cas cas ->
              step =
                  cas.next()
                      .apply(
                          store.compareAndPut(
                              cas.key(),
                              cas.expected(),
                              cas.value(),
                              remaining(store.ticker(), deadline)));
        }
      }
    } catch (IOException e) {
      return replyTo(e).from(store.currentNode());
    }
  }

  /// Returns the reply for an action whose request has thrown `failure`.
  public static Reply replyTo(IOException failure) {
    String reason = reason(failure);
    return switch (failure) {
      case NotDoneException e when e.getCause() instanceof MalformedReplyException cause ->
          Reply.failed(reason).asMalformed(cause.form());
      case NotDoneException e -> Reply.failed(reason).because(e.reason());
      case MalformedReplyException e -> Reply.unknown(reason).asMalformed(e.form());
      default -> Reply.unknown(reason);
    };
  }

  private static String reason(IOException failure) {
    return Optional.ofNullable(failure.getMessage()).orElseGet(failure::toString);
  }

  /// Reads a key. A get has no effect, so its failure is never an unknown outcome.
  private Optional<String> get(String key, long deadline) throws NotDoneException {
    try {
      return store.get(key, remaining(store.ticker(), deadline));
    } catch (IOException e) {
      throw new NotDoneException(reason(e), e);
    }
  }

  /// Returns the timeout for the next request.
  public static Duration remaining(Ticker ticker, long deadline) throws NotDoneException {
    long nanos = deadline - ticker.nanos();
    if (nanos <= 0) {
      throw new NotDoneException("timed-out");
    }
    return Duration.ofNanos(nanos);
  }

  @Override
  public void close() {
    store.close();
  }
}
