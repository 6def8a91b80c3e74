package dev.labrys.cluster.sql;

import dev.labrys.cluster.Action;
import dev.labrys.history.Value;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Performs the statements of one action, one at a time, without committing them.
///
/// A row has a register's value, an account's balance, or the elements of a list, each followed by
/// a comma.
record SqlTransaction(Connection connection, SqlMapping mapping, String keyPrefix) {
  /// The model of an action that only tries the statements.
  static final String TRIAL = "trial";

  private static final Pattern PARAMETER = Pattern.compile("(?<!:):(key|value)\\b");
  private static final List<String> ACCOUNTS = List.of("a", "b", "c", "d", "e");

  /// Thrown if the table has something that no client can have written.
  static final class CorruptRowException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    CorruptRowException(String message) {
      super(message);
    }
  }

  /// Executes the SQL statements of one client operation, and returns its result.
  Value perform(Action action) throws SQLException {
    String key = keyPrefix + action.model() + "/";
    return switch (action.model()) {
      case "list-append" -> steps(key, action.input().asList());
      case "register" -> register(key + action.key(), action);
      case "bank" -> bank(key + action.key() + "/", action);
      case TRIAL -> trial(key);
      default -> throw new UnsupportedOperationException(action.model());
    };
  }

  /// Executes every statement, and checks what they have done.
  private Value trial(String key) throws SQLException {
    write(mapping.update(), key, "1,");
    write(mapping.append(), key, "2,");
    String found = select(key).orElse("no row");
    if (!found.equals("1,2,")) {
      throw new SQLException(
          "'select' returned '%.40s' after 'update' with '1,' and 'append' with '2,'"
              .formatted(found),
          "42000");
    }
    return Value.nil();
  }

  private Value steps(String prefix, List<Value> steps) throws SQLException {
    List<Value> results = new ArrayList<>();
    for (Value step : steps) {
      List<Value> parts = step.asList();
      String key = prefix + parts.get(1);
      if (parts.getFirst().equals(Value.keyword("r"))) {
        List<Value> elements =
            select(key).stream()
                .flatMap(text -> Stream.of(text.split(",")))
                .<Value>map(element -> Value.of(number(element)))
                .toList();
        results.add(Value.sequence(parts.get(0), parts.get(1), new Value.Sequence(elements)));
      } else {
        write(mapping.append(), key, parts.get(2).asLong() + ",");
        results.add(step);
      }
    }
    return new Value.Sequence(results);
  }

  private Value register(String key, Action action) throws SQLException {
    if (action.isWrite()) {
      write(mapping.update(), key, Long.toString(action.input().asLong()));
      return Value.nil();
    }
    return select(key).<Value>map(text -> Value.of(number(text))).orElse(Value.nil());
  }

  /// A transfer computes the balances from what it has read, so that a lost update shows.
  private Value bank(String prefix, Action action) throws SQLException {
    if (action.isWrite()) {
      long amount = action.input().field("amount").asLong();
      String from = prefix + action.input().field("from").asText();
      String to = prefix + action.input().field("to").asText();
      write(mapping.update(), from, Long.toString(balance(from) - amount));
      write(mapping.update(), to, Long.toString(balance(to) + amount));
      return Value.of(true);
    }
    Map<Value, Value> balances = new LinkedHashMap<>();
    for (String account : ACCOUNTS) {
      balances.put(Value.of(account), Value.of(balance(prefix + account)));
    }
    return new Value.MapOf(balances);
  }

  private long balance(String key) throws SQLException {
    return select(key).map(SqlTransaction::number).orElse(0L);
  }

  private static long number(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException _) {
      throw new CorruptRowException(
          "a row has '%.40s', which no client has written".formatted(text));
    }
  }

  private Optional<String> select(String key) throws SQLException {
    try (PreparedStatement statement = prepare(mapping.select(), key, "");
        ResultSet rows = statement.executeQuery()) {
      Optional<String> value =
          rows.next() ? Optional.of(String.valueOf(rows.getString(1))) : Optional.empty();
      if (value.isPresent() && rows.next()) {
        throw new CorruptRowException("the key %s has several rows".formatted(key));
      }
      return value;
    }
  }

  /// If two transactions insert the same key, the database must fail one.
  private void write(String change, String key, String value) throws SQLException {
    if (execute(change, key, value) == 0) {
      execute(mapping.insert(), key, value);
    }
  }

  private int execute(String sql, String key, String value) throws SQLException {
    try (PreparedStatement statement = prepare(sql, key, value)) {
      return statement.executeUpdate();
    }
  }

  private PreparedStatement prepare(String sql, String key, String value) throws SQLException {
    PreparedStatement statement =
        connection.prepareStatement(PARAMETER.matcher(sql).replaceAll("?"));
    int position = 1;
    for (MatchResult parameter : PARAMETER.matcher(sql).results().toList()) {
      statement.setString(position++, parameter.group(1).equals("key") ? key : value);
    }
    return statement;
  }
}
