package dev.labrys.experiment.events;

import dev.labrys.checker.finding.Violation;
import dev.labrys.cluster.Hazard;
import dev.labrys.cluster.NodeId;
import dev.labrys.history.Event;
import dev.labrys.history.Value;
import dev.labrys.history.io.Recorder;
import dev.labrys.record.NodeState;
import dev.labrys.record.NodeStatus;
import dev.labrys.record.UnexpectedExit;
import dev.labrys.record.node.ViolationException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;

/// Writes and parses the harness's annotations in a history, other than operations and faults.
public final class Notes {
  private static final String RUN = "run";
  private static final String WATCH = "watch";
  private static final String HOST = "host";
  private static final String EXIT = "exit";
  private static final String STALL = "stall";
  private static final String WATCHED = "watched";
  private static final String PHASE = "phase";
  private static final String ORIGIN = "origin";
  private static final String BROKEN = "broken";
  private static final String FLAG = "flag";
  private static final String NOT_TOLERATED = "not-tolerated";
  private static final String REMARK = "remark";
  private static final String SNAPSHOTS = "snapshots";
  private static final String STUCK = "stuck";
  private static final String STUCK_IDLE = "stuck-idle";
  private static final String DEVIATION = "shortcoming";

  private Notes() {}

  /// A phase of a run.
  public enum Phase {
    /// Clients send requests while faults are injected.
    LOAD,
    /// Clients send requests after all faults have been healed.
    QUIET,
    /// Clients perform the final reads.
    CLOSING,
    /// The run has ended.
    OVER
  }

  /// A fact about a run that affects how it is judged or repeated.
  public enum Flag {
    /// The faults were injected manually, and may deliberately avoid the leader.
    MANUAL_FAULTS("the faults were injected manually"),
    /// The run was configured to end at its first violation, and did.
    ENDED_AT_VIOLATION("ended at the first violation"),
    /// A simulated node hung or violated the protocol. The last shortcoming gives the details.
    ADAPTER_FAILED("ended when the adapter failed");

    private final String remark;

    Flag(String remark) {
      this.remark = remark;
    }

    public String remark() {
      return remark;
    }
  }

  /// The state of a node as the harness observes it.
  public enum ObservedState {
    LEADS,
    FOLLOWS,
    /// The node is running but has stopped responding.
    SILENT,
    /// The node is running and has never reported its status.
    UNKNOWN,
    PAUSED,
    DOWN
  }

  /// The notes that have several fields.
  public interface Note {

    /// The first note of a run.
    ///
    /// @param monotonicNanos the monotonic clock of the machine at the start of the run
    /// @param wallMillis the wall clock at the start of the run
    record Origin(long monotonicNanos, long wallMillis) {}

    /// The cluster stopped making progress while the only fault was that clients were cut off.
    record StuckIdle(long fromNanos, long toNanos, LivenessVerdict.Violated why) {}

    /// A change in the observed state of a node.
    ///
    /// @param term the node's term, or 0 if it did not respond
    /// @param committed the node's commit index, or -1 if it is not reported
    record Observed(String node, ObservedState state, long term, long committed) {
      /// Creates the note for a node without a status.
      public Observed(String node, ObservedState state) {
        this(node, state, 0, -1);
      }

      /// Returns whether the node reported its status.
      public boolean hasStatus() {
        return state == ObservedState.LEADS || state == ObservedState.FOLLOWS;
      }
    }

    /// An unexpected exit of a node.
    ///
    /// @param exit the exit, with an excerpt of the node's output
    record Exited(long nanos, String node, UnexpectedExit exit) {}

    /// A stall of the host.
    ///
    /// @param cause a description of the cause
    record Stalled(long fromNanos, long nanos, String cause) {}

    /// The time until which the host was monitored.
    ///
    /// @param longestNanos the longest stall so far, including those too short to be recorded
    record Watched(long untilNanos, long longestNanos) {}
  }

  public static void began(Recorder recorder, Phase phase) {
    recorder.note(RUN, PHASE, toValue(phase));
  }

  public static void origin(Recorder recorder, Note.Origin origin) {
    recorder.note(
        RUN,
        ORIGIN,
        Value.sequence(Value.of(origin.monotonicNanos()), Value.of(origin.wallMillis())));
  }

