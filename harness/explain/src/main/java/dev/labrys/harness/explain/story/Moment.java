package dev.labrys.harness.explain.story;

import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import dev.labrys.simulator.ReplicaState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Everything that a node did in response to one input, or its crash. [ReplayedExecution] fills it
/// in.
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

  /// What it passed to its state machine, in order.
  final List<Delivery> delivered = new ArrayList<>(0);

  /// What it wrote or, for a crash, the writes that were not synced.
  final List<Write> writes = new ArrayList<>(0);

  /// The ID of the last read that it served; 0 for none.
  long read;

  int reads;

  /// The position of its step among the inputs of all nodes, from 1.
  long step;

  /// The time of its last output.
  long endNanos;

  /// The indexes of the configuration entries that it added.
  final List<Long> configs = new ArrayList<>(0);

  boolean isDuplicate;

  /// Whether the node has named the cause of this moment.
  boolean isAttributed;

  /// Whether an earlier moment has received its input.
  boolean isContinuation;

  /// For a crash, whether the node has caused it.
  boolean isPanic;

  /// Whether this step ends in a panic. The crash is the next moment.
  boolean panics;

  /// Whether it violates an invariant in a way that its other actions need not show.
  boolean breaksRule;

  /// The code that it ran, if the node has named it and no message carries it.
  String source = "";

  /// Consecutive entries that were applied, or a snapshot that was restored.
  ///
  /// @param source the code that delivered them; empty if it is unknown
  record Delivery(long first, long last, boolean isSnapshot, String source) {}

  /// A write to a file.
  static final class Write {
    final String file;
    final long nanos;
    long syncedNanos = -1;

    Write(String file, long nanos) {
      this.file = file;
      this.nanos = nanos;
    }

    boolean isSynced() {
      return syncedNanos >= 0;
    }

    void syncAt(long time) {
      syncedNanos = isSynced() ? syncedNanos : time;
    }
  }

  Moment(long order, long nanos, int node, @Nullable Input input, ReplicaState before) {
    this.order = order;
    this.endNanos = nanos;
    this.nanos = nanos;
    this.node = node;
    this.input = input;
    this.before = before;
    this.after = input instanceof Input.Start ? ReplicaState.INITIAL : before;
  }

  void deliver(long index, boolean isSnapshot) {
    // An empty state machine is no snapshot.
    if (isSnapshot && index == 0) {
      return;
    }
    // Both the application and the library may restore the snapshot at startup.
    if (isSnapshot && isStart()) {
      delivered.removeIf(each -> each.isSnapshot() && each.last() == index);
    }
    boolean continues =
        !isSnapshot
            && !delivered.isEmpty()
            && delivered
                .getLast()
                .equals(new Delivery(delivered.getLast().first(), index - 1, false, source));
    delivered.add(
        new Delivery(
            continues ? delivered.removeLast().first() : index, index, isSnapshot, source));
  }

  boolean hasNewSnapshot() {
    return !isStart()
        && !revealsState()
        // A server loads its snapshot some steps after its start.
        && !(restores() && before.equals(ReplicaState.INITIAL))
        && after.log().snapshotIndex() != before.log().snapshotIndex();
  }

  /// Returns whether it has a new snapshot that it did not take itself.
  boolean installsSnapshot() {
    long index = after.log().snapshotIndex();
    return hasNewSnapshot()
        && !applies(index)
        && (restores()
            || index > Math.max(before.commitIndex(), after.applied())
            || (receives(Summary.Kind.SNAPSHOT_REQUEST) && index > before.applied()));
  }

  /// Returns whether it is told to start an election.
  boolean promptsElection() {
    return receives(Summary.Kind.TIMEOUT_NOW) || input instanceof Input.Campaign;
  }

  boolean restores() {
    return delivered.stream().anyMatch(Delivery::isSnapshot);
  }

  /// Returns whether the state that the node recovered becomes known only now.
  boolean revealsState() {
    return !isStart() && before.state() == null && after.state() != null;
  }

  /// Returns whether it got a snapshot whose last entry has another term in its log. By the
  /// protocol, that implies the loss of the later entries, but the node has not reported it.
  boolean hasConflictingSnapshot() {
    long index = after.log().snapshotIndex();
    return !isStart()
        && index > before.log().snapshotIndex()
        && index <= before.log().lastIndex()
        && before.log().termAt(index) != after.log().termAt(index);
  }

  /// Returns whether it removed entries that no snapshot covers.
  boolean truncates() {
    return !isStart()
        && changesLog()
        && Math.max(before.log().commonPrefix(after.log()), after.log().snapshotIndex())
            < before.log().lastIndex();
  }

  /// Returns whether it removed an entry, or restored an earlier snapshot and is not known to have
  /// kept the entry.
  boolean mayDiscard(long index) {
    boolean restoresEarlier =
        !isStart() && delivered.stream().anyMatch(each -> each.isSnapshot() && each.last() < index);
    return (truncates() && index <= before.log().lastIndex() && changes(index))
        || (restoresEarlier && after.log().lastIndex() < index);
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
            || input instanceof Input.Closed
            || input instanceof Input.Message)
        || received != null
        || panics
        || breaksRule
        || hasActed();
  }

  boolean hasActed() {
    return !sent.isEmpty()
        || read != 0
        || !replies.isEmpty()
        || !delivered.isEmpty()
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
    return delivered.stream()
        .anyMatch(each -> !each.isSnapshot() && each.first() <= index && index <= each.last());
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
