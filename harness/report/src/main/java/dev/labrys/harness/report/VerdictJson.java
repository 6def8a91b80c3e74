package dev.labrys.harness.report;

import dev.labrys.checker.LevelVerdict;
import dev.labrys.checker.Verdict;
import dev.labrys.checker.isolation.LevelFinding;
import dev.labrys.checker.isolation.Witness;
import dev.labrys.checker.result.CheckedHistory;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.io.ValueJson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/// Writes a check result as a JSON object, in the schema of `docs/reference/verdict-schema.md`.
///
/// Operations are referenced by their index in the history. Those in a counterexample are also
/// written in full, so that it can be read without the history.
public final class VerdictJson {
  /// The version of the schema. It changes only when a field changes its meaning or is removed.
  public static final int VERSION = 1;

  private static final JsonFactory FACTORY = new JsonFactory();

  private final JsonGenerator json;
  private final JsonArrays arrays;

  private VerdictJson(JsonGenerator json) {
    this.json = json;
    this.arrays = new JsonArrays(json);
  }

  /// Writes the object and a line feed, as UTF-8, without closing `out`.
  public static void write(CheckedHistory checkedHistory, OutputStream out) throws IOException {
    out.write(render(checkedHistory).getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  public static String render(CheckedHistory checkedHistory) {
    return render(json -> json.checkedHistory(checkedHistory)) + "\n";
  }

  /// Returns the object for a verdict on levels.
  public static String render(LevelReport report) {
    return render(json -> json.levels(report.source(), report.verdict()));
  }

  private static String render(Consumer<VerdictJson> content) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator json = FACTORY.createGenerator(ObjectWriteContext.empty(), bytes)) {
      content.accept(new VerdictJson(json));
    }
    return bytes.toString(StandardCharsets.UTF_8);
  }

  private void levels(String source, LevelVerdict verdict) {
    json.writeStartObject();
    json.writeNumberProperty("labrys-verdict", VERSION);
    json.writeStringProperty("source", source);
    json.writeStringProperty("checker", verdict.required().toString());
    json.writeStringProperty("verdict", verdict.status().name().toLowerCase(Locale.ROOT));
    effort(new Verdict.Effort(verdict.operations(), 1, 0, verdict.nanos()));
    arrays.objects(
        "levels",
        verdict.findings().entrySet(),
        each -> {
          json.writeStringProperty("level", each.getKey().toString());
          finding(each.getValue());
        });
    if (verdict.finding() instanceof LevelFinding.Holds(List<Integer> certificate)) {
      arrays.numbers("certificate", certificate, Integer::longValue);
    }
    json.writeEndObject();
  }

  private void finding(LevelFinding finding) {
    switch (finding) {
      case LevelFinding.Holds holds -> json.writeStringProperty("result", "holds");
      case LevelFinding.Violated(Witness witness) -> {
        json.writeStringProperty("result", "violated");
        json.writeStringProperty("anomaly", witness.name());
        arrays.objects("cases", witness.cases(), this::witnessCase);
        arrays.objects("operations", witness.operations(), this::operation);
        arrays.objects("evidence", witness.evidence(), this::operation);
      }
      case LevelFinding.Unknown(String reason) -> {
        json.writeStringProperty("result", "unknown");
        json.writeStringProperty("reason", reason);
      }
      case LevelFinding.Inapplicable(String reason) -> {
        json.writeStringProperty("result", "inapplicable");
        json.writeStringProperty("reason", reason);
      }
    }
  }

  private void witnessCase(Witness.Case each) {
    arrays.values("assumptions", each.assumptions(), json::writeString);
    arrays.objects(
        "edges",
        each.edges(),
        edge -> {
          json.writeNumberProperty("from", edge.from());
          json.writeNumberProperty("to", edge.to());
          json.writeStringProperty("type", edge.dependency().toString());
          json.writeStringProperty("reason", edge.reason());
        });
  }

