package dev.labrys.system.etcd;

import static dev.labrys.keyvalue.KeyValueClient.remaining;

import com.fasterxml.jackson.databind.JsonNode;
import dev.labrys.cluster.Action;
import dev.labrys.cluster.Address;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.keyvalue.NotDoneException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// A client that represents lists as sequences of etcd events, and reads them by watching.
///
/// Appending an element puts or deletes a key named after it. A read writes a marker key and
/// watches until the marker arrives, so it must observe all earlier events. If a watch loses,
/// duplicates or reorders an event, the read returns a wrong list.
///
/// Clients periodically compact the history, after saving the events that compaction will remove.
final class WatchClient implements Client {
  private static final Set<String> MODELS = Set.of("append", "kv-append");

  /// The number of elements between compactions.
  private static final int COMPACTION_INTERVAL = 10;

  private final EtcdGateway gateway;
  private final String prefix;
  private final WatchedLists lists;
  private final boolean isCompacting;

  /// @param prefix prepended to all keys
  /// @param lists shared by all clients of the cluster
  /// @param isCompacting whether to compact the history periodically
  WatchClient(Address server, String prefix, WatchedLists lists, boolean isCompacting) {
    this.gateway = new EtcdGateway(server, new EtcdAccess(Credentials.NONE));
    this.prefix = prefix + "lists/";
    this.lists = lists;
    this.isCompacting = isCompacting;
  }

  @Override
  public Reply invoke(Action action, Duration timeout) {
    if (!MODELS.contains(action.model())) {
      throw new UnsupportedOperationException(
          "etcd-watch supports only the models append and kv-append, got " + action.model());
    }
    String list = action.model() + "/" + action.key();
    long deadline = System.nanoTime() + timeout.toNanos();
    try {
      if (action.function().equals("read")) {
        return Reply.of(new Outcome.Ok(new Value.Sequence(read(list, deadline))));
      }
      append(new Element(list, action.input()), deadline);
      return Reply.of(new Outcome.Ok(Value.nil()));
    } catch (NotDoneException e) {
      return Reply.failed(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      return Reply.unknown(String.valueOf(e.getMessage()));
    }
  }

  private void append(Element element, long deadline) throws IOException {
    String key = prefix + element.key();
    if (element.isDeletion()) {
      putAuxiliary(key, deadline);

      long revision =
          revision(gateway.send("/v3/kv/deleterange", Requests.key(key), remaining(deadline)));
      if (isCompacting && element.number() % COMPACTION_INTERVAL == 0) {
        compact(revision, deadline);
      }
    } else {
      gateway.send("/v3/kv/put", Requests.put(key, ""), remaining(deadline));
    }
  }

  /// Puts a key without appending to any list, and returns the revision.
  private long putAuxiliary(String key, long deadline) throws NotDoneException {
    try {
      return revision(gateway.send("/v3/kv/put", Requests.put(key, ""), remaining(deadline)));
    } catch (IOException e) {
      throw new NotDoneException(String.valueOf(e.getMessage()));
    }
  }

  private static long revision(JsonNode response) {
    return response.at("/header/revision").asLong();
  }

  private List<Value> read(String list, long deadline) throws NotDoneException {
    long markerRevision = putAuxiliary(prefix + list + Element.MARK, deadline);
    while (true) {
      WatchedLists.Prefix saved = lists.prefix(list);
      if (saved.next() > markerRevision) {
        return saved.elements();
      }
      try {
        List<Change> changes =
            gateway.watch(prefix + list + "/", saved.next(), markerRevision, remaining(deadline));
        return Stream.concat(
                saved.elements().stream(), elements(changes).stream().map(Element::value))
            .toList();
      } catch (CompactedException _) {
        // Retry: the compacted events are now in the saved prefix.
      } catch (IOException e) {
        throw new NotDoneException(String.valueOf(e.getMessage()));
      }
    }
  }

  private List<Element> elements(List<Change> changes) {
    return changes.stream()
        .flatMap(change -> Element.of(change, prefix.length()).stream())
        .toList();
  }

  /// Compacts the history before `revision`.
  private void compact(long revision, long deadline) {
    if (!lists.compaction().tryLock()) {
      return;
    }
    try {
      if (lists.next() < revision) {
        List<Change> changes =
            new ArrayList<>(gateway.watch(prefix, lists.next(), revision, remaining(deadline)));
        changes.removeIf(change -> change.revision() >= revision);
        lists.add(elements(changes), revision);
        JsonNode json = Requests.object().put("revision", Long.toString(revision));
        gateway.send("/v3/kv/compaction", json, remaining(deadline));
      }
    } catch (IOException _) {
      // Skip this compaction; a later one will catch up.
    } finally {
      lists.compaction().unlock();
    }
  }

  @Override
  public void close() {
    gateway.close();
  }
}
