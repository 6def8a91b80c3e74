package dev.labrys.harness.report;

import dev.labrys.checker.Verdict;
import dev.labrys.checker.result.CheckedHistory;
import dev.labrys.history.Event;
import dev.labrys.history.FaultInterval;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;

/// Writes the timeline data that `timeline-model.js` reads. The encoding is columnar, with a string
/// table and delta-encoded numbers, so that 100,000 operations still make a small file.
final class TimelineDataWriter {
  private static final int TEXT_LIMIT = 2000;
  private static final int MAX_MARKS = 10_000;
  private static final int NONE = -1;

  private final JsonGenerator json;
  private final JsonArrays arrays;
  private final CheckedHistory checkedHistory;
  private final Excerpt excerpt;
  private final Map<String, Integer> texts = new LinkedHashMap<>();
  private final long epoch;
  private final Map<String, String> faultLabels;

  private TimelineDataWriter(
      JsonGenerator json,
      CheckedHistory checkedHistory,
      Excerpt excerpt,
      Map<String, String> faultLabels) {
    this.faultLabels = faultLabels;
    this.json = json;
    this.arrays = new JsonArrays(json);
    this.checkedHistory = checkedHistory;
    this.excerpt = excerpt;
    this.epoch = excerpt.operations().stream().mapToLong(Operation::callTime).min().orElse(0L);
  }

  /// @param faultLabels what to show in place of the text and the targets of a fault
  static void write(
      JsonGenerator json,
      CheckedHistory checkedHistory,
      Excerpt excerpt,
      Map<String, String> faultLabels) {
    TimelineDataWriter data = new TimelineDataWriter(json, checkedHistory, excerpt, faultLabels);
    json.writeStartObject();
    json.writeStringProperty("kind", checkedHistory.word());
    json.writeNumberProperty("epoch", data.epoch);
    json.writeBooleanProperty(
        "isTimed", excerpt.operations().stream().anyMatch(Operation::isTimed));
    data.operations();
    data.verdict();
    data.marks();
    data.arrays.values("texts", data.texts.keySet(), json::writeString);
    json.writeEndObject();
  }

  private void operations() {
    List<Operation> all = excerpt.operations();
    json.writeObjectPropertyStart("operations");
    arrays.deltas("index", all, Operation::index);
    arrays.numbers("process", all, Operation::process);
    arrays.numbers("function", all, operation -> text(operation.function()));
    arrays.numbers("key", all, operation -> text(operation.key()));
    arrays.numbers("input", all, operation -> text(operation.input()));
    arrays.numbers("output", all, operation -> text(operation.output()));
    arrays.numbers("outcome", all, operation -> OutcomeCode.of(operation.outcome()));
    arrays.deltas("call", all, operation -> operation.callTime() - epoch);
    arrays.numbers("took", all, TimelineDataWriter::latency);
    arrays.deltas("position", all, Operation::callPosition);
    arrays.numbers("span", all, TimelineDataWriter::span);
    json.writeEndObject();
  }

  private static long latency(Operation operation) {
    return operation.returnTime() == Operation.NEVER_TIME
        ? NONE
        : operation.returnTime() - operation.callTime();
  }

  private static long span(Operation operation) {
    return operation.returnPosition() == Operation.NEVER
        ? NONE
        : operation.returnPosition() - operation.callPosition();
  }

  private void verdict() {
    switch (checkedHistory.verdict()) {
      case Verdict.Valid valid -> {
        json.writeArrayPropertyStart("orders");
        for (Verdict.Certificate certificate : valid.certificates()) {
          if (excerpt.isComplete()
              || certificate.order().stream().anyMatch(each -> excerpt.indexOf(each) != NONE)) {
            order(text(certificate.key()), 0, certificate.order(), List.of(), NONE);
          }
        }
        json.writeEndArray();
      }
      case Verdict.Invalid invalid -> counterexample(invalid.counterexample());
      case Verdict.Undecided undecided -> {
        json.writeArrayPropertyStart("orders");
        json.writeEndArray();
        json.writeNumberProperty("key", text(undecided.key()));
      }
    }
  }

  private void counterexample(Verdict.Counterexample counterexample) {
    json.writeArrayPropertyStart("orders");
    for (Verdict.Attempt attempt : counterexample.attempts()) {
      LastSteps last = LastSteps.of(attempt);
      order(
          text(counterexample.key()),
          last.skipped(),
          last.order(),
          last.states(),
          excerpt.indexOf(attempt.stuck()));
    }
    json.writeEndArray();
    json.writeNumberProperty("key", text(counterexample.key()));
    json.writeNumberProperty("culprit", excerpt.indexOf(counterexample.culprit()));
    arrays.numbers("minimal", counterexample.minimal(), part -> excerpt.indexOf(part.operation()));
  }

  private void order(
      int key, int skipped, List<Operation> operations, List<String> states, int stuck) {
    json.writeStartObject();
    json.writeNumberProperty("key", key);
    json.writeNumberProperty("skipped", skipped);
    arrays.deltas(
        "steps",
        operations.stream().map(excerpt::indexOf).filter(index -> index != NONE).toList(),
        index -> index);
    arrays.numbers("states", states, this::text);
    json.writeNumberProperty("stuck", stuck);
    json.writeEndObject();
  }

  private void marks() {
    List<Event.Note> notes =
        checkedHistory.history().annotations().stream()
            .filter(Event.Note.class::isInstance)
            .map(Event.Note.class::cast)
            .toList();
    arrays.objects("faults", limit(FaultInterval.of(checkedHistory.history())), this::fault);
    arrays.objects("notes", limit(notes), this::note);
  }

  private void fault(FaultInterval fault) {
    json.writeNumberProperty("label", text(faultLabels.getOrDefault(fault.fault(), fault.fault())));
    json.writeNumberProperty(
        "targets", faultLabels.containsKey(fault.fault()) ? text("") : text(fault.targets()));
    json.writeNumberProperty("from", fault.from() - epoch);
    json.writeNumberProperty("to", fault.to() - epoch);
  }

  private void note(Event.Note note) {
    json.writeNumberProperty("label", text(note.source() + " " + note.label()));
    json.writeNumberProperty("value", text(note.value()));
    json.writeNumberProperty("at", note.time() - epoch);
  }

  /// Limits the number of marks to what can be distinguished on screen.
  private static <T> List<T> limit(List<T> marks) {
    return marks.subList(0, Math.min(MAX_MARKS, marks.size()));
  }

  /// Returns the index of a value's text in the string table, or [#NONE] for nil.
  private int text(Value value) {
    return value.isNil() ? NONE : text(value.toString());
  }

  private int text(String raw) {
    String displayText = DisplayText.text(raw, TEXT_LIMIT);
    return texts.computeIfAbsent(displayText, unseen -> texts.size());
  }
}
