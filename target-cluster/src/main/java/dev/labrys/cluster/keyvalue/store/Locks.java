package dev.labrys.cluster.keyvalue.store;

import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import dev.labrys.cluster.keyvalue.wire.WireReader;
import dev.labrys.cluster.keyvalue.wire.WireWriter;
import java.util.LinkedHashMap;
import java.util.Map;

/// The locks of a store, in the order in which they were first acquired.
///
/// Released locks are kept, because their next token must be larger than their last.
final class Locks {

  private final Map<String, Lock> locks = new LinkedHashMap<>();

  /// A lock that has been acquired before.
  ///
  /// @param owner the current or last owner
  /// @param token the last token
  private record Lock(String owner, boolean isHeld, long token) {
    static final Lock NEW = new Lock("", false, 0);

    boolean isHeldBy(String candidate) {
      return isHeld && owner.equals(candidate);
    }
  }

  StoreOperationResult acquire(String name, String owner) {
    Lock lock = locks.getOrDefault(name, Lock.NEW);
    if (lock.isHeld()) {
      return new StoreOperationResult.Found(Datum.nothing());
    }
    locks.put(name, new Lock(owner, true, lock.token() + 1));
    return new StoreOperationResult.Found(Datum.of(lock.token() + 1));
  }

  StoreOperationResult release(String name, String owner) {
    Lock lock = locks.getOrDefault(name, Lock.NEW);
    boolean isHeld = lock.isHeldBy(owner);
    if (isHeld) {
      locks.put(name, new Lock(owner, false, lock.token()));
    }
    return new StoreOperationResult.Bool(isHeld);
  }

  void write(WireWriter writer) {
    writer.number(locks.size());
    locks.forEach((name, lock) ->
        writer.text(name).text(lock.owner()).number(lock.isHeld() ? 1 : 0).number(lock.token()));
  }

  void read(WireReader reader) throws WireFormatException {
    for (int remaining = reader.count(); remaining > 0; remaining--) {
      locks.put(
          reader.text(),
          new Lock(
              reader.text(),
              reader.numberWithin(0, 1) == 1,
              reader.numberWithin(1, Long.MAX_VALUE)));
    }
  }
}