  private void checkedHistory(CheckedHistory checkedHistory) {
    json.writeStartObject();
    json.writeNumberProperty("labrys-verdict", VERSION);
    json.writeStringProperty("source", checkedHistory.source());
    json.writeStringProperty("checker", checkedHistory.checker());
    json.writeStringProperty("verdict", checkedHistory.word());
    history(checkedHistory.history().operations(), checkedHistory.history().annotations().size());
    effort(checkedHistory.verdict().effort());
    switch (checkedHistory.verdict()) {
      case Verdict.Valid valid ->
          arrays.objects("certificates", valid.certificates(), this::certificate);
      case Verdict.Invalid invalid -> counterexample(invalid.counterexample());
      case Verdict.Undecided undecided -> undecided(undecided);
    }
    json.writeEndObject();
  }

  private void history(List<Operation> operations, int annotations) {
    long ok = operations.stream().filter(Operation::isOk).count();
    long failed = operations.stream().filter(operation -> !operation.mayHaveHappened()).count();
    json.writeObjectPropertyStart("history");
    json.writeNumberProperty("operations", operations.size());
    json.writeNumberProperty("ok", ok);
    json.writeNumberProperty("failed", failed);
    json.writeNumberProperty("unknown", operations.size() - ok - failed);
    json.writeNumberProperty("annotations", annotations);
    json.writeEndObject();
  }

  private void effort(Verdict.Effort effort) {
    json.writeObjectPropertyStart("effort");
    json.writeNumberProperty("operations", effort.operations());
    json.writeNumberProperty("partitions", effort.partitions());
    json.writeNumberProperty("configurations", effort.configurations());
    json.writeNumberProperty("nanos", effort.nanos());
    json.writeEndObject();
  }

  private void certificate(Verdict.Certificate certificate) {
    value("key", certificate.key());
    json.writeStringProperty("procedure", certificate.procedure());
    arrays.numbers("order", certificate.order(), Operation::index);
  }

  private void counterexample(Verdict.Counterexample counterexample) {
    json.writeObjectPropertyStart("counterexample");
    value("key", counterexample.key());
    json.writeStringProperty("reason", counterexample.reason());
    json.writeStringProperty("procedure", counterexample.procedure());
    json.writeNumberProperty("culprit", counterexample.culprit().index());
    arrays.objects("minimal", counterexample.minimal(), this::contribution);
    arrays.objects("attempts", counterexample.attempts(), this::attempt);
    arrays.objects("operations", Excerpt.referenced(counterexample).values(), this::operation);
    json.writeEndObject();
  }

  private void contribution(Verdict.Contribution contribution) {
    json.writeNumberProperty("operation", contribution.operation().index());
    json.writeBooleanProperty("required", contribution.required());
    if (!contribution.evidence().isEmpty()) {
      json.writeStringProperty("evidence", contribution.evidence());
    }
  }

  private void attempt(Verdict.Attempt attempt) {
    LastSteps last = LastSteps.of(attempt);
    json.writeNumberProperty("skipped", last.skipped());
    arrays.numbers("order", last.order(), Operation::index);
    arrays.values("states", last.states(), json::writeString);
    json.writeNumberProperty("stuck", attempt.stuck().index());
  }

  private void undecided(Verdict.Undecided undecided) {
    json.writeObjectPropertyStart("undecided");
    json.writeStringProperty("reason", undecided.reason());
    value("key", undecided.key());
    json.writeNumberProperty("established", undecided.established());
    json.writeNumberProperty("operations", undecided.operations());
    json.writeStringProperty("next", VerdictText.ADVICE);
    json.writeEndObject();
  }

  private void operation(Operation operation) {
    json.writeNumberProperty("index", operation.index());
    json.writeNumberProperty("process", operation.process());
    json.writeStringProperty("function", operation.function());
    value("key", operation.key());
    value("input", operation.input());
    switch (operation.outcome()) {
      case Outcome.Ok(Value output) -> {
        json.writeStringProperty("outcome", "ok");
        value("output", output);
      }
      case Outcome.Failed failed -> json.writeStringProperty("outcome", "failed");
      case Outcome.Unknown unknown -> json.writeStringProperty("outcome", "unknown");
    }
    json.writeNumberProperty("callTime", operation.callTime());
    json.writeNumberProperty("callPosition", operation.callPosition());
    if (operation.returnPosition() != Operation.NEVER) {
      json.writeNumberProperty("returnTime", operation.returnTime());
      json.writeNumberProperty("returnPosition", operation.returnPosition());
    }
  }

  private void value(String name, Value value) {
    json.writeName(name);
    json.writeRawValue(ValueJson.of(value));
  }
}
