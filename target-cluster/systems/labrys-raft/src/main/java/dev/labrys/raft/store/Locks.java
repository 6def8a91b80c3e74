package dev.labrys.raft.store;

import dev.labrys.raft.wire.WireFormatException;
import dev.labrys.raft.wire.WireReader;
import dev.labrys.raft.wire.WireWriter;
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
  /// @param holds the number of releases needed; 0 if the lock is free
  /// @param token the last token
  private record Lock(String owner, long holds, long token) {
    static final Lock NEW = new Lock("", 0, 0);

    boolean isHeldBy(String candidate) {
      return holds > 0 && owner.equals(candidate);
    }
  }

  Datum holder(String name) {
    Lock lock = locks.getOrDefault(name, Lock.NEW);
    return lock.holds() > 0 ? Datum.of(lock.owner()) : Datum.nothing();
  }

  StepResult acquire(Command.Acquire acquire) {
    Lock lock = locks.getOrDefault(acquire.lock(), Lock.NEW);
    if (lock.holds() == 0) {

      return grant(acquire.lock(), new Lock(acquire.owner(), 1, lock.token() + 1));
    }
    if (lock.isHeldBy(acquire.owner()) && acquire.reentrancy() == Command.Reentrancy.REENTRANT) {
      return grant(acquire.lock(), new Lock(lock.owner(), lock.holds() + 1, lock.token()));
    }
    return new StepResult.Found(Datum.nothing());
  }

  private StepResult grant(String name, Lock held) {
    locks.put(name, held);
    return new StepResult.Found(Datum.of(held.token()));
  }

  StepResult release(String name, String owner) {
    Lock lock = locks.getOrDefault(name, Lock.NEW);
    boolean isHeld = lock.isHeldBy(owner);
    if (isHeld) {
      locks.put(name, new Lock(owner, lock.holds() - 1, lock.token()));
    }
    return new StepResult.Bool(isHeld);
  }

  void write(WireWriter writer) {
    writer.number(locks.size());
    locks.forEach((name, lock) ->
        writer.text(name).text(lock.owner()).number(lock.holds()).number(lock.token()));
  }

  void read(WireReader reader) throws WireFormatException {
    for (int remaining = reader.count(); remaining > 0; remaining--) {
      locks.put(
          reader.text(),
          new Lock(
              reader.text(),
              reader.numberWithin(0, Long.MAX_VALUE),
              reader.numberWithin(1, Long.MAX_VALUE)));
    }
  }
}
