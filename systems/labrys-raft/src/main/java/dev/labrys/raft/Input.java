package dev.labrys.raft;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import java.util.List;

/// An event delivered to a [Replica].
public sealed interface Input {

  /// The server has started. This is the first input, and is delivered exactly once.
  record Started() implements Input {}

  /// The deadline last set by [Effect.SetTimer] has been reached. Has no effect if delivered early.
  record TimerFired() implements Input {}

  /// An incoming message. It may be late, duplicated or out of order, but not forged.
  record Received(ServerId from, Message message) implements Input {}

  /// `write` is now durable. Delivered in the order of the writes.
  record Persisted(Effect.Persist write) implements Input {}

  /// A client's command to the state machine.
  record Proposed(RequestId request, Bytes command) implements Input {}

  /// A client's read-only query.
  record ReadRequested(RequestId request, Bytes query) implements Input {}

  /// A request to change the members of the cluster.
  record MembershipRequested(RequestId request, List<ServerId> voters, List<ServerId> learners)
      implements Input {
    public MembershipRequested {
      voters = List.copyOf(voters);
      learners = List.copyOf(learners);
    }
  }

  /// A request to transfer leadership to `target`.
  record TransferRequested(RequestId request, ServerId target) implements Input {}

  /// A snapshot of the state machine as of the entry `index`, taken in response to
  /// [Effect.TakeSnapshot] or on the shell's own initiative. Ignored if older than the current
  /// snapshot.
  record SnapshotTaken(long index, Bytes state) implements Input {}

  /// A batch of inputs. Equivalent to delivering them one by one, except that a leader sends fewer,
  /// larger messages.
  record Batch(List<Input> inputs) implements Input {
    public Batch {
      inputs = List.copyOf(inputs);
    }
  }
}
