package dev.labrys.harness.systemfile.artifacts;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Results that are computed once for each key. Unlike with [ConcurrentHashMap#computeIfAbsent], a
/// computation may take minutes without blocking other keys. This class is thread-safe.
public final class Memo<K, V> {
  private final Map<K, Object> locks = new ConcurrentHashMap<>();
  private final Map<K, V> results = new ConcurrentHashMap<>();

  @FunctionalInterface
  public interface Computation<V> {
    V compute() throws IOException;
  }

  public V get(K key, Computation<V> computation) throws IOException {
    synchronized (locks.computeIfAbsent(key, _ -> new Object())) {
      V result = results.get(key);
      if (result == null) {
        result = computation.compute();
        results.put(key, result);
      }
      return result;
    }
  }

  /// Returns the result for a key if it has been computed.
  public Optional<V> find(K key) {
    return Optional.ofNullable(results.get(key));
  }

  public List<V> values() {
    return List.copyOf(results.values());
  }
}
