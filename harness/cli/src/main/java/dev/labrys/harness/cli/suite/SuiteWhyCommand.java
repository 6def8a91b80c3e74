package dev.labrys.harness.cli.suite;

import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.report.SummaryText;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/// `labrys suite why`: shows the details of a finding.
@Command(
    name = "why",
    header = "Show the details of a finding and how to reproduce it.",
    footer = {
      "  # Look up a finding from the report",
      "  labrys suite why stale-read-3a9c nightly.yaml"
    })
public final class SuiteWhyCommand implements Callable<Integer> {
  private final Terminal terminal;

  @ParentCommand private SuiteCommand shared = new SuiteCommand();

  @Parameters(
      index = "0",
      paramLabel = "FINDING",
      description = "Finding ID from the suite report, such as stale-read-3a9c.")
  private String finding = "";

  @Parameters(index = "1", paramLabel = "FILE", description = "Suite file.")
  private String file = "";

  public SuiteWhyCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException {
    terminal.print(SummaryText.explain(shared.finding(terminal, file, finding), terminal.style()));
    return ExitCode.SUCCESS.code();
  }
}
