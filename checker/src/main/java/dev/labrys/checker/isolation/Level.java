package dev.labrys.checker.isolation;

import dev.labrys.checker.model.NameSuggestions;
import dev.labrys.history.PublicApi;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// What a system promises about concurrent operations. The names are those of Elle.
///
/// No level precedes one that it implies.
@PublicApi
public enum Level {
  READ_COMMITTED(Isolation.READ_COMMITTED, Order.ANY),
  STRONG_SESSION_READ_COMMITTED(Isolation.READ_COMMITTED, Order.SESSION),
  STRONG_READ_COMMITTED(Isolation.READ_COMMITTED, Order.REAL_TIME),
  /// Sequential consistency of each register, which says nothing about transactions.
  SEQUENTIAL(Isolation.SNAPSHOT, Order.SESSION),
  SNAPSHOT_ISOLATION(Isolation.SNAPSHOT, Order.ANY),
  STRONG_SESSION_SNAPSHOT_ISOLATION(Isolation.SNAPSHOT, Order.SESSION),
  STRONG_SNAPSHOT_ISOLATION(Isolation.SNAPSHOT, Order.REAL_TIME),
  SERIALIZABLE(Isolation.SERIAL, Order.ANY),
  STRONG_SESSION_SERIALIZABLE(Isolation.SERIAL, Order.SESSION),
  STRICT_SERIALIZABLE(Isolation.SERIAL, Order.REAL_TIME);

  /// The levels of transactions.
  public static final List<Level> TRANSACTIONAL =
      Stream.of(values()).filter(level -> level != SEQUENTIAL).toList();

  private final Isolation isolation;
  private final Order order;

  /// What a transaction may read, from the weakest to the strongest.
  enum Isolation {
    /// Any committed version, or its own. This is Adya's PL-2.
    READ_COMMITTED(
        "Transactions read only committed data, and commit after the transactions whose writes"
            + " they have read or overwritten"),
    /// The versions at its beginning. Transactions that write the same key don't overlap.
    SNAPSHOT(
        "Each transaction reads from one snapshot, and no two that write the same key overlap"),
    /// The latest versions.
    SERIAL("Transactions take effect one at a time");

    private final String rule;

    Isolation(String rule) {
      this.rule = rule;
    }
  }

  /// Which transactions must precede another, apart from those on whose data it depends.
  public enum Order {
    ANY(""),
    /// The earlier ones of its process.
    SESSION(", and each follows the earlier ones of its process"),
    /// All that returned before it was called.
    REAL_TIME(", and each follows all that returned before it was called");

    private final String rule;

    Order(String rule) {
      this.rule = rule;
    }
  }

  Level(Isolation isolation, Order order) {
    this.isolation = isolation;
    this.order = order;
  }

  /// Returns the level with the given name, such as `snapshot-isolation`.
  ///
  /// @throws IllegalArgumentException if there is none; the message lists the names
  public static Level parse(String name) {
    List<String> names = Stream.of(values()).map(Level::toString).toList();
    int index = names.indexOf(name.replace("strong-serializable", "strict-serializable"));
    if (name.equals("repeatable-read")) {
      throw new IllegalArgumentException(
          "databases mean different things by repeatable-read: choose snapshot-isolation, as for"
              + " PostgreSQL, or serializable");
    }
    if (index < 0) {
      throw new IllegalArgumentException(NameSuggestions.unknownName("level", name, names));
    }
    return values()[index];
  }

  static Level of(Isolation isolation, Order order) {
    return TRANSACTIONAL.stream()
        .filter(level -> level.isolation == isolation && level.order == order)
        .findFirst()
        .orElseThrow();
  }

  /// Returns whether every history that has this level also has `other`.
  public boolean implies(Level other) {
    return (this != SEQUENTIAL || other == SEQUENTIAL)
        && isolation.compareTo(other.isolation) >= 0
        && order.compareTo(other.order) >= 0;
  }

  /// Returns whether a read may miss a write that was acknowledged before it began.
  public boolean permitsStaleReads() {
    return !implies(STRONG_SNAPSHOT_ISOLATION);
  }

  public Order order() {
    return order;
  }

  Isolation isolation() {
    return isolation;
  }

  /// Returns what this level promises, as a sentence.
  public String rule() {
    return this == SEQUENTIAL
        ? "All processes see the writes to a register in one order, which includes their own."
        : isolation.rule + order.rule + ".";
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
