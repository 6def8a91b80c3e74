package dev.labrys.harness.engine.observer;

import dev.labrys.cluster.NodeId;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Output;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Records the elections that a node starts without a pre-vote, and without the leader's request.
public final class SkippedPreVoteRecorder implements Observer {
  private final RunRecorder recorder;
  private final Map<Integer, Long> terms = new HashMap<>();

  /// The nodes that have asked for pre-votes in their term, or were told to start an election.
  private final Set<Integer> entitled = new HashSet<>();

  public SkippedPreVoteRecorder(RunRecorder recorder) {
    this.recorder = recorder;
  }

  @Override
  public void output(long nanos, int node, Output output) {
    if (output instanceof Output.Send send) {
      switch (send.summary().kind()) {
        case PREVOTE_REQUEST -> entitled.add(node);
        case TIMEOUT_NOW -> entitled.add(send.to());
        default -> {}
      }
    } else if (output instanceof Event.State state && state.term() > terms.getOrDefault(node, 0L)) {
      terms.put(node, state.term());
      if (!entitled.remove(node) && state.role() == Event.Role.CANDIDATE) {
        recorder.record(new Entry.ElectionForced(NodeId.numbered(node).name(), state.term()));
      }
    }
  }
}
