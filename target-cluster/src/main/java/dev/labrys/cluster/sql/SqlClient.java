package dev.labrys.cluster.sql;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Address;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.FailureReason;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Performs each action as one interactive transaction.
///
/// What an error means depends on when it comes. Before COMMIT, the transaction has failed, because
/// this client never commits it. During COMMIT, its outcome is unknown, unless the state of the
/// error is one of [SqlMapping#failedCommits].
///
/// JDBC's timeouts are optional for drivers, and don't cover all calls. Each session therefore has
/// its own thread, which is abandoned at the deadline.
public final class SqlClient implements Client {
  /// The maximum number of sessions, including abandoned ones that the driver still blocks.
  private static final int MAX_SESSIONS = 16;

  private static final int MAX_REASON_LENGTH = 200;

  /// The class of the SQL states of a missing table.
  private static final String ACCESS_RULE_VIOLATION = "42";

  /// The class of the SQL states of a conflict or a deadlock.
  private static final String TRANSACTION_ROLLBACK = "40";

  /// The classes of errors that no retry mends: in parameters, features, data, the login, the name
  /// of a database or schema, and statements.
  private static final Pattern MISCONFIGURED = Pattern.compile("(07|0A|22|28|3D|3F|42).*");

  private final Database database;
  private final List<Map.Entry<NodeId, Address>> nodes;
  private final Routing routing;
  private final Semaphore sessions = new Semaphore(MAX_SESSIONS);
  private @Nullable Session session;
  private int current;
  private volatile String lastState = "";

  /// Opens a connection to a node.
  @FunctionalInterface
  public interface Connector {
    Connection connect(Address node) throws SQLException;
  }

  /// What the clients of one cluster share.
  ///
  /// @param redact removes secrets from a message
  /// @param hasSchema whether the table is believed to exist
  public record Database(
      Connector connector,
      SqlMapping mapping,
      String keyPrefix,
      UnaryOperator<String> redact,
      AtomicBoolean hasSchema) {}

  /// @param nodes the client addresses of the nodes, starting with the client's own node
  public SqlClient(Database database, SequencedMap<NodeId, Address> nodes, Routing routing) {
    this.database = database;
    this.nodes = List.copyOf(nodes.entrySet());
    this.routing = routing;
  }

  @Override
  public Reply invoke(Action action, Duration timeout) {
    String node = nodes.get(current).getKey().name();
    if (session == null && !sessions.tryAcquire()) {
      return Reply.failed("the driver has not returned from earlier calls").from(node);
    }
    if (session == null) {
      session = new Session(nodes.get(current).getValue());
    }
    Reply reply = session.invoke(action, timeout);
    if (session.isBroken) {
      close();
    }
    if (routing == Routing.LEADER && !(reply.outcome() instanceof Outcome.Ok) && nodes.size() > 1) {
      close();
      current = (current + 1) % nodes.size();
    }
    return reply.from(node);
  }

  /// Executes every statement once, so that a mistake in them is not blamed on the database.
  ///
  /// @throws InvalidInputException if the database rejects the login or a statement
  /// @throws IOException if it fails in a way that may pass
  public void tryStatements(Duration timeout) throws IOException {
    lastState = "";
    Reply reply =
        invoke(new Action(SqlTransaction.TRIAL, "write", Value.nil(), Value.nil()), timeout);
    if (MISCONFIGURED.matcher(lastState).matches() || reply.form() != Reply.Form.VALID) {
      throw new InvalidInputException(
          "the database rejects what 'sql' in the system file has: " + reply.remark());
    }
    if (!(reply.outcome() instanceof Outcome.Ok)) {
      throw new IOException(reply.remark());
    }
  }

  @Override
  public void close() {
    if (session != null) {
      session.close();
      session = null;
    }
  }

  /// A connection, and the thread that uses it.
  private final class Session {
    private final Address address;
    private final ExecutorService thread =
        Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("sql").factory());
    private volatile @Nullable Connection connection;
    private volatile boolean isBroken;

    Session(Address address) {
      this.address = address;
    }

    Reply invoke(Action action, Duration timeout) {
      // Either the deadline or the commit takes this, so an abandoned transaction never commits.
      AtomicBoolean isDecided = new AtomicBoolean();
      Future<Reply> reply = thread.submit(() -> perform(action, isDecided));
      try {
        return reply.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException _) {
        return abandon(isDecided);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return abandon(isDecided);
      } catch (ExecutionException e) {
        isBroken = true;
        String failure = "the driver threw " + e.getCause();
        return Reply.unknown(database.redact().apply(failure)).asMalformed(Reply.Form.UNREADABLE);
      }
    }

