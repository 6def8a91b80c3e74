package dev.labrys.raft.store;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import dev.labrys.cluster.keyvalue.wire.WireReader;
import dev.labrys.cluster.keyvalue.wire.WireWriter;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The cached responses of one session, starting at the lowest unanswered request.
///
/// All of them are kept, not only the last, because a client may have several requests in flight,
/// which may be executed in any order.
final class ResponseCache {
  private final NavigableMap<Long, Bytes> responses = new TreeMap<>();
  private long lowest = 1;

  /// Returns the lowest request number that the client was still waiting for, as of its last
  /// request.
  long lowest() {
    return lowest;
  }

  /// Evicts all responses below `number`.
  void evictBelow(long number) {
    lowest = Math.max(lowest, number);
    responses.headMap(lowest).clear();
  }

  /// Returns the response to request `number`, or empty bytes if there is none.
  Bytes find(long number) {
    return responses.getOrDefault(number, Bytes.EMPTY);
  }

  /// Caches `answer`, unless it is empty.
  void put(long number, Bytes answer) {
    if (answer.length() > 0) {
      responses.put(number, answer);
    }
  }

  void write(WireWriter writer) {
    long end = responses.isEmpty() ? lowest : responses.lastKey() + 1;
    writer.number(lowest).number(end - lowest);
    for (long number = lowest; number < end; number++) {
      writer.bytes(find(number));
    }
  }

  static ResponseCache read(WireReader reader) throws WireFormatException {
    ResponseCache cache = new ResponseCache();
    cache.lowest = reader.numberWithin(1, Long.MAX_VALUE);
    int count = reader.count();
    for (int i = 0; i < count; i++) {
      cache.put(cache.lowest + i, reader.bytes().compact());
    }
    return cache;
  }
}
