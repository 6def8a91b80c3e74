package dev.labrys.raft;

/// A read-only view of a server's log in memory.
public interface LogView {

  /// Returns the position of the last entry included in the snapshot.
  LogPosition snapshot();

  /// Returns the position of the last entry.
  LogPosition last();

  /// Returns the term of the entry at `index`, which may be the snapshot's position.
  ///
  /// @throws IndexOutOfBoundsException if the log does not contain the entry
  long termAt(long index);

  /// Returns the entry at `index`.
  ///
  /// @throws IndexOutOfBoundsException if the log does not contain the entry
  Entry at(long index);
}
