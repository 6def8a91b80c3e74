package dev.labrys.cluster.sql;

import java.sql.Connection;
import java.util.List;
import java.util.Set;

/// How the workloads are expressed in a database's SQL. They need one table from keys to texts.
///
/// Statements have the parameters `:key` and `:value`.
///
/// @param schema the statements that create the table, unless it exists
/// @param select returns the value of a key, or no row
/// @param insert creates a row, after `update` or `append` has changed none
/// @param failedCommits the SQL states with which COMMIT says that it has rolled back
public record SqlMapping(
    Isolation isolation,
    List<String> schema,
    String select,
    String insert,
    String update,
    String append,
    Set<String> failedCommits) {
  /// The models that a [SqlClient] performs.
  public static final List<String> MODELS = List.of("list-append", "register", "bank");

  /// The isolation that a connection asks for. What it gets depends on the database.
  public enum Isolation {
    READ_UNCOMMITTED(Connection.TRANSACTION_READ_UNCOMMITTED),
    READ_COMMITTED(Connection.TRANSACTION_READ_COMMITTED),
    REPEATABLE_READ(Connection.TRANSACTION_REPEATABLE_READ),
    SERIALIZABLE(Connection.TRANSACTION_SERIALIZABLE);

    final int code;

    Isolation(int code) {
      this.code = code;
    }
  }
}
