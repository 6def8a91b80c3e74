package dev.labrys.cluster.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Breaks single calls of a driver, which a real database does only by chance.
@Timeout(120)
final class SqlClientTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Action WRITE = new Action("register", "write", Value.of(1), Value.of(7));

  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final Map<String, Behavior> behaviors = new HashMap<>();

  @FunctionalInterface
  private interface Behavior {
    void perform() throws SQLException, InterruptedException;
  }

  @ParameterizedTest
  @CsvSource({
    "connect, 08001, true",
    "executeUpdate, 08006, true",
    "executeUpdate, 40001, true",
    "commit, 40001, true",
    "commit, 57P01, false",
    "commit, , false"
  })
  void errorIsAFailureUnlessItsCommitMayHaveSucceeded(
      String call, String state, boolean isFailure) {
    behaviors.put(
        call,
        () -> {
          throw new SQLException("no luck with secret", state);
        });
    try (Client client = client()) {
      Reply reply = client.invoke(WRITE, LONG);

      assertThat(reply.outcome()).isEqualTo(isFailure ? Outcome.failed() : Outcome.unknown());
      assertThat(reply.remark()).endsWith("no luck with ***");
      assertThat(calls.contains("commit")).isEqualTo(call.equals("commit"));
    }
  }

  @ParameterizedTest
  @CsvSource({"connect, 28P01, true", "executeUpdate, 42601, true", "connect, 08001, false"})
  void trialTellsAMistakeFromAnOutage(String call, String state, boolean isMistake) {
    behaviors.put(
        call,
        () -> {
          throw new SQLException("no luck", state);
        });
    try (SqlClient client = client()) {
      assertThatThrownBy(() -> client.tryStatements(LONG))
          .isInstanceOf(isMistake ? InvalidInputException.class : IOException.class)
          .hasMessageEndingWith(state + " no luck");
    }
  }

  @Test
  void transactionThatHasTimedOutNeverCommits() throws InterruptedException {
    CountDownLatch resumed = new CountDownLatch(1);
    CountDownLatch rolledBack = new CountDownLatch(1);
    behaviors.put("executeUpdate", resumed::await);
    behaviors.put("rollback", rolledBack::countDown);
    try (Client client = client()) {
      assertThat(client.invoke(WRITE, Duration.ofMillis(50)).outcome()).isEqualTo(Outcome.failed());

      resumed.countDown();
      rolledBack.await();
      assertThat(calls).doesNotContain("commit");
    }
  }

  @Test
  void commitThatHangsIsUnknown() {
    CountDownLatch resumed = new CountDownLatch(1);
    Thread caller = Thread.currentThread();
    behaviors.put(
        "commit",
        () -> {
          caller.interrupt();
          resumed.await();
        });
    try (Client client = client()) {
      assertThat(client.invoke(WRITE, LONG).outcome()).isEqualTo(Outcome.unknown());
    } finally {
      assertThat(Thread.interrupted()).isTrue();
      resumed.countDown();
    }
  }

  @Test
  void connectionThatCannotRollBackIsNotUsedAgain() {
    Behavior error =
        () -> {
          throw new SQLException("broken", "40001");
        };
    behaviors.putAll(Map.of("executeUpdate", error, "rollback", error));
    try (Client client = client()) {
      client.invoke(WRITE, LONG);
      client.invoke(WRITE, LONG);

      assertThat(calls).filteredOn("connect"::equals).hasSize(2);
    }
  }

  @ParameterizedTest
  @CsvSource({"40P01, ABORTED", "25006, UNSPECIFIED"})
  void onlyAConflictIsAnAbort(String state, FailureReason reason) {
    behaviors.put(
        "executeUpdate",
        () -> {
          throw new SQLException("no luck", state);
        });
    try (Client client = client()) {
      assertThat(client.invoke(WRITE, LONG).reason()).isEqualTo(reason);
    }
  }

  @Test
  void connectionThatCannotBeAbortedIsRolledBackAndClosed() throws InterruptedException {
    CountDownLatch closed = new CountDownLatch(1);
    behaviors.put(
        "abort",
        () -> {
          throw new AbstractMethodError();
        });
    try (Client client = client()) {
      client.invoke(WRITE, LONG);
      behaviors.put("close", closed::countDown);
    }

    closed.await();
    assertThat(calls).endsWith("rollback", "close");
  }

  private SqlClient client() {
    SqlMapping mapping =
        new SqlMapping(
            SqlMapping.Isolation.SERIALIZABLE, List.of(), "", "", "", "", Set.of("40001"));
    SqlClient.Connector connector =
        _ -> {
          call("connect");
          return scripted(Connection.class);
        };
    return new SqlClient(
        new SqlClient.Database(
            connector, mapping, "", text -> text.replace("secret", "***"), new AtomicBoolean(true)),
        new TreeMap<>(Map.of(NodeId.numbered(1), new Address("127.0.0.1", 1))),
        Client.Routing.OWN_NODE);
  }

  private <T> T scripted(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {type},
            (_, method, _) -> {
              call(method.getName());
              return switch (method.getName()) {
                case "prepareStatement" -> scripted(PreparedStatement.class);
                case "executeUpdate" -> 1;
                default -> null;
              };
            }));
  }

  private void call(String name) throws SQLException {
    calls.add(name);
    try {
      behaviors.getOrDefault(name, () -> {}).perform();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