  /// Records the number of snapshots that nodes were seen to take or install.
  public static void snapshots(Recorder recorder, long count) {
    recorder.note(RUN, SNAPSHOTS, Value.of(count));
  }

  public static void remark(Recorder recorder, String sentence) {
    recorder.note(RUN, REMARK, Value.of(sentence));
  }

  /// Records a deviation of the run from its experiment.
  public static void deviation(Recorder recorder, String sentence) {
    recorder.note(RUN, DEVIATION, Value.of(sentence));
  }

  public static void notTolerated(Recorder recorder, Hazard hazard) {
    recorder.note(RUN, NOT_TOLERATED, toValue(hazard));
  }

  public static void flag(Recorder recorder, Flag flag) {
    recorder.note(RUN, FLAG, toValue(flag));
  }

  /// Records that the cluster stopped making progress although no fault was active.
  public static void stuck(Recorder recorder, LivenessVerdict.Violated why) {
    recorder.note(RUN, STUCK, value(why));
  }

  public static void stuckIdle(Recorder recorder, long fromNanos, LivenessVerdict.Violated why) {
    recorder.note(RUN, STUCK_IDLE, Value.sequence(Value.of(fromNanos), value(why)));
  }

  private static Value value(LivenessVerdict.Violated why) {
    return Value.sequence(toValue(why.failure()), Value.of(why.reason()));
  }

  private static LivenessVerdict.Violated liveness(Value value) {
    List<Value> items = items(value, 2);
    return new LivenessVerdict.Violated(
        constant(LivenessFailure.class, items.get(0)), text(items.get(1)));
  }

  /// Records a violation that the invariants or a simulated node have reported.
  public static void violated(Recorder recorder, ViolationException violation) {
    violated(
        recorder,
        violation.property(),
        violation.isCrash() ? Violation.Kind.CRASH : Violation.Kind.INVARIANT,
        violation.nodes().stream().map(node -> NodeId.numbered(node).name()).toList(),
        violation.evidence());
  }

  /// Records a violation at the current time.
  public static void violated(
      Recorder recorder,
      String property,
      Violation.Kind kind,
      List<String> nodes,
      String evidence) {
    Value names = new Value.Sequence(nodes.stream().<Value>map(Value::of).toList());
    recorder.note(
        RUN, BROKEN, Value.sequence(Value.of(property), toValue(kind), names, Value.of(evidence)));
  }

  public static void seen(Recorder recorder, String node, Note.Observed seen) {
    recorder.note(
        WATCH,
        node,
        Value.sequence(toValue(seen.state()), Value.of(seen.term()), Value.of(seen.committed())));
  }

  public static void exited(Recorder recorder, String node, UnexpectedExit exit) {
    Value code = exit.code().isPresent() ? Value.of(exit.code().getAsInt()) : Value.nil();
    recorder.note(
        EXIT,
        node,
        Value.sequence(
            code,
            Value.of(exit.isMemoryKill()),
            Value.of(CrashPatterns.excerpt(exit.output())),
            Value.of(exit.start())));
  }

  public static void stalled(Recorder recorder, Note.Stalled stalled) {
    recorder.note(
        HOST,
        STALL,
        Value.sequence(
            Value.of(stalled.fromNanos()), Value.of(stalled.nanos()), Value.of(stalled.cause())));
  }

  public static void watched(Recorder recorder, Note.Watched watched) {
    recorder.note(
        HOST,
        WATCHED,
        Value.sequence(Value.of(watched.untilNanos()), Value.of(watched.longestNanos())));
  }

  /// Returns the note for the state of a node.
  ///
  /// @param status the node's status, or empty if it did not respond
  /// @param hasReported whether the node has ever reported its status
  public static Note.Observed observed(
      String node, NodeState state, Optional<NodeStatus> status, boolean hasReported) {
    return switch (state) {
      case STOPPED -> new Note.Observed(node, ObservedState.DOWN);
      case PAUSED -> new Note.Observed(node, ObservedState.PAUSED);
      case RUNNING ->
          status
              .map(reported ->
                  new Note.Observed(
                      node,
                      reported.isLeader() ? ObservedState.LEADS : ObservedState.FOLLOWS,
                      reported.term(),
                      reported.log().committed()))
              .orElseGet(() ->
                  new Note.Observed(
                      node, hasReported ? ObservedState.SILENT : ObservedState.UNKNOWN));
    };
  }

