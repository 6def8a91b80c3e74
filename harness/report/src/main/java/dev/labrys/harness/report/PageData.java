package dev.labrys.harness.report;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.labrys.checker.Verdict;
import dev.labrys.checker.result.CheckedHistory;
import dev.labrys.history.Event;
import dev.labrys.history.FaultInterval;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Writes the timeline data that `timeline-model.js` reads. The encoding is columnar, with a string
/// table and delta-encoded numbers, so that 100,000 operations still make a small file.
final class PageData {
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

  private PageData(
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
      Map<String, String> faultLabels)
      throws IOException {
    PageData data = new PageData(json, checkedHistory, excerpt, faultLabels);
    json.writeStartObject();
    json.writeStringField("kind", checkedHistory.word());
    json.writeNumberField("epoch", data.epoch);
    json.writeBooleanField("isTimed", excerpt.operations().stream().anyMatch(Operation::isTimed));
    data.operations();
    data.verdict();
    data.marks();
    data.arrays.values("texts", data.texts.keySet(), json::writeString);
    json.writeEndObject();
  }

  private void operations() throws IOException {
    List<Operation> all = excerpt.operations();
    json.writeObjectFieldStart("operations");
    arrays.deltas("index", all, Operation::index);
    arrays.numbers("process", all, Operation::process);
    arrays.numbers("function", all, operation -> text(operation.function()));
    arrays.numbers("key", all, operation -> text(operation.key()));
    arrays.numbers("input", all, operation -> text(operation.input()));
    arrays.numbers("output", all, operation -> text(operation.output()));
    arrays.numbers("outcome", all, operation -> OutcomeCode.of(operation.outcome()));
    arrays.deltas("call", all, operation -> operation.callTime() - epoch);
    arrays.numbers("took", all, PageData::latency);
    arrays.deltas("position", all, Operation::callPosition);
    arrays.numbers("span", all, PageData::span);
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

  private void verdict() throws IOException {
    switch (checkedHistory.verdict()) {
      case Verdict.Valid valid -> {
        json.writeArrayFieldStart("orders");
        for (Verdict.Certificate certificate : valid.certificates()) {
          order(text(certificate.key()), 0, certificate.order(), List.of(), NONE);
        }
        json.writeEndArray();
      }
      case Verdict.Invalid invalid -> counterexample(invalid.counterexample());
      case Verdict.Undecided undecided -> {
        json.writeArrayFieldStart("orders");
        json.writeEndArray();
        json.writeNumberField("key", text(undecided.key()));
      }
    }
  }

  private void counterexample(Verdict.Counterexample counterexample) throws IOException {
    json.writeArrayFieldStart("orders");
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
    json.writeNumberField("key", text(counterexample.key()));
    json.writeNumberField("culprit", excerpt.indexOf(counterexample.culprit()));
    arrays.numbers("minimal", counterexample.minimal(), part -> excerpt.indexOf(part.operation()));
  }

  private void order(
      int key, int skipped, List<Operation> operations, List<String> states, int stuck)
      throws IOException {
    json.writeStartObject();
    json.writeNumberField("key", key);
    json.writeNumberField("skipped", skipped);
    arrays.deltas(
        "steps",
        operations.stream().map(excerpt::indexOf).filter(index -> index != NONE).toList(),
        index -> index);
    arrays.numbers("states", states, this::text);
    json.writeNumberField("stuck", stuck);
    json.writeEndObject();
  }

  private void marks() throws IOException {
    List<Event.Note> notes =
        checkedHistory.history().annotations().stream()
            .filter(Event.Note.class::isInstance)
            .map(Event.Note.class::cast)
            .toList();
    arrays.objects("faults", limit(FaultInterval.of(checkedHistory.history())), this::fault);
    arrays.objects("notes", limit(notes), this::note);
  }

  private void fault(FaultInterval fault) throws IOException {
    json.writeNumberField("label", text(faultLabels.getOrDefault(fault.fault(), fault.fault())));
    json.writeNumberField(
        "targets", faultLabels.containsKey(fault.fault()) ? text("") : text(fault.targets()));
    json.writeNumberField("from", fault.from() - epoch);
    json.writeNumberField("to", fault.to() - epoch);
  }

  private void note(Event.Note note) throws IOException {
    json.writeNumberField("label", text(note.source() + " " + note.label()));
    json.writeNumberField("value", text(note.value()));
    json.writeNumberField("at", note.time() - epoch);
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
