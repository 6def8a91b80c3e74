package dev.labrys.harness.cli.suite;

import dev.labrys.cluster.Deployment;
import dev.labrys.harness.cli.output.CampaignScreen;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.report.Summary;
import dev.labrys.harness.suite.Suite;
import dev.labrys.harness.suite.results.IndexRowUpdater;
import dev.labrys.harness.suite.results.Nights;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/// `labrys suite`: runs a test matrix and compares the results with earlier suite runs.
@Command(
    name = "suite",
    header = "Run a matrix of tests, typically every night.",
    description =
        "A suite file lists systems, workloads and faults. Labrys tests every"
            + " combination, compares the results with earlier runs of the suite, and writes"
            + " an HTML report of new and known findings. See docs/how-to/nightly.md.",
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "%nCommands:%n",
    footer = {
      "  # Create a suite file, then run it",
      "  labrys suite init nightly.yaml",
      "  labrys suite run nightly.yaml"
    })
public final class SuiteCommand {

  @Option(
      names = {"-o", "--out"},
      paramLabel = "DIR",
      scope = ScopeType.INHERIT,
      description = "Directory that holds the results of suite runs. Default: ${DEFAULT-VALUE}.")
  private String out = IndexRowUpdater.DEFAULT_DIRECTORY;

  String out() {
    return out;
  }

  static Suite read(Terminal terminal, String file, Optional<Deployment> deployment)
      throws IOException {
    if (Files.isDirectory(terminal.path(file))) {
      throw CommandFailure.usage(file + " is a directory; expected a suite file");
    }
    return Suite.read(terminal.path(file), deployment);
  }

  /// Returns the latest report of a finding.
  Summary.Item finding(Terminal terminal, String file, String id) throws IOException {
    String suite = read(terminal, file, Optional.empty()).name();
    return Nights.read(terminal.folder(out), suite, new CampaignScreen(terminal))
        .explain(id, terminal::displayPath)
        .orElseThrow(() ->
            CommandFailure.usage(
                "no recent run of suite %s in %s reported %s".formatted(suite, out, id)));
  }
}
