package dev.labrys.harness.cli.output;

import dev.labrys.harness.cli.terminal.ErrorDiagnosis;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.report.LevelReport;
import dev.labrys.harness.report.VerdictJson;
import java.io.StringWriter;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/// Prints verdicts as one JSON document on standard output, errors included. It is written as
/// verdicts arrive, and is complete even after an interrupt.
public final class JsonOutput implements VerdictOutput {
  /// The version of the format, incremented when a field changes its meaning or is removed.
  static final int VERSION = 2;

  private final Terminal terminal;
  private final VerdictCounts tally;
  private final StringWriter buffer = new StringWriter();
  private final JsonGenerator json;

  public JsonOutput(Terminal terminal, VerdictCounts tally) {
    this.terminal = terminal;
    this.tally = tally;
    this.json = new JsonFactory().createGenerator(ObjectWriteContext.empty(), buffer);
    json.writeStartObject();
    json.writeNumberProperty("labrys-check", VERSION);
    json.writeArrayPropertyStart("histories");
  }

  @Override
  public void add(FileVerdict verdict) {
    emit(() -> entry(verdict));
  }

  private void entry(FileVerdict verdict) {
    json.writeRaw("\n");
    json.writeStartObject();
    json.writeStringProperty("file", verdict.name());
    json.writeStringProperty("verdict", verdict.exitCode().word());
    json.writeNumberProperty("exitCode", verdict.exitCode().code());
    switch (verdict) {
      case FileVerdict.Checked judged -> {
        json.writeName("result");
        json.writeRawValue(VerdictJson.render(judged.result()).strip());
      }
      case FileVerdict.Leveled(_, LevelReport report) -> {
        json.writeName("result");
        json.writeRawValue(VerdictJson.render(report));
      }
      case FileVerdict.Vacuous(_, String reason) -> json.writeStringProperty("reason", reason);
      case FileVerdict.Failed(_, ErrorDiagnosis diagnosis, _) ->
          json.writeStringProperty("error", diagnosis.message());
    }
    json.writeEndObject();
  }

  @Override
  public void end(Ending ending) {
    emit(() -> totals(ending));
  }

  private void totals(Ending ending) {
    json.writeEndArray();
    json.writeObjectPropertyStart("totals");
    json.writeNumberProperty("histories", tally.histories());
    for (ExitCode verdict : VerdictCounts.VERDICTS) {
      json.writeNumberProperty(verdict.word(), tally.count(verdict));
    }
    json.writeNumberProperty("error", tally.errors());
    json.writeEndObject();
    json.writeBooleanProperty("interrupted", ending == Ending.INTERRUPTED);
    json.writeNumberProperty(
        "exitCode", ending == Ending.INTERRUPTED ? ExitCode.INTERRUPTED : tally.exitCode().code());
    json.writeEndObject();
    json.writeRaw("\n");
  }

  private void emit(Runnable action) {
    action.run();
    json.flush();
    terminal.print(buffer.toString());
    buffer.getBuffer().setLength(0);
  }
}
