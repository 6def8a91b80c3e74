package dev.labrys.harness.cli.output;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.labrys.harness.cli.terminal.Diagnosis;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.report.LevelReport;
import dev.labrys.harness.report.VerdictJson;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;

/// Prints verdicts as one JSON document on standard output, errors included. It is written as
/// verdicts arrive, and is complete even after an interrupt.
public final class JsonOutput implements VerdictOutput {
  /// The version of the format, incremented when a field changes its meaning or is removed.
  static final int VERSION = 2;

  private final Terminal terminal;
  private final VerdictCounts tally;
  private final StringWriter buffer = new StringWriter();
  private final JsonGenerator json;

  public JsonOutput(Terminal terminal, VerdictCounts tally) throws IOException {
    this.terminal = terminal;
    this.tally = tally;
    this.json = new JsonFactory().createGenerator(buffer);
    json.writeStartObject();
    json.writeNumberField("labrys-check", VERSION);
    json.writeArrayFieldStart("histories");
  }

  @Override
  public void add(FileVerdict verdict) {
    emit(() -> entry(verdict));
  }

  private void entry(FileVerdict verdict) throws IOException {
    json.writeRaw("\n");
    json.writeStartObject();
    json.writeStringField("file", verdict.name());
    json.writeStringField("verdict", verdict.exitCode().word());
    json.writeNumberField("exitCode", verdict.exitCode().code());
    switch (verdict) {
      case FileVerdict.Checked judged -> {
        json.writeFieldName("result");
        json.writeRawValue(VerdictJson.render(judged.result()).strip());
      }
      case FileVerdict.Leveled(_, LevelReport report) -> {
        json.writeFieldName("result");
        json.writeRawValue(VerdictJson.render(report));
      }
      case FileVerdict.Vacuous(_, String reason) -> json.writeStringField("reason", reason);
      case FileVerdict.Failed(_, Diagnosis diagnosis, _) ->
          json.writeStringField("error", diagnosis.message());
    }
    json.writeEndObject();
  }

  @Override
  public void end(Ending ending) {
    emit(() -> totals(ending));
  }

  private void totals(Ending ending) throws IOException {
    json.writeEndArray();
    json.writeObjectFieldStart("totals");
    json.writeNumberField("histories", tally.histories());
    for (ExitCode verdict : VerdictCounts.VERDICTS) {
      json.writeNumberField(verdict.word(), tally.count(verdict));
    }
    json.writeNumberField("error", tally.errors());
    json.writeEndObject();
    json.writeBooleanField("interrupted", ending == Ending.INTERRUPTED);
    json.writeNumberField(
        "exitCode", ending == Ending.INTERRUPTED ? ExitCode.INTERRUPTED : tally.exitCode().code());
    json.writeEndObject();
    json.writeRaw("\n");
  }

  private void emit(JsonWrite action) {
    try {
      action.write();
      json.flush();
    } catch (IOException e) {
      throw new UncheckedIOException("a StringWriter does not fail", e);
    }
    terminal.print(buffer.toString());
    buffer.getBuffer().setLength(0);
  }

  private interface JsonWrite {
    void write() throws IOException;
  }
}
