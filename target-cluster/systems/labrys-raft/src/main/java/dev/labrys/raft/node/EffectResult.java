package dev.labrys.raft.node;

import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.raft.Effect;
import dev.labrys.raft.Message;
import dev.labrys.raft.RequestId;
import dev.labrys.raft.Response;
import dev.labrys.raft.ServerId;

/// The result of an effect, passed back to the event loop.
sealed interface EffectResult {

  /// The write is durable.
  record Written(Effect.Persist write) implements EffectResult {}

  /// The message may now be sent.
  record Sendable(ServerId to, Message message) implements EffectResult {}

  /// The state machine has produced the result of a request.
  record Answered(RequestId request, Bytes answer) implements EffectResult {}

  /// Raft has responded to a request that did not reach the state machine.
  record Responded(RequestId request, Response response) implements EffectResult {}

  /// The state machine has produced a snapshot as of the entry `index`.
  record SnapshotTaken(long index, Bytes state) implements EffectResult {}

  /// The state machine has been restored from a snapshot.
  record Restored(long index) implements EffectResult {}
}
