package dev.labrys.experiment.story;

import dev.labrys.record.node.Event;
import dev.labrys.record.node.Input;
import dev.labrys.record.node.Output;
import dev.labrys.record.node.Summary;
import dev.labrys.sim.ReplicaState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Everything that a node did in response to one input, or its crash. [Execution] fills it in.
final class Moment {
  /// The position in the run. It is even, so that other events fit in between.
  final long order;

  final long nanos;
  final int node;

  /// Null for a crash.
  @Nullable Input input;

  /// The state before the input. For a restart, this is the state at the crash.
  final ReplicaState before;

  final List<Message> sent = new ArrayList<>(0);
  final List<Output.Reply> replies = new ArrayList<>(0);
  ReplicaState after;
  @Nullable Message received;

  /// The number of messages that all nodes have received so far.
  long deliveries;

  /// The first entry that it applied; 0 for none.
  long firstApplied;

  /// The index of the snapshot that it restored; -1 for none.
  long restored = -1;

  /// The ID of the read that it served; 0 for none.
  long read;

  boolean isDuplicate;
  boolean hasWritten;

  /// Whether the node has named the cause of this moment.
  boolean isAttributed;

  /// For a crash, whether there were writes that were not synced.
  boolean hasUnsyncedWrites;

  /// The code that it ran, if the node has named it and no message carries it.
  String source = "";

  Moment(long order, long nanos, int node, @Nullable Input input, ReplicaState before) {
    this.order = order;
    this.nanos = nanos;
    this.node = node;
    this.input = input;
    this.before = before;
    this.after = input instanceof Input.Start ? ReplicaState.INITIAL : before;
  }

  boolean isCrash() {
    return input == null;
  }

  boolean isStart() {
    return input instanceof Input.Start;
  }

  /// Returns whether anything happened that a reader could care about.
  boolean isEventful() {
    return !(input instanceof Input.Timer
            || input instanceof Input.Synced
            || input instanceof Input.Message)
        || received != null
        || hasActed();
  }

  boolean hasActed() {
    return !sent.isEmpty()
        || !replies.isEmpty()
        || restored >= 0
        || !source.isEmpty()
        || !before.equals(after);
  }

  boolean isElected() {
    return after.role() == Event.Role.LEADER
        && (before.role() != Event.Role.LEADER || before.term() != after.term());
  }

  boolean changesRole() {
    return before.term() != after.term()
        || before.role() != after.role()
        || before.vote() != after.vote();
  }

  boolean changesLog() {
    return !before.log().equals(after.log());
  }

  /// Returns whether the entry at `index` appeared, disappeared or was replaced.
  boolean changes(long index) {
    return (index <= before.log().lastIndex()) != (index <= after.log().lastIndex())
        || before.log().termAt(index) != after.log().termAt(index);
  }

  boolean commits(long index) {
    return before.commitIndex() < index && index <= after.commitIndex();
  }

  boolean applies(long index) {
    return firstApplied > 0 && firstApplied <= index && index <= after.applied();
  }

  boolean changesMembers() {
    return !isStart() && before.members() != null && !before.members().equals(after.members());
  }

  boolean receives(Summary.Kind kind) {
    return received != null && received.summary.kind() == kind;
  }

  boolean sends(Predicate<Summary> test) {
    return sent.stream().anyMatch(message -> test.test(message.summary));
  }

  /// Returns the requests that it responded to, and the message that it received.
  Stream<Message> handled() {
    return Stream.concat(sent.stream().map(message -> message.request), Stream.of(received))
        .filter(Objects::nonNull)
        .distinct();
  }
}
