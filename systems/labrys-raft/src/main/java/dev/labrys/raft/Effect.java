package dev.labrys.raft;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import java.util.List;

/// An action that a [Replica] asks its shell (the code that performs its I/O) to carry out.
///
/// Order is part of the contract. Effects are performed in list order, and lists in the order of
/// the steps that returned them. An effect starts only after every preceding [Persist] and
/// [SaveSnapshot] is durable. The exceptions are [SendImmediately] and [SetTimer], which never
/// wait. A server therefore never replies before its state is persisted, and may crash between any
/// two effects.
public sealed interface Effect {

  /// Persists the hard state and log entries. `entries` overwrite the stored log starting at the
  /// index of the first one; an empty list leaves the log unchanged. Once the write is durable, the
  /// shell delivers [Input.Persisted].
  record Persist(HardState state, List<Entry> entries) implements Effect {
    public Persist {
      entries = List.copyOf(entries);
    }
  }

  /// Persists a snapshot, replacing the previous one. The entries that it covers are removed from
  /// the stored log. If the log does not contain the snapshot's last entry, the whole log is
  /// discarded (Figure 13).
  record SaveSnapshot(Snapshot snapshot) implements Effect {}

  /// Sends a message, which may be lost.
  record Send(ServerId to, Message message) implements Effect {}

  /// Sends a message without waiting for pending writes. Leaders replicate entries this way, in
  /// parallel with their own disk write (thesis §10.2.1).
  record SendImmediately(ServerId to, Message message) implements Effect {}

  /// Applies a committed entry to the state machine and returns the result to `request`. Every
  /// committed entry is applied once, in order; entries without a command leave the state
  /// unchanged.
  record Apply(Entry entry, RequestId request) implements Effect {}

  /// Queries the state machine and returns the result to `request`.
  record Query(RequestId request, Bytes query) implements Effect {}

  /// Restores the state machine from a snapshot.
  record Restore(Snapshot snapshot) implements Effect {}

  /// Requests a snapshot of the state machine because the log has grown. The shell delivers it
  /// later as [Input.SnapshotTaken].
  record TakeSnapshot() implements Effect {}

  /// Responds to a request without involving the state machine.
  record Respond(RequestId request, Response response) implements Effect {}

  /// Sets the server's only timer, replacing any previous deadline. The shell delivers
  /// [Input.TimerFired] at `atNanos` on the server's own clock.
  record SetTimer(long atNanos) implements Effect {}
}
