package dev.labrys.nemesis;

import dev.labrys.history.Event;
import dev.labrys.history.History;
import dev.labrys.history.Value;
import dev.labrys.history.io.Recorder;
import dev.labrys.record.NodeState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// An observation that shows whether faults were applied. It is recorded in the history, so that a
/// run can be judged from its folder.
public sealed interface Evidence {
  /// The source of these notes in a history.
  String SOURCE = "evidence";

  /// Returns the time since the start of the run.
  long timeNanos();

  /// A change in the state of a node's process.
  ///
  /// A node is recorded as stopped or paused after that was observed, and as running before it is
  /// started or resumed, so it cannot have run in between.
  record ProcessState(long timeNanos, String node, NodeState state) implements Evidence {
    private static final String LABEL = "process";

    /// Records the current state of `node`.
    public static void record(Recorder recorder, String node, NodeState state) {
      recorder.note(SOURCE, LABEL, Value.sequence(Value.of(node), toValue(state)));
    }

    private static Value toValue(NodeState state) {
      return Value.of(state.name().toLowerCase(Locale.ROOT));
    }
  }

  /// The links that carried their first traffic since the previous record. If a history has no such
  /// record, traffic could not be observed.
  ///
  /// @param links such as `n1>n2`
  record Traffic(long timeNanos, List<String> links) implements Evidence {
    private static final String LABEL = "traffic";

    public Traffic {
      links = List.copyOf(links);
    }

    /// Records `links` at the current time.
    public static void record(Recorder recorder, List<String> links) {
      recorder.note(
          SOURCE, LABEL, Value.sequence(links.stream().map(Value::of).toArray(Value[]::new)));
    }
  }

  /// A `crash` fault has made a node crash and restart.
  record TriggeredCrash(long timeNanos, String node) implements Evidence {
    private static final String LABEL = "crash";

    /// Records a crash of `node` at the current time.
    public static void record(Recorder recorder, String node) {
      recorder.note(SOURCE, LABEL, Value.sequence(Value.of(node)));
    }
  }

  /// Returns the evidence in `history`, in order.
  static List<Evidence> of(History history) {
    List<Evidence> all = new ArrayList<>();
    for (Event event : history.annotations()) {
      if (event instanceof Event.Note note
          && note.source().equals(SOURCE)
          && note.value() instanceof Value.Sequence(List<Value> items)) {
        read(note, items).ifPresent(all::add);
      }
    }
    return all;
  }

  private static Optional<Evidence> read(Event.Note note, List<Value> items) {
    List<String> texts = new ArrayList<>();
    for (Value item : items) {
      if (!(item instanceof Value.Text(String text))) {
        return Optional.empty();
      }
      texts.add(text);
    }
    if (note.label().equals(Traffic.LABEL)) {
      return Optional.of(new Traffic(note.time(), texts));
    }
    if (note.label().equals(TriggeredCrash.LABEL) && texts.size() == 1) {
      return Optional.of(new TriggeredCrash(note.time(), texts.getFirst()));
    }
    if (!note.label().equals(ProcessState.LABEL) || items.size() != 2) {
      return Optional.empty();
    }
    return Arrays.stream(NodeState.values())
        .filter(state -> ProcessState.toValue(state).equals(items.get(1)))
        .findFirst()
        .map(state -> new ProcessState(note.time(), texts.getFirst(), state));
  }
}
