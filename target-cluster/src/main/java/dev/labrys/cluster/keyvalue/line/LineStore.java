package dev.labrys.cluster.keyvalue.line;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.keyvalue.KeyValueStore;
import dev.labrys.cluster.keyvalue.MalformedReplyException;
import dev.labrys.cluster.keyvalue.NotDoneException;
import dev.labrys.cluster.time.Ticker;
import dev.labrys.history.record.FailureReason;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A key/value store accessed through the line protocol: `get K`, `put K V` and `cas K OLD NEW`,
/// where `-` means no value.
///
/// With own-node routing, each request goes to the client's own node, and tries the others only
/// after `fail not-leader`. With leader routing, the client stays with the last node that served
/// it, and also moves on after any other failure or an unknown outcome.
public final class LineStore implements KeyValueStore {
  private static final String NO_VALUE = "-";

  private static final int MAX_REFUSALS = 10;
  private static final Duration RETRY_BACKOFF = Duration.ofMillis(50);

  private final List<Map.Entry<String, Address>> nodes;
  private final Client.Routing routing;
  private final String getRequest;
  private final Dialer dialer;
  private int node;
  private int lastNode;

  /// The node that a client tries next if its own redirects it.
  private int fallback = 1;

  private @Nullable LineConnection connection;

  /// @param nodes the names and addresses of the nodes or their gateways, starting with the
  ///   client's own
  public LineStore(SequencedMap<String, Address> nodes, Client.Routing routing) {
    this(SocketDialer.PLAIN, nodes, routing);
  }

  public LineStore(Dialer dialer, SequencedMap<String, Address> nodes, Client.Routing routing) {
    this(dialer, nodes, routing, "get");
  }

  /// Returns a store that reads the replica of one node, with `local-get`.
  public static LineStore local(Dialer dialer, String node, Address address) {
    return new LineStore(
        dialer, new TreeMap<>(Map.of(node, address)), Client.Routing.OWN_NODE, "local-get");
  }

  private LineStore(
      Dialer dialer,
      SequencedMap<String, Address> nodes,
      Client.Routing routing,
      String getRequest) {
    this.dialer = dialer;
    this.getRequest = getRequest;
    this.nodes = List.copyOf(nodes.entrySet());
    this.routing = routing;
  }

  @Override
  public Optional<String> get(String key, Duration timeout) throws IOException {
    String value = send(getRequest + " " + key, timeout);
    return value.isEmpty() || value.equals(NO_VALUE) ? Optional.empty() : Optional.of(value);
  }

  @Override
  public void put(String key, String value, Duration timeout) throws IOException {
    send("put %s %s".formatted(key, value), timeout);
  }

  @Override
  public boolean compareAndPut(
      String key, Optional<String> expected, String value, Duration timeout) throws IOException {
    String reply = send("cas %s %s %s".formatted(key, expected.orElse(NO_VALUE), value), timeout);
    return switch (reply) {
      case "true" -> true;
      case "false" -> false;
      default ->
          throw new MalformedReplyException(
              "%s answered 'ok %s' to a cas, not ok true or ok false"
                  .formatted(currentServer(), reply));
    };
  }

  @Override
  public String currentNode() {
    return nodes.get(lastNode).getKey();
  }

  String currentServer() {
    return dialer.serverOf(currentNode());
  }

  @Override
  public Ticker ticker() {
    return dialer.ticker();
  }

  /// Sends any request, routed like the others, and returns the text after `ok` in the reply.
  public String send(String request, Duration timeout) throws IOException {
    long deadline = ticker().nanos() + timeout.toNanos();
    if (routing == Client.Routing.OWN_NODE) {
      switchTo(0);
    }
    // If the request took effect after all, any of these may be the false one.
    Set<String> refusals = new LinkedHashSet<>();
    for (int attempts = 1; ; attempts++) {
      try {
        return sendToNode(request, deadline);
      } catch (NotDoneException e) {
        if (refusals.size() < MAX_REFUSALS) {
          refusals.add(String.valueOf(e.getMessage()));
        }
        boolean isFinal = !isRetryable(e) || shouldStop(attempts, deadline);
        if (!isFinal || isSeeking()) {
          moveOn();
        }
        if (isFinal) {
          throw new NotDoneException(
              String.join("; ", refusals),
              attempts > 1 && e instanceof LineConnection.NotLeaderException
                  ? FailureReason.NO_LEADER
                  : e.reason());
        }
      } catch (IOException e) {
        if (isSeeking()) {
          moveOn();
        }
        throw e;
      }
    }
  }

  /// Returns whether to stop retrying, which is after one round over all nodes. With leader
  /// routing, the client instead pauses after each round and retries until the deadline.
  private boolean shouldStop(int attempts, long deadline) {
    boolean isEndOfRound = attempts % nodes.size() == 0;
    if (isEndOfRound && routing == Client.Routing.LEADER) {
      return !ticker().sleep(RETRY_BACKOFF) || ticker().nanos() > deadline;
    }
    return isEndOfRound;
  }

  private boolean isRetryable(NotDoneException failure) {
    return failure instanceof LineConnection.NotLeaderException
        || (isSeeking() && connection == null);
  }

  private boolean isSeeking() {
    return routing == Client.Routing.LEADER || node != 0;
  }

  /// Switches to another node. The choice rotates, because a client that always continued with the
  /// same node could be cut off by one that is paused.
  private void moveOn() {
    if (routing == Client.Routing.LEADER) {
      switchTo((node + 1) % nodes.size());
      return;
    }
    if (node != 0) {
      fallback = node % (nodes.size() - 1) + 1;
    }
    switchTo(fallback % nodes.size());
  }

  private void switchTo(int next) {
    if (next != node) {
      close();
      node = next;
    }
  }

  /// Sends a request to the current node. The connection is closed after an unknown outcome,
  /// because a late reply would be mistaken for the reply to the next request.
  private String sendToNode(String request, long deadline) throws IOException {
    lastNode = node;
    LineConnection open = connection;
    if (open == null) {
      open = LineConnection.open(dialer, currentNode(), nodes.get(node).getValue(), deadline);
      connection = open;
    }
    try {
      return open.send(request, deadline);
    } catch (NotDoneException e) {
      throw e;
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  @Override
  public void close() {
    LineConnection open = connection;
    connection = null;
    if (open != null) {
      open.close();
    }
  }
}