    private Reply abandon(AtomicBoolean isDecided) {
      isBroken = true;
      return isDecided.compareAndSet(false, true)
          ? Reply.failed("timed out before COMMIT")
          : Reply.unknown("timed out in COMMIT");
    }

    private Reply perform(Action action, AtomicBoolean isDecided) {
      Connection open;
      try {
        open = connect();
      } catch (SQLException e) {
        isBroken = true;
        return Reply.failed(describe(e)).because(FailureReason.UNREACHABLE);
      }
      Value result;
      try {
        createSchema(open);
        result = new SqlTransaction(open, database.mapping(), database.keyPrefix()).perform(action);
      } catch (SQLException e) {
        if (state(e).startsWith(ACCESS_RULE_VIOLATION)) {
          database.hasSchema().set(false);
        }
        return rollBack(open, e);
      } catch (SqlTransaction.CorruptRowException e) {
        return rollBack(
            open, Reply.failed(String.valueOf(e.getMessage())).asMalformed(Reply.Form.CORRUPT));
      }
      return isDecided.compareAndSet(false, true)
          ? commit(open, result)
          : rollBack(open, Reply.failed("abandoned"));
    }

    private Connection connect() throws SQLException {
      Connection open = connection;
      if (open == null) {
        open = database.connector().connect(address);
        connection = open;
        open.setTransactionIsolation(database.mapping().isolation().code);
        open.setAutoCommit(false);
      }
      return open;
    }

    /// Many databases allow no change of the schema within a transaction.
    private void createSchema(Connection open) throws SQLException {
      if (database.hasSchema().get()) {
        return;
      }
      try (Statement statement = open.createStatement()) {
        open.setAutoCommit(true);
        for (String sql : database.mapping().schema()) {
          statement.execute(sql);
        }
        open.setAutoCommit(false);
      } catch (SQLException e) {
        // The connection might commit each later statement.
        isBroken = true;
        throw e;
      }
      database.hasSchema().set(true);
    }

    private Reply commit(Connection open, Value result) {
      try {
        open.commit();
        return Reply.of(Outcome.ok(result));
      } catch (SQLException e) {
        if (database.mapping().failedCommits().contains(state(e))) {
          return rollBack(open, e);
        }
        isBroken = true;
        return Reply.unknown(describe(e));
      }
    }

    private Reply rollBack(Connection open, SQLException cause) {
      Reply reply = rollBack(open, Reply.failed(describe(cause)));
      return state(cause).startsWith(TRANSACTION_ROLLBACK) && !isBroken
          ? reply.because(FailureReason.ABORTED)
          : reply;
    }

    /// A connection that can't roll back is discarded, so that no later COMMIT includes its writes.
    private Reply rollBack(Connection open, Reply reply) {
      try {
        open.rollback();
      } catch (SQLException _) {
        isBroken = true;
      }
      return reply;
    }

    /// Aborts the connection in the background, because even that may block.
    void close() {
      Thread.ofPlatform()
          .daemon()
          .name("sql-abort")
          .start(() -> {
            abort();
            // A call that was connecting has a connection only now.
            thread.execute(this::abort);
            thread.execute(this::release);
            thread.close();
            sessions.release();
          });
    }

    private void abort() {
      Connection open = connection;
      try {
        if (open != null) {
          open.abort(Runnable::run);
        }
      } catch (SQLException | RuntimeException | LinkageError _) {
        // Not all drivers can abort, and those before JDBC 4.1 lack the method.
      }
    }

    /// Closes a connection that is still open. Some drivers would commit without the rollback.
    private void release() {
      try (Connection open = connection) {
        if (open != null) {
          open.rollback();
        }
      } catch (SQLException | RuntimeException _) {
        // The connection is gone, and the database rolls back when it notices that.
      }
    }
  }

  private static String state(SQLException error) {
    return Objects.requireNonNullElse(error.getSQLState(), "");
  }

  private String describe(SQLException error) {
    lastState = state(error);
    String message = database.redact().apply(String.valueOf(error.getMessage()));
    String line = (state(error) + " " + message.lines().findFirst().orElse("")).strip();
    return line.substring(0, Math.min(line.length(), MAX_REASON_LENGTH));
  }
}