  private static Value toValue(Enum<?> constant) {
    return Value.of(constant.name().toLowerCase(Locale.ROOT));
  }

  /// Adds `note` to `events`, unless it is unknown or malformed.
  static void read(Event.Note note, RunEvents.Builder events) {
    try {
      switch (note.source()) {
        case RUN -> readRunNote(note, events);
        case HOST -> readHostNote(note, events);
        case WATCH -> {
          List<Value> items = items(note.value(), 3);
          ObservedState state = constant(ObservedState.class, items.get(0));
          events.observe(
              note.time(),
              new Note.Observed(note.label(), state, integer(items.get(1)), integer(items.get(2))));
        }
        case EXIT ->
            events.exits.add(new Note.Exited(note.time(), note.label(), exit(note.value())));
        default -> {}
      }
    } catch (IllegalArgumentException | ArithmeticException _) {
      // The history may have been edited, or written by another version.
    }
  }

  /// Parses an exit. The incarnation number is optional.
  private static UnexpectedExit exit(Value value) {
    boolean hasStart = value instanceof Value.Sequence(List<Value> all) && all.size() == 4;
    List<Value> items = items(value, hasStart ? 4 : 3);
    OptionalInt code =
        items.get(0).isNil()
            ? OptionalInt.empty()
            : OptionalInt.of(Math.toIntExact(integer(items.get(0))));
    boolean isMemoryKill = items.get(1).equals(Value.of(true));
    return new UnexpectedExit(
        code, isMemoryKill, text(items.get(2)), hasStart ? integer(items.get(3)) : 0);
  }

  private static void readHostNote(Event.Note note, RunEvents.Builder events) {
    if (note.label().equals(STALL)) {
      List<Value> items = items(note.value(), 3);
      events.stalls.add(
          new Note.Stalled(integer(items.get(0)), integer(items.get(1)), text(items.get(2))));
    } else if (note.label().equals(WATCHED)) {
      List<Value> items = items(note.value(), 2);
      events.watched = new Note.Watched(integer(items.get(0)), integer(items.get(1)));
    }
  }

  private static void readRunNote(Event.Note note, RunEvents.Builder events) {
    Value value = note.value();
    switch (note.label()) {
      case PHASE -> events.phases.putIfAbsent(constant(Phase.class, value), note.time());
      case DEVIATION -> events.deviations.add(text(value));
      case STUCK -> events.stuck.add(liveness(value));
      case STUCK_IDLE -> {
        List<Value> items = items(value, 2);
        events.stuckIdle.add(
            new Note.StuckIdle(integer(items.get(0)), note.time(), liveness(items.get(1))));
      }
      case SNAPSHOTS -> events.snapshots = integer(value);
      case REMARK -> events.remarks.add(text(value));
      case NOT_TOLERATED -> events.notTolerated.add(constant(Hazard.class, value));
      case FLAG -> events.flags.add(constant(Flag.class, value));
      case BROKEN -> {
        List<Value> items = items(value, 4);
        Violation.Kind kind = constant(Violation.Kind.class, items.get(1));
        List<String> nodes = items(items.get(2)).stream().map(Notes::text).toList();
        events.broken.add(
            new Violation(text(items.get(0)), kind, nodes, note.time(), text(items.get(3))));
      }
      case ORIGIN -> {
        List<Value> items = items(value, 2);
        events.origin = new Note.Origin(integer(items.get(0)), integer(items.get(1)));
      }
      default -> {}
    }
  }

  private static <E extends Enum<E>> E constant(Class<E> type, Value value) {
    return Enum.valueOf(type, text(value).toUpperCase(Locale.ROOT));
  }

  private static String text(Value value) {
    if (value instanceof Value.Text(String text)) {
      return text;
    }
    throw new IllegalArgumentException("expected a string: " + value);
  }

  private static long integer(Value value) {
    if (value instanceof Value.Int(long number)) {
      return number;
    }
    throw new IllegalArgumentException("expected an integer: " + value);
  }

  private static List<Value> items(Value value) {
    if (value instanceof Value.Sequence(List<Value> items)) {
      return items;
    }
    throw new IllegalArgumentException("expected a sequence: " + value);
  }

  private static List<Value> items(Value value, int count) {
    List<Value> items = items(value);
    if (items.size() != count) {
      throw new IllegalArgumentException("expected %d values: %s".formatted(count, value));
    }
    return items;
  }
}
