package dev.labrys.nemesis.toxiproxy.toxic;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// A direction of a connection.
public enum Direction {
  /// From the client to the server.
  UPSTREAM,
  /// From the server to the client.
  DOWNSTREAM;

  /// Parses a direction, ignoring case.
  public static Optional<Direction> parse(String text) {
    String word = text.toLowerCase(Locale.ROOT);
    return Stream.of(values()).filter(direction -> direction.word().equals(word)).findFirst();
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
