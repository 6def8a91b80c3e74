package dev.labrys.checker.run.raft;

import dev.labrys.sdk.node.Feature;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/// Creates the maps that have an item for each entry of the log.
final class EntryMaps {
  private static final int MAX_REAL_ENTRIES = 100_000;

  private EntryMaps() {}

  /// Returns an empty map. For real nodes, whose runs may last for hours, it keeps only the latest
  /// items. Their events may be missing anyway, so the invariants conclude nothing from a gap.
  static <K, V> Map<K, V> create(Set<Feature> features) {
    if (!features.contains(Feature.UNORDERED)) {
      return new HashMap<>();
    }
    return new LinkedHashMap<>() {
      @Override
      protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > MAX_REAL_ENTRIES;
      }
    };
  }
}
