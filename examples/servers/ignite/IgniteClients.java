import dev.labrys.cluster.Action;
import dev.labrys.cluster.Address;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.ClientFactory;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.apache.ignite.client.IgniteClient;
import org.apache.ignite.lang.IgniteException;
import org.apache.ignite.sql.SqlRow;
import org.apache.ignite.sql.async.AsyncResultSet;
import org.apache.ignite.tx.Transaction;

/// Performs the transactions of `list-append` through Ignite's thin client, without its retries.
public final class IgniteClients implements ClientFactory {
  /// These would fill the terminal with warnings about the faults.
  private static final List<Logger> LOGGERS =
      List.of(Logger.getLogger("org.apache.ignite"), Logger.getLogger("io.netty"));

  static {
    LOGGERS.forEach(logger -> logger.setLevel(Level.OFF));
  }

  @Override
  public Client client(
      SequencedMap<NodeId, Address> nodes, Client.Routing routing, SystemSettings settings) {
    return new Session(nodes.firstEntry().getValue(), settings.keyPrefix());
  }

  private static final class Session implements Client {
    private final Address node;
    private final String keyPrefix;
    private IgniteClient client;
    private long deadlineNanos;

    Session(Address node, String keyPrefix) {
      this.node = node;
      this.keyPrefix = keyPrefix;
    }

    @Override
    public Reply invoke(Action action, Duration timeout) {
      deadlineNanos = System.nanoTime() + timeout.toNanos();
      Transaction transaction = null;
      boolean isCommitting = false;
      try {
        connect();
        transaction = await(client.transactions().beginAsync());
        List<Value> steps = new ArrayList<>();
        for (Value step : action.input().asList()) {
          steps.add(perform(transaction, keyPrefix + action.key() + "/", step));
        }
        isCommitting = true;
        await(transaction.commitAsync());
        return Reply.of(new Outcome.Ok(new Value.Sequence(steps)));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return Reply.unknown("interrupted");
      } catch (ExecutionException | TimeoutException | RuntimeException e) {
        if (transaction != null && !isCommitting) {
          transaction.rollbackAsync();
        }
        return isCommitting ? Reply.unknown(describe(e)) : Reply.failed(describe(e));
      }
    }

    /// Building a client fails within its own timeout, and would leak if it were abandoned.
    private void connect() {
      if (client == null) {
        client = IgniteClient.builder().addresses(node.toString()).retryPolicy(null).build();
      }
    }

    /// Performs `[:r key nil]` or `[:append key element]`, and returns it with its result.
    private Value perform(Transaction transaction, String prefix, Value step)
        throws InterruptedException, ExecutionException, TimeoutException {
      List<Value> parts = step.asList();
      String key = prefix + parts.get(1);
      AsyncResultSet<SqlRow> rows = execute(transaction, "SELECT v FROM lists WHERE k = ?", key);
      String stored =
          rows.currentPageSize() == 0 ? null : rows.currentPage().iterator().next().stringValue(0);
      if (!parts.get(2).isNil()) {
        // An UPDATE would scan and lock the whole table.
        if (stored != null) {
          execute(transaction, "DELETE FROM lists WHERE k = ?", key);
        }
        String extended = (stored == null ? "" : stored + ",") + parts.get(2).asLong();
        execute(transaction, "INSERT INTO lists (k, v) VALUES (?, ?)", key, extended);
        return step;
      }
      Stream<String> elements = stored == null ? Stream.empty() : Stream.of(stored.split(","));
      return Value.sequence(
          parts.get(0),
          parts.get(1),
          new Value.Sequence(elements.<Value>map(each -> Value.of(Long.parseLong(each))).toList()));
    }

    private AsyncResultSet<SqlRow> execute(Transaction transaction, String sql, Object... arguments)
        throws InterruptedException, ExecutionException, TimeoutException {
      return await(client.sql().executeAsync(transaction, sql, arguments));
    }

    private <T> T await(CompletableFuture<T> future)
        throws InterruptedException, ExecutionException, TimeoutException {
      return future.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    private static String describe(Exception e) {
      Throwable cause = e instanceof ExecutionException ? e.getCause() : e;
      return cause instanceof IgniteException error
          ? error.codeAsString() + ": " + cause.getMessage()
          : cause.toString();
    }

    @Override
    public void close() {
      if (client != null) {
        client.close();
      }
    }
  }
}
