package dev.labrys.harness.report;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.labrys.checker.LevelVerdict;
import dev.labrys.checker.Verdict;
import dev.labrys.checker.isolation.Finding;
import dev.labrys.checker.isolation.Witness;
import dev.labrys.checker.result.CheckedHistory;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.io.ValueJson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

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
    JsonGenerator json = FACTORY.createGenerator(out);
    json.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
    new VerdictJson(json).checkedHistory(checkedHistory);
    json.writeRaw('\n');
    json.flush();
  }

  public static String render(CheckedHistory checkedHistory) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      write(checkedHistory, bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toString(StandardCharsets.UTF_8);
  }

  /// Returns the object for a verdict on levels.
  public static String render(LevelReport report) {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = FACTORY.createGenerator(text)) {
      new VerdictJson(json).levels(report.source(), report.verdict());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }

  private void levels(String source, LevelVerdict verdict) throws IOException {
    json.writeStartObject();
    json.writeNumberField("labrys-verdict", VERSION);
    json.writeStringField("source", source);
    json.writeStringField("checker", verdict.required().toString());
    json.writeStringField("verdict", verdict.status().name().toLowerCase(Locale.ROOT));
    effort(new Verdict.Effort(verdict.operations(), 1, 0, verdict.nanos()));
    arrays.objects(
        "levels",
        verdict.findings().entrySet(),
        each -> {
          json.writeStringField("level", each.getKey().toString());
          finding(each.getValue());
        });
    if (verdict.finding() instanceof Finding.Holds(List<Integer> certificate)) {
      arrays.numbers("certificate", certificate, Integer::longValue);
    }
    json.writeEndObject();
  }

  private void finding(Finding finding) throws IOException {
    switch (finding) {
      case Finding.Holds holds -> json.writeStringField("result", "holds");
      case Finding.Violated(Witness witness) -> {
        json.writeStringField("result", "violated");
        json.writeStringField("anomaly", witness.name());
        arrays.objects("cases", witness.cases(), this::witnessCase);
        arrays.objects("operations", witness.operations(), this::operation);
        arrays.objects("evidence", witness.evidence(), this::operation);
      }
      case Finding.Unknown(String reason) -> {
        json.writeStringField("result", "unknown");
        json.writeStringField("reason", reason);
      }
      case Finding.Inapplicable(String reason) -> {
        json.writeStringField("result", "inapplicable");
        json.writeStringField("reason", reason);
      }
    }
  }

  private void witnessCase(Witness.Case each) throws IOException {
    arrays.values("assumptions", each.assumptions(), json::writeString);
    arrays.objects(
        "edges",
        each.edges(),
        edge -> {
          json.writeNumberField("from", edge.from());
          json.writeNumberField("to", edge.to());
          json.writeStringField("type", edge.dependency().toString());
          json.writeStringField("reason", edge.reason());
        });
  }

  private void checkedHistory(CheckedHistory checkedHistory) throws IOException {
    json.writeStartObject();
    json.writeNumberField("labrys-verdict", VERSION);
    json.writeStringField("source", checkedHistory.source());
    json.writeStringField("checker", checkedHistory.checker());
    json.writeStringField("verdict", checkedHistory.word());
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

  private void history(List<Operation> operations, int annotations) throws IOException {
    long ok = operations.stream().filter(Operation::isOk).count();
    long failed = operations.stream().filter(operation -> !operation.mayHaveHappened()).count();
    json.writeObjectFieldStart("history");
    json.writeNumberField("operations", operations.size());
    json.writeNumberField("ok", ok);
    json.writeNumberField("failed", failed);
    json.writeNumberField("unknown", operations.size() - ok - failed);
    json.writeNumberField("annotations", annotations);
    json.writeEndObject();
  }

  private void effort(Verdict.Effort effort) throws IOException {
    json.writeObjectFieldStart("effort");
    json.writeNumberField("operations", effort.operations());
    json.writeNumberField("partitions", effort.partitions());
    json.writeNumberField("configurations", effort.configurations());
    json.writeNumberField("nanos", effort.nanos());
    json.writeEndObject();
  }

  private void certificate(Verdict.Certificate certificate) throws IOException {
    value("key", certificate.key());
    json.writeStringField("procedure", certificate.procedure());
    arrays.numbers("order", certificate.order(), Operation::index);
  }

  private void counterexample(Verdict.Counterexample counterexample) throws IOException {
    json.writeObjectFieldStart("counterexample");
    value("key", counterexample.key());
    json.writeStringField("reason", counterexample.reason());
    json.writeStringField("procedure", counterexample.procedure());
    json.writeNumberField("culprit", counterexample.culprit().index());
    arrays.objects("minimal", counterexample.minimal(), this::contribution);
    arrays.objects("attempts", counterexample.attempts(), this::attempt);
    arrays.objects("operations", Excerpt.referenced(counterexample).values(), this::operation);
    json.writeEndObject();
  }

  private void contribution(Verdict.Contribution contribution) throws IOException {
    json.writeNumberField("operation", contribution.operation().index());
    json.writeBooleanField("required", contribution.required());
    if (!contribution.evidence().isEmpty()) {
      json.writeStringField("evidence", contribution.evidence());
    }
  }

  private void attempt(Verdict.Attempt attempt) throws IOException {
    LastSteps last = LastSteps.of(attempt);
    json.writeNumberField("skipped", last.skipped());
    arrays.numbers("order", last.order(), Operation::index);
    arrays.values("states", last.states(), json::writeString);
    json.writeNumberField("stuck", attempt.stuck().index());
  }

  private void undecided(Verdict.Undecided undecided) throws IOException {
    json.writeObjectFieldStart("undecided");
    json.writeStringField("reason", undecided.reason());
    value("key", undecided.key());
    json.writeNumberField("established", undecided.established());
    json.writeNumberField("operations", undecided.operations());
    json.writeStringField("next", VerdictText.ADVICE);
    json.writeEndObject();
  }

  private void operation(Operation operation) throws IOException {
    json.writeNumberField("index", operation.index());
    json.writeNumberField("process", operation.process());
    json.writeStringField("function", operation.function());
    value("key", operation.key());
    value("input", operation.input());
    switch (operation.outcome()) {
      case Outcome.Ok(Value output) -> {
        json.writeStringField("outcome", "ok");
        value("output", output);
      }
      case Outcome.Failed failed -> json.writeStringField("outcome", "failed");
      case Outcome.Unknown unknown -> json.writeStringField("outcome", "unknown");
    }
    json.writeNumberField("callTime", operation.callTime());
    json.writeNumberField("callPosition", operation.callPosition());
    if (operation.returnPosition() != Operation.NEVER) {
      json.writeNumberField("returnTime", operation.returnTime());
      json.writeNumberField("returnPosition", operation.returnPosition());
    }
  }

  private void value(String name, Value value) throws IOException {
    json.writeFieldName(name);
    json.writeRawValue(ValueJson.of(value));
  }
}
