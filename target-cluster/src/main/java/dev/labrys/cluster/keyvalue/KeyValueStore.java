package dev.labrys.cluster.keyvalue;

import dev.labrys.cluster.time.Ticker;
import dev.labrys.history.PublicApi;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/// One client's connection to a key/value store. Given these operations, [KeyValueClient] can run
/// the workloads on registers, counters and lists.
///
/// Keys and values are printable ASCII without white space, and values are not empty.
///
/// An operation throws [NotDoneException] only if it definitely did not and will not take effect,
/// for example because the connection was refused or the store rejected it. Any other
/// [IOException], such as a timeout, a lost connection or an ambiguous error, means that the
/// outcome is unknown. Operations must never be resent, so disable any retries in client libraries.
@PublicApi
public interface KeyValueStore extends AutoCloseable {

  /// Returns the value of a key, or empty if it does not exist.
  ///
  /// @param timeout how long to wait for the response
  Optional<String> get(String key, Duration timeout) throws IOException;

  /// Sets the value of a key unconditionally.
  void put(String key, String value, Duration timeout) throws IOException;

  /// Atomically sets the value of a key if its current value is `expected`.
  ///
  /// @param expected the expected value, or empty if the key must not exist
  /// @return whether the key had the expected value
  boolean compareAndPut(String key, Optional<String> expected, String value, Duration timeout)
      throws IOException;

  /// Returns the node that received the last request; empty if this store never switches nodes.
  default String currentNode() {
    return "";
  }

  /// Returns the time in which timeouts are measured.
  default Ticker ticker() {
    return Ticker.REAL;
  }

  @Override
  void close();
}
