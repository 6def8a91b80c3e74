package dev.labrys.raft.node;

import dev.labrys.raft.Effect;
import dev.labrys.raft.Input;
import dev.labrys.raft.LogPosition;
import dev.labrys.raft.Message;
import dev.labrys.raft.PersistentState;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.Status;
import java.util.List;

/// Follows what a node does, for an adapter that reports its events. Methods are called on several
/// threads, before the actions that depend on them.
public interface NodeObserver {
  NodeObserver NONE = new NodeObserver() {};

  /// Receives the recovered state, and the address on which the node will serve clients.
  default void recovered(PersistentState stored, String clientAddress) {}

  default void stepped(List<Input> inputs, List<Effect> effects, Status status) {}

  default void sending(ServerId to, Message message) {}

  default void synced(LogPosition last) {}

  /// Called for each effect that has waited for the disk.
  default void performing(Effect effect) {}
}
