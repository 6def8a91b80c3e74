package dev.labrys.raft.node;

import dev.labrys.raft.Effect;
import dev.labrys.raft.Input;
import dev.labrys.raft.LogPosition;
import dev.labrys.raft.Message;
import dev.labrys.raft.PersistentState;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.Status;
import dev.labrys.raft.sim.EventReporter;
import dev.labrys.record.node.Event;
import dev.labrys.record.node.Output;
import dev.labrys.record.node.Summary;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Writes the events of a node, from which Raft's invariants are checked. Methods are called on
/// several threads, before the actions that depend on them.
final class EventLog {
  private final OutputStream file;
  private final StringBuilder step = new StringBuilder();
  private final EventReporter reporter;

  /// Starts with what the node has recovered.
  EventLog(OutputStream file, PersistentState stored) {
    this.file = file;
    // The line break ends a line that a crash has cut short.
    step.append("\nlabrys 1 state log apply durable messages members\n");
    reporter = new EventReporter(stored, this::report);
    endStep();
  }

  synchronized void stepped(List<Input> inputs, List<Effect> effects, Status status) {
    for (Input input : inputs) {
      if (input instanceof Input.Received(ServerId from, Message message)) {
        report("receive", from, message);
      }
    }
    reporter.stepped(effects, status);
    endStep();
  }

  synchronized void sending(ServerId to, Message message) {
    report("send", to, message);
    endStep();
  }

  synchronized void synced(LogPosition last) {
    line("durable", last.index(), last.term());
    endStep();
  }

  /// Reports an effect that has waited for the disk.
  synchronized void performing(Effect effect) {
    if (effect instanceof Effect.Apply apply) {
      line("apply", apply.entry().index(), EventReporter.hash(apply.entry()));
    } else if (effect instanceof Effect.Restore restore) {
      line("restore", restore.snapshot().last().index());
    }
    endStep();
  }

  private void report(String verb, ServerId peer, Message message) {
    Summary summary = EventReporter.summary(message);
    if (summary.kind() != Summary.Kind.OTHER) {
      String kind = Shell.keyword(summary.kind());
      int isOk = summary.isOk() ? 1 : 0;
      line(
          verb, peer.number(), "-", kind, summary.term(), summary.index(), summary.logTerm(), isOk);
    }
  }

  private void report(Output output) {
    switch (output) {
      case Event.State(long term, int vote, Event.Role role, long commit) ->
          line("state", term, vote, Shell.keyword(role), commit);
      case Event.Entry(long index, long term, long hash) -> line("entry", index, term, hash);
      case Event.Snapshot(long index, long term) -> line("snapshot", index, term);
      case Event.Members(List<Integer> voters, List<Integer> outgoing) ->
          line("voters", list(voters), list(outgoing));
      default -> throw new IllegalArgumentException("unexpected event: " + output);
    }
  }

  /// Returns the items separated by commas, or `-` if there are none.
  static String list(List<?> items) {
    return items.isEmpty() ? "-" : String.join(",", items.stream().map(String::valueOf).toList());
  }

  private void line(Object... words) {
    for (Object word : words) {
      step.append(word).append(' ');
    }
    step.setCharAt(step.length() - 1, '\n');
  }

  private void endStep() {
    try {
      if (!step.isEmpty()) {
        file.write(step.append("done\n").toString().getBytes(StandardCharsets.US_ASCII));
        step.setLength(0);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
