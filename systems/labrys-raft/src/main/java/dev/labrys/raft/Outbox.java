package dev.labrys.raft;

import dev.labrys.raft.Effect.Persist;
import dev.labrys.raft.Effect.SetTimer;
import java.util.ArrayList;
import java.util.List;

/// Collects the effects of a step.
///
/// The writes of a step are merged and placed before the first effect that is visible to other
/// servers or clients. This guarantees that no role replies before its state is persisted, with a
/// single write per step.
final class Outbox {
  private List<Effect> effects = new ArrayList<>();
  private HardState state;
  private boolean isStateDirty;
  private final List<Entry> entries = new ArrayList<>();
  private long timerNanos = Long.MAX_VALUE;

  Outbox(HardState initialState) {
    this.state = initialState;
  }

  /// Returns the current hard state, which may not be durable yet.
  HardState state() {
    return state;
  }

  void write(HardState newState) {
    state = newState;
    isStateDirty = true;
  }

  void write(List<Entry> newEntries) {
    if (!entries.isEmpty() && entries.getLast().index() + 1 != newEntries.getFirst().index()) {
      flush();
    }
    entries.addAll(newEntries);
  }

  private void flush() {
    if (isStateDirty || !entries.isEmpty()) {
      effects.add(new Persist(state, entries));
      isStateDirty = false;
      entries.clear();
    }
  }

  /// Adds an effect that happens after all writes so far.
  void add(Effect effect) {
    flush();
    effects.add(effect);
  }

  void send(ServerId to, Message message) {
    add(new Effect.Send(to, message));
  }

  void sendImmediately(ServerId to, Message message) {
    effects.add(new Effect.SendImmediately(to, message));
  }

  void refuse(RequestId request, Response.RejectReason refusal, ServerId leader) {
    add(new Effect.Respond(request, new Response.Rejected(refusal, leader)));
  }

  /// Ends the step and returns its effects.
  ///
  /// @param deadlineNanos when the timer should fire next, or [Long#MAX_VALUE] for never
  List<Effect> drain(long deadlineNanos) {
    flush();
    if (deadlineNanos != timerNanos) {
      timerNanos = deadlineNanos;
      effects.add(new SetTimer(deadlineNanos));
    }
    List<Effect> drained = effects;
    effects = new ArrayList<>();
    return drained;
  }
}
