package dev.labrys.cli.run;

import dev.labrys.cli.terminal.CommandFailure;
import dev.labrys.cli.terminal.ExitCode;
import dev.labrys.cli.terminal.Terminal;
import dev.labrys.report.NightReport;
import dev.labrys.suite.NightlyComparison;
import dev.labrys.suite.NightlyRun;
import dev.labrys.suite.Suite;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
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
    Suite suite = SuiteCommand.read(terminal, file);
    List<NightlyRun> nights = NightlyRun.all(terminal.folder(shared.out()), suite.name());
    for (int last = nights.size(); last > 0; last--) {
      NightReport report =
          new NightlyComparison(
                  suite, nights.get(last - 1), nights.subList(0, last - 1), SuiteCommand.today())
              .report();
      Optional<NightReport.Finding> found =
          report.findings().stream()
              .filter(candidate -> candidate.id().equals(finding))
              .findFirst();
      if (found.isPresent() && !found.get().commands().isEmpty()) {
        print(found.get());
        return ExitCode.SUCCESS.code();
      }
    }
    throw CommandFailure.usage(
        "no run of suite %s reported %s in a combination that the file still has"
            .formatted(suite.name(), finding));
  }

  private void print(NightReport.Finding found) {
    terminal.print("%s: %s%n%s%n%n".formatted(found.system(), found.sentence(), found.details()));
    found.commands().forEach(command -> terminal.print("  %s%n".formatted(command)));
  }
}
